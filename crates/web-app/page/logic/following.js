import { throttle } from './throttle.js';

/** @typedef {import('./client.js').Client} Client */
/** @typedef {{entries: import('./entry.js').Entry[], thread?: number, following?: boolean}} Thread */

/** The minimum time between two requests, in milliseconds. */
const PAUSE = 300;

/**
 * Keeps `following` of the open thread current. No event carries it.
 * @param {Client} client @returns {(event: import('./connection.js').ChatEvent) => void} takes every event
 */
export function watchFollowing(client) {
  const refresh = throttle(async () => client.store.panel?.loadFollowing(), PAUSE);
  return ({ event, service, target, reply_to, thread = reply_to, from, mentions, write, outcome }) => {
    const { store: { panel }, user } = client;
    if (!panel?.thread) return;
    if (write?.request.service === 'follow' && outcome === 'stored' && write.thread === panel.thread) panel.following = !write.request.remove;
    const takesPart = thread === panel.thread && (from === user || mentions?.includes(user));
    // Nobody follows a thread of which nothing is left.
    const mayBeGone = service === 'delete' && [thread, target].includes(panel.thread);
    if (takesPart || mayBeGone || ['marks_changed', 'preferences_changed', 'unread'].includes(event)) refresh();
  };
}

/** Whether the user follows a thread, or will once the outbox is sent. @param {Client} client @param {Thread} feed @returns {boolean} */
export function isFollowing({ actions }, { thread, following }) {
  const waiting = actions.unanswered.findLast((write) => write.request.service === 'follow' && write.thread === thread);
  return waiting ? !waiting.request.remove : !!following;
}

/** @param {Client} client @param {string} id of the conversation @param {Thread} feed */
export function toggleFollowing(client, id, feed) {
  const { thread, entries } = feed;
  // The first message may be deleted.
  const { index: target = thread, link } = entries.find(({ deleted }) => !deleted) ?? {};
  client.actions.add(id, { service: 'follow', target, remove: isFollowing(client, feed) }, { thread, link });
}
