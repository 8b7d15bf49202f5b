import { labelsOf } from './names.js';
import { throttle } from './throttle.js';

/**
 * An account, as the service `people` reports it.
 * @typedef {{user: string, display_name?: string, admin?: boolean, by_operator?: boolean, removed?: boolean}} Person
 */

/** The minimum time between two fetches of the list, in milliseconds. */
const PAUSE = 1000;
/** The time until a list that could not be fetched is requested again, in milliseconds. */
const RETRY = 10_000;
/** A longer list is not kept between visits. */
const MOST_SAVED = 500;

/** @param {string} user */
const keyOf = (user) => user.normalize().toLowerCase();

/** The chat's accounts, with their display names and roles. While an upgrade is unfinished, only their names are known. */
export class People {
  /** Whether the list has arrived since the page was loaded. */
  hasAnswer = false;
  /** Counts the changes of the list. */
  version = 0;

  /** @type {Map<string, Person>} */
  #people = new Map();
  /** @type {Map<string, string>} */
  #labels = new Map();
  /** Unknown names that have caused a fetch. One that stays unknown causes no more. @type {Set<string>} */
  #sought = new Set();
  #refresh = throttle(() => this.#fetch(), PAUSE);
  #chat;

  /**
   * @param {{ask: import('./connection.js').Connection['ask'], offers: (service: string) => boolean, changed: () => void}} chat
   * @param {Person[]} [saved]
   */
  constructor(chat, saved = []) {
    this.#chat = chat;
    this.#adopt(saved);
  }

  /** What to call somebody: the display name, with the account's name if it could be taken for another person. @param {string} user @returns {string} */
  label(user) {
    return this.#labels.get(keyOf(user)) ?? user;
  }

  /** @param {string} user @returns {Person | undefined} */
  get(user) {
    return this.#people.get(keyOf(user));
  }

  /** Everybody, also those who were removed, in the order of registration. @returns {Person[]} */
  all() {
    return [...this.#people.values()];
  }

  /** Everybody who can log in. @returns {Person[]} */
  active() {
    return this.all().filter(({ removed }) => !removed);
  }

  /** Fetches the list. The client dispatches `change` when it has arrived. */
  refresh() {
    this.#refresh();
  }

  /** Fetches the list if somebody is missing from it. @param {string} user */
  expect(user) {
    if (!this.hasAnswer || this.get(user) || this.#sought.has(user)) return;
    this.#sought.add(user);
    this.refresh();
  }

  /** @param {import('./connection.js').ChatEvent} event */
  hear({ event, from, user }) {
    if (event === 'person' || event === 'restored') this.refresh();
    else if (event === 'member_joined') this.expect(user);
    else if (event === 'message' && from) this.expect(from);
  }

  /** What to show at the next visit, until the chat answers. @returns {Person[]} */
  save() {
    return this.#people.size > MOST_SAVED ? [] : this.all();
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    try {
      this.#adopt(await this.#list());
    } catch {
      setTimeout(() => this.refresh(), RETRY);
      return;
    }
    this.hasAnswer = true;
    this.#chat.changed();
  }

  /** @returns {Promise<Person[]>} */
  async #list() {
    const { ask, offers } = this.#chat;
    if (!offers('people')) return (await ask('users')).users.map((/** @type {string} */ user) => ({ user }));
    /** @type {Person[]} */
    const people = [];
    let after;
    do {
      const page = await ask('people', { after });
      people.push(...page.people);
      after = page.next ?? undefined;
    } while (after !== undefined);
    return people;
  }

  /** @param {Person[]} people */
  #adopt(people) {
    if (JSON.stringify(people) === JSON.stringify(this.all())) return;
    this.#people = new Map(people.map((person) => [keyOf(person.user), person]));
    this.#labels = new Map(labelsOf(people).map((label, n) => [keyOf(people[n].user), label]));
    for (const { user } of people) this.#sought.delete(user);
    this.version += 1;
  }
}
