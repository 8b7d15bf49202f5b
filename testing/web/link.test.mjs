import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { Connection } from '../../crates/web-app/page/logic/connection.js';
import { Drawer } from '../../crates/web-app/page/logic/drawer.js';
import { Clock, Shelf } from './stand-ins.mjs';

let clock, network, connection;

/** A gateway behind a network, both in the test's time. */
class Network {
  roundTrip = 150;
  /** How long the answer to `messages` occupies its connection. */
  download = 0;
  /** `working`, `silent`, or `refusing`: what new sockets meet. */
  condition = 'working';
  /** Whether the chat answers, and whether it logs pages in. */
  hasChat = true;
  sockets = [];
  logins = 0;
  probes = 0;
  stored = [];
  lastId = '';

  connect = () => {
    const socket = { isSilent: this.condition === 'silent', freeAt: 0, close: () => (socket.isSilent = true) };
    socket.send = (text) => socket.isSilent || this.#serve(socket, JSON.parse(text));
    const isRefused = this.condition === 'refusing';
    setTimeout(() => socket.isSilent || (isRefused ? socket.onclose({ code: 1006 }) : socket.onopen()), 3 * this.roundTrip);
    this.sockets.push(socket);
    return socket;
  };

  change() {
    for (const socket of this.sockets) socket.isSilent = true;
  }

  #serve(socket, { service, request_id, message }) {
    if (service === 'resume') return this.#logIn(socket);
    this.lastId = request_id;
    this.probes += service === 'ping';
    if (service === 'ping') return this.#tell(socket, { event: 'error', request_id });
    if (!this.hasChat) return;
    if (service === 'messages') return this.#tell(socket, { event: 'messages', request_id }, this.download);
    this.stored.push(message);
    this.#tell(socket, { event: 'answer', request_id, outcome: 'stored', index: 1 });
  }

  #logIn(socket) {
    this.logins += 1;
    const ping = () => {
      this.#tell(socket, { event: 'ping' });
      if (!socket.isSilent) setTimeout(ping, this.hasChat ? 20_000 : 2000);
    };
    ping();
    if (this.hasChat) for (const event of ['login', 'caught_up']) this.#tell(socket, { event });
  }

  #tell(socket, event, duration = 0) {
    socket.freeAt = Math.max(socket.freeAt, clock.now + this.roundTrip) + duration;
    setTimeout(() => socket.isSilent || socket.onmessage({ data: JSON.stringify(event) }), socket.freeAt - clock.now);
  }
}

/** Lets somebody press a key twice a second. */
function type(seconds) {
  for (let n = 0; n < 2 * seconds; n++) {
    connection.check();
    clock.tick(500);
  }
}

function assertSendsInTime(message) {
  connection.write('publish', { channel: 'geral', message });
  clock.tick(5000);
  assert.deepEqual([network.stored.at(-1), connection.state], [message, 'online']);
}

beforeEach(() => {
  clock = new Clock();
  network = new Network();
  connection = new Connection({ connect: network.connect, drawer: new Drawer('ana', new Shelf()), listener: () => {} });
  connection.start();
  clock.tick(3000);
});

test('any action replaces a silent connection within five seconds, time after time', () => {
  const actions = [() => connection.check(), () => connection.start(), () => connection.ask('messages'), () => connection.signal('read', {})];
  for (const [n, act] of [...actions, ...actions].entries()) {
    network.change();
    act();
    clock.tick(2100);
    assert.equal(connection.state, 'connecting');
    clock.tick(2900);
    assert.deepEqual([network.logins, connection.state], [n + 2, 'online']);
  }
  network.change();
  assertSendsInTime('oi');
});

test('a connection that falls silent while an answer is awaited is replaced too', () => {
  network.hasChat = false;
  connection.write('publish', { channel: 'geral', message: 'oi' });
  clock.tick(1500);
  network.change();
  network.hasChat = true;
  clock.tick(5000);
  assert.deepEqual(network.stored, ['oi']);
});

test('a page that has just been opened does not wait for a socket that hangs, or that opens and says nothing', () => {
  for (const readyState of [0, 1]) {
    const early = [{ readyState, send: () => {}, close: () => {} }];
    const opened = new Connection({ connect: () => early.pop() ?? network.connect(), drawer: new Drawer('ana', new Shelf()), listener: () => {} });
    opened.start();
    clock.tick(5000);
    assert.equal(opened.state, 'online');
  }
});

test('a page that nobody uses sends no probes', () => {
  clock.tick(600_000);
  assert.deepEqual([network.probes, network.sockets.length], [0, 1]);
});

test('a slow network keeps its connection, and patience ends with the slowness', () => {
  network.roundTrip = 6000;
  type(300);
  assert.equal(network.logins, 1);
  assert.ok(network.sockets.length <= 5, `${network.sockets.length} sockets`);
  network.roundTrip = 150;
  type(10);
  network.change();
  assertSendsInTime('oi');
});

test('a slow network gets a connection although the user keeps typing', () => {
  network.roundTrip = 3000;
  network.sockets[0].onclose({ code: 1006 });
  type(30);
  assert.deepEqual([network.logins, connection.state], [2, 'online']);
});

test('an answer that takes longer than any deadline arrives', async () => {
  network.download = 80_000;
  const answer = connection.ask('messages');
  type(240);
  assert.ok(await Promise.race([answer, undefined]));
  assert.ok(network.logins <= 6, `${network.logins} logins`);
  network.change();
  assertSendsInTime('oi');
});

test('an event that comes in parts is joined, and shows that the connection lives', async () => {
  const answer = connection.ask('activity');
  const [socket] = network.sockets;
  socket.isSilent = true;
  const letters = [...JSON.stringify({ event: 'activity', request_id: network.lastId })];
  for (const [n, text] of letters.entries()) {
    clock.tick(1500);
    socket.onmessage({ data: JSON.stringify({ event: 'part', text, more: n < letters.length - 1 }) });
  }
  assert.deepEqual([(await answer).event, network.sockets.length], ['activity', 1]);
});

test('a chat that does not answer causes no reconnection, and few probes', () => {
  network.hasChat = false;
  connection.write('publish', { channel: 'geral', message: 'oi' });
  clock.tick(15_000);
  assert.ok(network.probes <= 4, `${network.probes} probes`);
  type(120);
  assert.equal(network.sockets.length, 1);
});

test('a page keeps its place while it waits for its turn', () => {
  network.hasChat = false;
  network.sockets[0].onclose({ code: 1001 });
  type(45);
  assert.equal(network.sockets.length, 2);
});

for (const condition of ['silent', 'refusing']) {
  test(`after a network was ${condition}, an action does not wait for the attempt or the pause`, () => {
    for (const outage of [3000, 8000, 14_000, 45_000, 200_000]) {
      network.change();
      network.condition = condition;
      connection.check();
      clock.tick(outage);
      assert.equal(connection.state, outage > 12_000 || condition === 'refusing' ? 'offline' : 'connecting');
      network.condition = 'working';
      assertSendsInTime(`after ${outage}`);
    }
  });
}

test('an attempt that has been given its whole time ends once the network shows that it works', () => {
  for (const showIt of [() => connection.start(), () => connection.reached(150)]) {
    network.change();
    network.condition = 'silent';
    clock.tick(150_000);
    type(12);
    network.condition = 'working';
    showIt();
    clock.tick(5000);
    assert.equal(connection.state, 'online');
  }
});

test('the requests of an idle page open no socket while its gateway stalls', () => {
  clock.tick(90_000);
  network.roundTrip = 8000;
  connection.ask('messages');
  clock.tick(10_000);
  assert.deepEqual([network.probes, network.sockets.length], [0, 1]);
});

test('a lost connection is replaced at once, and only failed attempts are followed by longer pauses', () => {
  network.roundTrip = 0;
  network.condition = 'refusing';
  network.sockets[0].onclose({ code: 1006 });
  clock.tick(100);
  assert.equal(network.sockets.length, 2);
  clock.tick(2100);
  assert.equal(network.sockets.length, 5);
});

test('typing does not hammer a gateway that refuses', () => {
  network.condition = 'refusing';
  network.sockets[0].onclose({ code: 1006 });
  type(100);
  assert.ok(network.sockets.length <= 45, `${network.sockets.length} sockets`);
});

test('a slow connection stays if the gateway has no room for a second one', () => {
  network.condition = 'refusing';
  network.download = 20_000;
  connection.ask('messages');
  clock.tick(21_000);
  assert.deepEqual([network.logins, connection.state], [1, 'online']);
});
