import { afterEvent, isIncomplete, ofMessage } from './entry.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./entry.js').Entry} Entry */

/** The most messages in one request `lookup`. */
const BATCH = 50;

/** Chosen messages from any conversations, in any order, as they are now. A timeline shows it like a feed. */
export class Collection {
  /** Without those that are deleted, or that the user may not read. @type {Entry[]} */
  entries = [];
  /** @type {'no' | 'yes' | 'failed'} */
  loaded = 'no';
  /** @type {import('./outbox.js').Failure | undefined} */
  failure;
  version = 1;

  /** @type {number[]} */
  #chosen = [];
  /** Null for a message that is not shown. @type {Map<number, Entry | null>} */
  #known = new Map();
  /** The messages that must be fetched again. @type {Set<number>} */
  #stale = new Set();
  /** The events that have come since the open request, if there is one. @type {ChatEvent[] | undefined} */
  #overtaking;
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** Chooses the messages, and fetches those that are missing. @param {number[]} indexes */
  show(indexes) {
    this.#chosen = indexes;
    const chosen = new Set(indexes);
    for (const index of this.#known.keys()) if (!chosen.has(index)) this.#known.delete(index);
    const missing = indexes.filter((index) => !this.#known.has(index) || this.#stale.has(index));
    if (missing.length && !this.#overtaking && !this.failure) this.#fetch(missing.slice(0, BATCH));
    if (!missing.length) this.loaded = 'yes';
    this.#list();
  }

  /** Forgets all messages, so that they are fetched again. */
  reset() {
    this.#known.clear();
    [this.loaded, this.failure, this.#overtaking] = ['no', undefined, undefined];
    this.#list();
  }

  /** @param {ChatEvent} event any event of the connection */
  hear(event) {
    if (event.event === 'restored') return this.reset();
    this.#overtaking?.push(event);
    const isRecord = event.event === 'message' || event.event === 'happened';
    // All counts are read again after a gap, and once expired messages are erased.
    const isGap = isRecord ? isIncomplete(event) : ['unread', 'left'].includes(event.event);
    for (const [index, entry] of this.#known) {
      if (isGap) this.#stale.add(index);
      if (isRecord && entry) this.#known.set(index, afterEvent(entry, event, this.#client.user));
    }
  }

  #list() {
    this.entries = this.#chosen.flatMap((index, position) => {
      const entry = this.#known.get(index);
      if (!entry) return [];
      // A row is drawn again only if its entry is another object.
      const placed = entry.position === position ? entry : { ...entry, position };
      this.#known.set(index, placed);
      return placed;
    });
  }

  /** @param {number[]} targets @returns {Promise<void>} */
  async #fetch(targets) {
    const client = this.#client;
    const overtaking = this.#overtaking = /** @type {ChatEvent[]} */ ([]);
    try {
      const { messages, rest = [], index: asOf } = await client.connection.ask('lookup', { targets });
      if (this.#overtaking !== overtaking) return;
      for (const index of targets.filter((index) => !rest.includes(index))) {
        this.#known.set(index, null);
        this.#stale.delete(index);
      }
      for (const message of messages) {
        const { id, may } = client.store.get(client.store.idOf(message) ?? '');
        // Any page of a conversation says what the user may do there.
        if (!may && !this.#hasEntryOf(id)) client.store.fetch(id, { limit: 1 }).catch(() => {});
        this.#known.set(message.index, ofMessage(message, { id, reader: client.user, asOf }));
      }
      [this.loaded, this.#overtaking] = ['yes', undefined];
      for (const event of overtaking) this.hear(event);
    } catch (/** @type {any} */ failure) {
      if (this.#overtaking !== overtaking) return;
      [this.failure, this.#overtaking] = [failure, undefined];
      if (this.loaded === 'no') this.loaded = 'failed';
    }
    client.changed();
  }

  /** @param {string} id @returns {boolean} */
  #hasEntryOf(id) {
    return [...this.#known.values()].some((entry) => entry?.id === id);
  }
}
