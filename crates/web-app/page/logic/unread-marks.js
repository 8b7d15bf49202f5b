/** Marks groups of unread messages as read. Each way of marking returns the function that undoes it. */
import { hasContent } from './entry.js';
import { isMention } from './progress.js';
import { detailsOfMark, threadOf } from './waiting-marks.js';

/** @typedef {import('./client.js').Client} Client */
/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./unread-group.js').UnreadGroup} UnreadGroup */
/** @typedef {import('./unread.js').Item} Named */
/** @typedef {() => Promise<void>} Undo */

/** Marks exactly these messages. @param {Client} client @param {UnreadGroup} group @param {Entry[]} shown ascending @returns {Undo} */
export function markShown(client, group, shown) {
  const { conversation, thread } = group;
  const indexes = shown.map(({ index }) => index);
  // The chat marks a reply that was also sent to its conversation there, and not in its thread.
  const last = shown.findLast((entry) => threadOf(entry) === thread);
  const upto = last && !group.skipsAny(indexes) ? last.index : 0;
  const late = conversation.late.map(({ index }) => index);
  for (const entry of shown) {
    if (entry.index > upto || late.includes(entry.index)) client.markers.markOne(entry);
  }
  if (upto) markUpTo(client, group, upto, { link: last?.link, undo: { service: 'mark_unread', target: indexes[0] } });
  const marked = shown.map((entry) => ({ index: entry.index, thread, mention: isMention(entry, client) }));
  return undoing(client, group, { marked, shown });
}

/**
 * Marks all messages of a group, also those that are not shown. Its arrivals stay unread.
 * @param {Client} client @param {UnreadGroup} group @param {Entry[]} shown @returns {Promise<Undo>}
 */
export async function markWhole(client, group, shown) {
  const { conversation, thread, named, last } = group;
  const { read, unlisted, newest } = group.counter;
  const passesArrival = newest.some((message) => message.index <= last && !named.includes(message));
  // A thread's last reply may be unknown, or be marked in its conversation.
  const canStopAtLast = !thread && !passesArrival;
  if (group.isMuted || (group.arrivals > 0 && !canStopAtLast)) return markShown(client, group, shown);
  const undo = undoing(client, group, { marked: named, shown, after: unlisted.unread ? read : undefined });
  const late = conversation.late.map(({ index }) => index);
  for (const entry of shown) {
    if (late.includes(entry.index)) client.markers.markOne(entry);
  }
  if (group.arrivals) markUpTo(client, group, last);
  else await client.markers.markPlaces(conversation, [thread]);
  return undo;
}

/** @param {Client} client @param {UnreadGroup} group @param {number} target @param {import('./outbox.js').Details} [details] */
function markUpTo({ actions }, { conversation, thread }, target, details) {
  actions.add(conversation.id, { service: 'mark_read', target, earlier: true }, { ...detailsOfMark(conversation, thread), ...details });
}

/**
 * @param {Client} client @param {UnreadGroup} group
 * @param {{marked: Named[], shown: Entry[], after?: number}} what `after` is the earlier marker, if `marked` lacks the first messages @returns {Undo}
 */
function undoing({ actions }, group, { marked, shown, after }) {
  const { conversation, thread } = group;
  const { heard } = conversation;
  return async () => {
    const deleted = conversation.journal.after(heard).flatMap(({ removed = [] }) => removed);
    const left = marked.filter(({ index }) => !deleted.includes(index));
    const fetched = after === undefined ? [] : (await group.fetchAfter(after)).entries;
    const indexes = [...fetched.filter((entry) => hasContent(entry) && !entry.own), ...left].map(({ index }) => index).sort((a, b) => a - b);
    for (const target of indexes) {
      actions.add(conversation.id, { service: 'mark_unread', target }, { ...detailsOfMark(conversation, thread), marked: left });
      // The mark of a reply that was also sent to its conversation does not cover the later replies.
      if (!shown.some((entry) => entry.index === target && threadOf(entry) !== thread)) return;
    }
  };
}
