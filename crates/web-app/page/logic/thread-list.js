import { PagedList, unreadThreads } from './paged-list.js';
import { Progress } from './progress.js';

/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./items.js').Item} Item */
/** @typedef {import('./items.js').Line} Line */

/** The number of replies shown of each thread. */
const LATEST = 3;
/** The number of threads whose replies are fetched in parallel. */
const FEW = 8;
/** Each unread thread costs a request. Beyond this many, they appear as the user scrolls. */
const FIRST_UNREAD = 80;

/** Changes when a thread gains or loses a reply. @param {Entry} root @returns {string} */
const stateOf = ({ replies, last_reply }) => `${replies} ${last_reply?.index}`;

/** The user's threads, each with its first message and its latest replies. Those with unread replies come first. */
export class ThreadList extends PagedList {
  /** The latest replies of each thread, and the state in which they were fetched. @type {Map<number, {state: string, indices: number[]}>} */
  #latest = new Map();
  #isFetching = false;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    super(client, 'threads');
  }

  fingerprint() {
    return JSON.stringify(unreadThreads(this.client));
  }

  /** The counts also name the unread threads of pages that were not fetched. @param {import('./collection.js').Listing[]} listed */
  arrange(listed) {
    const unread = unreadThreads(this.client).map(({ index, at }) => ({ index, at })).sort((a, b) => b.at - a.at);
    const reach = Math.max(FIRST_UNREAD, listed.length);
    if (this.newer && unread.length > reach) return unread.slice(0, reach);
    const roots = new Set(unread.map(({ index }) => index));
    return [...unread, ...listed.filter(({ index }) => !roots.has(index)).map(({ index, at }) => ({ index, at }))];
  }

  /** A thread outlives its first message. @param {Line} line */
  accepts({ entry }) {
    return !entry.deleted || !!entry.replies;
  }

  /** @param {Line[]} roots @returns {Item[]} */
  group(roots) {
    const outdated = roots.map(({ entry }) => entry).filter((root) => root.replies && this.#latest.get(root.index)?.state !== stateOf(root));
    if (outdated.length && !this.#isFetching) this.#fetchLatest(outdated.slice(0, FEW));
    return roots.map((root) => {
      const { id, index } = root.entry;
      return { key: String(index), id, thread: index, lines: [root, ...this.#repliesTo(root.entry)], folded: 0 };
    });
  }

  /** @param {Item} item */
  unreadIn({ id, thread = 0 }) {
    return this.client.store.get(id).threads.get(thread)?.unread ?? 0;
  }

  reset() {
    super.reset();
    this.#latest.clear();
  }

  /** @param {import('./connection.js').ChatEvent} event */
  hear(event) {
    super.hear(event);
    this.isOutdated ||= event.event === 'message' && !!event.reply_to && event.from === this.client.user;
    // The chat answers again.
    if (event.event === 'unread') for (const [root, { indices }] of this.#latest) if (!indices.length) this.#latest.delete(root);
  }

  /** @param {Entry} root @returns {Line[]} */
  #repliesTo({ id, index }) {
    const { store, copy } = this.client;
    const conversation = store.get(id);
    const progress = conversation.threads.get(index)?.unread ? new Progress(this.client, conversation, index) : undefined;
    const onDevice = () => (copy.standsIn ? copy.entriesOf(conversation, index).slice(-LATEST).map((reply) => reply.index) : []);
    const replies = this.linesOf((this.#latest.get(index)?.indices ?? onDevice()).map((reply) => ({ index: reply, at: reply })));
    return replies.map(({ entry, listing }) => ({ entry, listing: { ...listing, unread: !!progress?.isUnread(entry) } }));
  }

  /** @param {Entry[]} roots @returns {Promise<void>} */
  async #fetchLatest(roots) {
    const { store } = this.client;
    this.#isFetching = true;
    // A thread whose replies cannot be fetched is still listed, and can be opened.
    const pages = await Promise.all(roots.map(({ id, index }) => store.fetch(id, { thread: index, limit: LATEST }).catch(() => undefined)));
    roots.forEach((root, n) => {
      /** @type {{index: number}[]} */
      const replies = pages[n]?.messages ?? [];
      this.#latest.set(root.index, { state: stateOf(root), indices: replies.map(({ index }) => index) });
    });
    this.#isFetching = false;
    this.client.changed();
  }
}
