import { Collection } from './collection.js';
import { listingsOf } from './items.js';
import { sectionsOf } from './sections.js';
import { UnreadGroup } from './unread-group.js';
import { markShown, markWhole } from './unread-marks.js';

/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./items.js').Item} Item */
/** A group that the user has marked, and where it stood. @typedef {{group: UnreadGroup, position: number, undo: () => Promise<void>}} Marked */

/** The number of groups that are fetched at a time. */
const FEW = 8;

/** All unread messages, with one item for each conversation and thread. Listing them marks nothing as read. */
export class UnreadList extends Collection {
  /** In the order of the rows, also those that have none yet. @type {UnreadGroup[]} */
  groups = [];
  /** By the keys of their groups. @type {Map<string, Item>} */
  items = new Map();
  /** The groups whose messages cannot be fetched now. @type {UnreadGroup[]} */
  absent = [];
  /** The number of messages that wait until the rows may move. */
  arrivals = 0;
  /** Whether further rows may be on their way. */
  isLoading = false;
  /** Whether the list has only what is on the device. */
  isPartial = false;
  /** The first messages of the listed threads. */
  roots;
  /** What `undo` takes back, the latest last. @type {Marked[][]} */
  history = [];

  /** So many groups have their messages fetched. */
  #reach = FEW;
  #openRequests = 0;
  /** Whether the counts are about to follow a mark. */
  #isMarking = false;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    super(client);
    this.roots = new Collection(client);
  }

  /** Updates `entries`. @param {boolean} isHeld whether the rows must stay where they are */
  update(isHeld) {
    const { copy, markers, store } = this.client;
    const isOffline = copy.standsIn;
    if (!markers.hasAnswer && !isOffline) return;
    this.isPartial = isOffline;
    if (!this.#isMarking) this.#followCounts(isHeld);
    const reached = this.groups.filter(({ key }, n) => isOffline || n < this.#reach || this.items.has(key));
    for (const group of this.failure ? [] : reached) group.fill().catch((failure) => (this.failure = failure));
    // A group waits for those before it, so that rows are only added at the end.
    const awaited = isOffline ? -1 : reached.findIndex((group) => group.isLoading && !this.items.has(group.key));
    const ready = reached.filter((group, n) => awaited < 0 || n < awaited || this.items.has(group.key));
    const items = this.#itemsOf(ready);
    this.items = new Map(items.map((item) => [item.key, item]));
    // Every mark has the known messages fetched again, which must not hold up the next ones.
    const known = new Set(items.flatMap(({ lines }) => lines.map(({ entry }) => entry.index)));
    const needed = [...ready.flatMap(({ indexes }) => indexes).filter((index) => !known.has(index)), ...known];
    this.show(items.flatMap((item) => listingsOf(item, store)), needed.map(listingOf));
    this.roots.show(items.flatMap(({ thread }) => (thread ? listingOf(thread) : [])));
    this.isLoading = !isOffline && (awaited >= 0 || this.#openRequests > 0);
    this.absent = this.isLoading ? [] : reached.filter((group) => group.unread > 0 && !this.items.has(group.key));
    if (!items.length && this.groups.length && (this.isLoading || isOffline)) this.loaded = 'no';
  }

  /** @param {boolean} isHeld */
  #followCounts(isHeld) {
    const { client } = this;
    const kept = this.groups.filter(({ conversation, isMuted }) => conversation.joined && isMuted === client.isMuted(conversation));
    const known = new Map(kept.map((group) => [group.key, group]));
    const present = presentGroups(client);
    if (isHeld && kept.length) {
      this.groups = kept;
      this.arrivals = present.reduce((sum, group) => sum + (known.get(group.key)?.arrivals ?? group.unread), 0);
      return;
    }
    if (!kept.length) this.#reach = FEW;
    for (const group of kept) group.renew();
    this.groups = present.map((group) => known.get(group.key) ?? group);
    this.arrivals = 0;
  }

  /** @param {UnreadGroup[]} groups @returns {Item[]} */
  #itemsOf(groups) {
    // A reply that was also sent to its conversation may be found in both, but can have only one row.
    const owners = new Map(groups.flatMap((group) => group.indexes.map((index) => [index, group])));
    return groups.flatMap((group) => {
      const { key, conversation, thread, indexes } = group;
      const own = indexes.filter((index) => owners.get(index) === group);
      const entries = own.flatMap((index) => this.get(index) ?? []).filter(({ deleted }) => !deleted);
      const lines = entries.map((entry) => ({ entry, listing: { ...listingOf(entry.index), unread: group.isUnread(entry.index) } }));
      const following = group.unread - lines.filter(({ listing }) => listing.unread).length;
      return lines.length ? { key, id: conversation.id, thread, lines, folded: 0, following } : [];
    });
  }

  /** @param {string | undefined} key @returns {UnreadGroup | undefined} */
  find(key) {
    return this.groups.find((group) => group.key === key);
  }

  /** @param {Item} item @returns {number} */
  unreadIn({ key }) {
    return this.find(key)?.unread ?? 0;
  }

  /** The number of messages for the user that `markWhole` would mark although they have no row. @param {UnreadGroup[]} groups @returns {number} */
  hiddenCalls(groups) {
    return groups.reduce((sum, group) => sum + (group.isMuted ? 0 : group.callsBesides(this.#shownOf(group))), 0);
  }

  /** @param {UnreadGroup} group @returns {Entry[]} its unread messages that have a row */
  #shownOf(group) {
    const lines = this.items.get(group.key)?.lines ?? [];
    return lines.map(({ entry }) => entry).filter(({ index }) => group.isUnread(index));
  }

  /** Marks the messages that a group shows as read. Its further ones move to the end of the list. @param {UnreadGroup} group */
  mark(group) {
    const shown = this.#shownOf(group);
    const hasMore = group.unread > shown.length;
    if (shown.length) this.history.push([{ group, position: this.groups.indexOf(group), undo: markShown(this.client, group, shown) }]);
    this.groups = this.groups.filter((other) => other !== group);
    if (hasMore) this.groups.push(new UnreadGroup(this.client, group.conversation, group.thread));
  }

  /** Marks groups as read, also their messages without a row. @param {UnreadGroup[]} groups @returns {Promise<void>} */
  async markWhole(groups) {
    const marks = groups.filter(({ unread }) => unread > 0).map(async (group) => {
      const position = this.groups.indexOf(group);
      return { group, position, undo: await markWhole(this.client, group, this.#shownOf(group)) };
    });
    this.groups = this.groups.filter((group) => !groups.includes(group));
    if (!marks.length) return;
    this.#isMarking = true;
    this.history.push(await Promise.all(marks));
    this.#isMarking = false;
    this.client.changed();
  }

  /** Makes the groups that were marked last unread again. @returns {UnreadGroup | undefined} the first of them */
  undo() {
    if (this.#isMarking) return undefined;
    const marks = this.history.pop() ?? [];
    for (const { group, position, undo } of marks) {
      this.groups = this.groups.filter(({ key }) => key !== group.key);
      this.groups.splice(position, 0, group);
      this.client.attempt(undo());
    }
    return marks.at(0)?.group;
  }

  /** The timeline calls this near its last row. @returns {Promise<void>} */
  async loadNewer() {
    if (this.isLoading || this.#reach >= this.groups.length) return;
    this.#reach += FEW;
    this.isLoading = true;
    this.client.changed();
  }

  /** @param {string} service @param {Record<string, any>} keys */
  fetch(service, keys) {
    this.#openRequests += 1;
    return super.fetch(service, keys).finally(() => (this.#openRequests -= 1));
  }

  reset() {
    super.reset();
    this.groups = [];
    this.history = [];
  }

  /** @param {import('./connection.js').ChatEvent} event */
  hear(event) {
    super.hear(event);
    this.roots.hear(event);
  }
}

/** @param {number} index @returns {import('./collection.js').Listing} */
const listingOf = (index) => ({ index, at: index });

/** What the sidebar marks, in its order, but the conversations with calls first. @param {import('./client.js').Client} client @returns {UnreadGroup[]} */
function presentGroups(client) {
  const rows = sectionsOf(client).flatMap((section) => section.rows).filter(({ conversation }) => conversation.joined);
  rows.sort((a, b) => Math.sign(b.calls) - Math.sign(a.calls));
  return rows.flatMap(({ conversation, marked }) => marked.map((root) => new UnreadGroup(client, conversation, root || undefined)));
}
