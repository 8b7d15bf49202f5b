/** How the service worker keeps the page on the device, in a stand-in for the browser. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { runWorker } from './worker-script.mjs';

const SCOPE = 'https://chat.example/team/';
const never = () => new Promise(() => {});
const typed = (body, type, status = 200, headers = {}) => new Response(body, { status, headers: { 'content-type': type, ...headers } });
const sha256 = (content) => createHash('sha256').update(content).digest();
const assetOf = (version, kind) => `assets/a-${sha256(version + kind).toString('hex').slice(0, 16)}.${kind}`;
const indexOf = (version) =>
  `<meta name="papo-version" content="${version}"><link href="${assetOf(version, 'css')}"><link href="${assetOf(version, 'js')}"></html>`;

/** A gateway with one version of the page. Each asset holds that version and its kind. */
const gateway = (version) => (path) => {
  if (path === '') return typed(indexOf(version), 'text/html', 200, { 'content-security-policy': version, 'x-user': 'ana' });
  if (path === assetOf(version, 'js')) return typed(`${version}js`, 'text/javascript');
  if (path === assetOf(version, 'css')) return typed(`${version}css`, 'text/css');
  if (path === 'emoji.json') return typed('[]', 'application/json');
  return typed('', 'text/plain', 404);
};
/** Another answer for the script. */
const withScript = (version, answer) => (path) => (path.endsWith('.js') ? answer() : gateway(version)(path));
const offline = () => Promise.reject(new TypeError('offline'));

class Browser {
  network = gateway('one');
  /** By address. */
  entries = new Map();
  /** Runs before each use of the cache, with the method's name. */
  fault = () => {};
  #listeners = {};
  #timers = new Set();

  constructor() {
    const faulty = (methods) => new Proxy(methods, {
      get: (_, name) => methods[name] && (async (...values) => {
        await this.fault(name);
        return methods[name](...values);
      }),
    });
    const cache = faulty({
      put: async (url, response) => this.entries.set(url, { body: await response.text(), headers: response.headers }),
      keys: () => [...this.entries.keys()].map((url) => ({ url })),
      delete: ({ url }) => this.entries.delete(url),
    });
    const match = (url) => (this.entries.has(url) ? new Response(this.entries.get(url).body, this.entries.get(url)) : undefined);
    runWorker({
      self: { registration: { scope: SCOPE }, skipWaiting() {}, addEventListener: (name, listener) => (this.#listeners[name] = listener) },
      location: new URL('worker.js', SCOPE),
      caches: faulty({ open: () => cache, match, delete: () => this.entries.clear() }),
      fetch: async (request) => this.network((request.url ?? request).slice(SCOPE.length).replace(/\?.*/, '')),
      setTimeout: (run) => this.#timers.add(run),
      // The real one answers from another thread, which the timers could overtake.
      crypto: { subtle: { digest: async (_, body) => new Uint8Array(sha256(new Uint8Array(body))).buffer } },
      console: { warn() {} }, AbortSignal, Headers, Response, TextDecoder, TextEncoder, URL,
    });
  }

  static async afterVisit() {
    const browser = new Browser();
    await browser.install();
    return browser;
  }

  install() {
    return new Promise((waitUntil) => this.#listeners.install({ waitUntil }));
  }

  /** The worker's answer; undefined if it leaves the request to the browser. */
  request(path, options) {
    let answer;
    const request = { url: SCOPE + path, method: 'GET', mode: 'navigate', cache: 'default', ...options };
    this.#listeners.fetch({ request, resultingClientId: 'tab', respondWith: (response) => (answer = response), waitUntil() {} });
    return answer;
  }

  async open(path = '', options = {}) {
    return (await this.request(path, options)).text();
  }

  reload() {
    return this.open('', { cache: 'no-cache' });
  }

  refresh() {
    return new Promise((postMessage) => this.#listeners.message({ data: 'refresh', source: { id: 'tab' }, ports: [{ postMessage }], waitUntil() {} }));
  }

  /** Lets the worker's timers run out, one after another, until a check holds. */
  async hurry(isDone) {
    while (!isDone()) {
      await settle();
      const [oldest] = this.#timers;
      this.#timers.delete(oldest);
      oldest?.();
    }
  }

  /** Lets time pass until a promise is settled. */
  async outwait(promise) {
    let isDone = false;
    const [result] = await Promise.all([promise.finally(() => (isDone = true)), this.hurry(() => isDone)]);
    return result;
  }
}

test('the page opens from the device at its own address, and everything else is left to the browser', async () => {
  const browser = await Browser.afterVisit();
  browser.network = never;
  for (const path of ['', '?a=1#/c/geral', 'index.html']) assert.equal(await browser.open(path), indexOf('one'));
  assert.equal(await browser.open(assetOf('one', 'js'), { mode: 'cors' }), 'onejs');
  const { headers } = await browser.request('');
  assert.deepEqual([headers.get('content-security-policy'), headers.get('x-user')], ['one', null]);
  for (const path of ['session', 'version', 'api/v1/files/1', 'sso/callback?code=1', 'metrics', 'other/', 'other/icon.svg']) {
    for (const mode of ['navigate', 'cors']) assert.equal(browser.request(path, { mode }), undefined, path);
  }
  assert.equal(browser.request('', { method: 'POST' }), undefined);
});

test('another version replaces the kept one, whether newer or older, and the assets of two are kept', async () => {
  const browser = await Browser.afterVisit();
  for (const version of ['two', 'three', 'one']) {
    browser.network = gateway(version);
    assert.equal((await browser.refresh()).version, version);
    assert.equal(await browser.open(), indexOf(version));
    assert.equal([...browser.entries.keys()].filter((url) => url.includes('assets/')).length, 4);
  }
});

test('a version whose script is missing replaces nothing, not even at a reload', async () => {
  for (const answer of [() => typed('', 'text/plain', 404), () => typed('<p>Portal</p>', 'text/html'), offline]) {
    const browser = await Browser.afterVisit();
    browser.network = withScript('two', answer);
    assert.equal((await browser.refresh()).version, undefined);
    assert.deepEqual([await browser.open(), await browser.reload()], [indexOf('one'), indexOf('one')]);
  }
});

test('a script that is not what its name says is never kept, and the network goes first', async () => {
  const browser = await Browser.afterVisit();
  browser.network = withScript('two', () => typed('tw', 'text/javascript'));
  await browser.refresh();
  assert.equal(await browser.open(), indexOf('two'));
  browser.network = offline;
  assert.equal(await browser.open(), indexOf('one'));
});

test('a version that does not run is replaced without its help', async () => {
  const browser = await Browser.afterVisit();
  browser.network = gateway('two');
  assert.equal(await browser.open(), indexOf('one'));
  await browser.hurry(() => browser.entries.get(SCOPE).body === indexOf('two'));
});

test('a reload gets the served version, unless the network fails or is silent', async () => {
  const browser = await Browser.afterVisit();
  browser.network = gateway('two');
  assert.equal(await browser.reload(), indexOf('two'));
  for (const network of [offline, never, () => typed('<p>Bad gateway</p>', 'text/html', 502)]) {
    browser.network = network;
    assert.equal(await browser.outwait(browser.reload()), indexOf('two'));
  }
});

test('the login of a proxy is reached, and never kept', async () => {
  for (const status of [200, 302, 401, 403, 511]) {
    const browser = await Browser.afterVisit();
    browser.network = () => typed('Log in', 'text/html', status);
    await browser.open();
    assert.deepEqual({ ...await browser.refresh() }, { version: 'foreign', isFromDevice: true });
    assert.equal(browser.request('', { cache: 'no-cache' }), undefined);
    assert.equal(await browser.open('?code=1'), 'Log in');
    browser.network = offline;
    assert.equal(await browser.open(), indexOf('one'));

    browser.network = gateway('one');
    await browser.refresh();
    browser.network = never;
    assert.equal(await browser.open(), indexOf('one'));
  }
});

test('a damaged entry is never served, and is mended', async () => {
  const damages = [() => undefined, ({ body, headers }) => ({ body: `${body} `, headers }), () => ({ body: 'garbage' })];
  for (const path of ['', assetOf('one', 'js'), assetOf('one', 'css')]) {
    for (const damage of damages) {
      const browser = await Browser.afterVisit();
      const damaged = damage(browser.entries.get(SCOPE + path));
      if (damaged) browser.entries.set(SCOPE + path, damaged);
      else browser.entries.delete(SCOPE + path);
      browser.network = () => typed('from the network', 'text/html');
      if (path) await browser.open();
      const open = () => browser.open(path, { mode: path ? 'no-cors' : 'navigate' });
      assert.equal(await open(), 'from the network');
      browser.network = gateway('one');
      await browser.refresh();
      browser.network = offline;
      assert.equal(await open(), await gateway('one')(path).text());
    }
  }
});

test('with a cache that throws or hangs, the worker installs and the page comes from the network', async () => {
  for (const fault of [() => assert.fail('forbidden'), never]) {
    const browser = Object.assign(new Browser(), { fault });
    await browser.outwait(browser.install());
    assert.equal(await browser.outwait(browser.open()), indexOf('one'));
    assert.equal(await browser.outwait(browser.open(assetOf('one', 'js'), { mode: 'cors' })), 'onejs');
  }
});

test('a full cache does not hold an upgrade back', async () => {
  const browser = await Browser.afterVisit();
  browser.fault = (method) => assert.notEqual(method, 'put');
  browser.network = gateway('two');
  assert.equal((await browser.refresh()).version, 'two');
  assert.equal(await browser.open(), indexOf('two'));
});

test('a cache that drops its entries without an error is made anew', async () => {
  const browser = new Browser();
  let isDropping = true;
  browser.fault = (method) => {
    if (method === 'delete') isDropping = false;
    if (isDropping) browser.entries.clear();
  };
  await browser.install();
  await browser.refresh();
  browser.network = offline;
  assert.equal(await browser.open(), indexOf('one'));
});
