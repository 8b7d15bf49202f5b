import { isDeletion } from './deleted-accounts.js';
import { afterEvent, isIncomplete, isOlder, ofMessage } from './entry.js';
import { withoutControls } from './outgoing.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/**
 * A message that was found. `highlights` are the pieces of its text, of its files' names and of their `excerpts` that matched. A near hit
 * is one that only a ranking finds, in a list by date.
 * @typedef {import('./entry.js').Entry & {highlights: string[], excerpts?: {file: string, text: string}[], isNear?: boolean}} Hit
 */
/** @typedef {'date' | 'relevance'} Order */

/** The number of hits that are added at a time, and the most that one answer can have. */
const PAGE = 20;
const LARGEST_PAGE = 50;
/** An answer may be short because the servidor ran out of time. After so many of them, the user decides whether to go on. */
const MOST_ROUNDS = 10;
/** How soon the shown hits are checked again, in milliseconds: while the index grows, and if no events arrive from a hit's channel. */
const WHILE_INDEXING = 3000;
const WHILE_UNFOLLOWED = 10_000;

/** What decides whether a message of an answer is a hit, and what it shows. @param {Record<string, any>} message @returns {string} */
const contentOf = ({ index, user, message, files = [], pinned = false, reactions = {} }) =>
  JSON.stringify([index, user, message, files.length, pinned, Object.keys(reactions)]);

/**
 * The user's search and its results. Its words are never stored or put into the address, so a logout leaves nothing of them.
 *
 * By date, it pages through the exact hits, and then takes the near ones from a ranking. By relevance, it shows only that ranking.
 */
export class Search {
  query = '';
  /** The user's choice. @type {Order} */
  order = 'date';
  /** In the chat's order, which is not that of their indexes. Near hits come last. @type {Hit[]} */
  hits = [];
  /** Whether the ranking ran out of time, and has left out older messages. */
  isCutShort = false;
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

  /** Where the exact hits go on, if any are left. Only the chat interprets this value. @type {number | undefined} */
  #next;
  /** Messages from this index on came after the search, and are left out. Undefined until the first answer. @type {number | undefined} */
  #top;
  /** How many answers the exact hits took. A check gives up after a few more. */
  #rounds = 0;
  /** Settles when the last request for a ranking has its answer. @type {Promise<unknown> | undefined} */
  #ranking;
  /** The messages of the last ranking, unless it must be repeated anyway. @type {{index: number}[] | undefined} */
  #ranked;
  /** The request whose answers are awaited. Answers to others are outdated. @type {object | undefined} */
  #request;
  #isWatched = false;
  #isStale = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #client;
  #isExact;

  /** @param {import('./client.js').Client} client @param {{isExact?: boolean}} [options] an exact search asks for no ranking */
  constructor(client, { isExact = false } = {}) {
    this.#client = client;
    this.#isExact = isExact;
  }

  /** @returns {boolean} */
  get isByRelevance() {
    return this.order === 'relevance';
  }

  /** Whether the list by relevance is as long as it can be, so that worse hits may be missing. @returns {boolean} */
  get isFull() {
    return this.isByRelevance && this.hits.length >= LARGEST_PAGE;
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

  /** Repeats the search if the order is a new one. @param {Order} order */
  sortBy(order) {
    if (order === this.order) return;
    this.order = order;
    this.start(this.query);
  }

  /** Forgets the words and the hits. */
  forget() {
    this.#reset('');
  }

  /** @param {string} query */
  #reset(query) {
    clearTimeout(this.#timer);
    Object.assign(this, { query, hits: [], isLoading: false, failure: undefined, unknown: [], badDates: [], unsupported: [], indexing: undefined, opened: undefined });
    this.#next = this.#top = this.#request = this.#ranked = undefined;
    this.#rounds = 0;
    this.#isStale = this.isCutShort = false;
  }

  /** Fetches the next hits. @returns {Promise<void>} */
  async loadMore() {
    const isExhausted = this.#top !== undefined && !this.hasMore;
    if (this.isLoading || (isExhausted && !this.failure)) return;
    // This replaces a check that is under way.
    this.#isStale ||= !!this.#request;
    const request = this.#request = {};
    Object.assign(this, { isLoading: true, failure: undefined });
    try {
      if (!this.isByRelevance && !isExhausted) await this.#addExact(request);
      this.#client.changed();
      await this.#rank(request);
    } catch (/** @type {any} */ failure) {
      if (this.#request === request) this.failure = failure;
    }
    if (this.#request !== request) return;
    this.isLoading = false;
    this.#finish();
  }

  /** @param {object} request @returns {Promise<void>} */
  async #addExact(request) {
    const wanted = this.hits.length + PAGE;
    for (let round = 0; round < MOST_ROUNDS && this.hits.length < wanted; round++) {
      this.#client.changed();
      const page = await this.#ask('search', Math.min(PAGE, wanted - this.hits.length), this.#next);
      if (this.#request !== request) return;
      this.#top ??= page.index + 1;
      this.#next = page.more ? page.next : undefined;
      this.#rounds++;
      this.#adopt(page, [...this.hits, ...this.#hitsOf(page)]);
      if (!page.more) break;
    }
  }

  /** Fetches or replaces the hits that come from a ranking, if it is their turn. @param {object} request @returns {Promise<void>} */
  async #rank(request) {
    const wantsNear = !this.#isExact && !this.hasMore && !this.unknown.length;
    if (!this.isByRelevance && !wantsNear) return;
    // A ranking is expensive, so only the last of several quick searches asks for the next one.
    await this.#ranking;
    if (this.#request !== request) return;
    const answer = this.#ask('ranked_search', LARGEST_PAGE);
    this.#ranking = answer.then(() => {}, () => {});
    const page = await answer;
    if (this.#request !== request) return;
    this.#top ??= page.index + 1;
    this.#ranked = Number.isFinite(page.indexing) ? undefined : page.messages;
    this.isCutShort = !!page.cut_short;
    this.failure = undefined;
    const ranked = this.#hitsOf(page);
    const near = ranked.filter(({ index }) => page.near?.includes(index)).map((hit) => ({ ...hit, isNear: true }));
    this.#adopt(page, this.isByRelevance ? ranked : [...this.hits.filter(({ isNear }) => !isNear), ...near]);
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
    let pause;
    try {
      if (!this.isByRelevance) await this.#checkExact(request);
      this.#client.changed();
      if (!(await this.#isRankingCurrent())) await this.#rank(request);
    } catch {
      pause = WHILE_INDEXING;
    }
    if (this.#request === request) this.#finish(pause);
  }

  /** Looking its messages up is far cheaper than another ranking, and moves no row. @returns {Promise<boolean>} */
  async #isRankingCurrent() {
    const ranked = this.#ranked;
    if (!ranked || this.failure) return false;
    if (!ranked.length) return true;
    const { messages } = await this.#client.connection.ask('lookup', { targets: ranked.map(({ index }) => index) });
    const present = new Set(messages.map(contentOf));
    return ranked.every((message) => present.has(contentOf(message)));
  }

  /** Fetches the exact hits again, as far as the last one that is shown. @param {object} request @returns {Promise<void>} */
  async #checkExact(request) {
    const shown = this.hits.filter(({ isNear }) => !isNear);
    const isLast = (/** @type {Hit} */ { index }) => index === shown.at(-1)?.index;
    /** @type {ChatEvent[]} */
    const pages = [];
    let found;
    let isBehind;
    do {
      pages.push(await this.#ask('search', LARGEST_PAGE, pages.at(-1)?.next));
      if (this.#request !== request) return;
      found = pages.flatMap((page) => this.#hitsOf(page));
      isBehind = shown.length > 0 && found.length <= shown.length && !found.some(isLast);
    } while (isBehind && pages.at(-1)?.more && pages.length < this.#rounds + MOST_ROUNDS);
    const page = pages[pages.length - 1];
    const covered = found.findIndex(isLast) + 1;
    const goesFurther = covered < found.length;
    // The list grows only if its last hit is gone, or if a finished search finds more because the index has grown.
    if (goesFurther && covered && this.hasMore) found = found.slice(0, covered);
    else if (!page.more) this.#next = undefined;
    else if (goesFurther || isBehind) this.#next = page.next;
    if (this.hasMore) this.#ranked = undefined;
    const near = this.hasMore ? [] : this.hits.filter(({ isNear }) => isNear);
    this.#adopt(page, [...found, ...near]);
  }

  /** @param {ChatEvent} event any event of the connection */
  hear(event) {
    if (this.#top === undefined) return;
    const { store } = this.#client;
    if (event.event === 'restored') return void this.start(this.query);
    // After a pause, the events of a channel that the user is not in are missing.
    if (event.event === 'caught_up' || isDeletion(event)) return void this.check();
    if (event.event === 'happened') this.hits = this.hits.flatMap((hit) => this.#after(hit, event) ?? []);
    if (event.event === 'left') {
      // The check brings back the hits of a channel that the user can still read.
      const others = this.hits.filter(({ id }) => store.get(id) !== store.get(`#${event.channel}`));
      this.#isStale ||= others.length < this.hits.length;
      this.hits = others;
      this.#ranked = undefined;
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
    const excerpts = hit.excerpts?.filter(({ file }) => changed.files?.some(({ id }) => id === file));
    return { ...changed, title: hit.title, highlights: hit.highlights, excerpts, isNear: hit.isNear };
  }

  /** @param {'search' | 'ranked_search'} service @param {number} limit @param {number} [before] @returns {Promise<ChatEvent>} */
  #ask(service, limit, before) {
    return this.#client.connection.ask(service, { query: this.query, before, limit, utc_offset: -new Date().getTimezoneOffset() || 0 });
  }

  /** The hits of an answer, after the events that have overtaken it. @param {ChatEvent} page @returns {Hit[]} */
  #hitsOf({ messages, index }) {
    const { store, user } = this.#client;
    return messages.flatMap((/** @type {Record<string, any>} */ message) => {
      if (message.index >= (this.#top ?? Infinity)) return [];
      const id = store.idOf(message) ?? '';
      const { journal } = store.get(id);
      /** @type {Hit | undefined} */
      let hit = { highlights: [], ...ofMessage(message, { id, reader: user, asOf: index }) };
      for (const event of journal.after(index)) hit &&= this.#after(hit, event);
      if (!journal.reaches(index)) this.#isStale = true;
      return hit ?? [];
    });
  }

  /** A message that was edited between two answers may be in both, and keeps its first place. @param {ChatEvent} page @param {Hit[]} found */
  #adopt({ unknown = [], unsupported = [], bad_dates: badDates = [], indexing }, found) {
    const hits = found.filter((hit, position) => found.findIndex(({ index }) => index === hit.index) === position);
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
