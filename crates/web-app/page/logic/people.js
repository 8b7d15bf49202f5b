import { alarm } from './alarm.js';
import { isolate, keyOf, labelsOf, personIn } from './names.js';
import { PartialPeople } from './partial-people.js';
import { Searches } from './searches.js';
import { fold } from './text.js';
import { throttle } from './throttle.js';

/**
 * An account, as the service `people` reports it. Only `find_people` says whether its display name is `ambiguous`, and `asOf` is the index
 * of that answer.
 * @typedef {{user: string, display_name?: string, admin?: boolean, by_operator?: boolean, removed?: boolean, sso?: boolean, sso_only?: boolean,
 *   bot?: boolean, owner?: string, avatar?: string, status?: Status, guest?: boolean, guest_until?: string, email?: string,
 *   second_factor?: boolean, unclaimed?: boolean, ambiguous?: boolean, asOf?: number, profile?: import('./profiles.js').Profile}} Person
 */
/** @typedef {{text?: string, until?: string}} Status */
/** @typedef {{people: Person[], index: number}} Fetched */
/** The names that a search has found, the best first, and the number of all. @typedef {{users: string[], hooks?: string[], total: number}} Found */
/** Who wrote a message. @typedef {{from: string, bot?: boolean}} Author */
/**
 * What a list needs of the client.
 * @typedef {{ask: import('./connection.js').Connection['ask'], changed: () => void}} Chat
 */

/** What the chat calls all deleted accounts. */
export const DELETED = '(conta apagada)';
/** Whether a name stands for a deleted account. A private conversation adds a number, which keeps several apart. @param {string} name */
export const isDeleted = (name) => name === DELETED || name.startsWith(`${DELETED}:`);
/** The minimum time between two fetches of the list, in milliseconds. */
const PAUSE = 1000;
/** The time until a list that could not be fetched is requested again, in milliseconds. */
const RETRY = 10_000;

/**
 * An address that its owner erases must not stay in an administrator's browser, nor a profile on the device of somebody who has
 * become a guest meanwhile. An index means nothing after a restore.
 * @param {Person} person @returns {Person}
 */
const toSave = (person) => (person.email || person.profile || person.asOf ? { ...person, email: undefined, profile: undefined, asOf: undefined } : person);

/** @param {Person} one @param {Person} other @returns {boolean} */
const isSame = (one, other) => one === other || JSON.stringify({ ...one, asOf: 0 }) === JSON.stringify({ ...other, asOf: 0 });

/**
 * The chat's accounts, with their display names and roles.
 *
 * In a large chat the list is partial. Whoever asks about an unknown person then gets nothing, and the client dispatches `change` when
 * that person has arrived.
 */
export class People {
  /** Whether the list has arrived since the page was loaded. */
  hasAnswer = false;
  /** Counts the changes of the list. */
  version = 0;
  /** What to call deleted accounts, in the page's language. */
  deletedLabel = DELETED;
  /** The chat's searches, with the keys of `find_people`. A partial list gains those who are found. @type {Searches<Found>} */
  searches = new Searches((keys) => this.#search(keys), () => this.#chat.changed());

  /** @type {Map<string, Person>} */
  #people = new Map();
  /** @type {Map<string, string>} */
  #labels = new Map();
  /** Unknown names that have caused a fetch. One that stays unknown causes no more. @type {Set<string>} */
  #sought = new Set();
  /** The names that have vanished from the list. Messages that were fetched earlier still carry them. @type {Set<string>} */
  #vanished = new Set();
  #refresh = throttle(() => this.fetch(), PAUSE);
  #redrawAt = alarm(() => this.#chat.changed());
  /** The number of fetches begun, and the one whose answer is shown. Answers may overtake each other. */
  #fetches = 0;
  #adopted = 0;
  /** The index that the list reflects. @type {number | undefined} */
  #index;
  /** Set while the list is partial. @type {PartialPeople | undefined} */
  #partial;
  #chat;
  #fetched;
  #user;

  /**
   * @param {Chat} chat @param {(gone: string[], missing?: string[]) => void} fetched is called when a list has arrived, with the names
   *   that it has lost, and those that a partial list has asked for in vain
   * @param {Person[]} [saved] @param {string} [user] whose list it is
   */
  constructor(chat, fetched, saved = [], user = '') {
    this.#user = user;
    this.#chat = chat;
    this.#fetched = fetched;
    this.#adopt(saved);
  }

  /** The index that the list reflects, once it is fetched. @returns {number | undefined} */
  get index() {
    return this.#partial ? this.#partial.index : this.#index;
  }

  /** Whether the page holds only the people whom it has needed. @returns {boolean} */
  get isPartial() {
    return !!this.#partial;
  }

  /** Whether the chat has only one active account. @returns {boolean} */
  get isAlone() {
    return !this.#partial && this.active().length === 1;
  }

  /** The number of accounts. @returns {number} */
  get size() {
    return Math.max(this.#people.size, this.#partial?.accounts ?? 0);
  }

  /** What to call somebody: the display name, with the account's name if it could be taken for another person. @param {string} user @returns {string} */
  label(user) {
    return isDeleted(user) ? this.deletedLabel : (this.get(user) && this.#labels.get(keyOf(user))) ?? user;
  }

  /** Whether a message's author has an account to write to. Hooks are not in the list. @param {Author} message @returns {boolean} */
  hasAccount({ from, bot }) {
    return from !== DELETED && (!bot || !!this.get(from)?.bot);
  }

  /** A hook may have the name of a guest. @param {Author} message @returns {boolean} */
  isByGuest({ from, bot }) {
    return !bot && !!this.get(from)?.guest;
  }

  /**
   * Whether a message's author was removed from the chat, or deleted.
   * @param {Author} message @param {boolean} isPartial whether people also vanish from the list for other reasons @returns {boolean}
   */
  hasDeparted({ from }, isPartial) {
    const person = this.get(from);
    return person ? !!person.removed : from === DELETED || (!isPartial && this.#vanished.has(keyOf(from)));
  }

  /** What to call a message's author. A program never gets the display name of a person. @param {Author} message @returns {string} */
  author(message) {
    return message.from === DELETED || this.hasAccount(message) ? this.label(message.from) : message.from;
  }

  /** The same where only text can mark a bot, as in a push. No person's name has a colon. @param {Author} message @returns {string} */
  markedAuthor(message) {
    return (message.bot ? 'bot: ' : '') + this.author(message);
  }

  /** The id of somebody's picture. @param {string} user @returns {string | undefined} */
  pictureOf(user) {
    return this.get(user)?.avatar ?? undefined;
  }

  /** Somebody's status, unless it has ended since the list was fetched. @param {string} user @returns {Status | undefined} */
  statusOf(user) {
    const status = this.get(user)?.status;
    return status?.until && Date.parse(status.until) <= Date.now() ? undefined : status;
  }

  /** The label for use within a sentence. @param {string} user @returns {string} */
  inSentence(user) {
    return isolate(this.label(user));
  }

  /** The label with the account's name, for questions that must leave no doubt. @param {string} user @returns {string} */
  inFull(user) {
    const label = this.label(user);
    return isolate(label === user || isDeleted(user) || label.endsWith(` (${user})`) ? label : `${label} (${user})`);
  }

  /** The account that a typed name or display name stands for. Unless exactly one fits, the chat decides. @param {string} typed @returns {string} */
  resolve(typed) {
    const name = this.get(typed.trim())?.user ?? personIn(typed);
    const bearers = this.active().filter(({ user, display_name = user }) => [user, display_name].map(fold).includes(fold(name)));
    return this.get(name)?.user ?? (bearers.length === 1 && !bearers[0].ambiguous ? bearers[0].user : name);
  }

  /** @param {string} user @returns {Person | undefined} */
  get(user) {
    const person = this.#people.get(keyOf(user));
    if (!person && !isDeleted(user)) this.#partial?.want(user);
    return person;
  }

  /** Whether the page holds a person. Unlike `get`, it fetches nobody. @param {string} user @returns {boolean} */
  has(user) {
    return this.#people.has(keyOf(user));
  }

  /** Whether a name is no account, and not merely one that has yet to arrive. @param {string} user @returns {boolean} */
  lacks(user) {
    return !this.get(user) && (!this.#partial || isDeleted(user) || this.#partial.isMissing(user));
  }

  /** Waits until `get` knows these people, if they exist. @param {string[]} users @returns {Promise<unknown> | undefined} nothing if it does */
  learn(users) {
    const unknown = users.filter((user) => !this.get(user) && !this.lacks(user));
    return unknown.length ? this.#partial?.settled() : undefined;
  }

  /** Makes sure that the list gets those whom a typed text may mean. @param {string} typed @param {object} [keys] further ones of `find_people` */
  seek(typed, keys) {
    if (this.#partial) this.searches.get({ query: typed.trim(), ...keys });
  }

  /** Waits until the list has those who were sought. @returns {Promise<unknown>} */
  searched() {
    return this.searches.settled();
  }

  /** The active administrators. @returns {Person[]} */
  admins() {
    this.seek('', { admins: true });
    return this.active().filter(({ admin }) => admin);
  }

  /** Goes by an earlier visit, at which the chat was too large for the whole list. */
  assumeMany() {
    const holder = {
      find: (/** @type {string} */ user) => this.#people.get(keyOf(user)),
      all: () => this.all(),
      merge: (/** @type {Person[]} */ found, /** @type {string[]} */ missing) => this.#merge(found, missing),
    };
    this.#partial ??= new PartialPeople(this.#chat.ask, holder, this.#user);
  }

  /** Everybody in the list, also those who were removed, in the order of registration. @returns {Person[]} */
  all() {
    return [...this.#people.values()];
  }

  /** Those of them who can log in. @returns {Person[]} */
  active() {
    return this.all().filter(({ removed }) => !removed);
  }

  /** Fetches the list soon. The client dispatches `change` when it has arrived. */
  refresh() {
    this.#refresh();
  }

  /** Fetches the list if somebody is missing from it. @param {string} user */
  expect(user) {
    if (!this.hasAnswer || this.#partial || this.get(user) || this.#sought.has(user)) return;
    this.#sought.add(user);
    this.refresh();
  }

  /** @param {import('./connection.js').ChatEvent} event */
  hear({ event, service, from, user, reason, write, recipient_status: status }) {
    // Fetches that are on their way also have an index of the lost history.
    if (event === 'restored') [this.#index, this.#adopted] = [undefined, this.#fetches + 1];
    if (event === 'restored') this.#forgetIndexes();
    if (['member_joined', 'member_left'].includes(event) || ['invite', 'remove', 'tie'].includes(service)) this.searches.outdate();
    // In a large chat, the signal `person` reaches only those who share a channel with the person.
    if (event === 'restored' || reason === 'no_such_user') this.refresh();
    else if (event === 'member_joined') this.expect(user);
    else if (event === 'message' && from) this.expect(from);
    else if (status && write && status.text !== this.get(write.request.dst)?.status?.text) this.refresh();
  }

  /** What to show at the next visit, until the chat answers. @returns {Person[]} */
  save() {
    return this.#partial ? [] : this.all().map(toSave);
  }

  /** The same for some people of a list that is too long for `save`. @param {string[]} users @returns {Person[]} */
  saveSome(users) {
    if (!this.#partial) return [];
    const distinct = [...new Set(users)].filter((user) => !isDeleted(user));
    for (const user of distinct) if (!this.has(user)) this.#partial.wantLater(user);
    return distinct.flatMap((user) => this.#people.get(keyOf(user)) ?? []).map(toSave);
  }

  /** Shows people of an earlier visit, unless others are known. @param {Person[]} people */
  assume(people) {
    if (!this.#people.size) this.#adopt(people);
  }

  /** Fetches the list now. @returns {Promise<void>} */
  async fetch() {
    this.searches.outdate();
    try {
      if (!this.#partial && !(await this.#fetchWhole())) return;
      if (this.#partial) {
        await this.#partial.refresh();
        this.#fetched([]);
      }
    } catch {
      setTimeout(() => this.refresh(), RETRY);
      return;
    }
    this.hasAnswer = true;
    this.#chat.changed();
  }

  /** @returns {Promise<boolean>} false if a later answer has overtaken this one */
  async #fetchWhole() {
    const number = ++this.#fetches;
    const fetched = await this.#read();
    if (number < this.#adopted || this.#partial) return false;
    if (!fetched) {
      this.assumeMany();
      return true;
    }
    [this.#adopted, this.#index] = [number, fetched.index];
    this.#replace(fetched.people);
    return true;
  }

  /** @param {object} keys @returns {Promise<Found>} */
  async #search(keys) {
    const answer = await this.#chat.ask('find_people', keys);
    this.#partial?.adopt(answer);
    return { users: answer.people.map((/** @type {Person} */ { user }) => user), hooks: answer.hooks, total: answer.total };
  }

  /** @param {Person[]} found @param {string[]} missing */
  #merge(found, missing) {
    const people = new Map(this.#people);
    for (const user of missing) people.delete(keyOf(user));
    for (const person of found) {
      const known = people.get(keyOf(person.user));
      if (!known?.asOf || (known.asOf <= (person.asOf ?? 0) && !isSame(known, person))) people.set(keyOf(person.user), person);
    }
    this.#replace([...people.values()], missing);
    this.#chat.changed();
  }

  /** @param {Person[]} people @param {string[]} [missing] */
  #replace(people, missing) {
    const before = this.#people;
    this.#adopt(people);
    this.#fetched([...before].flatMap(([key, { user }]) => (this.#people.has(key) ? [] : user)), missing);
  }

  #forgetIndexes() {
    this.#partial?.forgetIndex();
    for (const person of this.#people.values()) delete person.asOf;
  }

  /**
   * Fetches only what has changed, if the list is a guest's, and the chat still knows that.
   * @returns {Promise<Fetched | undefined>} nothing if the list turns out too long to hold
   */
  #read() {
    return this.#index && this.get(this.#user)?.guest ? this.#update() : this.#list();
  }

  /** @returns {Promise<Fetched | undefined>} */
  async #update() {
    const list = this.all();
    const { people, index, stale } = await this.#chat.ask('people_updates', { since: this.#index });
    const known = new Map([...list, ...people].map((person) => [person.user, person]));
    // Another role sees other people, and other things about them.
    if (stale || !known.get(this.#user)?.guest) return this.#list();
    return { people: [...known.values()], index };
  }

  /** @returns {Promise<Fetched | undefined>} */
  async #list() {
    const { people, next, index } = await this.#chat.ask('people');
    return next == null ? { people, index } : undefined;
  }

  /** @param {Person[]} people */
  #adopt(people) {
    const before = this.#people;
    const isUnchanged = people.length === before.size && this.all().every((known, n) => isSame(known, people[n]));
    if (isUnchanged && !this.#partial) return;
    this.#people = new Map(people.map((person) => [keyOf(person.user), person]));
    if (isUnchanged) return;
    for (const key of before.keys()) if (!this.#people.has(key)) this.#vanished.add(key);
    this.#labels = new Map(labelsOf(people).map((label, n) => [keyOf(people[n].user), label]));
    for (const { user } of people) this.#sought.delete(user);
    this.#redrawAt(people.flatMap(({ status }) => status?.until ?? []));
    this.version += 1;
  }
}
