/** How the page keeps its push subscription, against stand-ins for the browser and the chat. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { Device } from '../../crates/web-app/page/logic/device.js';
import { Drawer } from '../../crates/web-app/page/logic/drawer.js';
import { Clock, Shelf } from './stand-ins.mjs';

const DAY = 24 * 3600_000;
const keyOf = (byte) => Buffer.alloc(65, byte).toString('base64url');
console.warn = () => {};

/** A browser and a chat, which outlive the pages that `load` opens. */
class World {
  clock = new Clock();
  memory = new Drawer('device', new Shelf());
  permission = 'granted';
  answer = 'granted';
  subscription = null;
  key = keyOf(0xfb);
  refusal;
  /** The chat's subscriptions, by endpoint. */
  stored = new Map();
  writes = 0;
  host = 'push.example';
  /** For whom the worker would renew the subscription. */
  subscriber;
  /** The id of the session, if it is one of single sign-on. */
  session;
  #made = 0;

  pushManager = {
    getSubscription: async () => this.subscription,
    subscribe: async ({ applicationServerKey }) => {
      const endpoint = `https://${this.host}/${++this.#made}`;
      return (this.subscription = {
        endpoint,
        options: { applicationServerKey: applicationServerKey.buffer },
        toJSON: () => ({ endpoint, keys: { p256dh: 'public', auth: 'secret' } }),
        unsubscribe: async () => (this.subscription = null),
      });
    },
  };

  /** Each stored subscription as its number, user and language. */
  get summary() {
    return [...this.stored.values()].map(({ endpoint, user, language }) => `${endpoint.at(-1)} ${user} ${language}`);
  }

  async load({ user = 'ana', ...browser } = {}) {
    const connection = { ask: (service, keys) => this.ask(user, service, keys) };
    const client = { user, connection, changed() {} };
    const device = new Device(client, {
      permission: () => this.permission,
      requestPermission: async () => (this.permission = this.answer),
      registration: async () => this,
      setSubscriber: async (subscriber) => (this.subscriber = subscriber),
      signOn: async () => this.session,
      language: 'en',
      page: 'https://chat.example/team/',
      ...browser,
    }, this.memory);
    device.sync();
    await settle();
    return device;
  }

  async ask(user, service, keys) {
    const known = this.stored.get(keys.endpoint);
    if (service === 'push') return { key: this.key, subscribed: known?.user === user && known.session === this.session && Date.now() - known.at < DAY };
    if (this.refusal) throw Object.assign(new Error(), { reason: this.refusal });
    this.writes += 1;
    if (service === 'subscribe') this.stored.set(keys.endpoint, { ...keys, user, at: Date.now(), ...(this.session && { session: this.session }) });
    else if (known?.user === user) this.stored.delete(keys.endpoint);
  }
}

test('turning on asks for permission and subscribes; later visits write nothing for a day', async () => {
  const world = Object.assign(new World(), { permission: 'default' });
  const device = await world.load();
  assert.deepEqual([device.state, device.isOn, world.subscription], ['unasked', false, null]);
  await device.turnOn();
  assert.deepEqual([...world.stored.values()], [{
    endpoint: 'https://push.example/1', p256dh: 'public', auth: 'secret', language: 'en', page: 'https://chat.example/team/', user: 'ana', at: Date.now(),
  }]);
  assert.deepEqual([(await world.load()).state, world.writes], ['subscribed', 1]);
  world.clock.tick(DAY);
  await world.load();
  assert.deepEqual([world.summary, world.writes], [['1 ana en'], 2]);
});

test('the subscription follows the language, the key and the user', async () => {
  const world = new World();
  await world.load();
  await world.load({ language: 'pt-BR' });
  assert.deepEqual(world.summary, ['1 ana pt-BR']);
  world.key = keyOf(7);
  await world.load();
  assert.deepEqual([world.summary, new Uint8Array(world.subscription.options.applicationServerKey)[0]], [['2 ana en'], 7]);
  world.clock.tick(DAY);
  await world.load({ user: 'bia' });
  assert.equal(world.stored.get(world.subscription.endpoint).user, 'bia');
  assert.notEqual(world.subscription.endpoint, 'https://push.example/2', 'what waits there for ana must not reach bia');
});

test('a new session of single sign-on takes over the subscription, also one that release 2339d91 has stored', async () => {
  const world = new World();
  await world.load();
  for (const session of ['first', 'second']) {
    world.session = session;
    await world.load();
    assert.deepEqual([world.summary, world.stored.get(world.subscription.endpoint).session], [['1 ana en'], session]);
  }
  world.stored.clear();
  await world.load();
  assert.deepEqual(world.summary, ['2 ana en']);
});

test('an endpoint that the servidor has dropped is replaced', async () => {
  const world = new World();
  await world.load();
  world.stored.clear();
  await world.load();
  assert.deepEqual(world.summary, ['2 ana en']);
});

test('a device that is turned off stays off, and taking the permission back unsubscribes', async () => {
  const world = new World();
  await (await world.load()).turnOff();
  const device = await world.load();
  assert.deepEqual([device.state, device.isOn, world.summary, world.subscription], ['off', false, [], null]);
  await device.turnOn();
  assert.deepEqual(world.summary, ['2 ana en']);
  Object.assign(world, { permission: 'denied', subscription: null });
  await device.sync();
  assert.deepEqual([device.state, world.summary], ['blocked', []]);
});

test('turning off works without a connection, and without storage', async () => {
  const world = Object.assign(new World(), { memory: new Drawer('device', {}) });
  const device = await world.load();
  world.ask = () => new Promise(() => {});
  device.sync();
  await device.turnOff();
  assert.deepEqual([device.state, world.subscription], ['off', null]);
});

test('each cause has its own state, and an open page notifies wherever it can', async () => {
  const failing = { getSubscription: async () => null, subscribe: () => Promise.reject(new Error('push service error')) };
  for (const [state, isOn, changes, browser] of [
    ['insecure', false, {}, { obstacle: 'insecure', registration: async () => undefined }],
    ['blocked', false, { permission: 'default', answer: 'denied' }],
    ['unanswered', false, { permission: 'default', answer: 'default' }],
    ['no_worker', true, {}, { registration: async () => undefined }],
    ['no_push_service', true, { pushManager: undefined }],
    ['subscription_failed', true, { pushManager: failing }],
    ['push_off', true, { key: undefined }],
    ['bad_endpoint', true, { refusal: 'bad_endpoint' }],
    ['not_stored', true, { refusal: 'not_ordered' }],
  ]) {
    const world = Object.assign(new World(), changes);
    const device = await world.load(browser);
    await device.turnOn();
    assert.deepEqual([device.state, device.isOn, world.summary], [state, isOn, []]);
  }
});

test('a push service that never answers is reported, and tried again', async () => {
  const world = new World();
  const { subscribe } = world.pushManager;
  world.pushManager.subscribe = () => new Promise(() => {});
  const device = await world.load();
  assert.equal(device.state, 'checking');
  world.clock.tick(30_000);
  await settle();
  assert.equal(device.state, 'subscription_failed');
  world.pushManager.subscribe = subscribe;
  world.clock.tick(60_000);
  await settle();
  assert.deepEqual([device.state, world.summary], ['subscribed', ['1 ana en']]);
});

test('an endpoint that leads nowhere is not stored, and is replaced once the browser has a real one', async () => {
  const world = Object.assign(new World(), { host: 'permanently-removed.invalid' });
  assert.deepEqual([(await world.load()).state, world.summary], ['no_push_service', []]);
  world.host = 'push.example';
  assert.deepEqual([(await world.load()).state, world.summary], ['subscribed', ['2 ana en']]);
});

test('the worker may renew the subscription only while it is on, and what it has renewed passes to no other user', async () => {
  const world = new World();
  await world.load();
  assert.deepEqual(world.subscriber, { user: 'ana', language: 'en' });
  const renewed = await world.pushManager.subscribe({ applicationServerKey: new Uint8Array(world.subscription.options.applicationServerKey) });
  const device = await world.load({ user: 'bia' });
  assert.notEqual(world.subscription, renewed);
  assert.equal(world.subscriber.user, 'bia');
  await device.turnOff();
  assert.equal(world.subscriber, undefined);
});
