/** The page's own files open from the device, and neither hold an upgrade back nor lock anybody out. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, request as forward } from 'node:http';
import { connect } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { eventually, go, open, say, settled } from '../people.mjs';
import { address, arrive, browser } from '../stage.mjs';

const HTML = { 'content-type': 'text/html' };

/**
 * Starts a proxy that serves the chat under a path. Playwright's routes cannot play it, because they miss the worker's requests.
 *
 * With a `release`, it serves a page with that version and a script of its own, which begins with `prelude`. `intercept` may answer a request
 * itself, and then returns something. Requests for the index wait for `held`. `sent` lists the paths whose content it has passed on.
 */
async function startProxy(context) {
  const index = await (await fetch(address)).text();
  const version = index.match(/papo-version" content="(\w+)/)[1];
  const scriptPath = index.match(/assets\/app-\w+\.js/)[0];
  const script = await (await fetch(`${address}/${scriptPath}`)).text();
  const proxy = { release: undefined, prelude: '', intercept: () => false, held: undefined, sent: [] };

  const server = createServer(async (near, response) => {
    const path = near.url.replace('/team/', '');
    if (proxy.intercept(path, response, near)) return;
    if (path === '') await proxy.held;
    const { release } = proxy;
    const ownScript = `// ${release}\n${proxy.prelude}\n${script}`;
    const ownPath = release && `assets/app-${createHash('sha256').update(ownScript).digest('hex').slice(0, 16)}.js`;
    if (path === ownPath) return response.writeHead(200, { 'content-type': 'text/javascript' }).end(ownScript);
    const headers = { ...near.headers, connection: 'close', 'accept-encoding': 'identity', ...(release && { 'if-none-match': '""' }) };
    near.pipe(forward(`${address}/${path}`, { method: near.method, headers }, async (far) => {
      let body = await buffer(far);
      if (far.statusCode === 200) proxy.sent.push(path);
      if (release && ['', 'version'].includes(path)) {
        body = `${body}`.replace(version, release).replace(scriptPath, ownPath);
        delete far.headers.etag;
        delete far.headers['content-length'];
      }
      response.writeHead(far.statusCode, far.headers).end(body);
    }).on('error', () => response.destroy()));
  });
  server.on('upgrade', ({ headers }, near) => {
    const { port, hostname } = new URL(address);
    const far = connect(port, hostname);
    far.write(`GET /chat HTTP/1.1\r\n${Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`);
    near.on('error', () => far.destroy()).pipe(far).on('error', () => near.destroy()).pipe(near);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  context.after(() => server.close());
  return Object.assign(proxy, { address: `http://127.0.0.1:${server.address().port}/team/` });
}

const cut = (_, response) => response.destroy();

/** Opens the page anew, which a reload or a change of the fragment would not do. @param {object} page @param {string} at */
async function revisit(page, at) {
  await page.goto('about:blank');
  await page.goto(at, { waitUntil: 'commit' });
}

/** Waits until the script of a version has replaced the splash. @param {object} page @param {string} [version] */
const runs = (page, version = '') => page.waitForSelector(`html:has(meta[name=papo-version]${version && `[content="${version}"]`}):not(:has(.splash))`);

/** Waits until the worker has the page, and the icon, which comes last. @param {object} page */
const kept = (page) => eventually(async () => {
  assert.ok(await page.evaluate(async () => !!(navigator.serviceWorker.controller && await caches.match('./') && await caches.match('icon.svg'))));
});

/** Opens the login form, and waits until the worker has the page. */
async function firstVisit(context, proxy) {
  const page = await open(browser, proxy.address);
  context.after(() => page.context().close());
  await kept(page);
  return page;
}

test('after one visit the page opens without a network, and an upgrade and a rollback reach it with its draft', async (context) => {
  const proxy = await startProxy(context);
  const page = await arrive(context, 'Kátia', {}, proxy.address);
  const version = await page.getAttribute('meta[name=papo-version]', 'content');
  await go(page, '#/p/Kátia');
  await say(page, 'de antes');
  await settled(page, 'de antes');
  await page.fill('textarea', 'um rascunho');
  await kept(page);
  assert.equal(proxy.sent.filter((path) => path === '' || path.startsWith('assets/')).length, 5, 'nothing is downloaded twice, and only one language');

  proxy.intercept = cut;
  await revisit(page, `${proxy.address}?from=home#/p/Kátia`);
  await runs(page, version);
  assert.match(await page.evaluate(() => fetch('icon.svg').then((icon) => icon.text())), /<svg/);
  await page.reload();
  await runs(page, version);

  proxy.intercept = () => false;
  for (const release of ['next', undefined]) {
    await page.goto('about:blank');
    // Activity's filters are inputs with a value, which must not count as a form that is being filled in.
    Object.assign(proxy, { release, held: page.waitForSelector('input[name=activity]', { state: 'attached' }) });
    await revisit(page, `${proxy.address}#/novidades`);
    await runs(page, release ?? version);
  }
  await go(page, '#/p/Kátia');
  await settled(page, 'de antes');
  assert.equal(await page.inputValue('textarea'), 'um rascunho');
});

test('the device keeps the languages that were used, and opens in one of them while a newly chosen one cannot be fetched', async (context) => {
  const proxy = await startProxy(context);
  const page = await firstVisit(context, proxy);
  const speaks = (language) => page.waitForSelector(`html[lang="${language}"]:not(:has(.splash))`);
  proxy.intercept = cut;
  await Promise.all([page.waitForEvent('load'), page.click('.languages [lang=de]')]);
  await speaks('pt-BR');

  proxy.intercept = () => false;
  await page.reload();
  await page.waitForSelector('html[lang=de] papo-login');
  await eventually(async () => {
    const files = await page.evaluate(async () => (await (await caches.open(`papo-page:${location.href}`)).keys()).map(({ url }) => url));
    assert.deepEqual(files.join().match(/texts-[a-z]+/g), ['texts-pt', 'texts-de']);
  });
  proxy.intercept = cut;
  await revisit(page, proxy.address);
  await speaks('de');
});

test('the login form keeps its version while gateways are mixed, and gets past one that does not run', async (context) => {
  const proxy = await startProxy(context);
  const page = await firstVisit(context, proxy);
  const version = await page.getAttribute('meta[name=papo-version]', 'content');
  proxy.release = 'mixed';
  proxy.intercept = (path, response) => path.startsWith('assets/') && response.writeHead(404).end();
  await page.reload();
  await runs(page, version);

  page.removeAllListeners('pageerror');
  Object.assign(proxy, { release: 'broken', prelude: 'throw new Error("broken");', intercept: () => false });
  await revisit(page, proxy.address);
  await page.waitForSelector('[data-cause=failed]');
  Object.assign(proxy, { release: 'mended', prelude: '' });
  await runs(page, 'mended');
});

test('neither a damaged cache nor the page from the device keeps somebody from logging in at a proxy', async (context) => {
  const proxy = await startProxy(context);
  const page = await firstVisit(context, proxy);
  await page.evaluate(async () => {
    const cache = await caches.open(`papo-page:${location.href}`);
    for (const request of await cache.keys()) await cache.put(request, new Response('garbage', await cache.match(request)));
  });
  await revisit(page, proxy.address);
  await runs(page);
  await eventually(async () => assert.match(await page.evaluate(async () => (await caches.match('./')).text()), /papo-version/));

  proxy.intercept = (path, response, { headers }) => {
    if (headers.cookie?.includes('proxy=in')) return false;
    if (path === '?ticket') return response.writeHead(302, { location: './', 'set-cookie': 'proxy=in' }).end();
    if (path === 'login') return response.writeHead(200, HTML).end('<a href="./?ticket">Enter</a>');
    return response.writeHead(302, { location: '/team/login' }).end();
  };
  await revisit(page, proxy.address);
  await page.click('a:text-is("Enter")');
  await page.waitForSelector('papo-login');
  proxy.intercept = cut;
  await revisit(page, proxy.address);
  await runs(page);
});
