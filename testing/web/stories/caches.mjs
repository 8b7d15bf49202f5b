/** The page's files are cached for good, and an upgrade still arrives: through a CDN, and while gateways of two releases answer. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, request as forward } from 'node:http';
import { connect } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { eventually, fetched, go, LANGUAGES, logIn, open, say, settled } from '../people.mjs';
import { address, arrive, browser } from '../stage.mjs';

/** As over plain HTTP. kept-page.mjs has the stories with the worker. */
const NO_WORKER = { serviceWorkers: 'block' };
const ASSET = /assets\/[\w.-]+/g;

/**
 * Starts a CDN that serves the chat under a path. It is worse than real ones: browsers may keep every file for hours, even the index and a
 * 404. Playwright's routes cannot play it, because they switch off the browser's cache.
 *
 * `isNext` decides for each path whether a gateway of the next release answers. That one has another version, and other names for its assets.
 * @param {object} context @returns {Promise<{address: string, requests: string[], isNext: (path: string) => boolean}>}
 */
async function startCdn(context) {
  const version = await (await fetch(`${address}/version`)).text();
  const cdn = { requests: [], isNext: () => false };
  const server = createServer((near, response) => {
    const path = near.url.replace('/team', '');
    cdn.requests.push(path);
    const isNext = cdn.isNext(path);
    const asked = isNext ? path.replace(/assets\/(next-)?/, (_, next) => (next ? 'assets/' : 'assets/gone-')) : path;
    const headers = { ...near.headers, connection: 'close', 'accept-encoding': 'identity', 'if-none-match': '""' };
    near.pipe(forward(address + asked, { method: near.method, headers }, async (far) => {
      let body = await buffer(far);
      if (isNext && ['/', '/version'].includes(path)) body = `${body}`.replace(version, 'next').replaceAll('assets/', 'assets/next-');
      if (/\/$|\.(js|css)$/.test(path)) far.headers['cache-control'] = 'max-age=14400';
      delete far.headers['content-length'];
      response.writeHead(far.statusCode, far.headers).end(body);
    }).on('error', () => response.destroy()));
  });
  server.on('upgrade', ({ headers }, near) => {
    cdn.requests.push('/chat');
    const { port, hostname } = new URL(address);
    const far = connect(port, hostname);
    far.write(`GET /chat HTTP/1.1\r\n${Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`);
    near.on('error', () => far.destroy()).pipe(far).on('error', () => near.destroy()).pipe(near);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  context.after(() => server.close());
  return Object.assign(cdn, { address: `http://127.0.0.1:${server.address().port}/team/` });
}

/** Lets a page's time pass quickly until a check holds. @param {object} page @param {() => any} check */
const hurry = (page, check) => eventually(async () => {
  await page.clock.fastForward(60_000);
  await check();
});

test('only addresses that name their content last, and only those who ask get gzip or Brotli', async () => {
  const get = (path, headers) => fetch(`${address}/${path}`, { headers });
  const assets = (await (await get('')).text()).match(ASSET);
  assert.equal(assets.length, 3 + Object.keys(LANGUAGES).length);
  for (const path of [...assets, '', 'worker.js', 'emoji.json']) {
    const [plain, gzip] = [await get(path, { 'accept-encoding': 'identity' }), await get(path, { 'accept-encoding': 'gzip' })];
    const known = await get(path, { 'if-none-match': gzip.headers.get('etag') });
    assert.deepEqual([plain.headers.get('content-encoding'), gzip.headers.get('content-encoding'), known.status], [null, 'gzip', 304], path);
    assert.ok(await plain.text() === await gzip.text(), path);
    const caching = assets.includes(path) ? 'public, max-age=31536000, immutable' : 'private, no-cache';
    for (const { headers } of [plain, gzip, known]) assert.deepEqual([headers.get('cache-control'), headers.get('vary')], [caching, 'accept-encoding'], path);
  }
  const [plain, brotli] = [await get(assets[0], { 'accept-encoding': 'identity' }), await get(assets[0], { 'accept-encoding': 'gzip, br' })];
  assert.ok(brotli.headers.get('content-encoding') === 'br' && await plain.text() === await brotli.text());
  const other = await get(assets[0].replace(/-\w+/, '-0123456789abcdef'));
  assert.deepEqual([other.status, other.headers.get('cache-control')], [404, 'no-store']);
});

test('without the worker, a later visit fetches no file, and an upgrade still reaches it through a CDN', async (context) => {
  const cdn = await startCdn(context);
  const page = await arrive(context, 'Cássia', NO_WORKER, cdn.address);
  await go(page, '#/p/Cássia');
  await say(page, 'de antes');
  await settled(page, 'de antes');
  await page.goto('about:blank');

  Object.assign(cdn, { requests: [], isNext: () => true });
  await page.clock.install();
  await page.goto(`${cdn.address}#/p/Cássia`);
  await fetched(page);
  await settled(page, 'de antes');
  assert.ok(await page.evaluate(() => !!window.earlySocket), 'the socket opens early under a path too');
  // The browser decides when it asks for the worker, the icons and the manifest.
  await eventually(() => assert.deepEqual(new Set(cdn.requests.filter((path) => !/version|worker|icon|manifest/.test(path))), new Set(['/chat', '/session'])));

  await hurry(page, async () => assert.equal(await page.getAttribute('meta[name=papo-version]', 'content'), 'next'));
  await settled(page, 'de antes');
  await eventually(() => assert.equal(new Set(cdn.requests.filter((path) => path.startsWith('/assets/next-'))).size, 4));
});

for (const [kind, isIndexNext] of [['js', true], ['css', true], ['js', false]]) {
  test(`the page recovers by itself when its ${kind} is asked of ${isIndexNext ? 'an older' : 'a newer'} gateway`, async (context) => {
    const cdn = await startCdn(context);
    cdn.isNext = (path) => path.endsWith(`.${kind}`) !== isIndexNext;
    const page = await open(browser, 'about:blank');
    context.after(() => page.context().close());
    await page.clock.install();
    // The upgrade has taken long already.
    await page.addInitScript(() => sessionStorage.setItem('papo-failed-loads', '50'));
    await page.goto(cdn.address);
    await page.waitForSelector('[data-cause=failed]');
    cdn.isNext = () => true;
    await hurry(page, async () => assert.ok(await page.isVisible('papo-login')));
    assert.equal(await page.$eval('papo-login', (form) => getComputedStyle(form).display), 'grid');
  });
}

test('the socket opens while the session is checked, and does not outlive a refused session', async (context) => {
  const page = await arrive(context, 'Cedo');
  await go(page, '#/p/Cedo');
  await page.addInitScript(() => {
    window.sockets = [];
    window.WebSocket = class extends WebSocket {
      number = window.sockets.push(this);
    };
  });
  /** Reloads, and holds back the session until a socket is open. @param {(route: object) => Promise<void>} answer @param {string} shown */
  const reload = async (answer, shown) => {
    await page.route('**/session', (route) => page.waitForFunction(() => window.sockets[0]?.readyState).then(() => answer(route)));
    // The chat may show from the device's copy before the answer.
    await Promise.all([page.waitForResponse('**/session'), page.reload()]);
    await page.waitForSelector(shown);
    await page.unroute('**/session');
  };
  await reload((route) => route.continue(), 'papo-chat');
  await say(page, 'sem espera');
  await settled(page, 'sem espera');
  assert.equal(await page.evaluate(() => window.sockets.length), 1);

  await reload((route) => route.fulfill({ status: 401, json: { reason: 'invalid_session', registration: 'open' } }), 'papo-login');
  await logIn(page, 'Cedo');
  await settled(page, 'sem espera');
  assert.equal(await page.evaluate(() => window.sockets.length), 2);
});
