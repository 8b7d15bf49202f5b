import { afterEvent, isIncomplete, isOlder, ofMessage } from './entry.js';
import { withoutControls } from './outgoing.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/**
 * A message that was found. `highlights` are the pieces of its text and of its files' names that matched.
 * @typedef {import('./entry.js').Entry & {highlights: string[]}} Hit
 */

/** The number of hits that are added at a time, and the most that one answer can have. */
const PAGE = 20;
const LARGEST_PAGE = 50;
/** An answer may be short because the servidor ran out of time. After so many of them, the user decides whether to go on. */
const MOST_ROUNDS = 10;
/** How soon the shown hits are checked again, in milliseconds: while the index grows, and if no events arrive from a hit's channel. */
const WHILE_INDEXING = 3000;
const WHILE_UNFOLLOWED = 10_000;

/** The user's search and its results. It is never stored or put into the address, so a logout leaves nothing of it. */
export class Search {
  query = '';
  /** Newest first. @type {Hit[]} */
  hits = [];
  /** Whether the user waits for hits. */
  isLoading = false;
  /** @type {import('./outbox.js').Failure | undefined} */
  failure;
  /** The filters that were not understood. @type {string[]} */
  unknown = [];
  /** The unknown filters that name no date. @type {string[]} */
  badDates = [];
  /** The unknown filters that only other chats have. @type {string[]} */
  unsupported = [];
  /** How complete the index is, in percent, while much is missing. @type {number | undefined} */
  indexing;
  /** The hit that the user has gone to, until they go elsewhere. @type {{id: string, index: number} | undefined} */
  opened;

  /** The search has covered the indexes from `#next` up to below `#top`. `#next` is undefined if nothing older is left. @type {number | undefined} */
  #next;
  /** @type {number | undefined} */
  #top;
  /** The request whose answers are awaited. Answers to others are outdated. @type {object | undefined} */
  #request;
  #isWatched = false;
  #isStale = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** Whether older messages may match too. @returns {boolean} */
  get hasMore() {
    return this.#next !== undefined;
  }

  /** Replaces the search. An empty query ends it. @param {string} query @returns {Promise<void>} */
  async start(query) {
    this.#reset(withoutControls(query).trim());
    if (this.query) await this.loadMore();
    else this.#client.changed();
  }

  /** Forgets the words and the hits. */
  forget() {
    this.#reset('');
  }

  /** @param {string} query */
  #reset(query) {
    clearTimeout(this.#timer);
    Object.assign(this, { query, hits: [], isLoading: false, failure: undefined, unknown: [], badDates: [], unsupported: [], indexing: undefined, opened: undefined });
    this.#next = this.#top = this.#request = undefined;
    this.#isStale = false;
  }

  /** Fetches the next hits. @returns {Promise<void>} */
  async loadMore() {
    if (this.isLoading || (this.#top !== undefined && !this.hasMore)) return;
    // This replaces a check that is under way.
    this.#isStale ||= !!this.#request;
    const request = this.#request = {};
    Object.assign(this, { isLoading: true, failure: undefined });
    const wanted = this.hits.length + PAGE;
    try {
      for (let round = 0; round < MOST_ROUNDS && this.hits.length < wanted; round++) {
        this.#client.changed();
        const page = await this.#ask(this.#next, Math.min(PAGE, wanted - this.hits.length));
        if (this.#request !== request) return;
        this.#top ??= page.index + 1;
        this.#next = page.more ? page.next : undefined;
        this.#adopt(page, [...this.hits, ...this.#hitsOf(page)]);
        if (!page.more) break;
      }
    } catch (/** @type {any} */ failure) {
      if (this.#request !== request) return;
      this.failure = failure;
    }
    this.isLoading = false;
    this.#finish();
  }

  /** Extends the search to a new message, and keeps the hits meanwhile. @param {number} index @returns {Promise<void>} */
  include(index) {
    // The first answer, which is still awaited, may be older than the message.
    if (this.#top === undefined) return this.start(this.query);
    this.#top = Math.max(this.#top, index + 1);
    return this.check();
  }

  /** Says whether the results are on the screen. Only then are they checked. @param {boolean} isWatched */
  watch(isWatched) {
    this.#isWatched = isWatched;
    if (isWatched) this.check();
  }

  /** Repeats the search over what it has covered. Only the chat knows whether an edited text still matches. @returns {Promise<void>} */
  async check() {
    this.#isStale = this.#top !== undefined;
    if (!this.#isStale || !this.#isWatched || this.#request) return;
    this.#isStale = false;
    const request = this.#request = {};
    const oldest = this.#next ?? this.hits.at(-1)?.index ?? Infinity;
    try {
      const pages = [];
      for (let before = this.#top; before !== undefined;) {
        const page = await this.#ask(before, LARGEST_PAGE);
        if (this.#request !== request) return;
        pages.push(page);
        before = page.more && page.next > oldest ? page.next : undefined;
      }
      const last = pages[pages.length - 1];
      // A finished search goes on if the index has grown meanwhile.
      if (!last.more && last.messages.every((/** @type {{index: number}} */ { index }) => index >= (this.#next ?? 0))) this.#next = undefined;
      else this.#next ??= last.next;
      this.#adopt(last, pages.flatMap((page) => this.#hitsOf(page)).filter(({ index }) => index >= (this.#next ?? 0)));
    } catch {
      if (this.#request !== request) return;
      return this.#finish(WHILE_INDEXING);
    }
    this.#finish();
  }

  /** @param {ChatEvent} event any event of the connection */
  hear(event) {
    if (this.#top === undefined) return;
    const { store } = this.#client;
    if (event.event === 'restored') return void this.start(this.query);
    // After a pause, the events of a channel that the user is not in are missing.
    if (event.event === 'caught_up') return void this.check();
    if (event.event === 'happened') this.hits = this.hits.flatMap((hit) => this.#after(hit, event) ?? []);
    if (event.event === 'left') {
      // The check brings back the hits of a channel that the user can still read.
      const others = this.hits.filter(({ id }) => store.get(id) !== store.get(`#${event.channel}`));
      this.#isStale ||= others.length < this.hits.length;
      this.hits = others;
    }
    if (this.#isStale) this.check();
  }

  /** Drops the hits of a conversation that are older than a time. @param {import('./store.js').Conversation} conversation @param {number} before */
  expire(conversation, before) {
    this.hits = this.hits.filter((hit) => this.#client.store.get(hit.id) !== conversation || !isOlder(hit, before));
  }

  /** The hit after an event, or nothing if it is gone. @param {Hit} hit @param {ChatEvent} event @returns {Hit | undefined} */
  #after(hit, event) {
    const changed = afterEvent(hit, event, this.#client.user);
    if (changed === hit) {
      this.#isStale ||= event.target === hit.index && event.index > hit.asOf && isIncomplete(event);
      return hit;
    }
    if (!changed || changed.deleted) return undefined;
    this.#isStale ||= changed.text !== hit.text || (changed.files?.length ?? 0) < (hit.files?.length ?? 0);
    return { ...changed, title: hit.title, highlights: hit.highlights };
  }

  /** @param {number | undefined} before @param {number} limit @returns {Promise<ChatEvent>} */
  #ask(before, limit) {
    return this.#client.connection.ask('search', { query: this.query, before, limit, utc_offset: -new Date().getTimezoneOffset() || 0 });
  }

  /** The hits of an answer, after the events that have overtaken it. @param {ChatEvent} page @returns {Hit[]} */
  #hitsOf({ messages, index }) {
    const { store, user } = this.#client;
    return messages.flatMap((/** @type {Record<string, any>} */ message) => {
      const id = store.idOf(message) ?? '';
      const { journal } = store.get(id);
      /** @type {Hit | undefined} */
      let hit = { highlights: [], ...ofMessage(message, { id, reader: user, asOf: index }) };
      for (const event of journal.after(index)) hit &&= this.#after(hit, event);
      if (!journal.reaches(index)) this.#isStale = true;
      return hit ?? [];
    });
  }

  /** @param {ChatEvent} page @param {Hit[]} hits */
  #adopt({ unknown = [], unsupported = [], bad_dates: badDates = [], indexing }, hits) {
    Object.assign(this, { hits, unknown, badDates, unsupported, indexing: indexing ?? undefined });
  }

  /** Ends a request, and plans the next check. @param {number} [pause] */
  #finish(pause) {
    const { store } = this.#client;
    this.#request = undefined;
    clearTimeout(this.#timer);
    if (this.indexing !== undefined) pause ??= WHILE_INDEXING;
    if (this.hits.some(({ id }) => !store.get(id).joined)) pause ??= WHILE_UNFOLLOWED;
    if (pause) this.#timer = setTimeout(() => this.check(), pause);
    if (this.#isStale) this.check();
    this.#client.changed();
  }
}
