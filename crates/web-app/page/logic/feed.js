import { afterEvent, HAPPENINGS, isIncomplete, isOlder, ofHappening, ofMessage, withoutContent } from './entry.js';
import { PASSING } from './request-error.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./entry.js').Entry} Entry */
/**
 * What all feeds of a conversation share. `fetch` sends the request `messages` for that conversation.
 * @typedef {{id: string, user: string, journal: import('./journal.js').Journal, fetch: (keys: object) => Promise<ChatEvent>}} Source
 */

/** Which messages of a conversation a feed has; by default, all but replies. @typedef {{thread?: number, pinned?: boolean}} Selection */

/** The newest entries of a feed, which reflect the events up to `through`. @typedef {{entries: Entry[], older: boolean, through: number}} Tail */

/** The number of messages fetched at a time. */
const PAGE = 60;
const LARGEST_PAGE = 200;
/** The number of entries that a feed keeps while it is not shown. */
const AT_REST = 200;
/** The time until stale entries that could not be fetched are requested again, in milliseconds. */
const RETRY = 2000;

/**
 * Consecutive messages of a conversation, of one thread or of its pins, as they are now: pages of `messages`, plus the messages that
 * events have brought since.
 *
 * Pages and events may overtake each other. So each entry knows the index that it reflects, and skips the events up to it.
 */
export class Feed {
  /** In order, without gaps. A thread begins with its first message. @type {Entry[]} */
  entries = [];
  /** Whether the first page has arrived. @type {'no' | 'loading' | 'yes' | 'failed'} */
  loaded = 'no';
  /** Why the last page could not be fetched. @type {import('./outbox.js').Failure | undefined} */
  failure;
  /** Whether there are messages before `entries`. */
  older = true;
  /** Whether there are messages after `entries`. New messages are then left out. */
  newer = false;
  /** The message that a link has led to. @type {number | undefined} */
  found;
  /** Counts how often all entries were replaced. */
  version = 0;
  /** New messages up to this index are in `entries`, or were deleted. */
  through = 0;
  /** Whether some entries may have changed in a way that no event has shown. `refresh` fetches them again. */
  isStale = false;
  /** Whether the entries are from the device's copy. Messages may be missing after them, so no event is applied until a page replaces them. */
  isOld = false;
  /** Whether the user follows the thread. */
  following = false;

  #source;
  /** The index that the next first page is around. Without one, it has the newest. @type {number | undefined} */
  #around;
  /** The bounds of what was fetched. They are not taken from `entries`, all of which may be deleted. */
  #first = Infinity;
  #last = 0;
  /** All entries reflect the events up to this index. */
  #asOf = 0;
  /** The request whose answer is awaited. Answers to others are outdated. @type {{limit: number, isRefresh?: boolean} | undefined} */
  #request;
  /** The newest page, while it is unknown where the feed opens. It is used once. @type {Promise<ChatEvent | undefined> | undefined} */
  #prefetched;

  /** @param {Source} source @param {Selection} [selection] */
  constructor(source, { thread, pinned } = {}) {
    this.#source = source;
    this.id = source.id;
    this.thread = thread;
    this.pinned = pinned;
  }

  /** Forgets all entries. @param {{keepsPrefetched?: boolean}} [options] */
  reset({ keepsPrefetched = false } = {}) {
    Object.assign(this, { entries: [], loaded: 'no', failure: undefined, older: true, newer: false, through: 0, isStale: false, isOld: false });
    this.#request = undefined;
    if (!keepsPrefetched) this.#prefetched = undefined;
  }

  /** @returns {Tail | undefined} nothing unless the feed has the newest messages as they are now */
  tail() {
    if (this.loaded !== 'yes' || !this.isCurrent || this.newer) return undefined;
    return { entries: this.entries.slice(-PAGE), older: this.older || this.entries.length > PAGE, through: this.through };
  }

  /** Shows stored entries until `replaceOld` has fetched a page. @param {Tail} tail its `through` is 0 if it may have gaps */
  showOld({ entries, older, through }) {
    this.reset();
    Object.assign(this, { entries, older, through, loaded: 'yes', isOld: true });
    this.#first = entries[0]?.index ?? Infinity;
    this.version += 1;
  }

  /** Whether messages may be missing between the entries, because the device has only some. @returns {boolean} */
  get isPartial() {
    return this.isOld && !this.through;
  }

  /** Fetches the first page, around an index or at the end. The old entries stay meanwhile. @param {number} [index] @returns {Promise<void>} */
  async replaceOld(index) {
    if (this.#request) return;
    this.#around = index;
    await this.open();
  }

  /** Makes the next first page the one around a message, or the newest. @param {number} [index] */
  aimAt(index) {
    this.reset();
    this.found = this.#around = index;
  }

  /** Starts again around an index, or at the end, unless the entries include it. @param {number} [index] */
  moveTo(index) {
    if (index ? this.covers(index) : this.loaded === 'yes' && !this.newer) return;
    this.reset({ keepsPrefetched: true });
    this.#around = index;
  }

  /** Whether an index is within what was fetched. @param {number} index @returns {boolean} */
  covers(index) {
    return this.loaded === 'yes' && (!this.older || index >= this.#first) && (!this.newer || index <= this.#last);
  }

  /** Whether no entry is missing or outdated. @returns {boolean} */
  get isCurrent() {
    return !this.isStale && !this.isOld && !this.#request?.isRefresh;
  }

  /** Asks for the newest page without showing it. That saves `open` a round trip, unless it must begin earlier. */
  prefetch() {
    this.#prefetched ??= this.#fetch({ limit: PAGE }).catch(() => undefined);
  }

  /** Fetches the first page, which replaces all entries. @returns {Promise<void>} */
  open() {
    if (this.loaded !== 'yes') this.loaded = 'loading';
    return this.#load({ around: this.#around, limit: this.#around ? 2 * PAGE : PAGE });
  }

  /** If it fails, the next page brings it. @returns {Promise<void>} */
  async loadFollowing() {
    if (this.thread && this.loaded !== 'no') await this.#fetch({ limit: 1 }).catch(() => {});
  }

  /** @returns {Promise<void>} */
  async loadOlder() {
    if (this.loaded === 'yes' && !this.isOld && this.older && !this.#request) await this.#load({ before: this.#first, limit: PAGE });
  }

  /** @returns {Promise<void>} */
  async loadNewer() {
    if (this.loaded === 'yes' && this.newer && !this.#request) await this.#load({ after: this.#last, limit: PAGE });
  }

  /** Applies an event of the conversation. @param {ChatEvent} event */
  apply(event) {
    if (this.loaded !== 'yes' || this.isOld || event.index <= this.#asOf) return;
    const origin = this.#origin(event.index);
    this.isStale ||= isIncomplete(event);
    if (!this.newer) this.through = Math.max(this.through, event.index);
    if (event.service || event.reply_to) {
      this.entries = this.entries.flatMap((entry) => afterEvent(entry, event, origin.reader) ?? []).filter((entry) => this.#selects(entry));
    }
    for (const message of event.changed ?? []) this.#insert(ofMessage(message, origin));
    if (!HAPPENINGS.includes(event.service)) return;
    // A subject erases those before it.
    const isErased = (/** @type {Entry} */ { subject, index }) => event.service === 'subject' && subject && index < event.index;
    this.entries = this.entries.map((entry) => (isErased(entry) ? { ...entry, subject: undefined } : entry));
    this.#insert(ofHappening(event, origin));
  }

  /** Shows that somebody has joined. The signal may overtake messages, so it does not move `through`. @param {ChatEvent} join */
  announce(join) {
    if (this.loaded === 'yes' && !this.isOld) this.#insert(ofHappening(join, this.#origin(0)));
  }

  /** Adds an entry in its place, if it belongs here. An invitation replaces the join that it has caused. @param {Entry} entry */
  #insert(entry) {
    const { index, asOf } = entry;
    if (!this.#selects(entry) || (this.older && index < this.#first) || (this.newer && index > this.#last)) return;
    const at = this.entries.findLastIndex((other) => other.index < index) + 1;
    const known = this.entries[at]?.index === index ? this.entries[at] : undefined;
    if (!known || known.asOf < asOf) this.entries.splice(at, known ? 1 : 0, entry);
  }

  /** @param {Entry} entry @returns {boolean} */
  #selects({ index, reply_to, also_to_channel, pinned }) {
    return this.pinned ? !!pinned : reply_to === this.thread || index === this.thread || (!!also_to_channel && !this.thread);
  }

  /** @param {number} asOf @returns {import('./entry.js').Origin} */
  #origin(asOf) {
    return { id: this.id, reader: this.#source.user, asOf };
  }

  /** Erases the messages from before a time. Those with replies keep their place until the chat says what is left. @param {number} before */
  expire(before) {
    this.entries = this.entries.flatMap((entry) => (!isOlder(entry, before) ? entry : entry.replies && !this.pinned ? withoutContent(entry) : []));
  }

  /** Fetches all entries again if they are stale. The user keeps their place. @returns {Promise<void>} */
  async refresh() {
    if (this.loaded !== 'yes' || this.isOld || !this.isStale || this.#request) return;
    const request = this.#request = { limit: LARGEST_PAGE, isRefresh: true };
    this.isStale = false;
    try {
      const end = Math.max(this.#last, this.entries.at(-1)?.index ?? 0);
      const pages = [];
      // All entries may be deleted. One page is still needed, for the index that the feed reflects.
      for (let after = this.older ? this.#first - 1 : 0; after <= end || !pages.length;) {
        const page = await this.#fetch({ after, limit: request.limit });
        if (this.#request !== request) return;
        pages.push(page);
        after = page.newer ? Math.max(...indexesOf(page)) : Infinity;
      }
      [this.entries, this.#last, this.#asOf, this.#request] = [[], 0, Infinity, undefined];
      for (const page of pages) this.#add(page, { after: 0 });
      this.#replay(this.#asOf);
    } catch (/** @type {any} */ failure) {
      if (PASSING.has(failure.reason)) await new Promise((resolve) => setTimeout(resolve, RETRY));
      if (this.#request !== request) return;
      if (!PASSING.has(failure.reason)) {
        // The first page then shows why.
        this.reset();
        return this.open();
      }
      [this.isStale, this.#request] = [true, undefined];
      return this.refresh();
    }
  }

  /** Keeps only the newest entries, while the feed is not shown. */
  rest() {
    this.#prefetched = undefined;
    if (this.found || this.#around || this.newer || !this.isCurrent) this.aimAt();
    if (this.entries.length <= 2 * AT_REST) return;
    this.entries = this.entries.slice(-AT_REST);
    this.#first = this.entries[0].index;
    this.older = true;
    this.#request = undefined;
  }

  /** @param {object} keys @returns {Promise<ChatEvent>} */
  async #fetch(keys) {
    const page = await this.#source.fetch({ thread: this.thread, pinned: this.pinned, ...keys });
    this.following = !!page.following;
    return page;
  }

  /** @param {{before?: number, after?: number, around?: number, limit: number}} request @returns {Promise<void>} */
  async #load(request) {
    this.#request = request;
    this.failure = undefined;
    const prefetched = this.#prefetched;
    this.#prefetched = undefined;
    let page;
    try {
      page = prefetched && await prefetched;
      if (!page || !reaches(page, request.around)) page = await this.#fetch(request);
    } catch (/** @type {any} */ failure) {
      const keepsOld = this.isOld && PASSING.has(failure.reason);
      if (keepsOld) await new Promise((resolve) => setTimeout(resolve, RETRY));
      if (this.#request !== request) return;
      if (keepsOld) return this.#load(request);
      if (this.isOld) this.reset();
      this.#request = undefined;
      this.failure = failure;
      if (this.loaded !== 'yes') this.loaded = 'failed';
      return;
    }
    if (this.#request !== request) return;
    // A servidor that is far behind lacks messages of the page.
    if (page.index < (request.before ?? 0)) return this.#load(request);
    this.#request = undefined;
    this.#add(page, request);
    this.#replay(page.index);
  }

  /** Applies the events that have overtaken an answer. @param {number} index */
  #replay(index) {
    const { journal } = this.#source;
    this.isStale ||= !journal.reaches(index);
    for (const event of journal.after(index)) this.apply(event);
    for (const join of journal.joins) if (join.index > index) this.announce(join);
  }

  /** @param {ChatEvent} page @param {{before?: number, after?: number}} request */
  #add(page, { before, after }) {
    const { index, messages, events = [], root, older, newer } = page;
    if (before === undefined && after === undefined) {
      [this.entries, this.#first, this.#last, this.#asOf, this.isStale, this.loaded] = [[], Infinity, 0, index, false, 'yes'];
      this.version += 1;
      this.isOld = false;
      this.#around = undefined;
    }
    if (after === undefined) this.older = older;
    if (before === undefined) [this.newer, this.through] = [newer, index];
    this.#asOf = Math.min(this.#asOf, index);
    this.#first = Math.min(this.#first, index, ...indexesOf(page));
    this.#last = Math.max(this.#last, ...indexesOf(page));

    const origin = this.#origin(index);
    const hasRoot = root && !this.older && (root.message !== null || root.replies > 0);
    /** @type {Entry[]} */
    const fetched = [
      ...(hasRoot ? [root, ...messages] : messages).map((/** @type {any} */ message) => ofMessage(message, origin)),
      ...events.map((/** @type {any} */ happening) => ofHappening(happening, origin)),
    ];
    const byIndex = new Map([...this.entries, ...fetched].map((entry) => [entry.index, entry]));
    this.entries = [...byIndex.values()].sort((a, b) => a.index - b.index);
  }
}

/** Whether the newest page has an index, and something before it. @param {ChatEvent} page @param {number} [index] @returns {boolean} */
const reaches = (page, index) => !index || !page.older || Math.min(...indexesOf(page)) < index;

/** A page may end within a long run of events, and then have no message at all. @param {ChatEvent} page @returns {number[]} */
const indexesOf = ({ messages, events = [] }) => [...messages, ...events].map(({ index }) => index);
