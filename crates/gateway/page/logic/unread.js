/** Unread counts, as the gateway reports them. The page only takes off what the user has just read, until the account knows of it. */

/** @typedef {import('./store.js').Conversation} Conversation */
/**
 * The account's counts. `newest` lists the newest of the messages that they count.
 * @typedef {{unread: number, mentions: number, newest: {index: number, thread?: number, mention?: boolean}[]}} Report
 */
/**
 * What is unread in a conversation or in a thread.
 * @typedef {object} Counter
 * @property {number} last  The newest message that the page knows of.
 * @property {number} read  The user has read up to this index.
 * @property {number} unread
 * @property {number} mentions
 * @property {Report['newest']} newest
 * @property {boolean} isUnsent  Whether the account has yet to learn of `read`.
 */

/** @returns {Counter} */
export const newCounter = () => ({ last: 0, read: 0, unread: 0, mentions: 0, newest: [], isUnsent: false });

/** @param {Conversation} conversation @param {number} root @returns {Counter} */
export function threadOf({ threads }, root) {
  const thread = threads.get(root) ?? newCounter();
  threads.set(root, thread);
  return thread;
}

/** Whether a message is among the unread ones. Without a list, any may be. @param {Counter} counter @param {number} index @returns {boolean} */
export const isCounted = ({ unread, newest }, index) => unread > 0 && (!newest.length || newest.some((message) => message.index === index));

/** Takes the counts without the messages up to the page's own marker. @param {Counter} counter @param {Report} report */
function take(counter, { unread, mentions, newest }) {
  counter.last = Math.max(counter.last, newest.at(-1)?.index ?? 0);
  const left = newest.filter(({ index }) => index > counter.read);
  const isAhead = left.length < newest.length || (counter.last > 0 && counter.read >= counter.last);
  const counts = isAhead ? { unread: left.length, mentions: left.filter(({ mention }) => mention).length } : { unread, mentions };
  Object.assign(counter, counts, { newest: left });
  // The account may not have the latest marker yet, or may have lost it in a crash.
  counter.isUnsent ||= counts.unread < unread;
}

/** Adopts an item of `unread` or `counts`, which reflects `index`. @param {Conversation} conversation @param {any} reported @param {number} index */
export function adopt(conversation, { unread, mentions, upto, last, threads = [], newest = [] }, index) {
  const listedIn = (/** @type {number | undefined} */ root) => newest.filter((/** @type {Report['newest'][0]} */ { thread }) => thread === root);
  conversation.isUnsent ||= unread > 0 && conversation.read > upto;
  conversation.since = conversation.read = Math.max(conversation.read, upto);
  conversation.last = Math.max(conversation.last, last);
  conversation.counted = index;
  take(conversation, { unread, mentions, newest: listedIn(undefined) });
  for (const thread of conversation.threads.values()) Object.assign(thread, { unread: 0, mentions: 0, newest: [] });
  for (const thread of threads) take(threadOf(conversation, thread.thread), { ...thread, newest: listedIn(thread.thread) });
}
