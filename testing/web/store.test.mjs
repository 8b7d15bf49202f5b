import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Store } from '../../crates/web-app/page/logic/store.js';
import { counted, posted } from './events.mjs';

const said = (index, text, keys) => posted({ index, from: 'Caio', channel: 'geral', text, timestamp: '2026-12-21T10:00:00Z', ...keys });
const follow = (saved) => {
  const store = new Store({ user: 'ana', saved });
  store.apply({ event: 'joined', channel: 'geral' });
  return store;
};

test('each message of others is news once', () => {
  const store = follow();
  const call = said(2, '@ana, vem', { mentions: ['ana'] });
  const news = [said(1, 'oi'), call, call, said(1, 'oi'), said(3, 'já vou', { from: 'ana' })].flatMap((event) => store.apply(event)?.text ?? []);
  assert.deepEqual(news, ['oi', '@ana, vem']);
});

test('after a reload the counts are still there, and nothing is news twice', () => {
  const store = follow();
  store.apply(said(5, 'oi'));
  store.adoptCounts(counted(5, { unread: 1, last: 5 }));
  const again = follow(JSON.parse(JSON.stringify(store.save())));
  assert.deepEqual([again.get('#geral').unread, again.apply(said(5, 'oi')), again.apply(said(6, 'e aí?')).text], [1, undefined, 'e aí?']);
});

test('messages that the user sees as they come are no news', () => {
  const store = follow();
  store.show('#geral');
  store.attentive = true;
  assert.equal(store.apply(said(1, 'ana!')), undefined);
});

test('private conversations have the name of the other person', () => {
  const store = follow();
  store.apply(said(1, 'oi', { channel: undefined, to: 'ana' }));
  store.apply(said(2, 'oi', { channel: undefined, from: 'ana', to: 'Bia' }));
  assert.deepEqual(store.list().people.map(({ name }) => name), ['Bia', 'Caio']);
});

test('a name is the same name in capitals', () => {
  const store = follow();
  store.show('#GERAL');
  assert.equal(store.shown, '#geral');
  store.get('@caio');
  store.apply(said(1, 'oi', { channel: undefined, to: 'ana' }));
  assert.equal(store.get('@caio').last, 1);
});

test('channels that are not told after a login were left elsewhere', () => {
  const store = follow({ '#obras': { joined: true } });
  store.apply({ event: 'login', user: 'ana' });
  store.apply({ event: 'joined', channel: 'geral' });
  store.apply({ event: 'caught_up', index: 1, missed: 0 });
  assert.deepEqual(store.list().channels.map(({ name }) => name), ['geral']);
});
