import assert from 'node:assert/strict';
import { test } from 'node:test';
import { momentsAt, needsDate, presetsAt } from '../../crates/web-app/page/logic/scheduled/times.js';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';

const at = '2030-01-07T12:00:00.000Z';
const schedule = ({ client }) => client.say('#geral', 'bom dia', undefined, [], false, { at });

test('on a Monday, only Monday morning needs its date', () => {
  for (const hour of [0, 12, 23]) {
    const now = new Date(2030, 0, 7, hour);
    assert.deepEqual(presetsAt(now).filter(({ at }) => needsDate(at, now)).map(({ name }) => name), ['monday']);
  }
});

test('a time that the clocks skip has no moment, and one that they repeat has two', () => {
  const moments = (zone, local) => {
    process.env.TZ = zone;
    return momentsAt(local).map((moment) => moment.toISOString().slice(11, 16));
  };
  assert.deepEqual(moments('America/New_York', '2024-03-10T02:30'), []);
  assert.deepEqual(moments('America/New_York', '2024-03-10T03:00'), ['07:00']);
  assert.deepEqual(moments('America/New_York', '2024-11-03T01:30'), ['05:30', '06:30']);
  assert.deepEqual(moments('Australia/Lord_Howe', '2024-04-07T01:45'), ['14:45', '15:15']);
  assert.deepEqual(moments('UTC', ''), []);
});

test('the presets lie ahead and differ, at every hour of a week in which the clocks change', () => {
  process.env.TZ = 'Europe/Lisbon';
  for (let hour = 0; hour < 7 * 24; hour++) {
    const now = new Date(Date.UTC(2024, 2, 27, hour));
    const times = [now, ...presetsAt(now).map((preset) => preset.at)];
    assert.ok(times.slice(1).every((time, n) => time > times[n]), `${times}`);
    assert.ok(times.slice(2).every((time) => time.getHours() === 9));
  }
});

test('a message whose answer was lost in a reload is not scheduled again', async () => {
  const shelf = new Shelf();
  const first = await Session.open(shelf);
  schedule(first);
  const [{ request_id }] = first.open('schedule');
  const second = await Session.open(shelf);
  assert.equal((await second.answer('receipt', { found: 101 })).of, request_id);
  assert.deepEqual([second.open('schedule'), second.client.writes(second.client.store.get('#geral'))], [[], []]);
});

test('a refused message keeps its text', async () => {
  const session = await Session.open();
  schedule(session);
  await session.answer('schedule', { event: 'answer', outcome: 'refused', reason: 'time_has_passed' });
  assert.deepEqual(session.client.actions.outstanding.map(({ request, failure }) => [request.message, failure.reason]), [['bom dia', 'time_has_passed']]);
});

test('withdrawing a message that has arrived meanwhile unschedules it', async () => {
  const session = await Session.open();
  schedule(session);
  session.client.actions.withdraw(session.client.actions.unanswered[0]);
  await session.answer('receipt', { found: 101 });
  assert.equal(session.open('unschedule')[0].target, 101);
});

test('the list is read once the chat offers it, with all its pages, and a change keeps the thread and the files', async () => {
  const session = await Session.open();
  const { scheduled } = session.client;
  assert.deepEqual(session.open('scheduled'), []);
  await session.answer('features', { cluster_version: 5 });
  await session.answer('scheduled', { messages: [{ index: 5, channel: 'geral', message: 'a', at, reply_to: 3, files: [{ id: 'f' }] }], next: 5 });
  assert.equal((await session.answer('scheduled', { messages: [{ index: 6, dst: 'bia', message: 'b', at, refused: 'restored' }] })).after, 5);
  assert.deepEqual(scheduled.all.map(({ index }) => index), [6, 5]);
  scheduled.change(scheduled.all[1], { now: true });
  await session.wait(0);
  const [{ target, reply_to, files, now }] = session.open('schedule');
  assert.deepEqual([target, reply_to, files, now], [5, 3, ['f'], true]);
});
