import { keyOf } from '../names.js';
import { profileText, searchProfiles } from '../profiles.js';
import { nearly, search, searchLoosely } from '../text.js';
import { Finder } from './finder.js';
import { sortedByName } from './order.js';

/** @typedef {import('../client.js').Client} Client */
/** @typedef {import('../store.js').Conversation} Conversation */
/** @typedef {import('../people.js').Person & {hook?: boolean}} Account */
/** @typedef {'person' | 'guest' | 'bot' | 'deactivated' | 'hook'} AccountKind */
/**
 * Which people a list has.
 * @typedef {object} PeopleScope
 * @property {AccountKind[]} [kinds]  The active accounts, unless it says otherwise.
 * @property {Conversation} [channel]  Only its members.
 * @property {Conversation} [outside]  Not its members.
 * @property {boolean} [others]  Not the user.
 * @property {boolean} [similar]  Whether typos are forgiven if nobody is found otherwise.
 * @property {boolean} [admins]  Only administrators.
 * @property {boolean} [unclaimed]  Only accounts that nobody has used yet.
 * @property {boolean} [byAddress]  Whether e-mail addresses are searched too, which only administrators see.
 * @property {boolean} [byProfile]  Whether profiles are searched too. Those results follow the ones by name.
 * @property {boolean} [activeFirst]  Whether deactivated accounts come last, in a list that the tab holds whole.
 */

/** @type {AccountKind[]} */
export const ACTIVE = ['person', 'guest', 'bot'];
/** @type {AccountKind[]} */
export const ALL_ACCOUNTS = [...ACTIVE, 'deactivated'];

/** @param {Account} account @returns {AccountKind} */
export function kindOfAccount({ hook, removed, bot, guest }) {
  if (hook || removed) return hook ? 'hook' : 'deactivated';
  return bot ? 'bot' : guest ? 'guest' : 'person';
}

/** @param {Client} client @param {PeopleScope} [scope] @param {number} [first] @returns {Finder<Account>} */
export const peopleFinder = (client, scope = {}, first) => new Finder(client, new PeopleSource(client, scope), first);

/** The `Source` of people. */
class PeopleSource {
  #people;
  #user;
  #scope;

  /** @param {Client} client @param {PeopleScope} scope */
  constructor({ people, user }, scope) {
    this.#people = people;
    this.#user = user;
    this.#scope = { kinds: ACTIVE, ...scope };
    const { kinds, channel, outside, others, similar, admins, unclaimed, byAddress, byProfile } = this.#scope;
    this.searches = people.searches;
    this.keys = { kinds, channel: channel?.name, outside: outside?.name, others, similar, admins, unclaimed, by_address: byAddress, by_profile: byProfile };
  }

  /** @returns {'whole' | 'partial' | 'awaited'} */
  get holding() {
    const { hasAnswer, isPartial } = this.#people;
    if (!hasAnswer) return 'awaited';
    return isPartial || !this.#knowsMembers || this.#scope.kinds.includes('hook') ? 'partial' : 'whole';
  }

  /** @returns {unknown[]} */
  get basis() {
    const { channel, outside } = this.#scope;
    return [this.#people.version, channel?.about?.users, outside?.about?.users];
  }

  /** @returns {boolean} */
  get #knowsMembers() {
    const { channel, outside } = this.#scope;
    return [channel, outside].every((one) => !one || (!!one.about && !one.about.unlisted));
  }

  /** @param {import('../people.js').Found} answer @returns {Account[]} */
  itemsOf({ users, hooks = [] }) {
    return users.map((user) => (hooks.includes(user) ? { user, bot: true, hook: true } : this.#personOf(user)));
  }

  /** Asking for each member of a large channel would fetch them all. @param {string} user @returns {Account} */
  #personOf(user) {
    return (this.#people.has(user) && this.#people.get(user)) || { user };
  }

  /** @param {Account} account @returns {string} */
  keyOf({ user }) {
    return keyOf(user);
  }

  /** @param {Account} account @returns {boolean} */
  includes(account) {
    const { kinds, outside, others, admins, unclaimed } = this.#scope;
    const isLeftOut = (others && account.user === this.#user) || outside?.about?.users.includes(account.user);
    return kinds.includes(kindOfAccount(account)) && !isLeftOut && (!admins || !!account.admin) && (!unclaimed || !!account.unclaimed);
  }

  /** @param {Account[]} found @returns {Account[]} */
  held(found) {
    const { channel, activeFirst } = this.#scope;
    const members = channel?.about?.users.filter((user) => !this.#people.isPartial || this.#people.has(user));
    // Somebody whom the details of a large channel do not list may still be a member.
    const known = channel || !this.#knowsMembers ? members?.map((user) => this.#personOf(user)) ?? [] : this.#people.all();
    const distinct = new Map([...found, ...known].map((account) => [this.keyOf(account), account]));
    const sorted = sortedByName([...distinct.values()], ({ user, display_name }) => display_name ?? user);
    return activeFirst && this.holding === 'whole' ? sorted.sort((a, b) => +!!a.removed - +!!b.removed) : sorted;
  }

  /** @param {Account[]} accounts @param {string} query @returns {Account[]} */
  search(accounts, query) {
    const { similar, byAddress, byProfile } = this.#scope;
    const namesOf = (/** @type {Account} */ { user, display_name, email }) => [user, display_name, byAddress ? email : undefined];
    const profiled = byProfile && query ? accounts.filter(({ profile }) => profile) : [];
    if (!profiled.length) return (similar ? searchLoosely : search)(accounts, query, namesOf);
    const found = new Set([...search(accounts, query, namesOf), ...searchProfiles(profiled, query, (account) => account)]);
    return [...(found.size || !similar ? found : new Set([...nearly(accounts, query, namesOf), ...nearly(profiled, query, profileText)]))];
  }
}
