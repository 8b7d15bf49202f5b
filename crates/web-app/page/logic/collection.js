import { isDeletion } from './deleted-accounts.js';
import { afterEvent, isIncomplete, ofMessage } from './entry.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./entry.js').Entry} Entry */
/**
 * What a list says about one of its messages. Lists are sorted by `at`.
 * The page adds the key of the `item` that shows the message, its place there, and whether the item is open beside the list.
 * @typedef {{index: number, at: number, call?: string, unread?: boolean, remind_at?: string,
 *   item?: string, isFirst?: boolean, isLast?: boolean, isOpen?: boolean, following?: number}} Listing
 */

/** The most messages in one request `lookup`. */
export const BATCH = 50;

/** Chosen messages from any conversations, in any order, as they are now. A timeline shows it like a feed. */
export class Collection {
  /** Without those that are gone, or that the user may not read. @type {Entry[]} */
  entries = [];
  /** @type {'no' | 'yes' | 'failed'} */
  loaded = 'no';
  /** @type {import('./outbox.js').Failure | undefined} */
  failure;
  version = 1;

  /** Null for a message that is not shown. @type {Map<number, Entry | null>} */
  #known = new Map();
  /** The messages that must be fetched again. @type {Set<number>} */
  #stale = new Set();
  /** For each open request, the events that have come since. @type {Set<ChatEvent[]>} */
  #overtaking = new Set();
  #isLookingUp = false;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.client = client;
  }

  /** @param {number} index @returns {Entry | undefined} nothing for a message that is missing or gone */
  get(index) {
    this.#takeFromDevice(index);
    return this.#known.get(index) ?? undefined;
  }

  /** Without a connection, a missing message is shown as the device has it. @param {number} index */
  #takeFromDevice(index) {
    const { copy } = this.client;
    const entry = !this.#known.has(index) && copy.standsIn && copy.find(index);
    if (!entry) return;
    this.#known.set(index, entry);
    this.#stale.add(index);
  }

  /** Chooses the messages, and fetches those that are missing. @param {Listing[]} listings @param {Listing[]} [needed] if more must be known */
  show(listings, needed = listings) {
    const missing = needed.map(({ index }) => index).filter((index) => !this.#known.has(index) || this.#stale.has(index));
    if (missing.length && !this.#isLookingUp && !this.failure) this.#lookUp(missing.slice(0, BATCH));
    this.entries = listings.flatMap((listing, position) => {
      const entry = this.get(listing.index);
      if (!entry) return [];
      // A row is drawn again only if its entry is another object.
      const isSame = entry.position === position && JSON.stringify(entry.listing) === JSON.stringify(listing);
      const placed = isSame ? entry : { ...entry, position, listing };
      this.#known.set(listing.index, placed);
      return placed;
    });
    if (!missing.length || this.entries.length) this.loaded = 'yes';
  }

  /** Has a message's row drawn again. @param {number} index */
  redraw(index) {
    const entry = this.#known.get(index);
    if (entry) this.#known.set(index, { ...entry });
  }

  /** Has a message fetched again. It is shown as it is meanwhile. @param {number} index */
  refresh(index) {
    this.#stale.add(index);
  }

  /** @param {number} index */
  forget(index) {
    this.#known.delete(index);
    this.#stale.delete(index);
  }

  /** Forgets all messages, so that they are fetched again. */
  reset() {
    this.#known.clear();
    this.#overtaking.clear();
    [this.entries, this.loaded, this.failure] = [[], 'no', undefined];
  }

  /** @param {ChatEvent} event any event of the connection */
  hear(event) {
    if (event.event === 'restored') return this.reset();
    // The chat answers again.
    if (event.event === 'unread') this.failure = undefined;
    if (event.event === 'unread' || event.event === 'team_changed') this.#describeOutside(() => true);
    for (const events of this.#overtaking) events.push(event);
    this.#apply(event);
  }

  /**
   * Sends a request for messages, and keeps them.
   * @param {string} service @param {Record<string, any>} keys @returns {Promise<ChatEvent | undefined>} nothing after a failure or a reset
   */
  async fetch(service, keys) {
    /** @type {ChatEvent[]} */
    const overtaking = [];
    this.#overtaking.add(overtaking);
    try {
      const answer = await this.client.connection.ask(service, keys);
      if (!this.#overtaking.has(overtaking)) return;
      this.#adopt(answer, keys.targets ?? []);
      for (const event of overtaking) this.#apply(event);
      return answer;
    } catch (/** @type {any} */ failure) {
      if (!this.#overtaking.has(overtaking)) return;
      this.failure = failure;
      if (this.loaded === 'no') this.loaded = 'failed';
    } finally {
      this.#overtaking.delete(overtaking);
      this.client.changed();
    }
  }

  /** @param {ChatEvent} event */
  #apply(event) {
    const isRecord = event.event === 'message' || event.event === 'happened';
    // All counts are read again after a gap, and once expired messages are erased.
    const isGap = isRecord ? isIncomplete(event) : ['unread', 'left'].includes(event.event) || isDeletion(event);
    for (const [index, entry] of this.#known) {
      if (isGap) this.#stale.add(index);
      if (isRecord && entry) this.#known.set(index, afterEvent(entry, event, this.client.user));
    }
  }

  /** @param {number[]} targets @returns {Promise<void>} */
  async #lookUp(targets) {
    this.#isLookingUp = true;
    await this.fetch('lookup', { targets });
    this.#isLookingUp = false;
  }

  /** @param {ChatEvent} answer @param {number[]} targets the messages that were asked for */
  #adopt({ messages, rest = [], index: asOf }, targets) {
    const { store, user: reader } = this.client;
    const seen = new Set([...this.#known.values()].map((entry) => entry?.id));
    for (const index of targets.filter((index) => !rest.includes(index))) {
      this.#known.set(index, null);
      this.#stale.delete(index);
    }
    for (const message of messages) {
      const { id, may } = store.get(store.idOf(message) ?? '');
      // Any page of a conversation says what the user may do there.
      if (!may && !seen.has(id)) store.fetch(id, { limit: 1 }).catch(() => {});
      seen.add(id);
      this.#known.set(message.index, ofMessage(message, { id, reader, asOf }));
      this.#stale.delete(message.index);
    }
    this.#describeOutside(({ about }) => !about);
  }

  /** Only members hear of a channel's new name. @param {(channel: import('./store.js').Conversation) => boolean} isWanted */
  #describeOutside(isWanted) {
    const { store } = this.client;
    const conversations = new Set([...this.#known.values()].flatMap((entry) => (entry ? store.get(entry.id) : [])));
    for (const channel of conversations) if (!channel.joined && isWanted(channel)) this.client.checkAbout(channel.id);
  }
}
