import assert from 'node:assert/strict';
import { test } from 'node:test';
import { titleOf } from '../../crates/gateway/page/logic/store.js';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';

const said = (index, keys) => ({ event: 'message', index, from: 'bia', channel: 'geral', text: 'oi', ...keys });
const counts = (index, keys) => ({ index, conversations: [{ channel: 'geral', unread: 0, mentions: 0, upto: 0, last: 0, threads: [], ...keys }] });
const unreadOf = ({ client }) => [client.store.get('#geral').unread, client.store.waiting()];

test('the counts of the account include each message once, whether it comes before the answer or after it', async () => {
  const page = await Session.open();
  page.gateway.tell(said(101), said(104, { mentions: ['ana'] }));
  await page.answer('unread', counts(102, { unread: 5, mentions: 1, upto: 40, last: 101 }));
  assert.deepEqual(unreadOf(page), [6, 2]);
  page.gateway.tell({ event: 'read', channel: 'geral', upto: 50 });
  await page.wait(1000);
  await page.answer('unread', counts(106, { unread: 4, mentions: 1, upto: 50, last: 106 }));
  page.gateway.tell(said(106), said(107), said(108, { from: 'ana' }));
  assert.deepEqual(unreadOf(page), [5, 1]);
  assert.equal(page.client.store.lineOf(page.client.store.get('#geral')), 50);
  page.gateway.tell({ event: 'read', channel: 'geral', upto: 108 });
  assert.deepEqual(unreadOf(page), [0, 0]);
});

test('markers are sent at most once a second, and again if the account has lost them', async () => {
  const page = await Session.open();
  await page.answer('unread', counts(100));
  page.client.show('#geral');
  page.client.store.attentive = true;
  for (let index = 101; index <= 110; index++) {
    page.gateway.tell(said(index));
    await page.wait(50);
    if (index === 101) assert.equal((await page.answer('read')).upto, 101);
  }
  assert.deepEqual(page.open('read'), []);
  await page.wait(1000);
  assert.equal((await page.answer('read')).upto, 110);

  page.client.markers.refresh();
  await page.answer('unread', counts(110, { unread: 10, upto: 100, last: 110 }));
  await page.wait(1000);
  assert.deepEqual([unreadOf(page), (await page.answer('read')).upto], [[0, 0], 110]);
});

test('the servidor says which replies are unread, and is not asked again about the threads of others', async () => {
  const page = await Session.open();
  const { store } = page.client;
  await page.answer('unread', counts(100));
  page.gateway.tell(said(101, { reply_to: 7 }), said(102, { reply_to: 8 }));
  await page.wait(1000);
  await page.answer('unread', counts(102, { threads: [{ thread: 7, unread: 1, mentions: 0 }] }));
  assert.deepEqual([unreadOf(page), store.unreadThreads().map(({ root }) => root)], [[0, 0], [7]]);
  page.gateway.tell(said(103, { reply_to: 8 }), { event: 'read', channel: 'geral', thread: 7, upto: 101 });
  await page.wait(1000);
  assert.deepEqual([page.open('unread'), store.unreadThreads()], [[], []]);
  page.gateway.tell(said(104, { reply_to: 8, mentions: ['ana'] }));
  await page.answer('unread', counts(104, { threads: [{ thread: 8, unread: 3, mentions: 1 }] }));
  assert.deepEqual(unreadOf(page), [0, 1]);
});

test('deleting an unread message lowers the count', async () => {
  const page = await Session.open();
  await page.answer('unread', counts(100, { unread: 1, mentions: 1, last: 90 }));
  page.gateway.tell({ event: 'happened', service: 'delete', index: 101, target: 90, from: 'bia', channel: 'geral' });
  await page.wait(1000);
  await page.answer('unread', counts(101));
  assert.deepEqual(unreadOf(page), [0, 0]);
});

test('what release 2ec15c8 has left in a browser still opens, and the account learns what was read', async () => {
  const shelf = new Shelf();
  const conversations = { '#geral': { joined: true, isPrivate: false, heard: 90, read: 80, line: null, unread: 2, mentions: 1 } };
  const request = { service: 'publish', request_id: 'old', channel: 'geral', message: 'na fila' };
  const stored = { state: { positions: 'here', conversations, hasDiscovered: true }, 'outbox:old': { request, written: 1 } };
  for (const [key, value] of Object.entries(stored)) shelf.setItem(`papo:ana:${key}`, JSON.stringify(value));

  const page = await Session.open(shelf);
  const { store } = page.client;
  assert.deepEqual([page.gateway.socket.sent[0].positions, page.open('publish')], ['here', [request]]);
  assert.deepEqual([unreadOf(page), store.lineOf(store.get('#geral'))], [[2, 1], 80]);
  await page.answer('unread', counts(100, { unread: 60, last: 90 }));
  await page.wait(1000);
  assert.equal((await page.answer('read')).upto, 80);
  await page.answer('unread', counts(100, { unread: 2, mentions: 1, upto: 80, last: 90 }));
  assert.deepEqual(unreadOf(page), [2, 1]);
});

test('what release 0.2.0 has left in a browser still opens', async () => {
  const shelf = new Shelf();
  const conversations = { '@bia': { joined: true, heard: 90, last: 90, read: 80, since: 80, unread: 2, mentions: 0 } };
  const features = { cluster_version: 2, supported_version: 2, services: ['publish'] };
  const people = [{ user: 'bia', display_name: 'Bia Lima' }];
  shelf.setItem('papo:ana:state', JSON.stringify({ positions: 'here', conversations, features, people, hasDiscovered: false }));
  const { gateway, client } = await Session.open(shelf);
  assert.deepEqual([gateway.socket.sent[0].positions, client.store.list().people.map(titleOf), client.waiting()], ['here', ['Bia Lima'], 2]);
});
