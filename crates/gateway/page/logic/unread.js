/** Counts unread messages. The account's counts come from `unread`, and later messages are added here. */

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./store.js').Conversation} Conversation */
/**
 * What is unread in a conversation or in a thread.
 * @typedef {object} Counter
 * @property {number} last  The newest message that the page knows of.
 * @property {number} read  The user has read up to this index.
 * @property {number} unread
 * @property {number} mentions
 * @property {boolean} isUnsent  Whether the account has yet to learn of `read`.
 * @property {boolean} [isForeign]  Whether the servidor does not count this thread's replies for the user.
 */

/** @returns {Counter} */
export const newCounter = () => ({ last: 0, read: 0, unread: 0, mentions: 0, isUnsent: false });

/** @param {Conversation} conversation @param {number} root @returns {Counter} */
export function threadOf({ threads }, root) {
  const thread = threads.get(root) ?? newCounter();
  threads.set(root, thread);
  return thread;
}

/** @param {{mentions?: string[], [key: string]: any}} message @param {string} user @returns {boolean} */
export const mentions = (message, user) => !!message.mentions_all || !!message.mentions?.includes(user);

/** Counts a message that is not a reply, unless it is counted already. @param {Conversation} conversation @param {ChatEvent} message @param {string} user */
export function count(conversation, message, user) {
  const { index, from, text } = message;
  if (from === user || !text || index <= Math.max(conversation.read, conversation.counted)) return;
  if (!conversation.unread) conversation.since = Math.min(conversation.last || Infinity, index - 1);
  conversation.unread += 1;
  if (mentions(message, user)) conversation.mentions += 1;
}

/** Moves the marker. @param {Counter} counter @param {number} upto @returns {boolean} whether the counts are still right */
export function advance(counter, upto) {
  if (upto <= counter.read) return true;
  counter.read = upto;
  if (counter.last && upto >= counter.last) counter.unread = counter.mentions = 0;
  return !counter.unread;
}

/**
 * Adopts an item of the answer to `unread`, which reflects `index`.
 * @param {Conversation} conversation @param {any} reported @param {number} index @param {string} user
 */
export function adopt(conversation, { unread, mentions, upto, last, threads = [] }, index, user) {
  // The account may not have the latest marker yet, or may have lost it in a crash.
  conversation.isUnsent ||= unread > 0 && conversation.read > upto;
  conversation.since = conversation.read = Math.max(conversation.read, upto);
  conversation.last = Math.max(conversation.last, last);
  conversation.counted = index;
  Object.assign(conversation, conversation.read >= last ? { unread: 0, mentions: 0 } : { unread, mentions });
  for (const event of conversation.journal.after(index)) if (!event.service && !event.reply_to) count(conversation, event, user);

  for (const thread of conversation.threads.values()) {
    thread.unread = thread.mentions = 0;
    if (thread.read < thread.last && thread.last <= index) thread.isForeign = true;
  }
  for (const { thread: root, unread, mentions } of threads) {
    const thread = threadOf(conversation, root);
    const isRead = thread.last > 0 && thread.read >= thread.last;
    Object.assign(thread, { isForeign: false }, isRead ? { isUnsent: true } : { unread, mentions });
  }
}

/**
 * Whether an event changes the counts in a way that only the servidor knows.
 * @param {Conversation} conversation @param {ChatEvent} event @param {string} user @returns {boolean}
 */
export function needsRecount(conversation, event, user) {
  const { service, reply_to, target, from } = event;
  const { unread, read, threads } = conversation;
  if (reply_to) return from !== user && !threads.get(reply_to)?.isForeign;
  if (service !== 'edit' && service !== 'delete') return false;
  return mentions(event, user) || (unread > 0 && target > read) || [...threads.values()].some((thread) => thread.unread);
}
