/** The page's service worker, in a stand-in for the browser. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { runWorker } from './worker-script.mjs';

const PAGE = new URL('../../crates/web-app/page/', import.meta.url);
const ROOT = 'https://chat.example/';

/** A gateway at which `user` is logged in. Its first connections break, and then its first writes fail. */
class Chat {
  writes = [];
  open = 0;

  constructor({ user = 'ana', broken = 0, failed = 0 } = {}) {
    Object.assign(this, { user, broken, failed });
  }

  connect(address) {
    const socket = {
      send: (text) => queueMicrotask(() => socket.onmessage({ data: JSON.stringify(this.#answer(JSON.parse(text))) })),
      close: () => (this.open -= 1),
    };
    Object.assign(this, { address, open: this.open + 1 });
    queueMicrotask(() => (this.broken-- > 0 ? socket.onclose() : socket.onopen()));
    return socket;
  }

  #answer({ request_id, ...request }) {
    if (request.service === 'resume') return { event: 'login', user: this.user };
    if (request.service === 'push') return { event: 'push', request_id, key: 'present' };
    if (this.failed-- > 0) return { event: 'answer', request_id, outcome: 'failed' };
    this.writes.push(request);
    return { event: 'answer', request_id, outcome: 'stored' };
  }
}

/** What outlives a worker. Like a real browser, it replaces a notification silently unless it knows `renotify`. */
class Browser {
  shown = [];
  rings = [];
  /** The number of calls of `showNotification`. */
  shows = 0;
  windows = [];
  opened = [];
  chat = new Chat();
  permission = 'granted';
  subscriber = { user: 'ana', language: 'pt-BR', unreadable: 'Há uma mensagem nova.' };
  /** The key for which it has a subscription. */
  key;
  #stored = new Map();
  #pushManager = {
    getSubscription: async () => ({ unsubscribe: async () => (this.key = undefined) }),
    subscribe: async ({ applicationServerKey }) => {
      if ((this.key ??= applicationServerKey) !== applicationServerKey) throw new DOMException('another key', 'InvalidStateError');
      return { toJSON: () => ({ endpoint: 'new', keys: { p256dh: 'public', auth: 'secret' } }) };
    },
  };

  constructor({ hasRenotify = true, hasStorage = true } = {}) {
    Object.assign(this, { hasRenotify, hasStorage });
  }

  get bodies() {
    return this.shown.map(({ body }) => body);
  }

  addWindow(url, focused = false) {
    const window = { url, focused, messages: [], postMessage: (data) => window.messages.push(data), focus: async () => Object.assign(window, { focused: true }) };
    this.windows.push(window);
    return window;
  }

  /** Starts the worker of a chat. Returns a function that dispatches an event, and waits until it is handled. */
  start(scope = ROOT) {
    const listeners = {};
    const registration = {
      scope,
      pushManager: this.#pushManager,
      getNotifications: async () => this.shown.filter((notification) => notification.scope === scope),
      showNotification: async (title, options) => this.#show({ scope, title, ...structuredClone(options) }),
    };
    const clients = { matchAll: async () => this.windows, openWindow: async (url) => this.opened.push(url) };
    const open = async (name) => {
      if (!this.hasStorage) throw new Error('storage is blocked');
      return {
        match: async () => this.#stored.get(name)?.clone(),
        put: async (_, response) => this.#stored.set(name, response),
      };
    };
    const match = async () => this.subscriber && { json: async () => this.subscriber };
    runWorker({
      location: new URL('worker.js', scope),
      self: { registration, clients, addEventListener: (name, listener) => (listeners[name] = listener) },
      Notification: { permission: this.permission, prototype: this.hasRenotify ? { renotify: false } : {} },
      WebSocket: new Proxy(class {}, { construct: (_, [address]) => this.chat.connect(address) }),
      setTimeout: setImmediate, crypto: { randomUUID },
      caches: { open, match }, console: { warn() {} }, Response, URL,
    });
    return (name, event) => new Promise((resolve) => listeners[name]({ ...event, waitUntil: resolve }));
  }

  #show(notification) {
    const replaced = this.shown.find(({ tag }) => tag === notification.tag);
    if (!notification.silent && (!replaced || (this.hasRenotify && notification.renotify))) this.rings.push(notification.body);
    notification.close = () => (this.shown = this.shown.filter((other) => other !== notification));
    this.shown = [...this.shown.filter((other) => other !== replaced), notification];
    this.shows += 1;
  }
}

const content = (index, route = '#/p/Bia') => ({ title: 'Bia', body: `message ${index}`, tag: route, data: { route, index, user: 'ana' } });
const raw = (text) => ({ data: { json: () => JSON.parse(text) } });
const push = (...what) => raw(JSON.stringify({ web_push: 8030, notification: content(...what) }));
const fromPage = (index) => ({ data: { title: 'Bia', options: content(index) } });

for (const hasRenotify of [true, false]) {
  test(`each new message rings, and replaces the last of its conversation (renotify: ${hasRenotify})`, async () => {
    const browser = new Browser({ hasRenotify });
    const dispatch = browser.start();
    for (const event of [push(1), push(2), push(3, '#/c/geral')]) await dispatch('push', event);
    assert.deepEqual(browser.rings, ['message 1', 'message 2', 'message 3']);
    assert.deepEqual(browser.bodies, ['message 2', 'message 3']);
  });

  test(`a repeated or late push is shown silently, and hides nothing newer (renotify: ${hasRenotify})`, async () => {
    const browser = new Browser({ hasRenotify });
    await browser.start()('message', fromPage(5));
    browser.shown[0].close();
    // The browser has stopped the worker meanwhile.
    const dispatch = browser.start();
    await dispatch('push', push(5));
    await dispatch('push', push(4));
    assert.deepEqual([browser.rings, browser.bodies, browser.shows], [['message 5'], ['message 5'], 3]);
  });
}

test('a test and each request to sign in ring, also at a focused page, and a press leaves that page where it is', async () => {
  const browser = new Browser();
  const dispatch = browser.start();
  const page = browser.addWindow(`${ROOT}#/c/geral`, true);
  for (const [index, kind] of [[9, 'test'], [5, 'sign_in'], [6, 'sign_in']]) {
    const notification = { title: 'Papo', body: `${kind} ${index}`, data: { route: '#/', index, user: 'ana', [kind]: true } };
    await dispatch('push', raw(JSON.stringify({ notification })));
  }
  assert.deepEqual([browser.rings, browser.bodies], [['test 9', 'sign_in 5', 'sign_in 6'], ['sign_in 6']]);
  const [notification] = browser.shown;
  await dispatch('notificationclick', { notification });
  assert.deepEqual([page.messages, browser.opened], [[], []]);
  browser.windows = [];
  await dispatch('notificationclick', { notification });
  assert.deepEqual(browser.opened, [`${ROOT}#/`]);
});

test('two tabs and a push that report one message ring once, also without storage', async () => {
  for (const hasStorage of [true, false]) {
    const browser = new Browser({ hasStorage });
    const dispatch = browser.start();
    await Promise.all([dispatch('message', fromPage(1)), dispatch('message', fromPage(1)), dispatch('push', push(1))]);
    assert.deepEqual([browser.rings, browser.shows], [['message 1'], 2]);
  }
});

test('a focused page of this chat holds back what other tabs report, but no push', async () => {
  const browser = new Browser();
  const dispatch = browser.start();
  browser.addWindow(`${ROOT}team/#/c/geral`, true);
  await dispatch('message', fromPage(1));
  browser.addWindow(`${ROOT}#/c/geral`, true);
  await dispatch('message', fromPage(2));
  assert.deepEqual(browser.rings, ['message 1']);
  await dispatch('push', push(2));
  assert.deepEqual(browser.rings, ['message 1', 'message 2']);
});

test('what a page has rung for, or reports as part of a burst, is shown silently', async () => {
  const browser = new Browser();
  const dispatch = browser.start();
  await dispatch('message', { data: { rung: content(1).data } });
  await dispatch('push', push(1));
  await dispatch('message', { data: { title: 'Bia', options: { ...content(2, '#/c/geral'), silent: true } } });
  assert.deepEqual([browser.rings, browser.bodies], [[], ['message 1', 'message 2']]);
});

test('a focused page that nobody is at holds back nothing', async () => {
  const browser = new Browser();
  browser.addWindow(ROOT, true);
  await browser.start()('message', { data: { ...fromPage(1).data, isDeserted: true } });
  assert.deepEqual(browser.rings, ['message 1']);
});

test('a push that the browser has parsed is shown like any other', async () => {
  const browser = new Browser();
  await browser.start()('push', { data: null, notification: { ...content(1), navigate: `${ROOT}#/p/Bia` } });
  assert.deepEqual([browser.rings, browser.shown[0].navigate], [['message 1'], `${ROOT}#/p/Bia`]);
});

test('a damaged push still shows a notification, which leads nowhere but to the chat', async () => {
  const browser = new Browser();
  const dispatch = browser.start();
  const whole = JSON.stringify({ notification: content(1) });
  const damaged = [...whole].map((_, n) => whole.slice(0, n) + whole.slice(n + 1));
  const odd = ['', 'null', '[]', '{"notification":7}', JSON.stringify({ notification: content(2, '//elsewhere.example/') })];
  for (const event of [{ data: null }, ...[...odd, ...damaged].map(raw)]) {
    const { shows } = browser;
    await dispatch('push', event);
    assert.equal(browser.shows, shows + 1);
    await dispatch('notificationclick', { notification: browser.shown.at(-1) });
    assert.ok(browser.opened.at(-1).startsWith(`${ROOT}#/`), browser.opened.at(-1));
  }
  assert.equal(browser.rings[0], 'Há uma mensagem nova.');
});

test('two chats on one origin keep their notifications apart, and a click leads to the right one', async () => {
  const browser = new Browser();
  const [root, team] = [browser.start(), browser.start(`${ROOT}team/`)];
  for (const dispatch of [root, team]) await dispatch('push', push(1, '#/c/geral/t/12'));
  assert.equal(browser.rings.length, 2);
  const [ofRoot, ofTeam] = browser.shown;

  const others = [browser.addWindow(`${ROOT}team/icon.svg`), browser.addWindow(`${ROOT}teams/`)];
  const page = browser.addWindow(`${ROOT}?from=mail#/p/Bia`);
  await team('notificationclick', { notification: ofTeam });
  await root('notificationclick', { notification: ofRoot });
  assert.deepEqual(browser.opened, [`${ROOT}team/#/c/geral/t/12`]);
  assert.deepEqual([page.focused, page.messages, others.flatMap(({ messages }) => messages), browser.shown], [true, ['#/c/geral/t/12'], [], []]);
});

test('a page of release 2ec15c8 still notifies', async () => {
  const browser = new Browser();
  const dispatch = browser.start();
  await dispatch('message', { data: { title: 'Bia', options: { body: 'oi', tag: '#/p/Bia', data: '#/p/Bia' } } });
  await dispatch('notificationclick', { notification: browser.shown[0] });
  assert.deepEqual([browser.rings, browser.opened], [['oi'], [`${ROOT}#/p/Bia`]]);
});

test('a reminder rings once, also beside a focused page, and opens its message', async () => {
  const browser = new Browser();
  const [dispatch, page] = [browser.start(), browser.addWindow(ROOT, true)];
  const reminder = { title: '⏰ Bia', body: 'later', data: { route: '#/m/a-b', index: 9, user: 'ana', reminder: 1 } };
  await dispatch('push', push(1));
  await dispatch('message', { data: { title: reminder.title, options: reminder } });
  assert.deepEqual(browser.bodies, ['message 1', 'later']);
  await dispatch('push', raw(JSON.stringify({ notification: reminder })));
  assert.deepEqual([browser.rings, browser.shown[1].data], [['message 1', 'later'], reminder.data]);
  await dispatch('notificationclick', { notification: browser.shown[1] });
  assert.deepEqual(page.messages, ['#/m/a-b']);
});

test('a subscription that the browser has ended or replaced is renewed, also after failures', async () => {
  const page = `${ROOT}team/`;
  const subscribe = { service: 'subscribe', endpoint: 'new', p256dh: 'public', auth: 'secret', language: 'pt-BR', page };
  for (const [state, event, more] of [
    [{ key: 'present' }, { oldSubscription: { endpoint: 'old' } }, [{ service: 'unsubscribe', endpoint: 'old' }]],
    [{ key: 'earlier' }, { oldSubscription: { endpoint: 'new' } }, []],
    [{ chat: new Chat({ broken: 1, failed: 1 }) }, {}, []],
  ]) {
    const browser = Object.assign(new Browser(), state);
    await browser.start(page)('pushsubscriptionchange', event);
    const { address, writes, open } = browser.chat;
    assert.deepEqual([address, writes, open, browser.key], ['wss://chat.example/team/chat', [subscribe, ...more], 0, 'present']);
  }
});

test('nothing is renewed without a subscriber or the permission, or for another user', async () => {
  for (const state of [{ subscriber: undefined }, { permission: 'denied' }, { chat: new Chat({ user: 'bia' }) }]) {
    const browser = Object.assign(new Browser(), state);
    await browser.start()('pushsubscriptionchange', {});
    assert.deepEqual([browser.chat.writes, browser.key], [[], undefined]);
  }
});

test('the manifest stays within its path, and has the icons that installing needs', () => {
  const { id, start_url, scope, icons } = JSON.parse(readFileSync(new URL('manifest.webmanifest', PAGE), 'utf8'));
  const base = `${ROOT}team/`;
  // An id is resolved against the origin, so two chats would be one app.
  assert.deepEqual([id, new URL(start_url, base).href, new URL(scope, base).href], [undefined, base, base]);
  const pictures = icons.filter(({ type }) => type === 'image/png');
  for (const { src, sizes } of pictures) {
    const png = readFileSync(new URL(src, PAGE));
    assert.equal(`${png.readUInt32BE(16)}x${png.readUInt32BE(20)}`, sizes);
  }
  assert.deepEqual([...new Set(pictures.map(({ sizes }) => sizes))], ['192x192', '512x512']);
});
