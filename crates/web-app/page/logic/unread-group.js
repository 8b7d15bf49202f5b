import { ofMessage } from './entry.js';
import { findMentions } from './find-mentions.js';
import { isMention, Progress } from './progress.js';
import { PASSING } from './request-error.js';
import { isRoom, placeOf } from './store.js';

/** @typedef {import('./client.js').Client} Client */
/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./store.js').Conversation} Conversation */
/** @typedef {import('./unread.js').Item} Named */

/** The number of messages that a group lists at first, and adds at a time. */
const STEP = 20;

/**
 * The messages that were unread in one conversation or thread at one moment, the oldest first. Of a muted one, these are only the mentions.
 * The counts name the newest unread messages. Those before them are the *gap*, which is fetched.
 */
export class UnreadGroup {
  /** The listed messages, ascending. @type {number[]} */
  indexes = [];
  /** The newest unread message at that moment, or 0 if the page does not know it. */
  last = 0;

  #room = STEP;
  /** The marker and the counts' index at that moment. What becomes unread outside these bounds is an arrival. */
  #after = Infinity;
  #asOf = 0;
  /** The gap was searched up to this index. */
  #searched = 0;
  #isFetching = false;
  /** What the device has, while there is no connection. @type {Entry[] | undefined} */
  #onDevice;
  #client;
  #progress;

  /** @param {Client} client @param {Conversation} conversation @param {number} [thread] */
  constructor(client, conversation, thread) {
    this.#client = client;
    this.#progress = new Progress(client, conversation, thread);
    this.key = `${thread ?? 0} ${conversation.id}`;
    this.conversation = conversation;
    this.thread = thread;
    this.isMuted = client.isMuted(conversation);
    this.renew();
  }

  get counter() {
    return this.#progress.counter;
  }

  /** The number of its messages that are still unread, listed or not. @returns {number} */
  get unread() {
    return this.counter[this.isMuted ? 'mentions' : 'unread'] - this.arrivals;
  }

  /** The number of messages that have become unread since its moment. @returns {number} */
  get arrivals() {
    const { read, last } = this.counter;
    const named = this.#counted.length - this.named.length;
    const hasUnnamed = this.#unnamed > 0 && (read < this.#after || (!this.isMuted && last > this.#asOf));
    return Math.max(named, hasUnnamed ? 1 : 0);
  }

  /** Its unread messages that the counts name. @returns {Named[]} */
  get named() {
    return this.#counted.filter(({ index, at = index }) => this.indexes.includes(index) || (at > this.#after && at <= this.#asOf));
  }

  /** Whether it lacks messages that it has room for. @returns {boolean} */
  get isLoading() {
    return this.indexes.length < this.#room && this.#hasGap;
  }

  /** @returns {Named[]} */
  get #counted() {
    return this.counter.newest.filter(({ mention }) => mention || !this.isMuted);
  }

  /** @returns {number} */
  get #unnamed() {
    return this.counter.unlisted[this.isMuted ? 'mentions' : 'unread'];
  }

  /** @returns {boolean} */
  get #hasGap() {
    return this.#unnamed > 0 && this.#searched < Math.min(this.counter.unlisted.end, this.#asOf);
  }

  /** Moves its moment to the present: the arrivals join it, and what is read leaves it. */
  renew() {
    const { read, newest, last, unlisted } = this.counter;
    if (read < this.#after) {
      this.indexes = [];
      this.#searched = read;
    }
    this.indexes = this.indexes.filter((index) => this.isUnread(index));
    this.last = Math.max(newest.at(-1)?.index ?? 0, unlisted.unread ? last : 0);
    this.#searched = Math.max(this.#searched, read);
    this.#after = read;
    this.#asOf = Math.max(this.conversation.counted, unlisted.end, last, ...newest.map(({ index, at = index }) => at));
  }

  /** @param {number} index of a listed message @returns {boolean} */
  isUnread(index) {
    const { newest, read, unlisted } = this.counter;
    if (newest.some((message) => message.index === index)) return true;
    return this.#unnamed > 0 && index > read && index <= unlisted.end && !this.conversation.cleared.has(index);
  }

  /** Whether a marker at the last of some messages would pass another unread one. @param {number[]} shown ascending @returns {boolean} */
  skipsAny(shown) {
    const last = shown[shown.length - 1];
    const { newest, read, unlisted } = this.counter;
    const hasUnsearched = this.isMuted || read < this.#after || (this.#hasGap && this.#searched < last);
    if (unlisted.unread && hasUnsearched) return true;
    const known = [...this.indexes, ...newest.map(({ index }) => index)];
    return known.some((index) => index < last && this.isUnread(index) && !shown.includes(index));
  }

  /** How many of its messages are meant for the user, besides some unread ones. @param {Entry[]} shown @returns {number} */
  callsBesides(shown) {
    if (this.isMuted || this.thread || !isRoom(this.conversation)) return Math.max(0, this.unread - shown.length);
    const { named, counter: { unlisted } } = this;
    const hidden = named.filter(({ index, mention }) => mention && !shown.some((entry) => entry.index === index));
    // A keyword may be newer than its message, and is then not counted. So only a mention by name is surely one of the gap's.
    const inGap = shown.filter((entry) => !named.some(({ index }) => index === entry.index) && entry.mentions?.includes(this.#client.user));
    return hidden.length + Math.max(0, unlisted.mentions - inGap.length);
  }

  showMore() {
    this.#room = this.indexes.length + STEP;
  }

  /** Lists as many messages as it has room for. @returns {Promise<void>} */
  async fill() {
    const named = this.named.map(({ index }) => index);
    this.#add(this.#hasGap ? named.filter((index) => index <= this.#searched) : named);
    if (this.#client.copy.standsIn) return this.#fillFromDevice();
    this.#onDevice = undefined;
    if (!this.isLoading || this.#isFetching) return;
    this.#isFetching = true;
    try {
      await this.#searchGap();
    } catch (/** @type {any} */ failure) {
      if (PASSING.has(failure.reason)) throw failure;
      // One conversation that is refused must not hold up the others.
      if (failure.reason !== 'offline') this.#room = this.indexes.length;
    } finally {
      this.#isFetching = false;
      this.#client.changed();
    }
  }

  /** Fetches the messages that follow an index. @param {number} after @returns {Promise<{entries: Entry[], newer: boolean}>} */
  async fetchAfter(after) {
    const { connection, user } = this.#client;
    const page = await connection.ask('messages', { ...placeOf(this.conversation), thread: this.thread, after, limit: STEP });
    const origin = { id: this.conversation.id, reader: user, asOf: page.index };
    return { entries: page.messages.map((/** @type {object} */ message) => ofMessage(message, origin)), newer: page.newer };
  }

  /** @returns {Promise<void>} */
  async #searchGap() {
    const after = this.#searched;
    const asOf = this.#asOf;
    const { found, end } = await this.#findAfter(after);
    // The marker has moved meanwhile.
    if (this.#searched !== after) return;
    const wanted = found.filter((index) => index <= asOf && this.isUnread(index));
    this.#add(wanted);
    const withoutRoom = wanted.find((index) => !this.indexes.includes(index)) ?? Infinity;
    this.#searched = Math.min(end, asOf, withoutRoom - 1);
  }

  /** @param {number} after @returns {Promise<{found: number[], end: number}>} the unread messages up to `end`, ascending */
  async #findAfter(after) {
    const { conversation: { id }, thread } = this;
    if (this.isMuted) return { found: await findMentions(this.#client, { id, thread }), end: Infinity };
    const { entries, newer } = await this.fetchAfter(after);
    const end = (newer && entries.at(-1)?.index) || Infinity;
    return { found: this.#unreadAmong(entries), end };
  }

  #fillFromDevice() {
    if (!this.isLoading) return;
    this.#onDevice ??= this.#client.copy.entriesOf(this.conversation, this.thread);
    this.#add(this.#unreadAmong(this.#onDevice));
  }

  /** @param {Entry[]} entries @returns {number[]} */
  #unreadAmong(entries) {
    const unread = entries.filter((entry) => entry.index <= this.#asOf && this.#progress.isUnread(entry));
    return unread.filter((entry) => !this.isMuted || isMention(entry, this.#client)).map(({ index }) => index);
  }

  /** @param {number[]} indexes */
  #add(indexes) {
    const all = [...new Set([...this.indexes, ...indexes])];
    this.indexes = all.slice(0, this.#room).sort((a, b) => a - b);
  }
}
