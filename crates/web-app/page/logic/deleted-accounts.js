/** Deleting an account erases its name from all messages, but no record says so. And a newcomer may take that name at once. */
import { isDeleted } from './people.js';
import { refresher } from './refresher.js';

/** @typedef {import('./entry.js').Entry} Entry */

/** The most names in one request. */
const MOST_NAMES = 200;

/** Whether an event says that some account was deleted. @param {import('./connection.js').ChatEvent} event @returns {boolean} */
export const isDeletion = ({ event, user }) => event === 'person' && isDeleted(user);

/** The accounts and handles that an entry names. @param {Entry} entry @returns {string[]} */
export const namedIn = ({ from, user, mentions = [], reactions = {}, repliers = [], last_reply, pinned_by, call_state }) => [
  from, user, ...mentions, ...Object.values(reactions).flat(), ...repliers, last_reply?.user, pinned_by, ...call_state?.missed ?? [],
].flatMap((name) => name || []);

/** Has the messages fetched again that name an account which may have been deleted since. */
export class DeletedAccounts {
  /** No account that the page's messages name was deleted up to this index. */
  #checked = 0;
  /** The names that a guest was told nothing about at an earlier check. @type {Set<string>} */
  #unseen = new Set();
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.refresh = refresher(client, () => this.#check());
  }

  /** @param {import('./connection.js').ChatEvent} event */
  hear({ event }) {
    if (event === 'restored') this.#checked = 0;
  }

  /** Fetches again, or drops, all messages that name one of these accounts. @param {string[]} users */
  forget(users) {
    if (!users.length) return;
    const { store, copy } = this.#client;
    const names = new Set(users);
    const isDoubtful = (/** @type {Entry} */ entry) => namedIn(entry).some((name) => names.has(name));
    for (const conversation of store.conversations.values()) {
      const feeds = store.feedsOf(conversation).filter(({ entries }) => entries.some(isDoubtful));
      for (const feed of feeds) feed.isStale = true;
      if (feeds.length && conversation.id !== store.shown) conversation.feed.rest();
    }
    copy.drop(isDoubtful);
  }

  /** @returns {Entry[]} */
  #held() {
    const { store, copy } = this.#client;
    const feeds = [...store.conversations.values()].flatMap((conversation) => store.feedsOf(conversation));
    return [...feeds.flatMap(({ entries }) => entries), ...copy.entries];
  }

  /** @returns {Promise<void>} */
  async #check() {
    const { connection, handles, guest } = this.#client;
    const oldest = this.#held().reduce((least, { asOf, index }) => Math.min(least, asOf || index), Infinity);
    if (oldest === Infinity) return;
    const since = Math.max(oldest, this.#checked);
    const { gaps, stale, index } = await connection.ask('people_updates', { since });
    // A guest does not learn whether an account was deleted, or has only gone out of sight.
    if (gaps || stale || guest) {
      const names = [...new Set(this.#held().flatMap(namedIn))].filter((name) => !isDeleted(name) && !handles.find(name));
      while (names.length) this.forget(await this.#findDoubtful(names.splice(0, MOST_NAMES), since));
    }
    this.#checked = index;
  }

  /** A name that a newcomer has taken counts as changed. @param {string[]} users @param {number} since @returns {Promise<string[]>} */
  async #findDoubtful(users, since) {
    try {
      const { people, missing = [] } = await this.#client.connection.ask('find_people', { users, since });
      for (const { user } of people) this.#unseen.delete(user);
      return [...this.#withoutUnseen(missing), ...people.map((/** @type {{user: string}} */ { user }) => user)];
    } catch (/** @type {any} */ failure) {
      // One text that cannot be a name spoils the whole request.
      if (failure.reason === 'bad_request') return users;
      throw failure;
    }
  }

  /**
   * A guest's messages may name somebody who is out of sight for good. Erasing them at each check would leave nothing on the device, so
   * only what is shown is fetched again.
   * @param {string[]} missing @returns {string[]} those that are new
   */
  #withoutUnseen(missing) {
    const { store, guest } = this.#client;
    if (!guest) return missing;
    const isUnseen = (/** @type {Entry} */ entry) => namedIn(entry).some((name) => this.#unseen.has(name));
    for (const feed of store.shown ? store.feedsOf(store.get(store.shown)) : []) feed.isStale ||= feed.entries.some(isUnseen);
    const added = missing.filter((name) => !this.#unseen.has(name));
    for (const name of added) this.#unseen.add(name);
    return added;
  }
}
