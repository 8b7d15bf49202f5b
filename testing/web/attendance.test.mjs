import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { Attendance, ATTENTION } from '../../crates/web-app/page/logic/attendance.js';
import { Drawer } from '../../crates/web-app/page/logic/drawer.js';
import { Clock, Shelf } from './stand-ins.mjs';

const MINUTE = 60_000;
let clock, memory, changes;
/** How far the device's time is ahead of the steady clock. */
let lead;

const load = (kind) => new Attendance({ steadyNow: () => clock.now - lead, memory, changed: () => (changes += 1) }, kind);

beforeEach(() => {
  clock = new Clock();
  memory = new Drawer('', new Shelf());
  changes = 0;
  lead = 0;
});

test('a person is there from opening the page until ten minutes after the last input, and again at the next', () => {
  const attendance = load('navigate');
  clock.tick(ATTENTION - 1);
  assert.ok(attendance.isPresent);
  attendance.note();
  clock.tick(ATTENTION - 1);
  assert.deepEqual([attendance.isPresent, changes], [true, 0]);
  clock.tick(MINUTE);
  assert.deepEqual([attendance.isPresent, changes], [false, 1]);
  attendance.note();
  assert.deepEqual([attendance.isPresent, changes], [true, 2]);
});

test('a sleep or a changed clock counts as leaving, before any timer has run', () => {
  for (const jump of [2 * MINUTE, 600 * MINUTE, -10 * MINUTE]) {
    const attendance = load('navigate');
    clock.now += jump;
    lead += jump;
    assert.equal(attendance.isPresent, false);
    attendance.note();
    assert.ok(attendance.isPresent);
  }
});

test('a reload is no input, but carries the last one over', () => {
  assert.equal(load('back_forward').isPresent, false);
  const first = load('navigate');
  clock.tick(ATTENTION - MINUTE);
  first.save();
  const second = load('reload');
  assert.ok(second.isPresent);
  clock.tick(MINUTE);
  assert.equal(second.isPresent, false);
  second.save();
  assert.equal(load('reload').isPresent, false);
});

test('without storage, only a person reloads the page', () => {
  assert.ok(load('reload').isPresent);
});
