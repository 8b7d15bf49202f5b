/** The parts of the page that come after its first screen. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pick } from '../attaching.mjs';
import { eventually, go, LANGUAGES, say, settled } from '../people.mjs';
import { act, address, arrive, arriveAsAdmin, gone, meet, message } from '../stage.mjs';
import { tour } from '../tour.mjs';

const t = LANGUAGES['pt-BR'];
const LATER = '**/assets/later-*.js';
const NO_WORKER = { serviceWorkers: 'block' };
/** A bar that the later parts bring. */
const arrived = (page) => page.waitForSelector('papo-modals', { state: 'attached' });

test('one reads and writes without them, and what needs them opens when they come', async (context) => {
  const page = await arrive(context, 'Tardia', NO_WORKER);
  await meet('sem pressa', page);
  await say(page, 'antes');
  await settled(page, 'antes');

  const held = [];
  await page.route(LATER, (route) => held.push(route));
  await page.reload({ waitUntil: 'commit' });
  await settled(page, 'antes');
  await say(page, 'durante');
  await settled(page, 'durante');
  await act(page, message('durante'), 'edit');
  await page.fill('.editor textarea', 'durante, corrigida');
  await page.keyboard.press('Enter');
  await page.waitForSelector(message('corrigida'));
  await go(page, '#/pessoas');
  await page.waitForSelector(`.content > :text-is("${t.loading}")`);
  await go(page, '#/c/sem%20pressa');
  await page.click('textarea');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('busca');
  assert.equal(await page.inputValue('textarea'), '', 'what is typed for the switcher is no message');
  await page.keyboard.press('Escape');
  await gone(page, 'dialog');
  await go(page, '#/pessoas');
  await page.keyboard.press('Control+/');

  await eventually(() => assert.equal(held.length, 1));
  await held[0].continue();
  await page.waitForSelector(`dialog :text-is("${t.help.title}")`);
  await page.waitForSelector('.content [data-user]', { state: 'attached' });
  assert.equal(await page.locator('dialog[open]').count(), 1, 'the switcher was given up');
});

test('a click says that they cannot be fetched, and the page tries again by itself', async (context) => {
  const page = await arrive(context, 'Teimosa', NO_WORKER);
  await meet('de novo', page);
  page.removeAllListeners('pageerror');
  await page.route(LATER, (route) => route.fulfill({ contentType: 'text/html', body: '<p>Proxy</p>' }));
  await page.reload();
  await page.click('h1 [name=details]');
  await page.waitForSelector(`.notice:has-text("${t.errors.offline}")`);
  await pick(page, { 'nota.txt': Buffer.from('uma nota') });

  await page.unroute(LATER);
  await arrived(page);
  await say(page, 'com anexo');
  await page.waitForSelector('article:not(.pending) .file:has-text("nota.txt")');
  await page.click('h1 [name=details]');
  await page.waitForSelector('dialog [data-tab=about]');
});

test('a page that stays open still opens each screen after an upgrade has taken its files away', async (context) => {
  const page = await arriveAsAdmin(context, 'Perene', NO_WORKER);
  await meet('sempre aberta', page);
  await page.reload();
  await arrived(page);
  const asked = [];
  await page.route('**/assets/*', (route) => asked.push(route.request().url()) && route.fulfill({ status: 404 }));
  await tour(page, async () => assert.deepEqual(asked, []));
});

test('after a first visit, each screen opens without a network', async (context) => {
  const page = await arriveAsAdmin(context, 'Remota');
  await meet('longe da rede', page);
  await say(page, 'guardada');
  await settled(page, 'guardada');
  await eventually(async () => assert.ok(await page.evaluate(async () => !!(navigator.serviceWorker.controller && await caches.match('./')))));
  // Playwright's offline mode need not stop the worker's own requests.
  assert.ok(await page.evaluate(async () => !!(await caches.match(document.querySelector('link[rel=papo-later]').href))));
  const debug = await page.context().newCDPSession(page);
  await debug.send('Network.clearBrowserCache');

  // The copy of the messages is saved a moment after they show.
  await eventually(async () => {
    await page.context().setOffline(false);
    await page.goto(`${address}/#/c/longe%20da%20rede`);
    await settled(page, 'guardada');
    await page.goto('about:blank');
    await page.context().setOffline(true);
    await page.goto(`${address}/#/c/longe%20da%20rede`);
    await page.waitForSelector('article:has-text("guardada")', { timeout: 5000 });
  });
  const seen = [];
  await tour(page, async (name) => seen.push(name));
  assert.ok(seen.includes('#/administracao/saude') && seen.includes('settings-security'), seen.join());
});
