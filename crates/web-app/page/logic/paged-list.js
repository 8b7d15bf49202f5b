import { Collection } from './collection.js';
import { groupCalls, itemOf, listingsOf } from './items.js';
import { isUnread, listOnDevice } from './offline/lists.js';
import { callsOf, isRoom } from './store.js';
import { throttle } from './throttle.js';
import { threadOf } from './waiting-marks.js';

/** @typedef {import('./client.js').Client} Client */
/** @typedef {import('./collection.js').Listing} Listing */
/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./items.js').Item} Item */
/** @typedef {import('./items.js').Line} Line */

const PAGE = 40;
/** Folded lines fill no screen, so after this many, only the user asks for further pages. */
const MOST_FOLDED = 200;
/** The minimum time between two fetches, in milliseconds. */
const PAUSE = 300;

/** A list that the chat keeps for the user. Events keep its messages current, and it is fetched again when the user's marks change. */
export class PagedList extends Collection {
  /** Whether there is a further page. A timeline calls what follows its last row newer. */
  newer = false;
  /** The number of messages that wait until the rows may move. */
  arrivals = 0;
  /** Whether the pages must be fetched again. */
  isOutdated = true;
  /** Whether it has only what is on the device. */
  isPartial = false;
  /** The first messages of the threads whose replies are listed. */
  roots;
  /** By their keys, in the order of the rows. @type {Map<string, Item>} */
  items = new Map();
  /** The keys of the items that the user has unfolded. @type {Set<string>} */
  unfolded = new Set();

  /** The chat's list, as far as it was fetched. @type {Listing[] | undefined} */
  #listed;
  /** The `at` with which each message got its row, in the order of the rows. @type {Map<number, number>} */
  #placed = new Map();
  /** Where the next page begins. */
  #next = Infinity;
  #wantsMore = false;
  #mostFolded = MOST_FOLDED;
  /** The messages that the items are made of, also those that are still missing. @type {Listing[]} */
  #needed = [];
  #fingerprint = '';
  #load = throttle(() => this.#fetchPages(), PAUSE);
  #service;

  /** @param {Client} client @param {string} service */
  constructor(client, service) {
    super(client);
    this.#service = service;
    this.roots = new Collection(client);
  }

  /** Updates `entries`. @param {boolean} isHeld whether the rows must stay where they are */
  update(isHeld) {
    const fingerprint = this.fingerprint();
    this.isOutdated ||= fingerprint !== this.#fingerprint;
    this.#fingerprint = fingerprint;
    if (this.isOutdated) this.#load();
    const listed = this.#listed ?? (this.client.copy.standsIn ? this.fromDevice() : undefined);
    if (!listed) return;
    this.isPartial = !this.#listed;
    const wanted = new Map(this.arrange(listed).map((listing) => [listing.index, listing]));
    if (!isHeld || !this.entries.length) this.#placed = new Map([...wanted].map(([index, { at }]) => [index, at]));
    this.arrivals = [...wanted].filter(([index, { at }]) => at > (this.#placed.get(index) ?? 0)).length;
    this.#needed = [];
    const items = this.group(this.linesOf([...this.#placed.keys()].flatMap((index) => wanted.get(index) ?? [])));
    this.items = new Map(items.map((item) => [item.key, item]));
    this.show(items.flatMap((item) => listingsOf(item, this.client.store)), this.#needed);
    const roots = new Set(items.flatMap(({ lines }) => lines[0].entry.reply_to ?? []));
    this.roots.show([...roots].map((index) => ({ index, at: index })));
  }

  /** @returns {Listing[] | undefined} nothing if the device has no message of the list */
  fromDevice() {
    const listed = listOnDevice(this.client, this.#service);
    return listed.length || this.isPartial ? listed : undefined;
  }

  /** Whether the user has read a message that the chat has listed as unread. @param {Line} line @returns {boolean} */
  #isReadSince({ entry, listing }) {
    const { markers, copy } = this.client;
    return markers.willBeRead(entry) || (copy.standsIn && listing.call !== 'reminder' && !isUnread(this.client, entry));
  }

  /** Joins listings with their messages. The missing ones are fetched for a later update. @param {Listing[]} listings @returns {Line[]} */
  linesOf(listings) {
    this.#needed.push(...listings);
    return listings.flatMap((listing) => {
      const entry = this.get(listing.index);
      if (!entry || !this.accepts({ entry, listing })) return [];
      return { entry, listing: listing.unread && this.#isReadSince({ entry, listing }) ? { ...listing, unread: false } : listing };
    });
  }

  /** Decides which messages stand under one heading. @param {Line[]} lines @returns {Item[]} */
  group(lines) {
    return lines.map(itemOf);
  }

  /** @param {Item} item @returns {number} */
  unreadIn({ lines }) {
    return lines.filter(({ listing }) => listing.unread).length;
  }

  /** Whether a further page waits for `resume`. @returns {boolean} */
  get isPaused() {
    return this.newer && this.#countFolded() >= this.#mostFolded;
  }

  resume() {
    this.#mostFolded = this.#countFolded() + MOST_FOLDED;
    this.loadNewer();
  }

  #countFolded() {
    return [...this.items.values()].reduce((sum, { folded }) => sum + folded, 0);
  }

  /** The part of the page's state that changes when the list does. @returns {string} */
  fingerprint() {
    return '';
  }

  /** Turns the chat's list into the one to show. @param {Listing[]} listed @returns {Listing[]} */
  arrange(listed) {
    return listed;
  }

  /** Whether a listed message still belongs here. @param {Line} line @returns {boolean} */
  accepts({ entry }) {
    return !entry.deleted;
  }

  /** @param {{before?: number, unread?: boolean}} keys @returns {Promise<ChatEvent | undefined>} */
  async fetchPage(keys) {
    return this.fetch(this.#service, { ...keys, limit: PAGE });
  }

  /** @returns {Promise<void>} */
  async loadNewer() {
    this.#wantsMore = this.newer && !this.isPaused;
    if (this.#wantsMore) this.#load();
  }

  reset() {
    super.reset();
    this.items = new Map();
    this.isPartial = false;
    this.#mostFolded = MOST_FOLDED;
    [this.#listed, this.#next, this.#wantsMore, this.newer, this.arrivals, this.isOutdated] = [undefined, Infinity, false, false, 0, true];
  }

  /** @param {ChatEvent} event any event of the connection */
  hear(event) {
    super.hear(event);
    this.roots.hear(event);
    this.isOutdated ||= ['unread', 'marks_changed', 'left'].includes(event.event);
  }

  /** Fetches the known pages again if they are outdated, and then the next one if it is wanted. @returns {Promise<void>} */
  async #fetchPages() {
    if (this.isOutdated && !this.failure) {
      this.isOutdated = false;
      const listed = await this.#fetchRange(undefined, this.#next);
      if (listed) this.#listed = listed;
      else this.isOutdated = true;
    }
    if (!this.#wantsMore || !this.newer || this.failure) return;
    const more = await this.#fetchRange(this.#next, Infinity) ?? [];
    this.#wantsMore = false;
    this.#listed?.push(...more);
  }

  /** Fetches one page, and further ones down to `end`. @param {number | undefined} before @param {number} end @returns {Promise<Listing[] | undefined>} */
  async #fetchRange(before, end) {
    /** @type {Listing[]} */
    const listed = [];
    do {
      const page = await this.fetchPage({ before });
      if (!page) return;
      for (const { index, at = index, call, unread, remind_at } of page.messages) listed.push({ index, at, call, unread, remind_at });
      before = page.more ? page.next : undefined;
    } while (before && (before > end || !listed.length));
    // Rows that are added at the end move no others.
    if (this.newer) for (const { index, at } of listed) if (at < this.#next) this.#placed.set(index, at);
    [this.newer, this.#next] = [!!before, before ?? listed.at(-1)?.at ?? Infinity];
    this.client.changed();
    return listed;
  }
}

/** The messages that call the user. */
export class ActivityList extends PagedList {
  /** Until the user chooses, the first page decides: the unread ones, if there are any. @type {boolean | undefined} */
  unreadOnly;
  /** All that were listed as unread. They keep their rows once they are read. @type {Map<number, Listing>} */
  #kept = new Map();
  /** What `markAllRead` has marked, for as long as the chat lists it as unread. It keeps no row. @type {Set<number>} */
  #cleared = new Set();

  /** @param {Client} client */
  constructor(client) {
    super(client, 'activity');
  }

  fingerprint() {
    const calls = [...this.client.store.conversations.values()].filter((one) => callsOf(one))
      .map((one) => [one.id, callsOf(one), one.newest.findLast(({ mention }) => mention || !isRoom(one))?.index]);
    return JSON.stringify([calls, unreadThreads(this.client)]);
  }

  fromDevice() {
    const listed = super.fromDevice();
    this.unreadOnly ??= listed?.some(({ unread }) => unread);
    return listed?.filter(({ unread }) => unread || !this.unreadOnly);
  }

  /** @param {Listing[]} listed */
  arrange(listed) {
    if (!this.unreadOnly) return listed;
    if (!this.newer) this.#cleared = new Set(listed.map(({ index }) => index).filter((index) => this.#cleared.has(index)));
    for (const listing of listed) if (!this.#cleared.has(listing.index)) this.#kept.set(listing.index, listing);
    const unread = new Set(listed);
    return [...this.#kept.values()].map((listing) => ({ ...listing, unread: unread.has(listing) })).sort((a, b) => b.at - a.at);
  }

  /** The rows that were kept go when the user leaves their channel. @param {Line} line */
  accepts(line) {
    return super.accepts(line) && (!!line.listing.unread || this.client.store.get(line.entry.id).joined || !this.unreadOnly);
  }

  /** Without days, all calls would make one item of a colleague's lines over months. @param {Line[]} lines */
  group(lines) {
    return groupCalls(lines, { isByDay: !this.unreadOnly, unfolded: this.unfolded });
  }

  /** @param {{before?: number}} keys */
  async fetchPage(keys) {
    const page = await super.fetchPage({ ...keys, unread: this.unreadOnly ?? true });
    if (!page || this.unreadOnly !== undefined) return page;
    this.unreadOnly = page.messages.length > 0 || !!page.more;
    return this.unreadOnly ? page : super.fetchPage(keys);
  }

  /** Marks the calls of all pages as read. The other messages of their channels stay unread. @returns {Promise<void>} */
  async markAllRead() {
    const { markers, store } = this.client;
    const lines = await this.#unreadLines();
    /** Where every unread message is a call, one request marks them all. @type {Map<string, Set<number | undefined>>} */
    const places = new Map();
    for (const { entry, listing } of lines) {
      const thread = threadOf(entry);
      this.#cleared.add(entry.index);
      if (listing.call === 'reminder' || (!thread && isRoom(store.get(entry.id)))) markers.markOne(entry);
      else places.set(entry.id, (places.get(entry.id) ?? new Set()).add(thread));
    }
    this.#kept.clear();
    this.client.changed();
    await Promise.all([...places].map(([id, threads]) => markers.markPlaces(store.get(id), [...threads])));
  }

  /** Without a connection, these are only the ones in the list. @returns {Promise<Line[]>} */
  async #unreadLines() {
    const shown = [...this.items.values()].flatMap(({ lines }) => lines).filter(({ listing }) => listing.unread);
    const lines = new Map(shown.map((line) => [line.entry.index, line]));
    let before;
    while (this.client.connection.state === 'online') {
      const page = await super.fetchPage({ before, unread: true });
      for (const listing of page?.messages ?? []) {
        const entry = this.get(listing.index);
        if (entry) lines.set(entry.index, { entry, listing });
      }
      if (!page?.more) break;
      before = page.next;
    }
    return [...lines.values()];
  }

  reset() {
    super.reset();
    this.#kept.clear();
    this.#cleared.clear();
  }

  /** @param {ChatEvent} event */
  hear(event) {
    super.hear(event);
    if (event.event !== 'read') return;
    // The page's counts are ahead of the account's, so they do not change again when a marker arrives there.
    const { store } = this.client;
    const id = store.find(store.idOf(event) ?? '')?.id;
    this.isOutdated ||= this.loaded !== 'yes' || [...this.items.values()].some((item) => item.id === id && this.unreadIn(item));
  }
}

/** @param {Client} client */
export const unreadThreads = ({ store }) =>
  store.unreadThreads().map(({ root, counter }) => ({ index: root, at: counter.last || root, count: counter.unread }));
