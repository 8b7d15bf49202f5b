/** Decides when the page fetches again what it has copied from the chat. Only the records of conversations keep themselves current. */
import { isDeletion } from './deleted-accounts.js';
import { lifetimeOf, spreadFor, staggered } from './long-lists.js';

/** @typedef {import('./client.js').Client} Client */
/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/**
 * What may have changed. After a `gap` it is anything: signals are not repeated after a lost connection, a restart may bring other flags,
 * and another role or cluster version gets other answers. `account` is the user's own, `memberships` are the user's channels, and `reach`
 * is whom a guest can see. At the `start`, the chat has listed its services, for which most first fetches wait. A `return` is a gap that
 * all pages of a gateway may have together, and their messages should not wait behind what is merely checked.
 * @typedef {'gap' | 'return' | 'start' | 'team' | 'people' | 'deletion' | 'account' | 'memberships' | 'reach' | 'emoji' | 'preferences'
 *   | 'scheduled' | 'ties'} Topic
 */
/**
 * @typedef {object} Copy
 * @property {() => unknown} renew  Fetches it soon.
 * @property {Topic[]} [on]  What outdates it, besides a gap.
 * @property {Topic[]} [spreadOn]  The same for topics that all pages hear together. In a large chat they spread their fetches.
 * @property {number} [every]  How often it is fetched in any case while the page is visible, in milliseconds.
 * @property {boolean} [isCostly]  Whether that pause grows with the chat.
 */
/** @typedef {Copy & {renewWithin: (spread: number) => void}} Added */

/** Signals may be lost without a trace, and a large chat sends some of them only to the members of a channel. */
const ROUTINE = { every: 60_000, isCostly: true };
/** How often a screen fetches what no signal announces, in milliseconds. */
const WHILE_SHOWN = 5000;
/** All pages hear together that the team has changed, but a new handle must call soon. So they take only this share of the usual spread. */
const TEAM_SPREAD = 1 / 10;

/** The copies that a page has for as long as it is open. @param {Client} client @returns {Copy[]} */
function copiesOf(client) {
  const { people, directory, deletedAccounts, channelDetails } = client;
  return [
    // The login asks for the first answers of these two.
    { renew: () => people.hasAnswer && people.refresh(), on: ['account', 'reach'], spreadOn: ['people', 'return'], ...ROUTINE },
    { renew: () => (directory.channels || directory.failure) && directory.refresh(), on: ['reach'], spreadOn: ['gap', 'team'], ...ROUTINE },
    { renew: () => deletedAccounts.refresh(), on: ['reach'], spreadOn: ['start', 'gap', 'deletion'], ...ROUTINE },
    { renew: () => channelDetails.checkShown(), spreadOn: ['team', 'return'] },
    { renew: () => channelDetails.checkGroups(), spreadOn: ['gap', 'deletion'] },
    { renew: () => client.preview.check(), every: WHILE_SHOWN },
    { renew: () => client.team.refresh(), on: ['start', 'team'], ...ROUTINE },
    { renew: () => client.retention.refresh(), on: ['team', 'memberships'] },
    { renew: () => client.handles.outdate(), on: ['start', 'team', 'memberships'], spreadOn: ['deletion'] },
    { renew: () => client.apps.refresh(), on: ['start', 'team', 'account', 'reach'], spreadOn: ['deletion'] },
    { renew: () => client.emoji.refresh(), on: ['start', 'emoji'] },
    // These four hold names, which may have passed to another account or channel.
    { renew: () => client.preferences.refresh(), on: ['preferences', 'memberships'], spreadOn: ['deletion'] },
    { renew: () => client.scheduled.refresh(), on: ['start', 'scheduled'], spreadOn: ['deletion'] },
    { renew: () => client.identities.outdate(), on: ['start'], spreadOn: ['deletion', 'return'] },
    { renew: () => client.accountNews.refresh(), on: ['start', 'account'], spreadOn: ['deletion'] },
    { renew: () => client.calls.refresh(), on: ['start', 'memberships'] },
    { renew: () => client.mail.refresh(), on: ['start'] },
    { renew: () => client.health.refresh(), on: ['start'] },
    { renew: () => client.modals.refresh(), on: ['start'] },
    { renew: () => client.homes.refresh() },
  ];
}

/** @type {Record<string, Topic | undefined>} */
const TOPICS = {
  caught_up: 'gap', restored: 'gap', team_changed: 'team', emoji_changed: 'emoji', preferences_changed: 'preferences',
  scheduled_changed: 'scheduled', joined: 'memberships', left: 'memberships',
};

/** @param {ChatEvent} event @param {Client} client @returns {(Topic | false | undefined)[]} */
function topicsOf(event, { user, guest, people }) {
  if (event.event === 'person') {
    const isHeld = !people.isPartial || people.has(event.user) || isDeletion(event);
    return event.user === user ? ['account'] : [isHeld && 'people', isDeletion(event) && 'deletion'];
  }
  const isOfMembers = ['joined', 'left', 'member_joined', 'member_left'].includes(event.event)
    || (event.event === 'happened' && ['invite', 'remove', 'tie'].includes(event.service));
  return [TOPICS[event.event], event.event === 'happened' && event.service === 'tie' && 'ties', guest && isOfMembers && 'reach'];
}

export class Renewals {
  /** Whether the page is hidden. No timer fetches anything then, and showing it again is a gap. */
  isPaused = false;

  /** @type {Set<Added>} */
  #copies = new Set();
  /** Whether the page has caught up once, which starts the timers. */
  #hasBegun = false;
  /** Whether the page was replacing a lost connection at the last event. */
  #wasReturning = false;
  #announceTeamWithin = staggered(() => this.announce('team'));
  #client;

  /** @param {Client} client which has all its parts already */
  constructor(client) {
    this.#client = client;
    for (const copy of copiesOf(client)) this.add(copy);
  }

  /** Keeps a copy current. @param {Copy} copy @returns {() => void} ends that */
  add(copy) {
    const renew = () => this.#copies.has(added) && copy.renew();
    const added = { ...copy, renewWithin: staggered(renew) };
    this.#copies.add(added);
    if (this.#hasBegun) this.#repeat(added);
    return () => void this.#copies.delete(added);
  }

  /**
   * Fetches an answer that a screen shows, and keeps it current.
   * @param {() => unknown} renew @param {Topic[]} [on] what else outdates it @returns {() => void} ends that
   */
  addShown(renew, on = []) {
    renew();
    return this.add({ renew, on: ['team', 'account', ...on], spreadOn: ['deletion'], every: WHILE_SHOWN });
  }

  /** @param {ChatEvent} event any event of the connection */
  hear(event) {
    if (event.event === 'caught_up' && !this.#hasBegun) {
      this.#hasBegun = true;
      for (const copy of this.#copies) this.#repeat(copy);
    }
    const { connection, people } = this.#client;
    const isBack = this.#wasReturning;
    this.#wasReturning = connection.isReturning;
    // `caught_up` follows in a moment, and renews everything.
    if (!this.#hasBegun || connection.isReturning) return;
    const spread = spreadFor(people.size);
    if (isBack) this.announce('gap', 'return');
    else if (event.event === 'team_changed' && spread) this.#announceTeamWithin(spread * TEAM_SPREAD);
    else this.announce(...topicsOf(event, this.#client).filter((topic) => typeof topic === 'string'));
  }

  /** Renews the copies that these topics outdate. @param {...Topic} topics */
  announce(...topics) {
    if (!topics.length) return;
    const spread = spreadFor(this.#client.people.size);
    for (const { renew, renewWithin, on = [], spreadOn = [] } of [...this.#copies]) {
      const isSpread = topics.some((topic) => spreadOn.includes(topic));
      if (isSpread && spread) renewWithin(spread);
      else if (isSpread || topics.some((topic) => topic === 'gap' || on.includes(topic))) renew();
    }
  }

  /** Renews nothing from now on. */
  stop() {
    this.#copies.clear();
  }

  /** @param {Added} copy @param {number} [waited] milliseconds since its last turn */
  #repeat(copy, waited = 0) {
    const { connection, people } = this.#client;
    const { every, isCostly } = copy;
    if (!every) return;
    setTimeout(() => {
      if (!this.#copies.has(copy)) return;
      const isDue = !isCostly || waited + every >= lifetimeOf(people.size);
      if (isDue && !this.isPaused && connection.state === 'online') copy.renew();
      this.#repeat(copy, isDue ? 0 : waited + every);
    }, every);
  }
}
