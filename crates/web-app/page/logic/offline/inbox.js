import { BATCH } from '../collection.js';
import { isListed, isRoom, placeOf } from '../store.js';
import { countersOf } from '../unread.js';
import { isUnread } from './lists.js';
import { SingleMessages } from './single-messages.js';

/** @typedef {import('../entry.js').Entry} Entry */
/** `id` is that of its conversation. `asked` is the thread's state when it was last fetched. @typedef {{id: string, following: boolean, asked?: string}} Thread */

const MOST_CALLS = 200;
const MOST_SAVED = 50;
const MOST_THREADS = 20;
const MOST_REPLIES = 30;
/** The most characters of JSON for all messages together. */
const MOST_CHARACTERS = 1_000_000;

/**
 * Chooses what a device keeps besides recent conversations: the unread messages that call the user, wherever they are, the saved ones, and
 * the threads that were last unread or open. Most of them come with their events, and cost no read.
 */
export class Inbox {
  /** By their first messages, the most important first. @type {Map<number, Thread>} */
  threads = new Map();
  /** The unread messages that call the user, the newest first. @type {number[]} */
  calls = [];
  messages;

  /** All that is kept, the most important first. @type {number[]} */
  #wanted = [];
  /** How many calls were unknown when the chat was last asked for them. */
  #unknownCalls = 0;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.messages = new SingleMessages(client);
  }

  /** @param {import('./rows.js').InboxRow} row */
  adopt({ messages, calls, threads, rights }) {
    this.messages.add(messages);
    this.messages.outdate();
    this.#wanted = messages.map(({ index }) => index);
    this.calls = calls;
    this.threads = new Map(threads.map(({ root, id, following }) => [root, { id, following }]));
    for (const { id, may } of rights) this.#client.store.get(id).may ??= may && { ...may, index: 0 };
  }

  /** The messages that are kept, the most important first. @returns {Entry[]} */
  get entries() {
    const { store } = this.#client;
    // No event would say what becomes of a message in a channel that the user is not in.
    return this.#wanted.flatMap((index) => this.messages.get(index) ?? []).filter(({ id }) => isListed(store.get(id)));
  }

  /** @returns {import('./rows.js').InboxRow} */
  toRow() {
    let size = 0;
    const messages = this.entries.filter((entry) => {
      size += JSON.stringify(entry).length;
      return size <= MOST_CHARACTERS;
    });
    const ids = [...new Set(messages.map(({ id }) => id))];
    const threads = [...this.threads].map(([root, { id, following }]) => ({ root, id, following })).filter(({ id }) => ids.includes(id));
    return { messages, calls: this.calls, threads, rights: ids.map((id) => ({ id, may: this.#client.store.get(id).may })) };
  }

  /** Follows the counts, and the thread that is open. */
  choose() {
    const { markers, saved } = this.#client;
    this.#chooseCalls();
    this.#chooseThreads();
    const newestSaved = saved.snapshot().map(([index]) => index).sort((a, b) => b - a).slice(0, MOST_SAVED);
    const single = [...this.calls, ...markers.reminders, ...newestSaved];
    const roots = single.flatMap((index) => this.messages.get(index)?.reply_to ?? []);
    const inThreads = [...this.threads.keys()].flatMap((root) => [root, ...this.#repliesTo(root)]);
    const wanted = new Set([...single, ...roots, ...inThreads]);
    this.#wanted = [...wanted];
    this.messages.keepOnly(wanted);
  }

  /** @returns {(() => Promise<unknown>) | undefined} the next read that is needed */
  nextRead() {
    const { connection, store } = this.#client;
    const targets = this.#wanted.filter((index) => this.messages.lacks(index)).slice(0, BATCH);
    if (targets.length) return () => this.messages.receive(connection.ask('lookup', { targets }), targets);
    const unknown = Math.max(0, Math.min(store.waiting(), MOST_CALLS) - this.calls.length);
    this.#unknownCalls = Math.min(this.#unknownCalls, unknown);
    if (unknown > this.#unknownCalls) return () => this.#fetchCalls(unknown);
    const incomplete = [...this.threads].find(([root, { asked }]) => this.#lacksReplies(root) && asked !== this.#stateOf(root));
    return incomplete && (() => this.#fetchThread(...incomplete));
  }

  #chooseCalls() {
    const conversations = [...this.#client.store.conversations.values()].filter(isListed);
    const listed = conversations.flatMap((conversation) => countersOf(conversation)
      .flatMap(([root, { newest }]) => newest.filter(({ mention }) => mention || root || !isRoom(conversation))));
    // The counts name only the newest unread messages of a conversation.
    const earlier = this.calls.flatMap((index) => this.messages.get(index) ?? []).filter((entry) => isUnread(this.#client, entry));
    const calls = new Set([...listed, ...earlier].map(({ index }) => index));
    this.calls = [...calls].sort((a, b) => b - a).slice(0, MOST_CALLS);
  }

  #chooseThreads() {
    const { store } = this.#client;
    const { panel } = store;
    const unread = store.unreadThreads().map(({ root, conversation: { id } }) => ({ root, id, following: true }));
    const tail = panel?.thread ? panel.tail() : undefined;
    const open = panel?.thread && tail ? [{ root: panel.thread, id: panel.id, following: panel.following }] : [];
    const earlier = [...this.threads].map(([root, thread]) => ({ root, ...thread }));
    /** @type {Map<number, Thread>} */
    const chosen = new Map();
    for (const { root, id, following } of [...open, ...unread, ...earlier]) {
      if (chosen.size === MOST_THREADS || chosen.has(root) || !isListed(store.get(id))) continue;
      chosen.set(root, Object.assign(this.threads.get(root) ?? {}, { id, following }));
    }
    this.threads = chosen;
    if (tail && chosen.has(open[0].root)) this.messages.add(tail.entries);
  }

  /** @param {number} root @returns {number[]} the latest that are known */
  #repliesTo(root) {
    return this.messages.all().filter(({ reply_to }) => reply_to === root).map(({ index }) => index).slice(-MOST_REPLIES);
  }

  /** @param {number} root @returns {boolean} */
  #lacksReplies(root) {
    const { replies = 0, last_reply } = this.messages.get(root) ?? {};
    const known = this.#repliesTo(root);
    return known.length < Math.min(replies, MOST_REPLIES) || (!!last_reply && !known.includes(last_reply.index));
  }

  /** Changes when a thread, or what is known of it, gains or loses a reply. @param {number} root @returns {string} */
  #stateOf(root) {
    return `${this.messages.get(root)?.last_reply?.index} ${this.#repliesTo(root)}`;
  }

  /** @param {number} unknown @returns {Promise<void>} */
  async #fetchCalls(unknown) {
    const page = await this.messages.receive(this.#client.connection.ask('activity', { unread: true, limit: MOST_CALLS }));
    if (!page) return;
    this.#unknownCalls = unknown;
    this.calls = [...this.calls, ...page.messages.map((/** @type {Entry} */ { index }) => index)];
  }

  /** @param {number} root @param {Thread} thread @returns {Promise<void>} */
  async #fetchThread(root, thread) {
    const { store } = this.#client;
    const asking = store.fetch(thread.id, { thread: root, limit: MOST_REPLIES });
    const page = await this.messages.receive(asking.then((answer) => ({ ...answer, ...placeOf(store.get(thread.id)) })));
    if (page) thread.asked = this.#stateOf(root);
  }
}
