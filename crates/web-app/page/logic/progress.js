/** How far a marker may move. A marker clears everything before it, so it stops at the first unread message that was not seen. */
import { hasContent } from './entry.js';
import { counterOf, recount } from './unread.js';

/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./feed.js').Feed} Feed */
/** @typedef {import('./store.js').Conversation} Conversation */
/** @typedef {Pick<import('./client.js').Client, 'user' | 'handles' | 'preferences' | 'people' | 'store' | 'emoji'>} Reader */

/** Whether a message or an edit mentions the user, or has a keyword of theirs. @param {Record<string, any>} keys @param {Reader} reader @returns {boolean} */
export function isMention({ id, from, text, message, tree, mentions, mentions_all, former_handles }, reader) {
  const { user, handles, preferences } = reader;
  if (from === user) return false;
  const isNamed = !!mentions_all || handles.callsUser(mentions) || handles.calledUser({ mentions, former_handles });
  return isNamed || preferences.keywords.foundIn({ id, text: text ?? message, tree, mentions }, reader).length > 0;
}

/** The user's progress through a conversation, or through one of its threads. */
export class Progress {
  #reader;
  #conversation;
  #thread;

  /** @param {Reader} reader @param {Conversation} conversation @param {number} [thread] */
  constructor(reader, conversation, thread) {
    this.#reader = reader;
    this.#conversation = conversation;
    this.#thread = thread;
  }

  get counter() {
    return counterOf(this.#conversation, this.#thread);
  }

  /** The unread mentions that edits have added. */
  get late() {
    return this.#conversation.late.filter(({ thread }) => thread === this.#thread);
  }

  /** Where the unread messages begin, if there are any. Late calls before the marker come last. @returns {number | undefined} */
  get start() {
    const { unlisted, read, newest } = this.counter;
    if (unlisted.unread) return read + 1;
    return (newest.find(({ index }) => index > read) ?? this.#uncounted().find(() => !this.#thread) ?? newest[0])?.index;
  }

  /** Whether a message is unread here, or may be as far as the counts tell. @param {Entry} entry @returns {boolean} */
  isUnread(entry) {
    const { index, own } = entry;
    const { cleared, counted } = this.#conversation;
    const { newest, read, unlisted, marked } = this.counter;
    if (newest.some((message) => message.index === index)) return true;
    if (index <= read || index === this.#thread || cleared.has(index) || !hasContent(entry)) return false;
    if (own && !(marked > index && index === read + 1)) return false;
    return index > counted || (unlisted.unread > 0 && index <= unlisted.end);
  }

  /** What is unread before a message. @param {number} top @param {Feed} feed @returns {'mentions' | 'messages' | undefined} */
  above(top, feed) {
    const { newest, unlisted, read } = this.counter;
    const listed = newest.filter(({ index }) => index < top);
    const fetched = unlisted.unread ? feed.entries.filter((entry) => entry.index < top && this.isUnread(entry)) : [];
    const hasUnfetched = unlisted.unread > 0 && read + 1 < top && !feed.covers(read + 1);
    const isCalled = unlisted.mentions > 0 && (hasUnfetched || fetched.some(this.#mentionTest(feed)));
    if (isCalled || listed.some(({ mention }) => mention)) return 'mentions';
    return listed.length || fetched.length || hasUnfetched ? 'messages' : undefined;
  }

  /**
   * Moves the marker over the messages that were seen.
   * @param {Feed} [feed] has the messages that the counts do not list @param {number} [skipped] up to this index, only mentions must be seen
   * @returns {boolean} whether it has moved
   */
  advance(feed, skipped = 0) {
    const { counter } = this;
    const [limit, before] = [this.#limit(), counter.reached];
    for (const { index, mention } of this.#ahead(feed, skipped)) {
      if (index >= limit || !(counter.seen.has(index) || (index <= skipped && !mention))) break;
      counter.reached = index;
    }
    if (counter.reached === before) return false;
    recount(this.#conversation, this.#thread);
    return true;
  }

  /** A marker that passes an edit clears the mention that it has added, and the counts may not reflect that edit yet. */
  #limit() {
    const { journal, counted } = this.#conversation;
    const edits = journal.after(counted).filter((event) => event.service === 'edit' && isMention(event, this.#reader));
    return Math.min(...this.late.map(({ index, at }) => (index > this.counter.read ? index : at)), ...edits.map(({ index }) => index));
  }

  /**
   * The unread messages after the marker, as far as they are known without a gap.
   * @param {Feed | undefined} feed @param {number} skipped @returns {{index: number, mention?: boolean}[]}
   */
  #ahead(feed, skipped) {
    const { newest, unlisted, read } = this.counter;
    const known = [...newest.filter(({ index }) => index > read), ...this.#uncounted()];
    if (!unlisted.unread) return known;
    if (!unlisted.mentions && unlisted.end <= skipped) return known[0]?.index === unlisted.end ? known : [{ index: unlisted.end }, ...known];
    if (!feed?.covers(read + 1) || (feed.isOld ? feed.isPartial : !feed.isCurrent)) return [];
    const mayMention = this.#mentionTest(feed);
    const fetched = feed.entries.filter((entry) => entry.index > read && entry.index <= unlisted.end && this.isUnread(entry))
      .map((entry) => ({ index: entry.index, mention: mayMention(entry) }));
    const hasAll = feed.isOld ? feed.through >= unlisted.end : feed.covers(unlisted.end);
    return hasAll ? [...fetched, ...known.filter(({ index }) => index > unlisted.end)] : fetched;
  }

  /**
   * Tells which of the messages that the counts do not list may be mentions. If the counts have more mentions than the page recognizes,
   * any may be one: its keyword was removed since.
   * @param {Feed} feed @returns {(entry: Entry) => boolean}
   */
  #mentionTest(feed) {
    const { upto, unlisted } = this.counter.report;
    const isRecognized = (/** @type {Entry} */ entry) => isMention(entry, this.#reader);
    if (!unlisted.mentions || !feed.covers(upto + 1) || !feed.covers(unlisted.end)) return isRecognized;
    const recognized = feed.entries.filter((entry) => entry.index > upto && entry.index <= unlisted.end && isRecognized(entry));
    return recognized.length < unlisted.mentions ? () => true : isRecognized;
  }

  /** The messages of others that have arrived after the counts. */
  #uncounted() {
    const { journal, counted, cleared, report } = this.#conversation;
    // The journal may begin later than the counts of an earlier visit end.
    const events = !report.isKept && journal.reaches(counted) ? journal.after(Math.max(counted, this.counter.read)) : [];
    return events.filter(({ service, from, index }) => !service && from !== this.#reader.user && !cleared.has(index))
      .filter(({ reply_to, also_to_channel }) => reply_to === this.#thread || (also_to_channel && !this.#thread))
      .map((event) => ({ index: event.index, mention: isMention(event, this.#reader) }));
  }
}
