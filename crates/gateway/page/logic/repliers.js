/** The people who replied last in each thread, for the faces beside its number of replies. */
import { batching } from './batching.js';
import { PASSING } from './connection.js';

/** @typedef {import('./client.js').Client} Client */
/** @typedef {Pick<import('./entry.js').Entry, 'index' | 'replies' | 'last_reply'>} Root */
/**
 * The repliers of a thread when it had this many replies, and this last one. `unlisted` counts those who were not among the people then.
 * @typedef {{replies: number, last: number, users: string[], unlisted: number}} Known
 */

const MOST_USERS = 3;
/** The most threads in memory. */
const MOST_KEPT = 5000;
/** The time until a failed request is repeated, in milliseconds. */
const RETRY = 3000;

class Repliers {
  /** @type {Map<number, Known>} */
  #known = new Map();
  /** The states of threads that were asked for. A list may show an older state than the conversation. @type {Set<string>} */
  #asked = new Set();
  #collect = batching((/** @type {Map<string, Root>} */ roots) => this.#fetch(roots));
  #client;

  /** @param {Client} client */
  constructor(client) {
    this.#client = client;
    client.addEventListener('restored', () => this.#forget());
  }

  /** @param {Root} root @returns {string[]} */
  of(root) {
    const { index, replies = 0, last_reply: last } = root;
    if (!last || !replies) return [];
    const known = this.#known.get(index);
    if (replies === 1) return this.#remember(root, [last.user]);
    const users = [...new Set([last.user, ...(known?.users ?? [])])].slice(0, MOST_USERS);
    // Somebody who has left the list of people may be deleted, and then has no name any more.
    const unlisted = this.#countUnlisted(known?.users ?? []);
    if (known?.unlisted === unlisted) {
      if (known.replies === replies && known.last === last.index) return users;
      // One more reply needs no request, so a busy thread costs none for each of its readers.
      if (known.replies + 1 === replies && known.last < last.index) return this.#remember(root, users);
    }
    this.#want(root, `${index} ${replies} ${last.index} ${unlisted}`);
    return users;
  }

  /** @param {string[]} users @returns {number} */
  #countUnlisted(users) {
    return users.filter((user) => !this.#client.people.get(user)).length;
  }

  /** @param {Root} root @param {string[]} users @returns {string[]} the users */
  #remember({ index, replies = 0, last_reply }, users) {
    if (this.#known.size + this.#asked.size > MOST_KEPT) this.#forget();
    this.#known.set(index, { replies, last: last_reply?.index ?? 0, users, unlisted: this.#countUnlisted(users) });
    return users;
  }

  #forget() {
    this.#known.clear();
    this.#asked.clear();
  }

  /** Collects the threads of one redraw. @param {Root} root @param {string} state */
  #want(root, state) {
    if (this.#asked.has(state) || !this.#client.features.offers('repliers')) return;
    this.#asked.add(state);
    this.#collect(state, root);
  }

  /** @param {Map<string, Root>} roots by their states @returns {Promise<void>} */
  async #fetch(roots) {
    const targets = [...roots.values()].map(({ index }) => index);
    try {
      /** @type {{index: number, users: string[]}[]} */
      const threads = (await this.#client.connection.ask('repliers', { targets })).threads;
      for (const root of roots.values()) this.#remember(root, threads.find(({ index }) => index === root.index)?.users ?? []);
    } catch (/** @type {any} */ failure) {
      if (!PASSING.has(failure.reason)) return;
      await new Promise((resolve) => setTimeout(resolve, RETRY));
      for (const state of roots.keys()) this.#asked.delete(state);
    }
    this.#client.changed();
  }
}

/** @type {WeakMap<Client, Repliers>} */
const byClient = new WeakMap();

/**
 * Up to three people who replied to a message, the latest first. It returns what is known, and lets the client redraw when it knows more.
 * @param {Client} client @param {Root} root @returns {string[]}
 */
export function repliersOf(client, root) {
  const repliers = byClient.get(client) ?? new Repliers(client);
  byClient.set(client, repliers);
  return repliers.of(root);
}
