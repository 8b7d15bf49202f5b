/** What the sidebar lists, and what ends by the clock while somebody is away. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { neighbour, sectionsOf, visibleRows } from '../../crates/web-app/page/logic/sections.js';
import { counted } from './events.mjs';
import { Session } from './session.mjs';

const rowsOf = ({ client }, held) => visibleRows(sectionsOf(client).flatMap(({ rows }) => rows), held);
const names = (rows) => rows.map(({ conversation }) => conversation.name).join('');
const unreadThread = (thread, mentions = 0) => ({ thread, unread: 1, mentions });
const soon = (ms) => new Date(Date.now() + ms).toISOString();

/** A page with a private conversation for each letter, the most recent first. */
async function talkingTo(letters) {
  const session = await Session.open();
  const count = (name, keys) => session.gateway.tell(counted(100, { with: name, last: 90 - letters.indexOf(name), ...keys }));
  for (const name of letters) count(name);
  return { session, count };
}

test('an old, closed or folded conversation is listed while a reply in it is unread', async () => {
  const { session, count } = await talkingTo('abcdefghijk');
  await session.answer('sidebar', { sections: [], conversations: [{ with: 'A', closed: 95 }, { with: 'b', closed: 50 }] });
  assert.equal(names(rowsOf(session)), 'bcdefghi');
  for (const name of 'ak') count(name, { threads: [unreadThread(5)] });
  assert.equal(names(rowsOf(session)), 'abcdefghk');
  session.client.preferences.arrangement.toggleFold('people');
  assert.equal(names(rowsOf(session)), 'ak');
});

test('rows that are held keep their order, and let new ones in', async () => {
  const { session, count } = await talkingTo('abc');
  const held = rowsOf(session);
  count('c', { last: 98, unread: 1 });
  count('d', { last: 99, unread: 1 });
  assert.deepEqual([rowsOf(session, held), rowsOf(session)].map(names), ['dabc', 'dcab']);
});

test('the way through what is unread visits threads, and of muted conversations only mentions', async () => {
  const { session, count } = await talkingTo('abc');
  const { store } = session.client;
  await session.answer('full_preferences', { conversations: [{ with: 'a', level: 'none' }] });
  count('a', { unread: 3, threads: [unreadThread(1), unreadThread(2, 1)] });
  count('c', { unread: 1, threads: [unreadThread(10), unreadThread(9)] });
  const visited = [1, 1, 1, 1, 1, -1].map((step) => {
    const { id, thread } = neighbour(rowsOf(session), store, step, true);
    store.show(id, thread ? { thread } : undefined);
    return id + thread;
  });
  assert.deepEqual(visited, ['@c0', '@c9', '@c10', '@a2', '@c0', '@a2']);
});

test('a private reply notifies only if it is counted, or also sent to the conversation', async () => {
  const { session, count } = await talkingTo('ab');
  const { store, preferences } = session.client;
  await session.answer('full_preferences', { conversations: [{ with: 'b', level: 'mentions' }] });
  for (const name of 'ab') count(name, { threads: [unreadThread(1)], newest: [{ index: 99, thread: 1 }] });
  const calls = (from) => [{ reply_to: 1 }, { reply_to: 2 }, { reply_to: 2, also_to_channel: true }]
    .map((keys) => preferences.calls(store.get(`@${from}`), { index: 99, from, ...keys }));
  assert.deepEqual([calls('a'), calls('b')], [[true, false, true], [false, false, false]]);
});

test('working hours begin on time, even before the chat has answered again', async () => {
  const session = await Session.open();
  const { store, preferences } = session.client;
  const calls = () => preferences.calls(store.get('@bia'), { index: 101, from: 'bia' });
  await session.answer('full_preferences', { off_hours: true, hours_change_at: soon(15_000) });
  await session.wait(14_000);
  assert.deepEqual([calls(), session.open('full_preferences').length], [false, 0]);
  await session.wait(2000);
  assert.deepEqual([calls(), session.open('full_preferences').length], [true, 1]);
});

test('each status vanishes from the page at its end', async () => {
  const session = await Session.open();
  const { client } = session;
  let drawn;
  client.addEventListener('change', () => (drawn = [...'abc'].filter((user) => client.people.statusOf(user)).join('')));
  await session.answer('people', { people: [['a', soon(3000)], ['b', soon(5000)], ['c']].map(([user, until]) => ({ user, status: { text: 'Fora', until } })) });
  for (const expected of ['abc', 'bc', 'c']) {
    await session.wait(2000);
    assert.equal(drawn, expected);
  }
});
