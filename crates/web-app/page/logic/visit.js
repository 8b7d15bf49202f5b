import { findMentions } from './find-mentions.js';
import { Glance } from './glance.js';
import { isMention, Progress } from './progress.js';
import { isRoom } from './store.js';

/** @typedef {import('./entry.js').Entry} Entry */
/** A message, and the pixels from the top of the list to its bottom edge. @typedef {{index: number, offset: number}} Anchor */
/**
 * Where the user stopped, and when. `next` is the first unread message, if it was still to come.
 * @typedef {Anchor & {time: number, next?: number}} Place
 */
/**
 * What a timeline has on the screen.
 * @typedef {object} Sight
 * @property {Entry[]} entries
 * @property {Anchor} [anchor]  The first of them.
 * @property {boolean} isAtEnd
 * @property {boolean} isAttended  Whether a person is at the page, it is visible and focused, and nothing covers the list.
 */

/** After so long without the chat's own page, a stay begins in the device's copy. In milliseconds. */
const PATIENCE = 2000;

/** One stay in a conversation or a thread: where it opens, where its new messages begin, and what the user reads. */
export class Visit {
  /** Where the timeline must go once the feed is loaded; without an index, to the end. @type {Partial<Anchor> | undefined} */
  start;
  /** Entries after this index are new. @type {number | null} */
  line = null;

  /** The counter's `mark` when the user came. Undefined until the counts are known. @type {number | undefined} */
  #mark;
  /** The counter's `mark` while a `mark_unread` waited here. Storing that one must not count as earlier than this stay. */
  #markBefore = Infinity;
  /** The counter's `mark` when the line was placed. Undefined while the line may move. @type {number | undefined} */
  #lineMark;
  /** The user has chosen to skip the messages up to this index. */
  #skipped = 0;
  /** Those that were due when the user came. One that comes due on the screen would go unnoticed. @type {Set<number>} */
  #reminders = new Set();
  /** @type {Sight | undefined} */
  #sight;
  /** Where the user is reading in the device's copy, unless that is at its end. @type {Anchor | undefined} */
  #oldPlace;
  /** Whether the stay is in the device's copy. */
  #isInCopy = false;
  /** For the chat's own page. @type {'not begun' | 'running' | 'over'} */
  #wait = 'not begun';
  /** A feed that was reset may get other messages under the same indexes. */
  #glance = new Glance((entries) => this.#feed.loaded === 'yes' && this.#see(entries));
  #client;
  #conversation;
  #feed;
  #progress;
  #isRevisit;

  /**
   * @param {import('./client.js').Client} client @param {import('./store.js').Conversation} conversation
   * @param {import('./feed.js').Feed} feed @param {boolean} isRevisit whether the user came by Back or a reload
   */
  constructor(client, conversation, feed, isRevisit) {
    this.#client = client;
    this.#conversation = conversation;
    this.#feed = feed;
    this.#isRevisit = isRevisit;
    this.#progress = new Progress(client, conversation, feed.thread);
    const { place } = this.#progress.counter;
    if (feed.isOld && isRevisit && feed.entries.some(({ index }) => index === place?.index)) this.start = place;
  }

  /** Whether something here was marked as unread during this stay, on any device. It stays unread until the next one. @returns {boolean} */
  get isHeld() {
    const { marked, unread, read } = this.#progress.counter;
    return marked > (this.#mark ?? Infinity) && unread > 0 && (this.#progress.start ?? read) < marked;
  }

  /** Why messages stay unread although the user has passed them. @returns {'held' | 'mentions' | 'messages' | undefined} */
  get leftUnread() {
    const top = this.#sight?.anchor?.index;
    if (!this.#conversation.joined || this.#mark === undefined || !top || this.start) return undefined;
    return this.isHeld ? 'held' : this.#progress.above(top, this.#feed);
  }

  /** Follows the counts and the feed. */
  update() {
    const { markers } = this.#client;
    const { marked, mark } = this.#progress.counter;
    if (marked === Infinity && !markers.isMarking) this.#markBefore = Math.min(this.#markBefore, mark);
    const isNew = this.#mark === undefined;
    if (this.#feed.isOld) return this.#updateInCopy();
    if (!markers.hasAnswer && this.#feed.loaded === 'no' && !this.#feed.found) this.#feed.prefetch();
    // A mark can take long to be stored.
    if (isNew && markers.hasAnswer && markers.isMarking && this.#feed.loaded === 'no') this.#feed.open();
    if (isNew && (!markers.hasAnswer || markers.isMarking)) return;
    if (isNew) this.#reminders = new Set(markers.reminders);
    // After a restore, marks begin again at lower indexes.
    this.#mark = Math.min(this.#mark ?? this.#markBefore, mark);
    this.#skipped = Math.min(this.#skipped, this.#conversation.last);
    if (!this.start && (isNew || this.#isInCopy || this.#feed.loaded === 'no')) this.#goTo(this.#opening());
    this.#isInCopy = false;
    this.#oldPlace = undefined;
    if (this.#feed.loaded === 'no') this.#feed.open();
    this.#placeLine();
  }

  /** The counts of an earlier visit may be outdated, so they decide where a stay begins only if the chat does not answer soon. */
  #updateInCopy() {
    const { markers, copy } = this.#client;
    if (markers.hasAnswer) this.#feed.replaceOld(this.#opening().index);
    if (this.#wait === 'not begun') {
      this.#wait = 'running';
      setTimeout(() => {
        this.#wait = 'over';
        if (this.#feed.isOld) this.#client.changed();
      }, PATIENCE);
    }
    if (!this.#isInCopy && this.#conversation.counted && (copy.standsIn || this.#wait === 'over')) {
      this.#isInCopy = true;
      this.#reminders = new Set(markers.reminders);
      this.#mark ??= Math.min(this.#markBefore, this.#progress.counter.mark);
      this.start = this.#opening();
    }
    if (this.#isInCopy) this.#placeLine();
  }

  /** Another timeline takes over, as when a thread beside a list closes. It continues where the last one stood. */
  resume() {
    if (this.#sight && !this.#sight.isAtEnd) this.start ??= this.#sight.anchor;
  }

  /** @returns {Partial<Anchor>} */
  #opening() {
    if (this.#feed.found) return { index: this.#feed.found };
    if (this.#oldPlace) return this.#oldPlace;
    const { counter: { place, read }, start } = this.#progress;
    // The place is outdated if something new has come, or the user has read on elsewhere.
    const isKept = place && (this.#isRevisit || (place.next ? read < place.next : !start));
    return isKept ? place : { index: this.#conversation.joined ? start : undefined };
  }

  /** @param {Partial<Anchor>} start */
  #goTo(start) {
    this.#glance.end();
    [this.start, this.#sight] = [start, undefined];
    this.#feed.moveTo(start.index);
  }

  /** The line stays while the user reads. After that, it moves only for messages that arrive unseen. */
  #placeLine() {
    const [progress, feed, sight] = [this.#progress, this.#feed, this.#sight];
    const { start, counter: { mark } } = progress;
    if (!start) this.#lineMark = undefined;
    if (!start || this.#lineMark === mark || !this.#conversation.joined || !feed.covers(start)) return;
    if (sight?.isAttended && sight.isAtEnd && !this.leftUnread) return;
    const first = this.#firstUnread(start);
    if (first) [this.line, this.#lineMark] = [first.index - 1, mark];
  }

  /** Goes to the newest message. The marker may skip what does not call the user. */
  skipToEnd() {
    const conversation = this.#conversation;
    if (this.#feed.isOld) return void (this.start = {});
    // Without its details, a channel may be a group, where every message calls.
    if (!this.#feed.thread && conversation.about && isRoom(conversation)) this.#skipped = conversation.last;
    if (!this.#progress.start) this.line = null;
    this.#see([]);
    this.#feed.found = undefined;
    this.#goTo({});
    this.#client.changed();
  }

  /** Goes to the first of what was left unread, also if it was marked as unread. @returns {Promise<void>} */
  async jumpToUnread() {
    const { counter, start } = this.#progress;
    const mention = this.leftUnread !== 'mentions' ? undefined
      : counter.unlisted.mentions ? (await findMentions(this.#client, this.#feed).catch(() => [])).at(0)
        : counter.newest.find(({ mention }) => mention)?.index;
    if (!start || this.#client.reading.visits.get(this.#feed) !== this) return;
    this.#feed.found = undefined;
    this.#goTo({ index: mention ?? start });
    [this.#mark, this.#skipped] = [counter.mark, 0];
    this.#client.changed();
  }

  /** @param {Sight} sight */
  look(sight) {
    if (this.#feed.isOld) this.#oldPlace = sight.isAtEnd || this.#standsInForPlace(sight) ? undefined : sight.anchor;
    if (this.#mark === undefined || this.start) return;
    this.#sight = sight;
    if (sight.isAttended) this.#glance.show(sight.entries);
    else this.#glance.end();
    this.#notePlace();
  }

  /** The user leaves, or the page may be closed. */
  lookAway() {
    this.#glance.end();
  }

  /** Whether the device's copy shows its beginning only because the user's place is earlier still. @param {Sight} sight @returns {boolean} */
  #standsInForPlace({ anchor }) {
    const first = this.#feed.entries[0]?.index;
    const { place } = this.#progress.counter;
    return this.#isInCopy && !!place && place.index < first && anchor?.index === first;
  }

  #notePlace() {
    const { counter, start } = this.#progress;
    if (!this.#sight?.anchor || this.#standsInForPlace(this.#sight)) return;
    const { anchor, isAtEnd } = this.#sight;
    const next = start && !this.leftUnread ? this.#firstUnread(start)?.index ?? start : undefined;
    counter.place = isAtEnd || this.isHeld ? undefined : { ...anchor, time: Date.now(), next };
  }

  /** @param {number} start */
  #firstUnread(start) {
    return this.#feed.entries.find((entry) => entry.index >= start && this.#progress.isUnread(entry));
  }

  /** @param {Entry[]} entries */
  #see(entries) {
    const { markers } = this.#client;
    const [conversation, progress, { isHeld }] = [this.#conversation, this.#progress, this];
    for (const entry of entries) if (this.#reminders.delete(entry.index) && !isHeld) markers.markOne(entry);
    if (!conversation.joined || this.#mark === undefined || markers.isMarking) return;
    const { seen, marked } = progress.counter;
    const readable = entries.filter(({ index }) => !isHeld || index > marked);
    // These go first, so that the marker need not stop at them.
    const apart = readable.filter((entry) => this.#isLate(entry) || this.#isShared(entry));
    for (const entry of apart) markers.clear(entry);
    for (const entry of readable) if (progress.isUnread(entry) && !entry.also_to_channel) seen.add(entry.index);
    const hasMoved = !isHeld && progress.advance(this.#feed, this.#skipped);
    const calls = readable.filter((entry) => this.#isCallOutOfOrder(entry));
    for (const entry of calls) markers.clear(entry);
    if (!hasMoved && !apart.length && !calls.length) return;
    this.#notePlace();
    this.#client.changed();
  }

  /** Whether the entry shows an edit that has called the user. @param {Entry} entry */
  #isLate({ index, asOf }) {
    return this.#progress.late.some((call) => call.index === index && call.at <= asOf);
  }

  /** Whether it is an unread message that both a conversation and a thread show. @param {Entry} entry */
  #isShared(entry) {
    const { index, asOf, reply_to, also_to_channel } = entry;
    const { thread } = this.#feed;
    if ((!also_to_channel && index !== thread) || this.#conversation.late.some((call) => call.index === index && call.at > asOf)) return false;
    const other = new Progress(this.#client, this.#conversation, thread ? undefined : reply_to);
    // What was marked as unread is read only in its own place.
    return other.isUnread(entry) ? index > other.counter.marked : this.#progress.isUnread(entry);
  }

  /** @param {Entry} entry */
  #isCallOutOfOrder(entry) {
    const [progress, conversation, { index }] = [this.#progress, this.#conversation, entry];
    if (!progress.counter.seen.has(index) || !progress.isUnread(entry) || progress.late.some((call) => call.index === index)) return false;
    // Only the counts tell whether the user follows a thread.
    return isMention(entry, this.#client) || !isRoom(conversation) || (!!this.#feed.thread && index <= conversation.counted);
  }
}
