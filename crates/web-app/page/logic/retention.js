import { storedEdits } from './edits.js';
import { hasContent, isOlder } from './entry.js';
import { throttle } from './throttle.js';

/** @typedef {import('./store.js').Conversation} Conversation */

export const DAY = 24 * 3600_000;
/** The longest age that the chat takes. */
export const MOST_DAYS = 36_500;
/** How often the ages are fetched, in milliseconds. That also finds what has expired without a signal. */
const PAUSE = 60_000;
/** A signal may come this long before its messages are erased, in milliseconds. */
const ERASING = 3000;

/** After how many days messages are erased. Removes those that have expired from everything that the page holds. */
export class Retention {
  hasAnswer = false;
  /** The age for the whole chat. 0 keeps messages for ever. */
  days = 0;
  /** Whether the user may set that age. */
  maySet = false;
  /** The channels with an age of their own, by their first names. @type {Map<string, number>} */
  #channels = new Map();
  /** The number of fetches begun, and the one whose answer is shown. Answers may overtake each other. */
  #fetches = 0;
  #adopted = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** The latest signal of each conversation that is yet to be compared with the chat. @type {Map<Conversation, number>} */
  #signalled = new Map();
  #refresh = throttle(() => this.#fetch(), 1000);
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** A channel's own age, or 0. @param {Conversation} conversation @returns {number} */
  ownDaysOf({ isChannel, name }) {
    return (isChannel && this.#channels.get(name.normalize().toLowerCase())) || 0;
  }

  /** The age that applies, which is the shorter one; or 0. @param {Conversation} conversation @returns {number} */
  daysOf(conversation) {
    const own = this.ownDaysOf(conversation);
    return own && this.days ? Math.min(own, this.days) : own || this.days;
  }

  /** Fetches the ages soon, and then regularly. */
  refresh() {
    this.#refresh();
  }

  /** @param {number} days @param {Conversation} [channel] without one, the age is that of the whole chat @returns {Promise<void>} */
  async set(days, channel) {
    await this.#client.connection.ask('retention', channel ? { days, channel: channel.name } : { days, whole_chat: true });
    await this.#fetch();
  }

  /** @param {import('./connection.js').ChatEvent} event any event of the connection */
  hear(event) {
    const { store } = this.#client;
    if (event.event === 'expired') this.#expire(store.get(store.idOf(event) ?? ''), Date.parse(event.before));
    if (event.event === 'happened' && event.service === 'retention') this.refresh();
  }

  /** Asks the chat about the messages of a conversation that are due by this device's clock. @param {Conversation} conversation */
  check(conversation) {
    const age = this.daysOf(conversation) * DAY;
    const isDue = (/** @type {import('./entry.js').Entry} */ entry) => isOlder(entry, Date.now() - age) && hasContent(entry);
    for (const feed of age ? this.#client.store.feedsOf(conversation) : []) feed.isStale ||= feed.entries.some(isDue);
    this.#client.changed();
  }

  /** @param {Conversation} conversation @param {number} before a time */
  #expire(conversation, before) {
    const client = this.#client;
    for (const feed of client.store.feedsOf(conversation)) feed.expire(before);
    client.search.expire(conversation, before);
    if (!this.#signalled.size) setTimeout(() => this.#followSignals(), ERASING);
    this.#signalled.set(conversation, before);
  }

  /** Only the chat knows how many replies and unread messages are left. */
  #followSignals() {
    for (const [conversation, before] of this.#signalled) this.#compare(conversation, before);
    this.#signalled.clear();
    this.#client.markers.refresh();
    this.#client.changed();
    this.refresh();
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const client = this.#client;
    const number = ++this.#fetches;
    const policy = await client.connection.ask('retention_policy').catch(() => undefined);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.refresh(), PAUSE);
    if (!policy || number < this.#adopted) return;
    /** @type {{days?: number, may_set?: boolean, channels?: {channel: string, days: number}[], event: string}} */
    const { days = 0, may_set = false, channels = [] } = policy;
    if (this.hasAnswer && days !== this.days) client.notice((t) => t.retention.ofChat(days));
    [this.#adopted, this.hasAnswer, this.days, this.maySet] = [number, true, days, may_set];
    this.#channels = new Map(channels.map(({ channel, days }) => [channel.normalize().toLowerCase(), days]));
    // Signals may be lost, and none reach a page that is closed or offline.
    for (const conversation of client.store.conversations.values()) {
      const age = this.daysOf(conversation) * DAY;
      if (age) this.#compare(conversation, Date.now() - age);
    }
    client.changed();
  }

  /** Asks the chat about what is older than a time. So a wrong clock in the browser hides nothing. @param {Conversation} conversation @param {number} before */
  #compare(conversation, before) {
    const { store, search, drawer, copy } = this.#client;
    const isSuspect = (/** @type {import('./entry.js').Entry} */ entry) => isOlder(entry, before);
    const isShown = conversation.id === store.shown;
    // An expired message that keeps its place for its replies would have a resting feed fetched again for ever.
    for (const feed of store.feedsOf(conversation)) feed.isStale ||= feed.entries.some((entry) => isSuspect(entry) && (isShown || hasContent(entry)));
    if (!isShown) conversation.feed.rest();
    copy.doubt(conversation, (entry) => isSuspect(entry) && hasContent(entry));
    if (search.hits.some((hit) => store.get(hit.id) === conversation && isSuspect(hit))) search.check();
    for (const edit of storedEdits(drawer, conversation.id)) this.#checkEdit(conversation, edit);
  }

  /** An unfinished edit is a copy of its message's text. @param {Conversation} conversation @param {ReturnType<typeof storedEdits>[0]} edit */
  async #checkEdit({ id }, { key, thread, index }) {
    const client = this.#client;
    try {
      const { messages, root } = await client.store.fetch(id, { thread, before: index + 1, limit: 1 });
      if ([root, ...messages].some((message) => message?.index === index && message.message !== null)) return;
    } catch (/** @type {any} */ failure) {
      if (failure.reason !== 'no_such_message') return;
    }
    client.drawer.set(key, undefined);
    client.changed();
  }
}
