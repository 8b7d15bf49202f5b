/** Whatever is broken around the page, it works or says why not. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, request as forward } from 'node:http';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { go, join, logIn, request, say, settled, texts } from '../people.mjs';
import { address, arrive, browser, gone, meet } from '../stage.mjs';

const EN = { locale: 'en' };

/** Opens a browser that closes with the test. @param {object} context @param {Function} [script] runs before the page @param {object} [options] */
async function blank(context, script, options) {
  const page = await (await browser.newContext({ ...EN, ...options })).newPage();
  context.after(() => page.context().close());
  page.on('pageerror', (error) => assert.fail(error));
  if (script) await page.addInitScript(script);
  return page;
}

/** Shows the form for a new account, with which only an empty chat begins. @param {object} page @param {string} link */
async function showRegistration(page, link) {
  const isLogin = await page.getAttribute('[name=password]', 'autocomplete') === 'current-password';
  if (isLogin) await page.click(`.others :text("${link}")`);
}

/** @param {object} page @param {string} user */
async function submitNew(page, user) {
  await showRegistration(page, 'Create account');
  await page.fill('[name=user]', user);
  await page.fill('[name=password]', 'uma senha comprida');
  await page.click('[type=submit]');
}

/** Starts a proxy that serves the chat under `/a/` and `/b/`, and passes on no WebSockets. `edit` changes headers in both directions. */
async function proxy(context, edit = () => {}) {
  const server = createServer((near, response) => {
    if (!/^\/[ab]\//.test(near.url)) return response.writeHead(404).end();
    const headers = { ...near.headers, connection: 'close' };
    delete headers.upgrade;
    edit(headers);
    near.pipe(forward(address + near.url.slice(2), { method: near.method, headers }, (far) => {
      edit(far.headers);
      far.pipe(response.writeHead(far.statusCode, far.headers));
    }).on('error', () => response.destroy()));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  context.after(() => server.close());
  return `http://127.0.0.1:${server.address().port}`;
}

test('under a path, the page names a proxy that drops WebSockets, and keeps its storage to itself', async (context) => {
  const [page, origin] = [await blank(context), await proxy(context)];
  await page.goto(`${origin}/a/#/p/Penny`);
  await submitNew(page, 'Penny');
  await page.waitForSelector('.connection:has-text("WebSocket")');
  await page.fill('textarea', 'only for a');
  await inspect(page, 'no-websocket');
  await page.goto(`${origin}/b/`);
  const keys = await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('draft')));
  assert.deepEqual(keys, ['papo/a/:Penny:draft:@Penny']);
});

test('the page names a changed Host header, and a cookie that is not kept', async (context) => {
  const page = await blank(context);
  const faults = {
    'Host header': (headers) => headers.host && (headers.host = new URL(address).host),
    cookie: (headers) => delete headers['set-cookie'],
  };
  for (const [cause, edit] of Object.entries(faults)) {
    await page.goto(`${await proxy(context, edit)}/a/`);
    if (cause === 'Host header') await page.waitForSelector('.error:has-text("Host header")');
    await submitNew(page, 'Quentin');
    await page.waitForSelector(`.error:has-text("${cause}")`);
  }
});

test('a missing file, an old browser and a foreign answer leave no blank page', async (context) => {
  // The worker would have the files after the first of these visits.
  const page = await blank(context, () => location.search === '?old' && delete Array.prototype.findLast, { serviceWorkers: 'block' });
  await page.goto(`${address}/?old`);
  await page.waitForSelector('text=Papo needs Safari 16.4');
  const faults = [['session', 200, 'Something other than the chat'], ['assets/*.js', 403, 'could not be loaded'], ['assets/*.js', null, 'has not loaded yet']];
  for (const [file, status, words] of faults) {
    const tab = await page.context().newPage();
    // Without a status, the proxy never answers.
    await tab.route(`**/${file}`, (route) => status && route.fulfill({ status, contentType: 'text/html', body: '<p>Proxy</p>' }));
    await tab.goto(address, { waitUntil: 'commit' });
    await tab.waitForSelector(`text=${words}`);
    if (!status) await inspect(tab, 'not-loaded');
    await tab.close();
  }
});

test('without storage one can choose a language, register and talk', async (context) => {
  const page = await blank(context, () => {
    Object.defineProperty(window, 'localStorage', { value: null });
    Object.defineProperty(window, 'sessionStorage', { get: () => { throw new DOMException('blocked', 'SecurityError'); } });
  });
  await page.goto(address);
  await page.click('text=Português');
  await page.waitForSelector('papo-login :text("Criar conta")');
  await showRegistration(page, 'Criar conta');
  await logIn(page, 'Solange');
  await meet('sem memória', page);
  await page.fill('textarea', 'um rascunho');
  await go(page, '#/p/Solange');
  await join(page, 'sem memória');
  await page.click('.send');
  await settled(page, 'um rascunho');
});

test('an open tab takes over from a closed one, and unsent texts stay in sight', async (context) => {
  const one = await arrive(context, 'Trevor', EN);
  await meet('two tabs', one);
  const two = await one.context().newPage();
  await two.routeWebSocket('**/chat', (socket) => socket.connectToServer() && socket.onMessage(() => {}));
  await two.goto(`${address}/#/p/Trevor`);
  await go(one, '#/p/Trevor');
  await two.fill('textarea', 'a draft');
  await one.waitForFunction(() => document.querySelector('textarea')?.value === 'a draft');
  for (const text of ['first', 'second']) await say(two, text);
  await one.waitForSelector('article:has-text("second")');
  await two.close();
  await say(one, 'third');
  await settled(one, 'third');
  assert.deepEqual(await texts(one), ['first', 'second', 'third']);

  await go(one, '#/p/Nobody%20at%20all');
  await one.waitForSelector('h1[title="Nobody at all"]');
  await say(one, 'lost?');
  await join(one, 'two tabs');
  await one.waitForSelector('papo-unsent:has-text("1 message was not sent")');
  await one.fill('textarea', 'half a thought');
  await request(one, [{ service: 'archive', channel: 'two tabs' }]);
  await one.waitForSelector('.kept:has-text("half a thought")');
  await inspect(one, 'unsent');
  await one.click('papo-unsent a');
  await one.click('.failed [data-action=discard]');
  await go(one, '#/');
  await gone(one, 'papo-unsent a');
});
