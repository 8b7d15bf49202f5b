import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Notifier } from '../../crates/web-app/page/logic/notifier.js';
import { Session } from './session.mjs';

test('only the first part of a long answer notifies', async () => {
  const session = await Session.open();
  await session.answer('features', { cluster_version: 5 });
  const shown = [];
  const notifier = new Notifier(session.client, { show: (_, body) => shown.push(body), close() {} });
  const add = (index, text) => notifier.add({ event: 'message', channel: 'geral', index, from: 'ci', bot: true, text, mentions_all: true });
  add(101, 'first part');
  add(102, 'second part');
  await session.answer('message_sources', { messages: [{ parts: [101, 102] }] });
  add(103, 'another answer');
  await session.answer('message_sources', { messages: [{ parts: [103] }] });
  assert.deepEqual(shown, ['first part', 'another answer']);
});

test('a long ephemeral message is replaced as a whole, by the id of any part', async () => {
  for (const replaced of [1, 2]) {
    const { client, gateway } = await Session.open();
    const show = (id, message, continues) => gateway.tell({ event: 'ephemeral', channel: 'geral', user: 'ci', id, message, tree: [message], continues });
    const texts = () => client.ephemerals.in(client.store.get('#geral')).map(({ tree }) => tree[0]);
    show(1, 'first');
    show(2, 'second', 1);
    show(9, 'other');
    assert.deepEqual(texts(), ['first', 'second', 'other']);
    show(replaced, 'short');
    assert.deepEqual(texts(), ['short', 'other']);
  }
});
