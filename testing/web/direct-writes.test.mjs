/** A write outside the outbox is refused at once or waits in sight, and never takes effect after its Cancel. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { runSubmission, slowWrites } from '../../crates/web-app/page/logic/direct-writes.js';
import { deliveryOf, isDirectCall, READS } from '../../crates/web-app/page/logic/services.js';
import { Session } from './session.mjs';

const CRATES = new URL('../../crates/', import.meta.url);
const STORED = { event: 'answer', outcome: 'stored', index: 101 };

const source = (path) => readFileSync(new URL(path, CRATES), 'utf8');
/** The names in a list of the protocol. A read may have two. */
const servicesOf = (list) => [...source(`protocol/src/${list}/mod.rs`).matchAll(/^ +"(\w+)" (?:\| "(\w+)" )?\d+ \w+::/gm)]
  .flatMap(([, ...names]) => names.filter(Boolean));
const outcomeOf = (request) => request.then(() => 'stored', ({ reason }) => reason);
const stages = () => slowWrites.all.map(({ stage }) => stage);
/** What any connection of the page has been given. */
const sent = ({ gateway }, service) => gateway.sockets.flatMap((socket) => socket.sent).filter((request) => request.service === service);

/** Holds back what the page sends. Returns the function that delivers it after all. */
function silence({ gateway: { socket } }) {
  const { send } = socket;
  const held = [];
  socket.send = (text) => held.push(text);
  return () => {
    socket.send = send;
    held.forEach(send);
  };
}

async function reconnect(session) {
  if (!session.gateway.socket.isClosed) session.gateway.break();
  await session.wait(1000);
  session.gateway.accept();
  await session.wait(100);
}

test('of the chat’s operations, only those that are harmless when late may wait unseen', () => {
  const operations = servicesOf('operation');
  assert.ok(operations.includes('delete_channel'));
  assert.deepEqual(operations.filter((service) => deliveryOf(service) === 'patient').sort(),
    ['cancel_upload', 'mark_read', 'subscribe', 'thread_context', 'time_zone', 'unsubscribe', 'upload', 'withdraw']);
  assert.equal(deliveryOf('a_new_service'), 'direct');
  assert.ok(isDirectCall('POST', 'session/a_new_service'));
  assert.ok(isDirectCall('DELETE', 'session?all'));
});

test('each read that the page asks for is listed as one', () => {
  const files = readdirSync(new URL('web-app/page', CRATES), { recursive: true }).filter((file) => file.endsWith('.js'));
  const asked = files.flatMap((file) => [...source(`web-app/page/${file}`).matchAll(/\bask(?:Once)?\('(\w+)'/g)].map(([, service]) => service));
  const reads = servicesOf('query').filter((service) => asked.includes(service));
  assert.ok(reads.length > READS.size / 2);
  assert.deepEqual(reads.filter((service) => deliveryOf(service) !== 'patient'), []);
});

test('without the gateway or the chat behind it, each write is refused at once and for good', async () => {
  for (const fail of [(gateway) => gateway.break(), (gateway) => gateway.tell({ event: 'lost' })]) {
    const session = await Session.open();
    const { connection, endings, preferences, store } = session.client;
    const channel = store.get('#geral');
    fail(session.gateway);
    const writes = [endings.end('delete_channel', channel), endings.end('leave', channel), preferences.setLevel(channel, 'none'),
      preferences.changeKeywords(() => ['fire']), connection.ask('a_new_service'), connection.askOnce('skip_backlog', {})];
    assert.deepEqual(await Promise.all(writes.map(outcomeOf)), writes.map(() => 'offline'));
    await reconnect(session);
    assert.deepEqual(['delete_channel', 'leave', 'notify', 'keywords', 'a_new_service', 'skip_backlog'].flatMap((service) => sent(session, service)), []);
  }
});

test('a silent connection gets no write. The page shows the wait, and gives up', async () => {
  const session = await Session.open();
  const revive = silence(session);
  const outcome = outcomeOf(session.client.connection.ask('leave', { channel: 'geral' }));
  await session.wait(1000);
  assert.deepEqual(stages(), ['preparing']);
  await session.wait(9000);
  assert.deepEqual([await outcome, stages()], ['offline', []]);
  revive();
  await session.wait(1000);
  assert.deepEqual(sent(session, 'leave'), []);
});

test('a write that waits leaves when the connection answers, unless it was cancelled or the device has slept', async () => {
  const interruptions = { stored: () => {}, cancelled: () => slowWrites.all[0].cancel(), offline: (clock) => (clock.now += 3600_000) };
  for (const [expected, interrupt] of Object.entries(interruptions)) {
    const session = await Session.open();
    const revive = silence(session);
    const outcome = outcomeOf(session.client.connection.ask('leave', { channel: 'geral' }));
    await session.wait(1000);
    interrupt(session.clock);
    revive();
    await new Promise(setImmediate);
    assert.equal(sent(session, 'leave').length, Number(expected === 'stored'));
    if (expected === 'stored') await session.answer('leave', STORED);
    assert.deepEqual([await outcome, stages()], [expected, []]);
  }
});

test('a write goes over the connection that replaces a silent one', async () => {
  const session = await Session.open();
  silence(session);
  const outcome = outcomeOf(session.client.connection.ask('leave', { channel: 'geral' }));
  await session.wait(2500);
  session.gateway.accept();
  await session.wait(0);
  await session.wait(100);
  await session.answer('leave', STORED);
  assert.equal(await outcome, 'stored');
});

test('closing a dialog cancels a write that would follow a slow read, and no later one', async () => {
  const session = await Session.open();
  const { connection } = session.client;
  const closing = new AbortController();
  const submit = () => connection.ask('departure').then(() => connection.ask('deactivate', { user: 'bia' }));
  const outcome = outcomeOf(runSubmission({ signal: closing.signal, stored: assert.fail }, submit));
  closing.abort();
  await session.answer('departure');
  assert.deepEqual([await outcome, sent(session, 'deactivate')], ['cancelled', []]);
  connection.ask('deactivate', { user: 'caio' });
  await session.wait(0);
  await session.answer('deactivate', STORED);
});

test('a read before a write does not outlast the wait that the page shows', async () => {
  const session = await Session.open();
  const outcome = outcomeOf(session.client.preferences.changeKeywords(() => ['fire']));
  await session.wait(0);
  await session.wait(1000);
  assert.deepEqual(stages(), ['preparing']);
  await session.wait(9000);
  await session.answer('full_preferences');
  assert.deepEqual([await outcome, sent(session, 'keywords')], ['offline', []]);
});

/** A write has left, and has got no answer. */
async function inDoubt(lose = reconnect) {
  const session = await Session.open();
  const answer = session.client.connection.ask('group', { users: ['bia', 'caio'] });
  await session.wait(0);
  await session.wait(1000);
  assert.deepEqual(stages(), ['sent']);
  await lose(session);
  assert.deepEqual(stages(), ['unsure']);
  const [request, ...repeated] = sent(session, 'group');
  assert.deepEqual(repeated, []);
  return { session, answer, request };
}

test('a write whose answer is lost is withdrawn, and not repeated', async () => {
  for (const lose of [reconnect, (session) => session.answer('group', { event: 'answer', outcome: 'unknown', reason: 'unknown' })]) {
    const { session, answer, request } = await inDoubt(lose);
    const outcome = outcomeOf(answer);
    assert.equal((await session.answer('withdraw', STORED)).request_id, request.request_id);
    await session.answer('receipt', { spent: true });
    assert.deepEqual([await outcome, stages(), sent(session, 'group').length], ['withdrawn', [], 1]);
  }
});

test('a write that has arrived before its withdrawal gets its answer', async () => {
  const { session, answer, request } = await inDoubt();
  await session.answer('withdraw', { event: 'answer', outcome: 'refused', reason: 'id_reused' });
  await session.answer('receipt', { found: 101 });
  assert.deepEqual(await session.answer('group', { ...STORED, channel: 'grupo-1' }), request);
  assert.equal((await answer).channel, 'grupo-1');
});

test('after the chat has forgotten its id, the page neither repeats a write nor claims to know its fate', async () => {
  const { session, answer } = await inDoubt();
  const outcome = outcomeOf(answer);
  session.clock.now += 25 * 3600_000;
  await session.answer('withdraw', STORED);
  await session.answer('receipt', { found: 101 });
  assert.deepEqual([await outcome, sent(session, 'group').length], ['unconfirmed', 1]);
});

test('the end of the session ends the wait', async () => {
  const { session, answer } = await inDoubt();
  session.client.end();
  assert.deepEqual([await outcomeOf(answer), stages()], ['invalid_session', []]);
});

test('a second press joins a write that waits, but a change of mind is sent', async () => {
  const session = await Session.open();
  const writes = ['none', 'none', 'all', 'none'].map((level) => session.client.connection.ask('notify', { channel: 'geral', level }));
  await session.wait(0);
  for (const level of ['none', 'all', 'none']) assert.equal((await session.answer('notify', STORED)).level, level);
  await Promise.all(writes);
  assert.deepEqual(session.open('notify'), []);
});
