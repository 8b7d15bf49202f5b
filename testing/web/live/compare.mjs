/** Compares a page with the raw answers of the HTTP API. None of the page's code takes part on that side. */
import assert from 'node:assert/strict';
import { GATEWAY } from './account.mjs';
import { requireSame } from './difference.mjs';

/** Only the API puts the gateway's address before that of a file. */
const plain = (value) => JSON.parse(JSON.stringify(value).replaceAll(`http://${GATEWAY}`, ''));
const byIndex = (a, b) => a.index - b.index;

/** All messages and events of a feed's selection, in order. @param {import('./account.mjs').Account} account @param {object} keys */
async function fetchAll(account, keys) {
  const all = [];
  for (let after = 0; ; after = all.at(-1).index) {
    const { messages, events = [], root, newer } = await account.ask('messages', { ...keys, after, limit: 200, all_events: true });
    if (root && !after && (root.message !== null || root.replies)) all.push(root);
    all.push(...[...messages, ...events].sort(byIndex));
    if (!newer) return all;
  }
}

/** An entry with the keys of the API. What only the page has is checked here. @param {object} entry @param {string} reader */
function rawOf(entry, reader) {
  const { from, text, own, deleted, tree, ...rest } = entry;
  assert.equal(own, from === reader);
  const keys = { ...rest, id: undefined, asOf: undefined };
  if (entry.service) return plain({ ...keys, by: from });
  assert.deepEqual([deleted, !!tree?.length], [text === null, !!text], `message ${entry.index}`);
  return plain({ ...keys, user: from, message: text });
}

/** @returns {Promise<string[]>} the kinds of things that were compared */
async function compareFeed(tab, account, conversation, feed) {
  const { thread, pinned } = feed;
  const keys = { [conversation.isChannel ? 'channel' : 'with']: conversation.name, thread, pinned };
  const all = await fetchAll(account, keys).catch((error) => (error.reason === 'no_such_channel' ? undefined : Promise.reject(error)));
  if (!all) {
    assert.deepEqual(feed.entries, []);
    return ['a closed channel'];
  }
  const { entries, older, newer, found, loaded, isStale } = feed;
  assert.deepEqual({ loaded, isStale }, { loaded: 'yes', isStale: false });
  // Only members are offered to follow.
  if (thread && conversation.joined) {
    assert.equal(feed.following, !!(await account.ask('messages', { ...keys, limit: 1 })).following, `following ${thread}`);
  }
  // Joins arrive as signals, which a new connection does not repeat.
  const isKept = ({ service }) => service !== 'join';
  const [first, last] = [older ? entries[0].index : 0, newer ? entries.at(-1).index : Infinity];
  const fresh = all.filter(({ index }) => index >= first && index <= last).filter(isKept).map(plain);
  const shown = entries.filter(isKept).map((entry) => rawOf(entry, account.user));
  const label = `${JSON.stringify(keys)} of ${account.user}`;
  for (let n = 0; n < Math.max(shown.length, fresh.length); n++) requireSame(tab, conversation.id, `entry ${n} of ${label}`, shown[n], fresh[n]);

  const has = (test) => fresh.some(test);
  return Object.entries({
    'a thread': thread && fresh.length > 1,
    'pins': pinned && fresh.length,
    'a private conversation': !conversation.isChannel && fresh.length,
    'a preview': !conversation.joined && fresh.length,
    'a link': found,
    'a reply in its conversation': !thread && !pinned && has(({ reply_to }) => reply_to),
    'a followed thread': feed.following,
    'older pages': !thread && !pinned && !older && fresh.length > 100,
    'a deleted root': has(({ message }) => message === null),
    'a file without text': has(({ message, files }) => !message && files),
    'a subject': has(({ subject }) => subject),
  }).flatMap(([kind, isThere]) => (isThere ? kind : []));
}

/** @param {import('./tab.mjs').Tab} tab @param {object[]} conversations of an answer to `unread` */
function compareChannels(tab, conversations) {
  const shown = tab.client.store.list().channels.map(({ name }) => name);
  const fresh = conversations.flatMap(({ channel }) => channel ?? []);
  for (const name of [...shown, ...fresh]) requireSame(tab, `#${name}`, 'the membership', shown.includes(name), fresh.includes(name));
  assert.equal(shown.length, fresh.length);
}

/** Throws unless the page is connected, and its writes have come back as events. @param {import('./tab.mjs').Tab} tab */
function requireRest({ client, isCaughtUp }) {
  assert.ok(isCaughtUp && client.markers.hasAnswer, 'the page is connected');
  assert.deepEqual([...client.store.conversations.values()].flatMap((one) => client.writes(one)).filter(({ failure }) => !failure), []);
}

/** @param {Set<number>} deleted @returns {Promise<string[]>} the kinds of things that were compared */
async function compareCounts(tab, account, deleted) {
  const { store } = tab.client;
  const { conversations, index } = await account.ask('unread');
  compareChannels(tab, conversations);
  const idOf = (reported) => (reported.channel ? `#${reported.channel}` : `@${reported.with}`);
  const isUnread = ({ unread, threads }) => unread || threads.length;
  const fresh = conversations.map((one) => ({
    id: idOf(one), unread: one.unread, mentions: one.mentions, late: (one.late ?? []).sort(byIndex),
    threads: one.threads.map(({ thread, unread, mentions }) => ({ thread, unread, mentions })),
  }));
  const shown = [...store.conversations.values()].map((conversation) => ({
    id: conversation.id,
    unread: conversation.joined ? conversation.unread : 0,
    mentions: conversation.mentions,
    late: [...conversation.late].sort(byIndex),
    threads: store.unreadThreads().filter((thread) => thread.conversation === conversation).reverse()
      .map(({ root, counter: { unread, mentions } }) => ({ thread: root, unread, mentions })),
  }));
  for (const { id } of [...shown, ...fresh]) {
    const isIt = (one) => one.id === id && isUnread(one);
    const marker = conversations.find((one) => idOf(one) === id)?.upto;
    requireSame(tab, id, `the counts at ${index}, with the account's marker at ${marker}`, shown.find(isIt), fresh.find(isIt));
  }
  for (const reported of conversations) {
    const { id, last } = store.get(idOf(reported));
    assert.ok(last === reported.last || (last > reported.last && deleted.has(last)), `the last message of ${id} is ${reported.last}, not ${last}`);
  }

  const has = (test) => conversations.some(test);
  return Object.entries({
    'unread mentions': has(({ unread, mentions }) => mentions && mentions < unread),
    'unread private messages': has((one) => one.with && one.unread),
    'a late call': has(({ late }) => late),
    'a message that is marked as unread': has(({ marked, unread }) => marked && unread),
    'unread replies': has(({ threads }) => threads.length),
    'unread mentions in a thread': has(({ threads }) => threads.some(({ mentions }) => mentions)),
    'more unread messages than are listed': has(({ unread }) => unread > 50),
  }).flatMap(([kind, isThere]) => (isThere ? kind : []));
}

/**
 * Throws unless the page is at rest and equals a fresh fetch.
 * @param {import('./tab.mjs').Tab} tab @param {import('./account.mjs').Account} account @param {Set<number>} [deleted] the messages that may be gone
 * @returns {Promise<string[]>} the kinds of things that were compared
 */
export async function compare(tab, account, deleted = new Set()) {
  const { store } = tab.client;
  requireRest(tab);
  const kinds = await compareCounts(tab, account, deleted);
  const shown = store.shown && store.get(store.shown);
  for (const feed of shown ? store.feedsOf(shown) : []) kinds.push(...await compareFeed(tab, account, shown, feed));
  return kinds;
}
