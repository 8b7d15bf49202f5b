import assert from 'node:assert/strict';
import { test } from 'node:test';
import { titleOf } from '../../crates/web-app/page/logic/store.js';
import { counted, happened, posted } from './events.mjs';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';

const said = (index, keys) => posted({ index, from: 'bia', channel: 'geral', text: 'oi', ...keys });
const counts = (index, keys) => ({ index, conversations: [{ channel: 'geral', unread: 0, mentions: 0, upto: 0, last: 0, threads: [], ...keys }] });
const unreadOf = ({ client }) => [client.store.get('#geral').unread, client.store.waiting()];

test('the page shows the counts of the gateway, and neither counts nor asks by itself', async () => {
  const page = await Session.open();
  await page.report(counts(100, { unread: 5, mentions: 1, upto: 40, last: 100 }));
  page.gateway.tell(said(101, { mentions: ['ana'] }), happened(102, 'delete', { target: 90, removed: [90] }), { event: 'read', channel: 'geral', upto: 50 });
  assert.deepEqual(unreadOf(page), [5, 1]);
  page.gateway.tell(counted(102, { unread: 4, mentions: 2, upto: 50, last: 101 }));
  await page.wait(2000);
  assert.deepEqual([unreadOf(page), page.client.store.get('#geral').read, page.open('unread')], [[4, 2], 50, []]);
});

test('the gateway says which replies are unread', async () => {
  const page = await Session.open();
  const roots = () => page.client.store.unreadThreads().map(({ root }) => root);
  await page.report(counts(100));
  page.gateway.tell(said(101, { reply_to: 7 }), said(102, { reply_to: 8 }), counted(102, { threads: [{ thread: 7, unread: 1, mentions: 0 }] }));
  assert.deepEqual([unreadOf(page), roots()], [[0, 1], [7]]);
  page.gateway.tell(said(104, { reply_to: 8 }), counted(104, { threads: [{ thread: 8, unread: 3, mentions: 1 }] }));
  assert.deepEqual([unreadOf(page), roots()], [[0, 3], [8]]);
});

test('counts that arrive after the user has left a channel call nobody', async () => {
  const page = await Session.open();
  page.gateway.tell({ event: 'left', channel: 'geral' });
  await page.report(counts(100, { unread: 1, mentions: 1, last: 90, threads: [{ thread: 7, unread: 1, mentions: 1 }] }));
  assert.deepEqual([page.client.waiting(), page.client.store.unreadThreads()], [0, []]);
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
  assert.deepEqual([unreadOf(page), store.get('#geral').read], [[2, 1], 80]);
  await page.report(counts(100, { unread: 60, last: 90 }));
  await page.wait(1000);
  assert.equal((await page.answer('read')).upto, 80);
  await page.report(counts(100, { unread: 2, mentions: 1, upto: 80, last: 90 }));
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

test('without room, a message fails at once and keeps its text, and a marker is repeated only after minutes', async () => {
  for (const reason of ['disk_full', 'write_quota']) {
    const refusal = { event: 'answer', outcome: 'refused', reason };
    const shelf = new Shelf();
    shelf.setItem('papo:ana:state', JSON.stringify({ conversations: { '#geral': { joined: true, heard: 90, read: 80, unread: 2, mentions: 0 } } }));
    const page = await Session.open(shelf);
    const waitFor = async (seconds) => {
      for (let second = 0; second < seconds; second += 5) {
        page.gateway.tell({ event: 'ping' });
        await page.wait(5000);
      }
    };
    await page.report(counts(100, { unread: 60, last: 90 }));
    page.client.say('#geral', 'não cabe');
    await page.wait(1000);
    for (const service of ['read', 'publish']) await page.answer(service, refusal);
    await waitFor(60);
    assert.deepEqual([page.open('read'), page.open('publish')], [[], []]);
    assert.deepEqual(page.client.connection.outbox.writes.map(({ request, failure }) => [request.message, failure.reason]), [['não cabe', reason]]);
    await waitFor(250);
    assert.deepEqual([page.open('read').length, page.open('publish')], [1, []]);
  }
});
