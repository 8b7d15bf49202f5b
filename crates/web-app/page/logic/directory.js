import { lifetimeOf } from './long-lists.js';
import { Searches } from './searches.js';
import { throttle } from './throttle.js';

/**
 * A channel, as the service `directory` reports it.
 * @typedef {{channel: string, title?: string, subject?: string, private?: boolean, archived?: boolean, default?: boolean, joined?: boolean,
 *   members?: number, announcements?: boolean}} Listing
 */
/** The best results of a search, and the number of all. @typedef {{channels: Listing[], total: number}} Found */

/** The minimum time between two fetches, in milliseconds. */
const PAUSE = 500;
/** With more channels, the page holds only the first few, and lets the chat search. */
const MOST_HELD = 200;
const FIRST_FEW = 50;
/** Enough results to contain the channel that has a name, or whose name begins with a word. */
const NAMESAKES = 10;
/** A word of a name, without the punctuation that may follow it. */
const WORD = /\S(?:[-_.]?[\p{L}\p{M}\p{N}])*/gu;
/** The most letters of a name that are searched for. */
const LONGEST_QUERY = 64;
/** The most searches for the channels that texts name, and within how many milliseconds. A pasted log must not cause thousands. */
const MOST_FOR_TEXTS = 300;
const PERIOD = 60_000;

/** The channels that the user can see. No signal announces their subjects and members, so lists poll while they are shown. */
export class Directory {
  /** Without groups, and only the first ones if `isPartial`. Undefined until the first answer. @type {Listing[] | undefined} */
  channels;
  /** The number of all channels. */
  total = 0;
  /** For administrators, the private channels and groups in which no active person is left. @type {string[]} */
  abandoned = [];
  /** Why the last fetch failed. @type {import('./outbox.js').Failure | undefined} */
  failure;
  /** Counts the changes of the channels' names. */
  version = 0;
  /** The chat's searches, with the keys of `find_channels`. @type {Searches<Found>} */
  searches = new Searches((keys) => this.#search(keys), (isNew) => this.#found(isNew));

  #refresh = throttle(() => this.#fetch(), PAUSE);
  #fetchedAt = 0;
  /** What was searched for texts in the present period. */
  #forTexts = { since: 0, queries: /** @type {Set<string>} */ (new Set()) };
  #chat;

  /** @param {import('./people.js').Chat} chat */
  constructor(chat) {
    this.#chat = chat;
  }

  /** Whether the chat has more channels than the page holds. @returns {boolean} */
  get isPartial() {
    return this.total > (this.channels?.length ?? 0);
  }

  /** Fetches the list soon. The client dispatches `change` when it has arrived. */
  refresh() {
    this.#refresh();
  }

  /** The same for a timer, which skips a long list that is recent. */
  poll() {
    if (Date.now() - this.#fetchedAt >= lifetimeOf(this.total)) this.refresh();
  }

  /** Channels among which are those whose names begin a text. @param {string} text @returns {Listing[]} */
  beginning(text) {
    if (!this.isPartial) return this.channels ?? [];
    if (Date.now() - this.#forTexts.since > PERIOD) this.#forTexts = { since: Date.now(), queries: new Set() };
    const { queries } = this.#forTexts;
    const found = [...this.channels ?? []];
    for (const { 0: word, index = 0 } of [...text].slice(0, LONGEST_QUERY).join('').matchAll(WORD)) {
      const query = text.slice(0, index + word.length);
      if (!queries.has(query) && queries.size >= MOST_FOR_TEXTS) break;
      queries.add(query);
      const { channels = [], total = 0 } = this.searches.get({ query, limit: NAMESAKES }) ?? {};
      found.push(...channels);
      // Names may have spaces, so further words narrow down a search that has found too many.
      if (total <= NAMESAKES) break;
    }
    return found;
  }

  /** @param {string} name a channel's first name @returns {Listing | undefined} */
  get(name) {
    const listings = this.isPartial ? this.searches.get({ query: name, limit: NAMESAKES })?.channels : this.channels;
    return listings?.find(({ channel }) => channel === name);
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const { ask, changed } = this.#chat;
    const names = () => JSON.stringify(this.channels?.map(({ channel, title }) => [channel, title]));
    this.searches.outdate();
    try {
      const before = names();
      // A chat that cannot search ignores the limit.
      const limit = this.isPartial ? FIRST_FEW : MOST_HELD;
      const { channels, total, abandoned = [] } = await ask('directory', { limit });
      this.#fetchedAt = Date.now();
      this.abandoned = abandoned;
      this.channels = channels.filter((/** @type {{group: boolean}} */ { group }) => !group);
      this.total = total ?? this.channels?.length;
      this.failure = undefined;
      if (names() !== before) this.version += 1;
    } catch (/** @type {any} */ failure) {
      this.failure = failure;
    }
    changed();
  }

  /** @param {object} keys @returns {Promise<Found>} */
  async #search(keys) {
    const { channels, total } = await this.#chat.ask('find_channels', keys);
    return { channels, total };
  }

  /** @param {boolean} isNew */
  #found(isNew) {
    if (isNew) this.version += 1;
    this.#chat.changed();
  }
}
