/**
 * The one source of all lists, pickers and suggestions of people and channels. It searches, counts and pages.
 *
 * A screen gets the same results whether the tab holds the whole list or the chat must search it. Until the chat has answered, and
 * without a connection, the results are those that the tab holds, and their `state` says so.
 */
import { within } from '../waits.js';

/** @typedef {import('../client.js').Client} Client */
/** @typedef {'known' | 'pending' | 'offline' | 'failed'} State */
/**
 * The best items, and the number of all. If it `isPartial`, the tab lacks some, and `total` counts only those that it has.
 * @template Item
 * @typedef {{items: Item[], total: number, state: State, isPartial?: boolean, failure?: import('../outbox.js').Failure}} Found
 */
/**
 * One kind of list.
 * @template Item
 * @typedef {object} Source
 * @property {'whole' | 'partial' | 'awaited'} holding  What the tab has of it. Only a partial list is searched by the chat.
 * @property {import('../outbox.js').Failure} [failure]  Why an awaited list has not come.
 * @property {unknown[]} basis  The items stay the same as long as these values do.
 * @property {import('../searches.js').Searches<any>} searches
 * @property {object} keys  What selects the list in a search.
 * @property {(answer: any) => Item[]} itemsOf
 * @property {(item: Item) => string} keyOf
 * @property {(item: Item) => boolean} includes  An older servidor ignores some keys, and an item may have changed since its search.
 * @property {(found: Item[]) => Item[]} held  What the tab has of the list, and the items found earlier, in the list's order.
 * @property {(items: Item[], query: string) => Item[]} search  Ranks them as the chat does.
 */

/** A limit grows by this many items. */
export const PAGE = 100;
/** How long the user's Enter waits for a search, in milliseconds. The connection may be dead without a sign. */
export const PATIENCE = 3000;
/** No name has more letters, and the chat refuses a far longer query. */
const LONGEST_QUERY = 120;

/** The search of one screen. It is asked at each redraw, and the client dispatches `change` when it has more to say. @template Item */
export class Finder {
  /** The latest result, and what it depends on. @type {{basis: unknown[], found: Found<Item>} | undefined} */
  #latest;
  /** The latest result that the chat has given. @type {{query: string, found: Found<Item>} | undefined} */
  #answered;
  /** Sorting thousands of names at each key would be too slow. @type {{basis: unknown[], items: Item[]}} */
  #held = { basis: [], items: [] };
  #client;
  #source;
  #first;

  /** @param {Client} client @param {Source<Item>} source @param {number} [first] how many items are shown at first */
  constructor(client, source, first = PAGE) {
    this.#client = client;
    this.#source = source;
    this.#first = first;
  }

  /** Whether its counts are right. A servidor of 0.5.0 ignores the keys that narrow a list. @returns {boolean} */
  get canCount() {
    return this.#source.holding !== 'partial' || this.#client.features.knowsFilters;
  }

  /** Returns the same object as long as nothing has changed. @param {string} typed @param {number} [limit] @returns {Found<Item>} */
  find(typed, limit = this.#first) {
    const query = [...typed.trim()].slice(0, LONGEST_QUERY).join('');
    const { basis: ofItems, holding, failure, searches } = this.#source;
    const basis = [query, limit, this.#client.connection.state, holding, failure, searches.version, ...ofItems];
    if (!this.#latest || !areSame(basis, this.#latest.basis)) this.#latest = { basis, found: this.#find(query, limit) };
    return this.#latest.found;
  }

  /** Waits until the chat has answered, but not for long. @param {string} typed @returns {Promise<Found<Item>>} */
  async settle(typed) {
    await untilSettled(this.#client, () => this.find(typed).state === 'pending');
    return this.find(typed);
  }

  /** @param {string} query @param {number} limit @returns {Found<Item>} */
  #find(query, limit) {
    const { holding, failure } = this.#source;
    if (!['online', 'connecting'].includes(this.#client.connection.state)) return this.#amongHeld(query, limit, 'offline');
    if (holding === 'whole') return this.#amongHeld(query, limit, 'known');
    if (holding === 'awaited') return { ...this.#amongHeld(query, limit, failure ? 'failed' : 'pending'), failure };
    return this.#inChat(query, limit);
  }

  /** @param {string} query @param {number} limit @returns {Found<Item>} */
  #inChat(query, limit) {
    const source = this.#source;
    /** Pages overlap if the list has changed between them. @type {Map<string, Item>} */
    const fetched = new Map();
    let total = Infinity;
    for (let offset = 0; offset < Math.min(limit, total); offset += offset ? PAGE : this.#first) {
      const keys = { ...source.keys, query, offset, limit: offset ? PAGE : this.#first };
      const answer = source.searches.get(keys);
      if (!answer) return this.#meanwhile(query, limit, source.searches.failureOf(keys));
      for (const item of source.itemsOf(answer)) fetched.set(source.keyOf(item), item);
      ({ total } = answer);
    }
    const items = [...fetched.values()].filter((item) => source.includes(item));
    this.#answered = { query, found: { items, total: Math.max(items.length, total - fetched.size + items.length), state: 'known' } };
    return this.#answered.found;
  }

  /** @param {string} query @param {number} limit @param {Found<Item>['failure']} failure @returns {Found<Item>} */
  #meanwhile(query, limit, failure) {
    const state = failure ? 'failed' : 'pending';
    return { ...(this.#answered?.query === query ? this.#answered.found : this.#amongHeld(query, limit, state)), state, failure };
  }

  /** @param {string} query @param {number} limit @param {State} state @returns {Found<Item>} */
  #amongHeld(query, limit, state) {
    const source = this.#source;
    const isPartial = source.holding !== 'whole';
    const earlier = isPartial ? this.#answered?.found.items : undefined;
    const basis = [earlier, isPartial, ...source.basis];
    if (!areSame(basis, this.#held.basis)) {
      this.#held = { basis, items: source.held(earlier ?? []).filter((item) => source.includes(item)) };
    }
    const items = source.search(this.#held.items, query);
    return { items: items.slice(0, limit), total: items.length, state, isPartial };
  }
}

/** @param {unknown[]} values @param {unknown[]} others @returns {boolean} */
export const areSame = (values, others) => values.length === others.length && values.every((value, at) => value === others[at]);

/**
 * Waits until a search is no longer pending, but not for long.
 * @param {Client} client @param {() => boolean} isPending @returns {Promise<void>}
 */
export async function untilSettled(client, isPending) {
  if (!isPending()) return;
  const listening = new AbortController();
  const { signal } = listening;
  await within(new Promise((resolve) => client.addEventListener('change', () => isPending() || resolve(true), { signal })), PATIENCE);
  listening.abort();
}
