import { isDeletion } from './deleted-accounts.js';
import { HAPPENINGS } from './entry.js';
import { lifetimeOf, spreadFor, staggered } from './long-lists.js';
import { memberCountOf, MOST_LISTED } from './members.js';
import { throttle } from './throttle.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./store.js').Conversation} Conversation */

/** The number of channels whose details are fetched in parallel. */
const FEW = 4;
/** With more unknown channels, lists of this length say what the sidebar needs. Each gets its other details when it is shown. */
const MANY = 100;
/** The minimum time between two checks of the shown channel's owner, and of all groups, in milliseconds. */
const PAUSE = 1000;

/** Whether a channel has changed after this record. @param {Conversation} channel @param {number} last @returns {boolean} */
const hasHappened = ({ journal }, last) => journal.after(last).some(({ service }) => HAPPENINGS.includes(service));

/** Fetches the members, owners, subjects and present names of channels, where records do not bring them. */
export class ChannelDetails {
  /** Fetches the details of the user's groups, whose members are their names. */
  checkGroups = throttle(() => this.#loadAll(this.#joined().filter(({ group }) => group)), PAUSE);
  /** Fetches those of the shown channel, however recent they are. */
  loadShown = throttle(async () => {
    if (this.#shown) await this.load(this.#shown.id);
  }, PAUSE);

  #isLearning = false;
  /** @type {WeakMap<Conversation, number>} */
  #loadedAt = new WeakMap();
  #checkShownWithin = staggered(() => this.checkShown());
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** @returns {Conversation | undefined} */
  get #shown() {
    const { store } = this.#client;
    return store.shown?.startsWith('#') ? store.get(store.shown) : undefined;
  }

  /** @returns {Conversation[]} */
  #joined() {
    return [...this.#client.store.conversations.values()].filter(({ isChannel, joined }) => isChannel && joined);
  }

  /** @param {ChatEvent} event any event of the connection */
  hear(event) {
    if (event.event === 'joined' || event.event === 'restored') this.#learn();
    if (event.event === 'person') this.#hearPerson(event);
    const channel = event.channel && this.#client.store.find(`#${event.channel}`);
    if (!channel) return;
    const record = event.event === 'happened' && event.service;
    // These records do not say who may post, or who has entered or left.
    const isOutdated = record === 'announcements' || record === 'tie';
    const hasOtherMembers = ['member_joined', 'member_left'].includes(event.event) || record === 'invite';
    if (isOutdated) this.#loadedAt.delete(channel);
    if ((channel === this.#shown && (isOutdated || event.event === 'left')) || (channel.group && hasOtherMembers)) this.load(channel.id);
  }

  /** Somebody has changed. They may also have inherited a channel, which no event announces. @param {ChatEvent} event */
  #hearPerson(event) {
    const { people, user } = this.#client;
    const spread = event.user === user ? 0 : spreadFor(people.size);
    if (!spread) return this.loadShown();
    const about = this.#shown?.about;
    const keepsOwner = about?.owner && about.owner !== event.user && (about.unlisted || about.users.includes(about.owner));
    if (!keepsOwner || (isDeletion(event) && !people.isPartial)) this.#checkShownWithin(spread);
  }

  /** A partial list of people learns by name that the owner of the shown channel was deleted. */
  checkOwner() {
    const { people } = this.#client;
    const owner = people.isPartial && this.#shown?.about?.owner;
    if (owner && people.lacks(owner)) this.loadShown();
  }

  /** A channel of the user that has no details yet is about to get them. */
  checkShown() {
    const shown = this.#shown;
    if (shown && (shown.about || !shown.joined)) this.check(shown);
  }

  /** Fetches a channel's details in case a signal was lost, unless it is large and they are recent. @param {Conversation} channel */
  check(channel) {
    const lifetime = lifetimeOf(memberCountOf(channel));
    if (!lifetime || Date.now() - (this.#loadedAt.get(channel) ?? 0) >= lifetime) this.load(channel.id);
  }

  /** @param {string} id @returns {Promise<void>} */
  async load(id) {
    const client = this.#client;
    const { store } = client;
    const conversation = store.get(id);
    const { journal } = conversation;
    const { last, memberChanges } = journal;
    try {
      const answer = await client.connection.ask('about', { channel: conversation.name, limit: MOST_LISTED });
      // The answer has no index, so it may be older than a change that has arrived meanwhile.
      const hasChanged = journal.memberChanges !== memberChanges || hasHappened(conversation, last);
      if (hasChanged) return await this.load(id);
      this.#loadedAt.set(conversation, Date.now());
      for (const user of answer.users) client.people.expect(user);
      const channel = store.get(`#${answer.channel ?? conversation.name}`);
      if (conversation.about && conversation.about.owner !== answer.owner) client.loadRights(id);
      if (channel === conversation) store.adoptDetails(conversation, answer);
      else if (conversation.id === store.shown) client.dispatchEvent(new CustomEvent('alias', { detail: channel.id }));
    } catch {
      // The conversation can be read without these details.
    }
    conversation.isPrivate ??= false;
    client.changed();
  }

  /** Fetches the details of the user's channels, where they are unknown. @returns {Promise<void>} */
  async #learn() {
    if (this.#isLearning) return;
    this.#isLearning = true;
    const unknown = () => this.#joined().filter(({ isPrivate }) => isPrivate === null);
    let hasListed = false;
    for (let all = unknown(); all.length; all = unknown()) {
      if (all.length > MANY && !hasListed && this.#client.features.knowsFilters) {
        hasListed = true;
        await this.#list().catch(() => {});
      } else await this.#loadAll(all.slice(0, FEW));
    }
    this.#isLearning = false;
  }

  /** Learns the kinds and the titles of the user's channels, except for groups. @returns {Promise<void>} */
  async #list() {
    const { connection, store, user } = this.#client;
    const lastRecords = new Map(this.#joined().map((channel) => [channel, channel.journal.last]));
    /** @type {import('./directory.js').Listing[]} */
    const listings = [];
    for (let offset = 0, total = 1; offset < total; offset += MANY) {
      const found = await connection.ask('find_channels', { member: user, offset, limit: MANY });
      listings.push(...found.channels);
      ({ total } = found);
    }
    for (const { channel: name, title = null, private: isPrivate = false, archived: isArchived = false } of listings) {
      const channel = store.find(`#${name}`);
      const last = channel && lastRecords.get(channel);
      if (last === undefined || channel?.isPrivate !== null || hasHappened(channel, last)) continue;
      Object.assign(channel, { isPrivate, title, isArchived });
    }
    this.#client.changed();
  }

  /** @param {Conversation[]} channels @returns {Promise<void>} */
  async #loadAll(channels) {
    for (let at = 0; at < channels.length; at += FEW) await Promise.all(channels.slice(at, at + FEW).map(({ id }) => this.load(id)));
  }
}
