import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Session } from './session.mjs';

const DAY = 24 * 3600_000;
const MAY = { own: [], others: [], here: [] };
const at = (days) => new Date(Date.now() - days * DAY).toISOString();
const message = (index, days, keys) => ({ index, user: 'bia', message: `texto ${index}`, timestamp: at(days), replies: 0, ...keys });
const page = (messages) => ({ index: 100, messages, events: [], older: false, newer: false, may: MAY });
const textsOf = ({ entries }) => entries.map(({ text }) => text);

/** Shows `geral` with an old message, an old one that has replies, and a young one. */
async function reading() {
  const session = await Session.open();
  await session.report({ index: 100, conversations: [] });
  await session.answer('retention_policy', { days: 0, channels: [] });
  session.client.show('#geral');
  session.gateway.tell({ event: 'team_changed' });
  await session.answer('messages', page([message(10, 40), message(20, 35, { replies: 2, files: [{ id: 'f' }] }), message(30, 1)]));
  return [session, session.client.store.get('#geral').feed];
}

test('the shorter age applies', async () => {
  const [session] = await reading();
  const { retention, store } = session.client;
  await session.wait(1000);
  await session.answer('retention_policy', { days: 30, channels: [{ channel: 'Geral', days: 7 }, { channel: 'longo', days: 90 }] });
  assert.deepEqual(['#geral', '#longo', '#outro', '@geral'].map((id) => retention.daysOf(store.get(id))), [7, 30, 30, 30]);
});

test('a signal erases messages and hits at once, and the chat says which threads are left', async () => {
  const [session, feed] = await reading();
  const { search } = session.client;
  search.start('texto');
  await session.answer('search', page([{ ...message(30, 1), channel: 'geral' }, { ...message(15, 38), with: 'bia' }, { ...message(10, 40), channel: 'geral' }]));
  session.gateway.tell({ event: 'expired', channel: 'geral', before: at(30) });
  assert.deepEqual([textsOf(feed), feed.entries[0].files, search.hits.map(({ index }) => index)], [[null, 'texto 30'], undefined, [30, 15]]);
  await session.wait(3100);
  assert.equal(session.open('unread').length, 1);
  await session.answer('messages', page([message(30, 1)]));
  assert.deepEqual(textsOf(feed), ['texto 30']);
});

test('without a signal, old messages and unfinished edits go once the chat confirms it, whatever the clock says', async () => {
  const [session, feed] = await reading();
  const { drawer } = session.client;
  for (const index of [10, 30]) drawer.set(`draft:#geral\n\nedit:${index}`, `texto ${index}, corrigido`);
  drawer.set('draft:#geral', 'um rascunho');
  // By the browser's clock, the young message has expired too.
  const left = [message(20, 35, { message: null, replies: 1 }), message(30, 1)];
  await session.wait(1000);
  await session.answer('retention_policy', { days: 1, channels: [] });
  await session.wait(100);
  for (let asked; ([asked] = session.open('messages')).length;) {
    await session.answer('messages', page(left.filter(({ index }) => index < (asked.before ?? Infinity)).slice(-asked.limit)));
  }
  assert.deepEqual(feed.entries.map(({ text, replies }) => [text, replies]), [[null, 1], ['texto 30', 0]]);
  assert.deepEqual(drawer.keys('draft:').sort(), ['draft:#geral', 'draft:#geral\n\nedit:30']);
});
