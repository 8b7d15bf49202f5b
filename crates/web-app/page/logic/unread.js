/** Unread counts, as the gateway reports them. The page only takes off what the user has just read, until the account knows of it. */

/** @typedef {import('./store.js').Conversation} Conversation */
/** An unread message. `at` is the edit that has made it a late call. @typedef {{index: number, thread?: number, mention?: boolean, at?: number}} Item */
/** The unread messages that the counts do not name. None is after `end`. @typedef {{unread: number, mentions: number, end: number}} Unlisted */
/**
 * A message that was read as it was at `asOf`. `stored` is the write that has told the account. It is `unlisted` if the counts of the index
 * `counted` include it without naming it.
 * @typedef {{asOf: number, stored?: number, unlisted?: Item & {counted: number}}} Cleared
 */
/**
 * The account's counts. They are `isKept` if they come from an earlier visit.
 * @typedef {{upto: number, listed: Item[], unlisted: Unlisted, marked?: number, isKept?: boolean}} Report
 */
/**
 * What is unread in a conversation or in a thread.
 * @typedef {object} Counter
 * @property {number} last  The newest message that the page knows of.
 * @property {number} read  The user has read up to this index, on any device.
 * @property {number} reached  The message up to which the user has read in this browser. Only this marker is sent.
 * @property {Set<number>} seen  The messages after `read` that were on the screen.
 * @property {number} marked  The index of the `mark_unread` that is in force, or 0. It is infinite for one that the counts lack.
 * @property {number} mark  The latest one that this browser knows of.
 * @property {number} unread
 * @property {number} mentions
 * @property {Item[]} newest  The newest unread messages, and all late calls.
 * @property {Unlisted} unlisted
 * @property {Report} report
 * @property {{upto: number, unread: Item[]} | undefined} wish  What the user has marked as read and as unread, while the counts lack it.
 * @property {import('./visit.js').Place | undefined} place
 */

/** @type {Report} */
const NOTHING = { upto: 0, listed: [], unlisted: { unread: 0, mentions: 0, end: 0 } };
/** How long a place is kept, in milliseconds. The next day, an old place would only confuse. */
const PLACE_LIFETIME = 12 * 3600_000;

/** @returns {Counter} */
const newCounter = () => ({
  last: 0, read: 0, reached: 0, seen: new Set(), marked: 0, mark: 0, unread: 0, mentions: 0, newest: [], unlisted: NOTHING.unlisted,
  report: NOTHING, place: undefined, wish: undefined,
});

/** The counters of a conversation and its threads. @returns {Counter & Pick<Conversation, 'threads' | 'late' | 'cleared'>} */
export const newCounters = () => ({ ...newCounter(), threads: new Map(), late: [], cleared: new Map() });

/** @param {Conversation} conversation @param {number} [root] of a thread @returns {Counter} */
export function counterOf(conversation, root) {
  if (!root) return conversation;
  const thread = conversation.threads.get(root) ?? newCounter();
  conversation.threads.set(root, thread);
  return thread;
}

/** The conversation's own counter, and those of its threads. @param {Conversation} conversation @returns {[number | undefined, Counter][]} */
export const countersOf = (conversation) => [[undefined, conversation], ...conversation.threads];

/** Whether a message is among the unread ones. Without a list, any may be. @param {Counter} counter @param {number} index @returns {boolean} */
export const isCounted = ({ unread, newest }, index) => unread > 0 && (!newest.length || newest.some((message) => message.index === index));

/** Whether a marker would change the account's counts. @param {Counter} counter @param {number} marker @returns {boolean} */
export const isAhead = ({ report: { upto, listed, unlisted } }, marker) =>
  marker > upto && (unlisted.unread > 0 || listed.some(({ index, at }) => !at && index <= marker));

/** Takes what the user has read off the account's counts. @param {Conversation} conversation @param {number} [root] */
export function recount(conversation, root) {
  const [counter, { cleared }] = [counterOf(conversation, root), conversation];
  const { report, seen, wish } = counter;
  const read = counter.read = Math.max(wish ? Math.max(report.upto, wish.upto) : counter.read, counter.reached);
  const unlisted = read >= report.unlisted.end ? NOTHING.unlisted : report.unlisted;
  const listed = report.listed.filter(({ index, at }) => at || index > read);
  const wished = (wish?.unread ?? []).filter(({ index }) => index <= read || !unlisted.unread || index > unlisted.end);
  const newest = merged(wished, listed).filter(({ index }) => !cleared.has(index));
  if (wish?.unread.length) {
    counter.read = Math.min(read, ...wish.unread.map(({ index }) => index - 1));
    counter.marked = Infinity;
  }
  const taken = [...unlisted.unread ? cleared.values() : []].flatMap((state) => state.unlisted ?? [])
    .filter(({ thread, counted }) => thread === root && counted === conversation.counted);
  const unread = Math.max(0, unlisted.unread - taken.length) + newest.length;
  const mentions = Math.max(0, unlisted.mentions - mentionsIn(taken)) + mentionsIn(newest);
  Object.assign(counter, { newest, unlisted, unread, mentions });
  for (const index of seen) if (index <= read) seen.delete(index);
  conversation.late = conversation.late.filter(({ index }) => !cleared.has(index));
}

/** @param {Item[]} some @param {Item[]} others @returns {Item[]} each message once, in order */
const merged = (some, others) =>
  (some.length ? [...new Map([...some, ...others].map((item) => [item.index, item])).values()].sort((a, b) => a.index - b.index) : others);

/** @param {Item[]} items */
const mentionsIn = (items) => items.filter(({ mention }) => mention).length;

/** Adopts an item of `unread` or `counts`, which reflects `index`. @param {Conversation} conversation @param {any} reported @param {number} index */
export function adopt(conversation, reported, index) {
  /** @type {{newest?: Item[], late?: Conversation['late'], threads?: any[]}} */
  const { newest = [], late = [], threads = [] } = reported;
  const byIndex = new Map([...newest, ...late.map((call) => ({ ...call, mention: true }))].map((item) => [item.index, item]));
  /** @type {Item[]} */
  const items = [...byIndex.values()].sort((a, b) => a.index - b.index);
  Object.assign(conversation, { late, counted: index, last: Math.max(conversation.last, reported.last) });
  for (const { index: message, at = 0 } of items) {
    // It has become unread again since it was read.
    const { asOf = Infinity, stored = Infinity } = conversation.cleared.get(message) ?? {};
    if (at > asOf || index >= stored) conversation.cleared.delete(message);
  }
  for (const thread of conversation.threads.values()) Object.assign(thread, { report: NOTHING, marked: 0 });
  for (const { thread, unread, mentions, marked = 0, last, first, upto = first ? first - 1 : thread } of [reported, ...threads]) {
    const counter = counterOf(conversation, thread);
    const listed = items.filter((item) => item.thread === thread);
    const end = listed.find(({ at }) => !at)?.index ?? (last || index);
    // Counting stops at a limit, but `first` is exact.
    const atLeast = first < listed[0]?.index ? 1 : 0;
    const unlisted = { unread: Math.max(atLeast, unread - listed.length), mentions: Math.max(0, mentions - mentionsIn(listed)), end };
    Object.assign(counter, { report: { upto, listed, unlisted, marked }, marked, read: upto, last: Math.max(counter.last, listed.at(-1)?.index ?? 0) });
    if (marked <= counter.mark) continue;
    // Sending what was read before the mark would undo it.
    Object.assign(counter, { mark: marked, reached: 0, seen: new Set(), place: undefined });
    for (const message of conversation.cleared.keys()) if (message > upto) conversation.cleared.delete(message);
  }
  for (const [root] of countersOf(conversation)) recount(conversation, root);
}

/** Adopts a marker that the account has. The new counts follow. @param {Counter} counter @param {number} upto */
export function adoptMarker(counter, upto) {
  if (upto >= counter.marked) counter.read = Math.max(counter.read, upto);
}

/** What only this browser knows of a conversation or thread. @typedef {Pick<Counter, 'reached' | 'mark' | 'place'> & {root?: number}} Saved */

/** @param {Counter['place']} place */
const ifRecent = (place) => (place && place.index > 0 && Date.now() - place.time < PLACE_LIFETIME ? place : undefined);

/** @param {Conversation} conversation @returns {Saved[]} */
export function saveProgress(conversation) {
  const isUnsent = (/** @type {Counter} */ counter) => isAhead(counter, counter.reached) || counter.reached > conversation.counted;
  return countersOf(conversation).filter(([root, counter]) => !root || ifRecent(counter.place) || isUnsent(counter))
    .map(([root, { reached, mark, place }]) => ({ root, reached, mark, place: ifRecent(place) }));
}

/** @param {unknown} saved @returns {Saved[]} without what is damaged */
const intact = (saved) => (Array.isArray(saved) ? saved.filter((one) => [one?.reached, one?.mark, one?.root ?? 0].every(Number.isInteger)) : []);

/** Adopts what the page saved before it was closed. @param {Conversation} conversation @param {unknown} saved */
export function loadProgress(conversation, saved) {
  for (const { root, reached, mark, place } of intact(saved)) Object.assign(counterOf(conversation, root), { reached, mark, place: ifRecent(place) });
}

/** Adopts the markers of another tab, unless one of the two has missed a `mark_unread`. @param {Conversation} conversation @param {unknown} saved */
export function mergeProgress(conversation, saved) {
  for (const { root, reached, mark } of intact(saved)) {
    const counter = counterOf(conversation, root);
    if (mark !== counter.mark || reached <= counter.reached || reached > conversation.counted) continue;
    counter.reached = reached;
    recount(conversation, root);
  }
}
