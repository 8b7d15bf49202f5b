import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { Drawer } from '../../crates/web-app/page/logic/drawer.js';
import { Reloader } from '../../crates/web-app/page/logic/reloader.js';
import { counted, posted } from './events.mjs';
import { Session } from './session.mjs';
import { Clock, Shelf, lookAt } from './stand-ins.mjs';

/** Counts the reloads of a tab in half an hour. Each of them loads the old version again. */
async function reloads(served, { isBusy = () => false, shelf = new Shelf(), refresh = () => undefined } = {}) {
  const clock = new Clock();
  let [count, asked] = [0, 0];
  const load = () => new Reloader({
    version: 'old', served: async () => served(asked++), isBusy, memory: new Drawer('', shelf), reload: () => ++count < 5 && load(),
    refresh: async () => refresh(asked),
  }).start(count > 0);
  load();
  for (let second = 0; second < 1800; second++) {
    await settle();
    clock.tick(1000);
  }
  return count;
}

test('a page reloads only when the gateways agree on another version, and only once', async () => {
  assert.equal(await reloads(() => 'old'), 0);
  assert.equal(await reloads(() => undefined), 0);
  assert.equal(await reloads((n) => (n % 4 ? 'new' : 'old')), 0);
  assert.equal(await reloads((n) => (n % 4 || n > 40 ? 'new' : 'old')), 1);
});

test('a page does not reload while the user is busy, or if it could not remember that it did', async () => {
  assert.equal(await reloads(() => 'new', { isBusy: () => true }), 0);
  const shelf = Object.assign(new Shelf(), { setItem: () => assert.fail('the storage is full') });
  assert.equal(await reloads(() => 'new', { shelf }), 0);
});

test('a page from the device gives way to another version without waiting for agreement, but only once', async () => {
  const opens = (version, isFromDevice = true) => () => ({ version, isFromDevice });
  assert.equal(await reloads(() => undefined, { refresh: opens('new') }), 1);
  assert.equal(await reloads(() => undefined, { refresh: opens('new'), isBusy: () => true }), 0);
  for (const refresh of [opens('old'), opens(undefined), opens('new', false)]) assert.equal(await reloads(() => undefined, { refresh }), 0);
});

test('a page reloads only once the other version is whole on the device', async () => {
  assert.equal(await reloads(() => 'new', { refresh: () => ({}) }), 0);
  assert.equal(await reloads(() => 'new', { refresh: (asked) => (asked > 30 ? { version: 'new' } : {}) }), 1);
});

test('the page learns by itself when an upgrade is finished, and which services that brings', async () => {
  const page = await Session.open();
  const { features } = page.client;
  const failure = { event: 'answer', outcome: 'failed', reason: 'unavailable' };
  for (const [answer, isUpgrading, isOffered] of [
    [failure, false, false],
    [{ cluster_version: 5, supported_version: 6, services: [] }, true, false],
    [failure, true, false],
    [{ cluster_version: 6, supported_version: 6, services: ['admission'] }, false, true],
  ]) {
    await page.answer('features', answer);
    assert.deepEqual([features.isUpgrading, features.offers('admission')], [isUpgrading, isOffered]);
    await page.wait(30_000);
  }
});

const message = (index, text) => posted({ index, from: 'bia', to: 'ana', text, timestamp: `time of ${text}` });

async function withMessage() {
  const page = await Session.open();
  const { clock, gateway, client } = page;
  const answer = (index, messages) => page.answer('messages', { index, messages, older: false, newer: false });
  await page.report({ index: 15, conversations: [] });
  client.show('@bia');
  await answer(15, []);
  gateway.tell({ event: 'progress', positions: 'before' }, message(20, 'hoje'));
  return { clock, gateway, client, answer, texts: () => client.store.get('@bia').feed.entries.map(({ text }) => text) };
}

test('after a restore a page reads again, counts new messages, and deletes none by an old index', async () => {
  const { gateway, client, answer, texts } = await withMessage();
  const { feed } = client.store.get('@bia');
  lookAt(client, feed, feed.entries);
  client.reading.lookAway();
  assert.equal(client.store.get('@bia').read, 20);
  client.delete('@bia', { index: 20 });
  gateway.tell({ event: 'restored', index: 10 }, message(12, 'depois'), counted(12, { with: 'bia', unread: 1, last: 12 }));
  await answer(10, [{ index: 5, user: 'bia', message: 'ontem' }]);
  assert.deepEqual([texts(), client.store.waiting(), client.connection.outbox.writes], [['ontem', 'depois'], 1, []]);
});

test('a message that a new connection does not repeat is gone', async () => {
  for (const [repeated, shown] of [[[message(20, 'hoje')], ['hoje']], [[], []], [[message(20, 'outra')], []]]) {
    const { clock, gateway, texts } = await withMessage();
    gateway.break();
    clock.tick(1000);
    gateway.socket.onopen();
    gateway.tell({ event: 'login', user: 'ana' }, { event: 'progress', positions: 'before' }, ...repeated, { event: 'caught_up', index: 50 });
    assert.deepEqual(texts(), shown);
  }
});
