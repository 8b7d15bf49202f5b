import { memberCountOf } from '../members.js';
import { nearly, search } from '../text.js';
import { Finder } from './finder.js';
import { sortedByName } from './order.js';

/** @typedef {import('../client.js').Client} Client */
/** @typedef {import('../directory.js').Listing} Listing */
/** @typedef {'public' | 'private' | 'archived'} ChannelKind */
/**
 * Which channels a list has.
 * @typedef {object} ChannelScope
 * @property {ChannelKind[]} [kinds]  All, unless it says otherwise.
 * @property {boolean} [bySubject]  Whether subjects are searched too.
 * @property {boolean} [largest]  Whether the largest come first.
 * @property {boolean} [similar]  Whether typos are forgiven if no channel is found otherwise.
 * @property {boolean} [isDefault]  Only those that newcomers join.
 */

/** @type {ChannelKind[]} */
export const UNARCHIVED = ['public', 'private'];

/** @param {Listing} listing @returns {ChannelKind} */
const kindOf = (listing) => (listing.archived ? 'archived' : listing.private ? 'private' : 'public');

/** @param {Listing} listing @returns {string} */
export const nameOf = ({ channel, title }) => title ?? channel;

/** @param {Client} client @param {ChannelScope} [scope] @param {number} [first] @returns {Finder<Listing>} */
export const channelFinder = (client, scope = {}, first) => new Finder(client, new ChannelSource(client, scope), first);

/** The `Source` of channels. */
class ChannelSource {
  #directory;
  #store;
  #scope;

  /** @param {Client} client @param {ChannelScope} scope */
  constructor({ directory, store }, scope) {
    this.#directory = directory;
    this.#store = store;
    this.#scope = scope;
    this.searches = directory.searches;
    this.keys = { kinds: scope.kinds, by_name: !scope.bySubject, largest: scope.largest, similar: scope.similar, default: scope.isDefault };
  }

  /** @returns {'whole' | 'partial' | 'awaited'} */
  get holding() {
    const { channels, isPartial } = this.#directory;
    if (!channels) return 'awaited';
    return isPartial ? 'partial' : 'whole';
  }

  /** @returns {import('../outbox.js').Failure | undefined} */
  get failure() {
    return this.#directory.failure;
  }

  /** @returns {unknown[]} */
  get basis() {
    return [this.#directory.channels];
  }

  /** @param {import('../directory.js').Found} answer @returns {Listing[]} */
  itemsOf({ channels }) {
    return channels;
  }

  /** @param {Listing} listing @returns {string} */
  keyOf({ channel }) {
    return channel;
  }

  /** @param {Listing} listing @returns {boolean} */
  includes(listing) {
    const { kinds, isDefault } = this.#scope;
    return (!kinds || kinds.includes(kindOf(listing))) && (!isDefault || !!listing.default);
  }

  /** @param {Listing[]} found @returns {Listing[]} */
  held(found) {
    const known = [...(this.holding === 'whole' ? [] : this.#joined()), ...found, ...this.#directory.channels ?? []];
    const distinct = new Map(known.map((listing) => [this.keyOf(listing), listing]));
    const sizeOf = (/** @type {Listing} */ { members = 0 }) => (this.#scope.largest ? members : 0);
    return sortedByName([...distinct.values()], nameOf).sort((a, b) => +!!a.archived - +!!b.archived || sizeOf(b) - sizeOf(a));
  }

  /** A channel whose details are unknown may be a group. @returns {Listing[]} */
  #joined() {
    return this.#store.list().channels.filter(({ isPrivate }) => isPrivate !== null).map((conversation) => {
      const { name: channel, title, isPrivate, isArchived: archived, about } = conversation;
      const details = { subject: about?.subject ?? undefined, members: memberCountOf(conversation) || undefined };
      return { channel, title: title ?? undefined, private: !!isPrivate, archived, joined: true, ...details };
    });
  }

  /** @param {Listing[]} listings @param {string} query @returns {Listing[]} */
  search(listings, query) {
    const { bySubject, similar } = this.#scope;
    /** @param {typeof search} match */
    const by = (match) => [...new Set([
      ...match(listings, query, ({ channel, title }) => [title, channel]),
      ...(bySubject ? match(listings, query, ({ subject }) => [subject]) : []),
    ])];
    const found = by(search);
    return found.length || !similar ? found : by(nearly);
  }
}
