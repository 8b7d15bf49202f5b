/** When the page leaves for the provider to renew a session of single sign-on. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { Drawer } from '../../crates/web-app/page/logic/drawer.js';
import { SessionRenewal } from '../../crates/web-app/page/logic/session-renewal.js';
import { Clock, Shelf } from './stand-ins.mjs';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/** A browser, a gateway and a provider, which outlive the pages that `load` opens. */
class World {
  clock = new Clock();
  shelf = new Shelf();
  isBusy = false;
  isProviderUp = true;
  /** The sessions for which a page has left. */
  visits = [];
  attempts = 0;
  whilePreparing = () => {};
  #session;

  constructor(age) {
    this.signOn('first', age);
  }

  signOn(id, age) {
    this.#session = { id, until: Date.now() + age };
  }

  get answer() {
    const { id, until } = this.#session;
    return Date.now() >= until ? { id, expired: true } : { id, renew_in: Math.max(0, until - HOUR - Date.now()) };
  }

  async load({ isRefused } = {}) {
    const prepare = async () => {
      this.attempts += 1;
      this.whilePreparing();
      return this.isProviderUp ? this.answer.id : undefined;
    };
    const leave = (address) => {
      this.visits.push(address);
      queueMicrotask(() => page.stop());
    };
    const page = new SessionRenewal({ prepare, leave, isBusy: () => this.isBusy, memory: new Drawer('', this.shelf) });
    if (isRefused) page.noteRefusal();
    const ask = () => page.follow(this.answer, ask);
    ask();
    await settle();
    return page;
  }

  async pass(minutes) {
    for (let n = 0; n < minutes * 4; n++) {
      this.clock.tick(MINUTE / 4);
      await settle();
    }
  }
}

test('an expired session is renewed at once, and a valid one shortly before its end', async () => {
  const world = new World(0);
  await world.load();
  world.signOn('second', 2 * HOUR);
  await world.load();
  await world.pass(59);
  assert.deepEqual(world.visits, ['first']);
  await world.pass(2);
  assert.deepEqual(world.visits, ['first', 'second']);
});

test('a busy page stays, also if it became busy while the provider was asked', async () => {
  const world = Object.assign(new World(HOUR), { isBusy: true });
  await world.load();
  await world.pass(10);
  assert.equal(world.attempts, 0);
  Object.assign(world, { isBusy: false, whilePreparing: () => (world.isBusy = true) });
  await world.pass(10);
  assert.deepEqual([world.attempts, world.visits], [1, []]);
  Object.assign(world, { isBusy: false, whilePreparing() {} });
  await world.pass(1);
  assert.deepEqual(world.visits, ['first']);
});

test('a refusal is final, but one before the expiry does not count after it', async () => {
  const world = new World(HOUR);
  await world.load();
  const page = await world.load({ isRefused: true });
  await world.pass(59);
  assert.equal(world.visits.length, 1);
  await world.pass(12);
  assert.deepEqual([world.visits.length, page.isPending(world.answer)], [2, true]);
  await world.load({ isRefused: true });
  await world.pass(60);
  assert.deepEqual([world.visits.length, (await world.load()).isPending(world.answer)], [2, false]);
});

test('a provider that is down is asked ever more rarely, and visited when it is back', async () => {
  const world = Object.assign(new World(0), { isProviderUp: false });
  const page = await world.load();
  await world.pass(60);
  assert.ok(world.attempts > 5 && world.attempts < 20, `${world.attempts} attempts`);
  assert.deepEqual([world.visits, page.isPending(world.answer)], [[], true]);
  world.isProviderUp = true;
  await world.pass(11);
  assert.deepEqual(world.visits, ['first']);
});

test('a visit that brings nothing, or a session that is due again, causes no loop', async () => {
  for (const age of [0, HOUR]) {
    const world = new World(age);
    await world.load();
    if (age) world.signOn('second', age);
    await world.load();
    await world.pass(4);
    assert.equal(world.visits.length, 1);
    await world.pass(12);
    assert.equal(world.visits.length, 2);
  }
});

test('one of two tabs leaves', async () => {
  const world = new World(0);
  await Promise.all([world.load(), world.load()]);
  assert.deepEqual(world.visits, ['first']);
});

test('a page does not leave after a logout, or if it cannot remember the visit', async () => {
  const world = Object.assign(new World(0), { isProviderUp: false });
  const page = await world.load();
  Object.assign(world, { isProviderUp: true, whilePreparing: () => page.stop() });
  await world.pass(30);
  assert.deepEqual([world.attempts, world.visits], [2, []]);

  const full = new World(0);
  full.shelf.setItem = () => assert.fail('the storage is full');
  await full.load();
  assert.deepEqual(full.visits, []);
});
