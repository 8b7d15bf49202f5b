import { afterEvent, HAPPENINGS, isOlder, ofEvent, ofHappening, ofMessage, remainsOf } from './entry.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./entry.js').Entry} Entry */
/**
 * What all feeds of a conversation share. `fetch` sends the request `messages` for that conversation.
 * @typedef {{user: string, journal: import('./journal.js').Journal, fetch: (keys: object) => Promise<ChatEvent>}} Source
 */

/** Which messages of a conversation a feed has; by default, all but replies. @typedef {{thread?: number, pinned?: boolean}} Selection */

/** The number of messages fetched at a time. */
export const PAGE = 60;
export const LARGEST_PAGE = 200;
/** The number of entries that a feed keeps while it is not shown. */
const AT_REST = 200;

/**
 * Consecutive messages of a conversation, of one thread or of its pins, as they are now: pages of `messages`, plus the events since.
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
  /** The message that the first page is around. Without one, it has the newest. @type {number | undefined} */
  found;
  /** Counts how often all entries were replaced. */
  version = 0;
  /** New messages up to this index are in `entries`, or were deleted. */
  through = 0;

  #source;
  /** The bounds of what was fetched. They are not taken from `entries`, all of which may be deleted. */
  #first = Infinity;
  #last = 0;
  /** The request whose answer is awaited. Answers to others are outdated. @type {object | undefined} */
  #request;

  /** @param {Source} source @param {Selection} [selection] */
  constructor(source, { thread, pinned } = {}) {
    this.#source = source;
    this.thread = thread;
    this.pinned = pinned;
  }

  /** Forgets all entries. */
  reset() {
    Object.assign(this, { entries: [], loaded: 'no', failure: undefined, older: true, newer: false, through: 0 });
    this.#request = undefined;
  }

  /** Makes the next first page the one around a message, or the newest. @param {number} [index] */
  aimAt(index) {
    this.reset();
    this.found = index;
  }

  /** Fetches the first page, which replaces all entries. @param {number} [limit] @returns {Promise<void>} */
  open(limit = PAGE) {
    if (this.loaded !== 'yes') this.loaded = 'loading';
    return this.#load({ around: this.found, limit });
  }

  /** @returns {Promise<void>} */
  async loadOlder() {
    if (this.loaded === 'yes' && this.older && !this.#request) await this.#load({ before: this.#first, limit: PAGE });
  }

  /** @returns {Promise<void>} */
  async loadNewer() {
    if (this.loaded === 'yes' && this.newer && !this.#request) await this.#load({ after: this.#last, limit: PAGE });
  }

  /** Applies an event of the conversation. @param {ChatEvent} event */
  apply(event) {
    if (this.loaded !== 'yes') return;
    if (event.service || event.reply_to) this.entries = this.entries.flatMap((entry) => afterEvent(entry, event) ?? []);
    if (this.pinned) return this.#followPins(event);
    if (this.newer || event.index <= this.through) return;
    this.through = event.index;
    if (this.#shows(event)) this.#insert(event);
  }

  /** Shows that somebody has joined. The signal may overtake messages, so it does not move `through`. @param {ChatEvent} join */
  announce(join) {
    if (this.loaded !== 'yes' || this.newer || (this.older && join.index < this.#first)) return;
    if (!this.entries.some(({ index }) => index === join.index)) this.#insert(join);
  }

  /** Adds an entry in its place. An invitation replaces the join that it has caused. @param {ChatEvent} event */
  #insert(event) {
    const at = this.entries.findLastIndex(({ index }) => index < event.index) + 1;
    this.entries.splice(at, this.entries[at]?.index === event.index ? 1 : 0, ofEvent(event, this.#source.user));
  }

  /** Erases the messages from before a time. @param {number} before */
  expire(before) {
    this.entries = this.entries.flatMap((entry) => (!isOlder(entry, before) ? entry : this.pinned ? [] : remainsOf(entry)));
  }

  /** Asks what is left of the messages from before a time, which may have expired without a signal. @param {number} before @returns {Promise<void>} */
  async compare(before) {
    const last = this.entries.findLast((entry) => isOlder(entry, before))?.index;
    if (!last) return;
    const request = { thread: this.thread, pinned: this.pinned, before: last + 1, limit: LARGEST_PAGE };
    const { version } = this;
    /** @type {ChatEvent | undefined} */
    const page = await this.#source.fetch(request).catch(({ reason }) =>
      (reason === 'no_such_message' ? { event: 'messages', index: Infinity, messages: [] } : undefined));
    if (!page || version !== this.version) return;
    const present = new Map([page.root ?? [], page.messages].flat().map((message) => [message.index, message]));
    const first = page.older ? page.messages[0]?.index ?? Infinity : 0;
    this.entries = this.entries.flatMap((entry) => {
      const now = present.get(entry.index);
      if (entry.service || entry.index > last || entry.asOf > page.index || (!now && entry.index < first)) return entry;
      if (!now) return [];
      return now.message === null ? remainsOf({ ...entry, replies: now.replies, asOf: page.index }) : entry;
    });
  }

  /** Keeps only the newest entries, while the feed is not shown. */
  rest() {
    if (this.found) this.aimAt();
    if (this.entries.length <= 2 * AT_REST) return;
    this.entries = this.entries.slice(-AT_REST);
    this.#first = this.entries[0].index;
    this.older = true;
    this.#request = undefined;
  }

  /** @param {ChatEvent} event */
  #followPins({ index, service, target, remove }) {
    this.entries = this.entries.filter(({ pinned }) => pinned);
    if (service !== 'pin' || remove || index <= this.through || this.entries.some((entry) => entry.index === target)) return;
    // The event does not contain the message.
    this.found = undefined;
    this.open();
  }

  /** Whether an event is a new entry of this feed. @param {ChatEvent} event @returns {boolean} */
  #shows({ service, reply_to, expired }) {
    return service ? !this.thread && HAPPENINGS.includes(service) : !expired && (reply_to ?? undefined) === this.thread;
  }

  /** @param {{before?: number, after?: number, around?: number, limit: number}} request @returns {Promise<void>} */
  async #load(request) {
    this.#request = request;
    this.failure = undefined;
    let page;
    try {
      page = await this.#source.fetch({ thread: this.thread, pinned: this.pinned, ...request });
    } catch (/** @type {any} */ failure) {
      if (this.#request !== request) return;
      this.#request = undefined;
      this.failure = failure;
      if (this.loaded !== 'yes') this.loaded = 'failed';
      return;
    }
    if (this.#request !== request) return;
    // A servidor that is far behind lacks messages of the page, or the events since are no longer known.
    if (page.index < (request.before ?? 0) || !this.#source.journal.reaches(page.index)) return this.#load(request);
    this.#request = undefined;
    this.#add(page, request);
    for (const event of this.#source.journal.after(page.index)) this.apply(event);
    if (!this.thread && !this.pinned) for (const join of this.#source.journal.joins) if (join.index > page.index) this.announce(join);
  }

  /** @param {ChatEvent} page @param {{before?: number, after?: number}} request */
  #add({ index, messages, events, root, older, newer }, { before, after }) {
    if (before === undefined && after === undefined) {
      [this.entries, this.#first, this.#last, this.through, this.loaded] = [[], Infinity, 0, index, 'yes'];
      this.version += 1;
    }
    if (after === undefined) this.older = older;
    if (before === undefined) this.newer = newer;
    // A pin may belong on any page, so the oldest answer decides which pins are missing.
    if (this.pinned) this.through = Math.min(this.through, index);
    else if (before === undefined) this.through = index;
    const happenings = (!this.thread && !this.pinned && events) || [];
    // A page may end within a long run of events, and then have no message at all.
    const indexes = [...messages, ...happenings].map((item) => item.index);
    this.#first = Math.min(this.#first, index, ...indexes);
    this.#last = Math.max(this.#last, ...indexes);

    const { user } = this.#source;
    const hasRoot = root && after === undefined && !older && (root.message !== null || root.replies > 0);
    /** @type {Entry[]} */
    const fetched = [
      ...(hasRoot ? [root, ...messages] : messages).map((/** @type {any} */ message) => ofMessage(message, user, index)),
      ...happenings.map((/** @type {any} */ happening) => ofHappening(happening, user, index)),
    ];
    const byIndex = new Map([...this.entries, ...fetched].map((entry) => [entry.index, entry]));
    this.entries = [...byIndex.values()].sort((a, b) => a.index - b.index);
  }
}
