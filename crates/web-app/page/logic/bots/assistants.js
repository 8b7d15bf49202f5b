/** @typedef {import('../store.js').Conversation} Conversation */
/** @typedef {import('../connection.js').ChatEvent} ChatEvent */
/** @typedef {{title?: string, prompts: import('./apps.js').Prompt[]}} Suggestions */
/** @typedef {{conversation: Conversation, thread: number, bot: string, text: string}} Status */
/** The key `chat` of a message. @typedef {{context?: string, empty?: boolean}} ChatStart */

/** How long a status is shown, in milliseconds. */
const STATUS_TIME = 120_000;

/** @param {string} bot @param {number} [thread] @returns {string} */
const placeOf = (bot, thread = 0) => `${thread} ${bot}`;

/** The user's chats with assistants. The client dispatches `chat_started` with the place of one that was just begun on this page. */
export class Assistants {
  /** @type {Status[]} */
  #statuses = [];
  /** By their places. @type {Map<string, Suggestions>} */
  #suggestions = new Map();
  /** The chats whose first message is on its way, by its request id. @type {Map<string, ChatStart>} */
  #starting = new Map();
  /** The id of the channel that this page has last named for each chat. @type {Map<number, string | undefined>} */
  #contexts = new Map();
  /** The channel that the user has come from. @type {Conversation | undefined} */
  #channel;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** @param {Conversation} conversation @returns {import('./apps.js').App | undefined} */
  of({ isChannel, name }) {
    const app = isChannel ? undefined : this.#client.apps.of(name);
    return app?.assistant ? app : undefined;
  }

  /** A private conversation also has those of its closed threads. @param {Conversation} conversation @param {number} [thread] @returns {Status[]} */
  statusesIn(conversation, thread) {
    const here = this.#statuses.filter((status) => status.conversation === conversation);
    if (thread || conversation.isChannel) return here.filter((status) => status.thread === thread);
    return here.filter((status) => status.thread !== this.#client.store.panel?.thread).slice(-1);
  }

  /** @param {Conversation} conversation @param {number} [thread] @returns {Suggestions} */
  suggestionsIn(conversation, thread) {
    const sent = conversation.isChannel ? undefined : this.#suggestions.get(placeOf(conversation.name, thread));
    return sent ?? { prompts: thread ? [] : this.of(conversation)?.prompts ?? [] };
  }

  /** The keys for a message outside threads. @param {Conversation} conversation @param {ChatStart} [start] @returns {{chat: ChatStart} | undefined} */
  keysFor(conversation, start) {
    return this.of(conversation)?.chats ? { chat: { ...start, context: this.#channel?.identity?.id } } : undefined;
  }

  /** A chat that waits for a connection does not open later, when the user does something else. @param {import('../outbox.js').Write} write */
  expect({ request, hasWaited }) {
    if (request.chat && !hasWaited) this.#starting.set(request.request_id, request.chat);
  }

  /** Tells an assistant if the user returns to its chat from another channel. @param {Conversation} conversation @param {number} [thread] */
  visit(conversation, thread) {
    if (!this.of(conversation)?.chats) {
      this.#channel = conversation.isChannel ? conversation : undefined;
      return;
    }
    const context = this.#channel?.identity?.id;
    if (!thread || !context || context === this.#contexts.get(thread)) return;
    this.#contexts.set(thread, context);
    this.#client.connection.askOnce('thread_context', { target: thread, context }).catch(() => this.#contexts.delete(thread));
  }

  /** @param {ChatEvent} event */
  hear(event) {
    switch (event.event) {
      case 'assistant_status':
        this.#hearStatus(event);
        break;
      case 'assistant_prompts':
        this.#suggestions.set(placeOf(event.user, event.thread), { title: event.title, prompts: event.prompts });
        break;
      case 'message':
        this.#hearMessage(event);
        break;
      case 'restored':
        this.#statuses = [];
        this.#suggestions.clear();
        this.#contexts.clear();
        break;
    }
  }

  /** @param {ChatEvent} event */
  #hearStatus({ user: bot, channel, thread, text }) {
    this.#endStatus(bot, thread);
    if (!text) return;
    const status = { conversation: this.#client.store.get(channel ? `#${channel}` : `@${bot}`), thread, bot, text };
    this.#statuses.push(status);
    setTimeout(() => {
      this.#statuses = this.#statuses.filter((other) => other !== status);
      this.#client.changed();
    }, STATUS_TIME);
  }

  /** @param {string} bot @param {number} thread */
  #endStatus(bot, thread) {
    this.#statuses = this.#statuses.filter((status) => status.bot !== bot || status.thread !== thread);
  }

  /** @param {ChatEvent} event */
  #hearMessage(event) {
    const { store, user } = this.#client;
    const { from, index, reply_to, request_id } = event;
    this.#endStatus(from, reply_to);
    const id = store.idOf(event);
    if (from !== user || !id) return;
    const conversation = store.get(id);
    if (reply_to) this.#suggestions.delete(placeOf(conversation.name, reply_to));
    const start = this.#starting.get(request_id);
    if (!start) return;
    this.#starting.delete(request_id);
    this.#contexts.set(index, start.context);
    const place = placeOf(conversation.name, index);
    if (start.empty && !this.#suggestions.has(place)) this.#suggestions.set(place, this.suggestionsIn(conversation));
    this.#client.dispatchEvent(new CustomEvent('chat_started', { detail: { id: conversation.id, thread: index } }));
  }
}
