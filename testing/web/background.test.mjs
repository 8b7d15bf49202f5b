/** What the page leaves to the service worker, and learns from it. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { Client } from '../../crates/web-app/page/logic/client.js';
import { Clock, Gateway, Shelf } from './stand-ins.mjs';

/** A page without a connection, in which two messages wait. */
async function stranded({ isAllowed = true } = {}) {
  const page = { clock: new Clock(), gateway: new Gateway(), attempts: new Map() };
  const offer = async (batch) => {
    page.offered = batch?.writes.map(({ request }) => request.message);
    return isAllowed;
  };
  const sender = { offer, attempts: { getAll: async () => new Map(page.attempts), delete: async (id) => page.attempts.delete(id) } };
  page.client = new Client({ user: 'ana', admin: false, connect: page.gateway.connect, shelf: new Shelf(), sender });
  page.write = (message, keys, details) => page.client.connection.write('publish', { channel: 'geral', message, expect: { id: 'C1' }, ...keys }, details);
  page.writes = [page.write('um'), page.write('dois')];
  page.update = async () => {
    await page.client.background.update(false);
    return [page.offered, page.client.background.needsPage];
  };
  await page.update();
  return page;
}

test('the worker gets the writes up to the first that needs a page', async () => {
  for (const [keys, details] of [[{ expect: undefined }], [{ reply_to: 7 }], [{}, { uploads: ['foto'] }]]) {
    const page = await stranded();
    assert.deepEqual(await page.update(), [['um', 'dois'], false]);
    page.write('três', keys, details);
    page.write('quatro');
    assert.deepEqual(await page.update(), [['um', 'dois'], true]);
  }
  const restored = await stranded();
  restored.client.actions.forgetIndexes();
  assert.deepEqual(await restored.update(), [undefined, true]);
  assert.deepEqual(await (await stranded({ isAllowed: false })).update(), [['um', 'dois'], true]);
});

test('the worker loses what is withdrawn or corrected, and what it has sent is withdrawn at the chat', async () => {
  const { client, writes: [first, second], attempts, update } = await stranded();
  client.actions.correct(first, 'uma');
  client.actions.withdraw(second);
  assert.deepEqual(await update(), [['uma'], false]);
  attempts.set(first.request.request_id, { sent: Date.now() });
  await client.background.adoptAttempts();
  client.actions.withdraw(first);
  assert.equal(first.request.service, 'withdraw');
  assert.deepEqual(await update(), [undefined, true]);
});

test('a page that was frozen for days repeats nothing that the worker has sent', async () => {
  const { client, clock, gateway, writes: [first, second], attempts } = await stranded();
  attempts.set(first.request.request_id, { sent: Date.now() });
  attempts.set(second.request.request_id, { sent: Date.now(), failure: { reason: 'archived' } });
  clock.now += 72 * 3600_000;
  client.connection.start();
  gateway.accept();
  await settle();
  const { request_id } = gateway.requests.find(({ of }) => of === first.request.request_id);
  gateway.tell({ event: 'receipt', request_id, found: 7 });
  await settle();
  assert.deepEqual(gateway.requests.filter(({ service }) => service === 'publish'), []);
  assert.deepEqual(client.connection.outbox.writes.map(({ request, failure }) => [request.message, failure.reason]), [['dois', 'archived']]);
  assert.equal(attempts.size, 0);
});
