import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Publisher } from '../../crates/web-app/page/livekit/publisher.js';
import { mediaProblemOf } from '../../crates/web-app/page/logic/calls/media-problem.js';
import { Participation } from '../../crates/web-app/page/logic/calls/participation.js';
import { callService } from '../../crates/web-app/page/logic/calls/service.js';
import { TestCall } from '../../crates/web-app/page/logic/calls/test-call.js';
import { Session } from './session.mjs';

const FEATURES = { cluster_version: 5, supported_version: 5 };
const RUNNING = { call: 7, channel: 'geral', user: 'bia', users: ['bia'], ringing: [] };

class Track {
  enabled = true;
  isStopped = false;
  stop = () => (this.isStopped = true);
  clone = () => new Track();
}

/** A browser whose prompts and connections wait for the test. */
class Tools {
  prompts = [];
  rooms = [];
  devices = { getUserMedia: (constraints) => new Promise((resolve, reject) => this.prompts.push({ constraints, resolve, reject })) };

  openRoom = (call) => {
    const room = { call, usesTcp: async () => false };
    room.connect = () => new Promise((accept, refuse) => Object.assign(room, { accept, refuse }));
    room.lost = new Promise((lose) => (room.lose = lose));
    room.send = (tracks) => (room.sent = [...tracks.keys()].filter((source) => tracks.get(source).enabled));
    room.close = () => (room.isClosed = true);
    this.rooms.push(room);
    return room;
  };

  get room() {
    return this.rooms.at(-1);
  }

  /** Answers the latest prompt. @returns {Track} */
  allow() {
    const track = new Track();
    this.prompts.at(-1).resolve({ getTracks: () => [track] });
    return track;
  }
}

/** @param {object[]} running @returns {Promise<Session>} */
async function open(running) {
  callService.settings = { library: 'call/library.js', port: 7881 };
  const session = await Session.open();
  await session.answer('features', FEATURES);
  await session.answer('calls', { available: true, calls: running });
  return session;
}

/** Presses the button in `geral`. @param {object[]} running @returns {Promise<{session: Session, tools: Tools, own: Participation}>} */
async function press(running = [RUNNING]) {
  const session = await open(running);
  const tools = new Tools();
  const own = new Participation(session.client, session.client.store.get('#geral'), tools);
  own.begin('Started a call');
  await session.wait(0);
  return { session, tools, own };
}

/** @returns {Promise<{session: Session, tools: Tools, own: Participation, microphone: Track}>} */
async function join() {
  const page = await press();
  const microphone = page.tools.allow();
  page.tools.room.accept();
  await page.session.wait(0);
  return { ...page, microphone };
}

/** Lets the present attempt end, and the next one begin. @param {Session} session @returns {Promise<void>} */
async function retry(session) {
  await session.wait(0);
  await session.wait(2000);
}

test('a chat without calls is never asked about them', async () => {
  callService.settings = undefined;
  const session = await Session.open();
  await session.answer('features', FEATURES);
  session.client.calls.of({ index: 7, call_state: { running: true } });
  session.gateway.tell({ event: 'caught_up', index: 100 });
  await session.wait(1000);
  assert.deepEqual(session.open('calls'), []);
});

test('a call whose last signal was lost is found to be missed', async () => {
  const session = await open([RUNNING]);
  const { calls } = session.client;
  await session.wait(25_000);
  await session.answer('calls', { available: true, calls: [] });
  await session.answer('lookup', { messages: [{ index: 7, call_state: { seconds: 9, missed: ['ana'] } }] });
  session.gateway.tell({ event: 'call_changed', ...RUNNING });
  assert.deepEqual(calls.of({ index: 7 }), { seconds: 9, missed: ['ana'] });
  assert.equal(calls.in(session.client.store.get('#geral')), undefined);
});

test('an older answer does not hide a call that has just begun', async () => {
  const session = await open([]);
  session.client.calls.refresh();
  await session.wait(500);
  session.gateway.tell({ event: 'call_changed', ...RUNNING });
  await session.answer('calls', { available: true, calls: [] });
  assert.deepEqual(session.client.calls.of({ index: 7 }).users, ['bia']);
});

test('a call rings until it is declined, or the chat falls silent', async () => {
  const session = await open([RUNNING, { call: 8, with: 'bia', ringing: ['ana'] }, { call: 9, with: 'caio', ringing: ['ana'] }]);
  const { calls } = session.client;
  const ringing = () => calls.incoming.map(({ conversation }) => conversation.id);
  assert.deepEqual(ringing(), ['@bia', '@caio']);
  calls.leave(8);
  assert.deepEqual(ringing(), ['@caio']);
  assert.equal(session.open('leave_call')[0].call, 8);
  await session.wait(25_000);
  assert.deepEqual(ringing(), []);
});

test('the later of two people who start a call joins the first', async () => {
  const { session, tools } = await press([]);
  const request = await session.answer('publish', { event: 'answer', outcome: 'failed', reason: 'call_running' });
  assert.equal(request.call, true);
  await session.answer('calls', { available: true, calls: [RUNNING] });
  assert.equal(tools.room.call, 7);
});

test('a start is not repeated on the next connection', async () => {
  const { session, own } = await press([]);
  session.gateway.break();
  await session.wait(3000);
  session.gateway.accept();
  assert.equal(own.state, 'failed');
  assert.deepEqual(session.open('publish'), []);
});

test('hanging up before the start has left rings nobody', async () => {
  const session = await open([]);
  const own = new Participation(session.client, session.client.store.get('#geral'), new Tools());
  own.begin('Started a call');
  own.hangUp();
  await session.wait(0);
  assert.deepEqual(session.open('publish'), []);
});

test('hanging up before the start is stored ends that call', async () => {
  const { session, tools, own } = await press([]);
  own.hangUp();
  await session.answer('publish', { event: 'answer', outcome: 'stored', index: 101 });
  assert.equal(session.open('leave_call')[0].call, 101);
  assert.deepEqual(tools.rooms, []);
});

for (const [name, place, act, goodbyes] of [
  ['hanging up', { with: 'bia' }, (own) => own.hangUp(), 1],
  ['a reload', { with: 'bia' }, (own) => own.unload(), 0],
  ['a reload while it rings', { with: 'bia', ringing: ['bia'] }, (own) => own.unload(), 1],
  ['a reload in a channel', { channel: 'geral' }, (own) => own.unload(), 1],
]) {
  test(`${name} says goodbye ${goodbyes} times, and stops the microphone`, async () => {
    const session = await open([{ call: 7, user: 'ana', ...place }]);
    const tools = new Tools();
    const own = new Participation(session.client, session.client.store.get(place.with ? '@bia' : '#geral'), tools);
    own.begin('Started a call');
    const microphone = tools.allow();
    await session.wait(0);
    act(own);
    await session.wait(0);
    assert.deepEqual([session.open('leave_call').length, microphone.isStopped], [goodbyes, true]);
  });
}

test('a private call that fails waits for another attempt, until the user gives up', async () => {
  const session = await open([{ call: 7, with: 'bia', user: 'bia' }]);
  const tools = new Tools();
  for (let attempt = 0; attempt < 2; attempt++) {
    new Participation(session.client, session.client.store.get('@bia'), tools).begin('Started a call');
    await session.wait(0);
    tools.room.refuse({ reason: 'unsupported' });
    await session.wait(0);
    assert.deepEqual([session.client.calls.own.state, session.open('leave_call')], ['failed', []]);
  }
  session.client.calls.own.hangUp();
  await session.wait(0);
  assert.equal(session.open('leave_call').length, 1);
});

for (const [name, act] of Object.entries({
  'hanging up': ({ own }) => own.hangUp(),
  'muting': ({ own }) => own.capture.toggle('microphone'),
  'logging out': ({ session }) => session.client.forget(),
  'the end of the call': ({ session }) => session.gateway.tell({ event: 'call_ended', call: 7, seconds: 1 }),
})) {
  test(`a permission that comes after ${name} leaves nothing on`, async () => {
    const page = await press();
    act(page);
    const microphone = page.tools.allow();
    await page.session.wait(0);
    assert.ok(microphone.isStopped);
    assert.equal(page.own.capture.tracks.size, 0);
  });
}

test('somebody without a microphone still listens', async () => {
  const { session, tools, own } = await press();
  tools.prompts[0].reject({ name: 'NotFoundError' });
  tools.room.accept();
  await session.wait(0);
  assert.equal(own.state, 'connected');
  assert.deepEqual(own.capture.problem, { source: 'microphone', reason: 'missing' });
});

test('a rejoin sends only what is on, and opens no device', async () => {
  const { session, tools, own } = await join();
  own.capture.toggle('camera');
  tools.allow();
  tools.room.lose();
  await retry(session);
  own.capture.toggle('microphone');
  tools.room.refuse({ reason: 'server' });
  await retry(session);
  assert.equal(own.state, 'reconnecting');
  tools.room.accept();
  await session.wait(0);
  assert.equal(own.state, 'connected');
  assert.deepEqual(tools.room.sent, ['camera']);
  assert.equal(tools.prompts.length, 2);
  assert.deepEqual(tools.rooms.map(({ isClosed }) => !!isClosed), [true, true, false]);
});

for (const [reason, outage] of [['no_access', 0], ['server', 300_000]]) {
  test(`a rejoin that fails for good (${reason}) stops the microphone`, async () => {
    const { session, tools, own, microphone } = await join();
    tools.room.lose();
    await retry(session);
    await session.wait(outage);
    tools.room.refuse({ reason });
    await retry(session);
    assert.deepEqual([own.state, own.failure, microphone.isStopped], ['failed', { reason }, true]);
  });
}

test('choosing a device turns nothing on, and the default stands in for one that is gone', async () => {
  const { session, tools, own: { capture } } = await join();
  capture.toggle('microphone');
  capture.choose('microphone', 'headset');
  assert.equal(tools.prompts.length, 1);
  capture.toggle('microphone');
  tools.prompts[1].reject({ name: 'OverconstrainedError' });
  await session.wait(0);
  assert.deepEqual(tools.prompts.map(({ constraints }) => constraints.audio.deviceId?.exact), [undefined, 'headset', undefined]);
});

test('without signalling, a camera stops at once, and the negotiation waits', async () => {
  const published = new Set();
  class LocalVideoTrack {
    constructor(copy) {
      this.copy = copy;
    }
    unmute() {}
  }
  const localParticipant = { publishTrack: async (local) => published.add(local), unpublishTrack: async (local) => published.delete(local) };
  const room = { state: 'connected', localParticipant, on: (_, listener) => (room.changed = listener) };
  const publisher = new Publisher({ LocalVideoTrack, RoomEvent: {}, ConnectionState: { Connected: 'connected' } }, room, assert.fail);
  publisher.send(new Map([['camera', new Track()]]));
  await new Promise(setImmediate);
  room.state = 'signalReconnecting';
  publisher.send(new Map());
  assert.deepEqual([...published].map(({ copy }) => copy.isStopped), [true]);
  room.state = 'connected';
  room.changed();
  assert.equal(published.size, 0);
});

test('the test call reports missing HTTPS and unreachable media together', async () => {
  const session = await open([]);
  const tools = new Tools();
  const call = new TestCall(session.client, { openRoom: tools.openRoom });
  const running = call.run();
  await session.answer('calls', { available: true });
  tools.room.refuse({ reason: 'media' });
  await running;
  assert.deepEqual(call.checks.map(({ name, failure }) => [name, failure?.reason]), [['https', 'insecure'], ['server', undefined], ['media', 'media']]);
  assert.ok(tools.room.isClosed);
});

test('the address of the page tells a closed port from a wrong address', () => {
  for (const [address, host, problem] of [
    ['203.0.113.7', '203.0.113.7', 'port'],
    ['2001:db8::1', '[2001:db8::1]', 'port'],
    ['127.0.0.1', 'localhost', 'port'],
    ['127.0.0.1', 'chat.example', 'loopback'],
    ['203.0.113.8', '203.0.113.7', 'address'],
    ['172.17.0.2', 'chat.example', 'private'],
    ['203.0.113.7', 'chat.example', 'media'],
    [undefined, 'chat.example', 'media'],
  ]) {
    assert.equal(mediaProblemOf(address, host, false), problem, `${address} from ${host}`);
  }
  assert.equal(mediaProblemOf('127.0.0.1', 'localhost', true), 'firefox');
});

test('a laptop that wakes after an hour does not rejoin with its microphone on', async (context) => {
  const { session, tools, own, microphone } = await join();
  const later = Date.now() + 3_600_000;
  context.mock.method(Date, 'now', () => later);
  tools.room.lose();
  await session.wait(0);
  await session.wait(2000);
  tools.room.accept();
  await session.wait(0);
  assert.deepEqual([own.state, microphone.isStopped, tools.room.sent], ['failed', true, undefined]);
});
