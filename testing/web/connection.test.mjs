import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { Connection, UNDERSTANDS } from '../../crates/web-app/page/logic/connection.js';
import { Drawer } from '../../crates/web-app/page/logic/drawer.js';
import { Clock, Gateway, Shelf } from './stand-ins.mjs';

let clock, gateway, shelf, events;

const open = (positions) => {
  const connection = new Connection({ connect: gateway.connect, drawer: new Drawer('ana', shelf), positions, listener: (event) => events.push(event) });
  connection.start();
  return connection;
};
const stored = ({ request_id }) => ({ event: 'answer', request_id, outcome: 'stored', index: 1 });

beforeEach(() => {
  clock = new Clock();
  gateway = new Gateway();
  shelf = new Shelf();
  events = [];
});

test('a new connection resumes where the last one ended', () => {
  open();
  gateway.accept();
  assert.deepEqual(gateway.socket.sent, [{ service: 'resume', positions: null, understands: UNDERSTANDS, parts_above: 65_536 }]);
  gateway.tell({ event: 'progress', positions: 'p1' });
  gateway.break();
  clock.tick(300);
  gateway.socket.onopen();
  assert.equal(gateway.sockets.length, 2);
  assert.deepEqual(gateway.socket.sent, [{ service: 'resume', positions: 'p1', understands: UNDERSTANDS, parts_above: 65_536 }]);
});

test('messages written without a connection are sent in order, each after the answer to the one before', () => {
  const connection = open();
  for (const message of ['1', '2', '3']) connection.write('publish', { channel: 'geral', message });
  gateway.socket.onopen();
  assert.equal(gateway.requests.length, 0, 'nothing is sent before the page has caught up');
  gateway.accept();
  for (let n = 0; n < 3; n++) {
    assert.deepEqual(gateway.requests.map(({ message }) => message), ['1', '2', '3'].slice(0, n + 1));
    gateway.tell(stored(gateway.requests[n]));
  }
  assert.equal(connection.outbox.writes.length, 0);
});

test('a write without an answer is sent again under the same id, also after a reload', () => {
  open().write('publish', { channel: 'geral', message: 'oi' });
  gateway.accept();
  const [first] = gateway.requests;
  gateway.break();
  clock.tick(300);
  gateway.accept();
  assert.deepEqual(gateway.requests, [first]);
  open();
  gateway.accept();
  assert.deepEqual(gateway.requests, [first]);
  gateway.tell(stored(first));
  assert.equal(shelf.length, 0);
});

test('what may pass is tried again, what was refused is not', () => {
  const connection = open();
  gateway.accept();
  connection.write('publish', { channel: 'geral', message: 'oi' });
  const [{ request_id }] = gateway.requests;
  gateway.tell({ event: 'answer', request_id, outcome: 'unknown', reason: 'unknown' });
  clock.tick(1500);
  gateway.tell({ event: 'answer', request_id, outcome: 'failed', reason: 'rate_limited', retry_after_ms: 5000 });
  clock.tick(4999);
  assert.equal(gateway.requests.length, 2);
  clock.tick(1);
  assert.deepEqual(gateway.requests.map((request) => request.request_id), [request_id, request_id, request_id]);
  gateway.tell({ event: 'answer', request_id, outcome: 'refused', reason: 'removed' });
  assert.equal(connection.outbox.writes[0].failure.reason, 'removed');
  clock.tick(60_000);
  connection.outbox.retry(connection.outbox.writes[0]);
  assert.notEqual(connection.outbox.next().request.request_id, request_id, 'the chat would refuse the old id again');
});

for (const reason of ['invalid_session', 'second_factor_required']) {
  test(`a write that is refused with ${reason} keeps its id for the next login`, () => {
    const connection = open();
    gateway.accept();
    connection.write('publish', { channel: 'geral', message: 'oi' });
    const [first] = gateway.requests;
    gateway.tell({ event: 'answer', request_id: first.request_id, outcome: 'refused', reason });

    open();
    gateway.accept();
    assert.deepEqual(gateway.requests, [first]);
  });
}

test('a write that was sent more than a day ago waits for the user, since the chat has forgotten its id', () => {
  open().write('publish', { channel: 'geral', message: 'oi' });
  gateway.accept();
  gateway.break();
  clock.now += 25 * 3600_000;
  const connection = open();
  gateway.accept();
  assert.equal(gateway.requests.length, 0);
  assert.equal(connection.outbox.writes[0].failure.reason, 'expired');
});

test('reads are asked again on the next connection', async () => {
  const users = open().ask('users');
  gateway.accept();
  gateway.break();
  clock.tick(300);
  gateway.accept();
  const [{ request_id }] = gateway.requests;
  gateway.tell({ event: 'users', request_id, users: ['ana'] });
  assert.deepEqual((await users).users, ['ana']);
});

test('pauses between attempts grow, and end when the user comes back', () => {
  const connection = open();
  for (let n = 0; n < 8; n++) {
    gateway.break();
    clock.tick(10_000);
  }
  assert.equal(gateway.sockets.length, 9);
  gateway.break();
  clock.tick(300);
  assert.equal(gateway.sockets.length, 9);
  connection.start();
  assert.equal(gateway.sockets.length, 10);
});

test('a silent connection is replaced', () => {
  open();
  gateway.accept();
  clock.tick(59_000);
  gateway.tell({ event: 'ping' });
  clock.tick(59_000);
  assert.equal(gateway.sockets.length, 1);
  clock.tick(2000);
  clock.tick(300);
  assert.equal(gateway.sockets.length, 2);
  assert.ok(gateway.sockets[0].isClosed);
});

test('without a session, the page does not connect again', () => {
  open();
  gateway.accept();
  gateway.break(4401);
  clock.tick(60_000);
  assert.equal(gateway.sockets.length, 1);
  assert.ok(events.some(({ event }) => event === 'session_rejected'));
});

test('a request that the gateway does not know fails', async () => {
  const connection = open();
  gateway.accept();
  connection.write('publish', { channel: 'geral', message: 'oi' });
  const reading = connection.ask('novidade');
  await new Promise(setImmediate);
  for (const { request_id } of [...gateway.requests]) gateway.tell({ event: 'error', request_id, text: 'unknown service' });
  await assert.rejects(reading);
  assert.ok(connection.outbox.writes[0].failure);
});

test('a connection that never opens is given up, and the page stops saying that it is connecting', () => {
  const connection = open();
  clock.tick(11_000);
  assert.deepEqual([gateway.sockets.length, connection.state], [2, 'connecting']);
  clock.tick(60_000);
  assert.equal(connection.state, 'offline');
  connection.explain('websocket_required');
  connection.start();
  gateway.break();
  assert.equal(connection.state, 'websocket_required');
  connection.start();
  gateway.accept();
  connection.explain('offline');
  assert.equal(connection.state, 'online');
});

test('an open tab sends what a closed one has left, after a moment', () => {
  const [closed, other] = [open(), open()];
  gateway.accept();
  closed.write('publish', { channel: 'geral', message: 'oi' });
  closed.stop();
  other.sendNext();
  assert.deepEqual([other.outbox.writes.length, gateway.requests], [1, []]);
  clock.tick(2000);
  gateway.tell(stored(gateway.requests[0]));
  assert.deepEqual([gateway.requests.map(({ message }) => message), shelf.length], [['oi'], 0]);
});

test('whatever tabs write, lose and close, each message takes effect once, in order', () => {
  const random = (n) => Math.floor(Math.random() * n);
  for (let run = 0; run < 100; run++) {
    const [written, effects] = [[], new Map()];
    const openTab = () => {
      gateway = new Gateway();
      return { gateway, connection: open() };
    };
    const connect = (tab) => {
      tab.connection.start();
      tab.gateway.accept();
    };
    const answer = ({ gateway }, isLost) => {
      const request = gateway.requests.at(-1);
      if (!request || gateway.socket.isClosed) return;
      if (!effects.has(request.request_id)) effects.set(request.request_id, request.message);
      if (isLost) gateway.break();
      else gateway.tell(stored(request));
    };
    const tabs = [openTab(), openTab(), openTab()];
    for (let step = 0; step < 40; step++) {
      const at = random(tabs.length);
      const tab = tabs[at];
      [
        () => tab.connection.write('publish', { channel: 'geral', message: String(written.push(String(written.length + 1))) }),
        () => connect(tab),
        () => answer(tab, false),
        () => answer(tab, true),
        () => tab.connection.sendNext(),
        () => tabs.splice(at, 1, openTab())[0].connection.stop(),
      ][random(6)]();
      clock.tick(random(1500));
    }
    const [last, ...others] = tabs;
    for (const { connection } of others) connection.stop();
    for (let n = 0; n <= written.length + 1; n++) {
      connect(last);
      clock.tick(2000);
      answer(last, false);
    }
    last.connection.stop();
    assert.deepEqual([[...effects.values()], shelf.length], [written, 0], `run ${run}`);
  }
});

test('a request that the gateway would not read fails by itself', async () => {
  const connection = open();
  gateway.accept();
  const long = 'é'.repeat(300_000);
  const write = connection.write('publish', { channel: 'geral', message: long });
  connection.write('publish', { channel: 'outro', message: 'oi' });
  await assert.rejects(connection.ask('search', { query: long }), { reason: 'too_large' });
  assert.equal(connection.outbox.find(write.request.request_id).failure.reason, 'too_large');
  assert.deepEqual(gateway.requests.map(({ message }) => message), ['oi']);
});
