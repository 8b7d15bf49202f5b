import { keyOf } from './names.js';

/** @typedef {import('./people.js').Person} Person */
/**
 * What `PartialPeople` needs of the list that it fills.
 * @typedef {object} Holder
 * @property {(user: string) => Person | undefined} find
 * @property {() => Person[]} all
 * @property {(found: Person[], missing: string[]) => void} merge
 */

/** The most names in one request. */
const MOST_NAMES = 200;
/** How long a person whom no screen shows may wait for a request that is needed anyway, in milliseconds. */
const LATER = 60_000;

/** @param {string[]} users @returns {string[][]} */
function inRequests(users) {
  const distinct = [...new Set(users)];
  return Array.from({ length: Math.ceil(distinct.length / MOST_NAMES) }, (_, n) => distinct.slice(n * MOST_NAMES, (n + 1) * MOST_NAMES));
}

/** In a large chat, fetches only the people whom the page shows, and keeps those current. */
export class PartialPeople {
  /** The index up to which the changes of all known people were fetched. @type {number | undefined} */
  index;
  /** The number of accounts in the chat. A guest does not learn it. */
  accounts = 0;

  /** The unknown names that are needed, by their keys. A name stays here if its request fails. @type {Map<string, string>} */
  #wanted = new Map();
  /** The keys of those that were asked for. @type {Set<string>} */
  #asked = new Set();
  /** The names that are no accounts, such as those of hooks, by their keys. @type {Map<string, string>} */
  #missing = new Map();
  /** Ends when all wanted names were asked for. @type {Promise<unknown>} */
  #learning = Promise.resolve();
  /** Counts the restores. Answers from before one describe a lost history. */
  #history = 0;
  #awaitsLater = false;
  #ask;
  #holder;
  #user;

  /** @param {import('./people.js').Chat['ask']} ask @param {Holder} holder @param {string} user whose page it is */
  constructor(ask, holder, user) {
    this.#ask = ask;
    this.#holder = holder;
    this.#user = user;
  }

  /** Whether the chat has said that a name is no account. @param {string} user @returns {boolean} */
  isMissing(user) {
    return this.#missing.has(keyOf(user));
  }

  /** Fetches an unknown person, together with the others that the same redraw needs. @param {string} user */
  want(user) {
    // The first refresh fetches those who were wanted before it.
    if (this.#note(user) && this.index) this.#learnSoon();
  }

  /** The same for somebody whom no screen shows. Otherwise each new author in a large channel would cost a request of every page. @param {string} user */
  wantLater(user) {
    if (!this.#note(user) || this.#awaitsLater) return;
    this.#awaitsLater = true;
    setTimeout(() => {
      this.#awaitsLater = false;
      if (this.index) this.#learnSoon();
    }, LATER);
  }

  /** @param {string} user @returns {boolean} whether a request is needed */
  #note(user) {
    const key = keyOf(user);
    if (!key.trim() || this.#missing.has(key) || this.#asked.has(key)) return false;
    if (!this.#wanted.has(key)) this.#wanted.set(key, user);
    return true;
  }

  /** Waits until the wanted people have arrived, or their request has failed. @returns {Promise<unknown>} */
  settled() {
    return this.#learning;
  }

  forgetIndex() {
    this.index = undefined;
    this.#history += 1;
  }

  /** Fetches what has changed about the known people. @returns {Promise<void>} */
  async refresh() {
    if (this.index) await this.#update(this.index);
    else await this.#fetchAll();
    this.#asked.clear();
    await this.#learnSoon();
  }

  /** Adds the people of an answer to `find_people`. @param {import('./connection.js').ChatEvent} answer */
  adopt({ people, ambiguous = [], hooks = [], missing = [], accounts = 0, index }) {
    this.accounts = accounts;
    // These people were not known when later changes were fetched.
    if (this.index) this.index = Math.min(this.index, index);
    const found = /** @type {Person[]} */ (people).filter(({ user }) => !hooks.includes(user))
      .map((person) => ({ ...person, ambiguous: ambiguous.includes(person.user), asOf: index }));
    for (const { user } of found) this.#missing.delete(keyOf(user));
    for (const user of missing) this.#missing.set(keyOf(user), user);
    this.#holder.merge(found, missing);
  }

  /** @returns {string[]} */
  get #known() {
    return [...this.#holder.all().map(({ user }) => user), ...this.#missing.values()];
  }

  /** @returns {Promise<void>} */
  async #fetchAll() {
    const history = this.#history;
    const index = await this.#lookUp([this.#user, ...this.#known, ...this.#wanted.values()]);
    if (history === this.#history) this.index = index;
  }

  /** @param {number} since @returns {Promise<void>} */
  async #update(since) {
    const history = this.#history;
    const { people, gaps, stale, index } = await this.#ask('people_updates', { since });
    if (history !== this.#history) return;
    /** @type {string[]} */
    const changed = people.map((/** @type {Person} */ { user }) => user);
    // The name of a deleted account is erased, so only the chat can tell whether it is known here.
    const checksAll = stale || !!gaps || changed.includes(this.#user);
    this.index = index;
    try {
      if (checksAll) await this.#lookUp(this.#known, since);
      else await this.#lookUp(changed.filter((user) => this.#holder.find(user) || this.isMissing(user)));
    } catch (failure) {
      this.index = undefined;
      throw failure;
    }
  }

  /** @returns {Promise<unknown>} */
  #learnSoon() {
    const earlier = this.#learning;
    this.#learning = Promise.resolve().then(() => this.#learn()).then(() => earlier);
    return this.#learning;
  }

  /** @returns {Promise<void>} */
  async #learn() {
    if (this.#asked.size === this.#wanted.size) return;
    const unasked = [...this.#wanted].filter(([key]) => !this.#asked.has(key));
    for (const [key] of unasked) this.#asked.add(key);
    // The next refresh asks again.
    await this.#lookUp(unasked.map(([, user]) => user)).catch(() => {});
  }

  /** @param {string[]} users @param {number} [since] @returns {Promise<number>} the lowest index of the answers */
  async #lookUp(users, since) {
    return Math.min(...await Promise.all(inRequests(users).map((some) => this.#lookUpSome(some, since))));
  }

  /** @param {string[]} users @param {number} [since] @returns {Promise<number>} the index of the answer */
  async #lookUpSome(users, since) {
    const history = this.#history;
    let answer;
    try {
      answer = await this.#ask('find_people', { users, since });
    } catch (/** @type {any} */ failure) {
      if (failure.reason !== 'bad_request') throw failure;
      if (users.length > 1) return this.#lookUpInHalves(users, since);
      answer = { event: 'find_people', people: [], missing: users, accounts: this.accounts, index: Infinity };
    }
    if (history !== this.#history) return answer.index;
    for (const key of users.map(keyOf)) {
      for (const names of [this.#missing, this.#wanted, this.#asked]) names.delete(key);
    }
    // The chat spells an account as it was registered, and a name under another key would be wanted for ever.
    const found = new Set(answer.people.map((/** @type {Person} */ { user }) => keyOf(user)));
    const unmatched = since ? [] : users.filter((user) => !found.has(keyOf(user)));
    this.adopt({ ...answer, missing: [...answer.missing ?? [], ...unmatched] });
    return answer.index;
  }

  /** One text that cannot be a name spoils a whole request. @param {string[]} users @param {number} [since] @returns {Promise<number>} */
  async #lookUpInHalves(users, since) {
    const middle = users.length >> 1;
    const halves = [users.slice(0, middle), users.slice(middle)];
    return Math.min(...await Promise.all(halves.map((half) => this.#lookUpSome(half, since))));
  }
}
