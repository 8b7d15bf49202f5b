/** Shows `mark_unread` and `mark_read` in the counts while they wait, and until the account's counts reflect them. */
import { hasContent } from './entry.js';
import { isMention } from './progress.js';
import { counterOf, countersOf, recount } from './unread.js';

/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./outbox.js').Write} Write */
/** @typedef {import('./store.js').Conversation} Conversation */

/** The most messages that a waiting mark lists. */
const MOST = 200;

/** @param {Write} write @returns {boolean} */
export const isReadingMark = ({ request }) => request.service === 'mark_unread' || request.service === 'mark_read';

/** Whether it marks one message as read, and none before it. @param {Write} write @returns {boolean} */
export const isTick = ({ request }) => request.service === 'mark_read' && !request.earlier;

/** The thread in which a message counts as unread. @param {Entry} entry @returns {number | undefined} */
export const threadOf = ({ reply_to, also_to_channel }) => (also_to_channel ? undefined : reply_to);

/**
 * What a mark must know to show itself and to go again, even on a page that gets no counts.
 * @param {Conversation} conversation @param {number} [thread] @returns {import('./outbox.js').Details}
 */
export function detailsOfMark(conversation, thread) {
  const { read, unread, mentions } = counterOf(conversation, thread);
  return { thread, before: { read, unread, mentions } };
}

/**
 * The messages that become unread with a mark, as far as the page has them.
 * @param {import('./client.js').Client} client @param {Entry} marked @returns {import('./unread.js').Item[]}
 */
export function messagesFrom(client, marked) {
  const { store } = client;
  const thread = threadOf(marked);
  const feed = store.feedsOf(store.get(marked.id)).find((one) => one.thread === thread && !one.pinned);
  const later = (feed?.entries ?? []).filter((entry) => entry.index > marked.index && !entry.own && !entry.service && hasContent(entry));
  return [marked, ...later.slice(-MOST)].map((entry) => ({ index: entry.index, thread, mention: isMention(entry, client) }));
}

/** Replaces the marks that a conversation's counts show. @param {Conversation} conversation @param {Write[]} old @param {Write[]} marks */
export function showMarks(conversation, old, marks) {
  for (const write of old) hide(conversation, write);
  for (const write of marks) show(conversation, write);
  for (const [root, counter] of countersOf(conversation)) if (conversation.counted || counter.report.isKept) recount(conversation, root);
}

/** @param {Conversation} conversation @param {Write} write */
function hide(conversation, write) {
  const { cleared } = conversation;
  if (isTick(write)) {
    if (cleared.get(write.request.target)?.stored === Infinity) cleared.delete(write.request.target);
    return;
  }
  const counter = counterOf(conversation, write.thread);
  Object.assign(counter, { wish: undefined, read: counter.report.upto, marked: counter.report.marked ?? 0 });
}

/** @param {Conversation} conversation @param {Write} write */
function show(conversation, write) {
  const { request: { service, target }, before, marked = [] } = write;
  const { cleared } = conversation;
  if (isTick(write)) {
    // `stored` keeps `Markers` from sending it too.
    if (!write.index) cleared.set(target, { asOf: Infinity, stored: Infinity });
    return;
  }
  const counter = counterOf(conversation, write.thread);
  if (before && !conversation.counted && !counter.report.isKept) {
    const { read: upto, unread, mentions } = before;
    counter.report = { upto, listed: [], unlisted: { unread, mentions, end: counter.last }, isKept: true };
  }
  const { upto, unread } = counter.wish ?? { upto: 0, unread: [] };
  if (service === 'mark_read') {
    counter.wish = { upto: Math.max(upto, target), unread: unread.filter(({ index }) => index > target) };
    return;
  }
  counter.wish = { upto, unread: [...unread, ...marked] };
  counter.seen.clear();
  for (const message of cleared.keys()) if (message >= target) cleared.delete(message);
}
