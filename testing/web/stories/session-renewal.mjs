/** The end of a session of single sign-on, with a real provider and a push service. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { after, before, describe, test } from 'node:test';
import * as chat from '../chat.mjs';
import { inspectInBothSizes } from '../inspect.mjs';
import { eventually, go, LANGUAGES, open, request, say, settled, texts } from '../people.mjs';
import { CLIENT, startProvider } from '../provider.mjs';
import { PushService, Tray } from '../pushes.mjs';
import { arrive, arriveAsAdmin, ask, browser, gone, informed, logOut, LONG, openSettings } from '../stage.mjs';

const t = LANGUAGES.en;
const OPTIONS = { locale: 'en', ignoreHTTPSErrors: true };
const LINK = 'a:text-is("Log in with Acme")';
const EXPIRED = `papo-connection-status:has-text("${t.sso.expired}")`;
const SIGN_IN = 'Sign in to read a new message.';
/** A page must load and subscribe in this time. If it does not, it gets another session. */
const BRIEF = '12s';

const NAMES = ['oncall', 'early', 'lost', 'owner', 'other', 'stranger', 'recovered', 'deleted', 'tired'];
const accounts = Object.fromEntries(NAMES.map((name) => [name, { token: { preferred_username: `${name}.renewal` } }]));

let provider, port, address, gateway;

async function stopGateway() {
  if (gateway?.kill('SIGKILL')) await once(gateway, 'exit');
  gateway = undefined;
}

/** Restarts the gateway, whose sessions then last that long. @param {string} age */
async function serve(age) {
  await stopGateway();
  const settings = { ISSUER: provider.issuer, CA: provider.ca, CLIENT_ID: CLIENT.client_id, CLIENT_SECRET: CLIENT.client_secret, GROUP: '*', LABEL: 'Acme', SESSION_AGE: age };
  const variables = Object.fromEntries(Object.entries(settings).map(([key, value]) => [`PAPO_OIDC_${key}`, value]));
  gateway = chat.startGateway('session-renewal', port, { ...variables, NO_PROXY: 'localhost' });
  await eventually(async () => assert.ok((await (await fetch(`${address}/session`)).json()).chat));
}

/** Opens a browser without a page of the chat. @param {object} context @param {PushService} [service] */
async function newDevice(context, service) {
  const device = (await open(browser, 'about:blank', OPTIONS)).context();
  context.after(() => device.close());
  if (service) await Promise.all([service.install(device), service.listen(context), device.grantPermissions(['notifications'])]);
  return device;
}

/** @param {object} device @param {string} [place] */
async function openPage(device, place = '') {
  const page = await device.newPage();
  page.on('pageerror', (error) => assert.fail(error));
  await page.goto(`${address}/${place}`, { waitUntil: 'commit' });
  return page;
}

const whoIs = async (device) => (await device.request.get(`${address}/session`)).json();
const expiry = (device) => eventually(async () => assert.equal((await whoIs(device)).sign_on.expired, true));
const stored = (page, key) => page.evaluate((key) => JSON.parse(localStorage.getItem(key)), key);

/** Signs on without loading the page. @param {object} device @param {string} account */
async function signOn(device, account) {
  const form = await device.request.get(`${address}/oidc/login`);
  if (form.url().startsWith(provider.issuer)) await device.request.get(`${form.url()}?account=${account}&action=enter`);
}

/** Makes the provider remember somebody else, and keeps the session at the chat. @param {object} device @param {string} account */
async function switchAtProvider(device, account) {
  await device.clearCookies({ domain: 'localhost' });
  const form = await device.request.get(`${address}/oidc/login`);
  for (let next = `${form.url()}?account=${account}&action=enter`; next.startsWith(provider.issuer);) {
    next = new URL((await device.request.get(next, { maxRedirects: 0 })).headers().location, next).href;
  }
}

/** Renews as the page would. @param {object} device @returns {Promise<string | null>} what the page is told */
async function renew(device) {
  const begun = await (await device.request.post(`${address}/oidc/renew`, { data: { page: `${address}/` } })).json();
  return begun.reason ?? new URL((await device.request.get(begun.address)).url()).searchParams.get('sso');
}

/** Gives a device a subscription whose session has expired. Its page is closed, and later sessions are long. */
async function subscribeAndExpire(device, account) {
  await serve(BRIEF);
  await eventually(async () => {
    await signOn(device, account);
    const { id } = (await whoIs(device)).sign_on;
    provider.isHiddenFromBrowsers = true;
    const page = await openPage(device);
    try {
      await page.waitForFunction((id) => localStorage['papo::device:subscription']?.includes(id), id, { timeout: 15_000 });
    } finally {
      await page.close();
      provider.isHiddenFromBrowsers = false;
    }
  });
  await expiry(device);
  await serve('24h');
}

/** Opens a page, and waits until it is back at its place with another session. @param {object} device @param {string} place */
async function openUntilRenewed(device, place) {
  const visits = provider.silentVisits;
  const { id } = (await whoIs(device)).sign_on;
  const page = await openPage(device, place);
  await eventually(async () => {
    assert.ok(provider.silentVisits > visits && (await stored(page, 'papo::renewal')).id === id);
    assert.notEqual(await stored(page, 'papo::sign_on') ?? id, id);
  });
  await informed(page);
  assert.equal(page.url(), `${address}/${place}`);
  return page;
}

/** Waits for the login form, which must name no failure. @param {object} page */
async function assertPlainLogin(page) {
  await page.waitForSelector(`papo-login ${LINK}`);
  assert.equal(await page.textContent('papo-login [role=alert]'), '');
}

describe('the end of a session of single sign-on', () => {
  before(async () => {
    port = await chat.freePort();
    address = `http://127.0.0.1:${port}`;
    provider = await startProvider([`${address}/oidc/callback`], accounts);
  });

  after(async () => {
    await stopGateway();
    provider.stop();
  });

  test('pushes go on without content, the page waits for the provider and renews, and a logout ends it all', async (context) => {
    await serve('24h');
    const [service, sender] = [new PushService(), await arrive(context, 'Sender.renewal')];
    const write = (message) => request(sender, [{ service: 'message', dst: 'oncall.renewal', message }]);
    const device = await newDevice(context, service);
    await signOn(device, 'oncall');
    let page = await openPage(device);
    await informed(page);
    await openSettings(page, 'notifications');
    await page.waitForSelector('papo-device[data-state=subscribed]');
    await page.click('[name=test-push]');
    await page.waitForSelector(`papo-test-push :text("${t.notifications.test.sent}")`);
    const testPush = await service.next('This is a test');
    await inspectInBothSizes(page, 'test-push');
    await page.keyboard.press('Escape');
    await gone(page, 'dialog');
    await write('The disk is full');
    await service.next('The disk is full');
    await go(page, '#/p/Sender.renewal');
    await settled(page, 'The disk is full');
    await page.waitForFunction(() => {
      const { copy } = document.querySelector('papo-chat').client;
      return copy.time && copy.messages().length;
    });
    await page.close();
    const { endpoint } = service.subscription;
    const tray = await Tray.open(device, address);
    await tray.deliver(testPush);
    await tray.shows('Papo: This is a test. Pushes reach this device.');

    await subscribeAndExpire(device, 'oncall');
    for (const message of ['The database is down', 'The database is still down']) {
      service.received = [];
      await write(message);
      const push = await service.next(SIGN_IN);
      assert.doesNotMatch(push, /database|Sender/);
      await tray.deliver(push);
      await tray.shows(`Papo: ${SIGN_IN}`);
    }

    // Only the gateway reaches the provider, as without the company's VPN.
    provider.isHiddenFromBrowsers = true;
    page = await openPage(device, '#/p/Sender.renewal');
    await page.waitForSelector(EXPIRED);
    await settled(page, 'The disk is full');
    await say(page, 'I am on it');
    await page.waitForSelector('article.pending');
    await page.fill('textarea', 'Half a thought');
    await inspectInBothSizes(page, 'session-expired');
    await page.click('[name=log-in]');
    await assertPlainLogin(page);
    await page.reload();
    await page.waitForSelector(EXPIRED);
    await settled(page, 'The disk is full');

    const second = await openPage(device, '#/p/Sender.renewal');
    await second.waitForSelector(EXPIRED);
    provider.isHiddenFromBrowsers = false;
    for (const tab of [page, second]) {
      await tab.waitForSelector('article:has-text("The database is still down")', { timeout: 120_000 });
      await settled(tab, 'I am on it');
    }
    await second.close();
    assert.deepEqual([page.url(), await page.inputValue('textarea')], [`${address}/#/p/Sender.renewal`, 'Half a thought']);
    await tray.shows();
    const { id } = (await whoIs(device)).sign_on;
    await eventually(async () => assert.equal((await stored(page, 'papo::device:subscription')).session, id));
    assert.equal(service.subscription.endpoint, endpoint);
    await page.fill('textarea', '');
    await go(page, '#/');
    await write('It is back');
    await service.next('It is back');
    await go(sender, '#/p/oncall.renewal');
    await settled(sender, 'It is back');
    assert.equal((await texts(sender)).filter((text) => text === 'I am on it').length, 1);

    const visits = provider.silentVisits;
    await logOut(page);
    await assertPlainLogin(page);
    assert.deepEqual([service.subscription, await renew(device), provider.silentVisits], [null, 'session_ended', visits]);
  });

  test('a provider that needs the person leads to the login form once, which can stop the pushes', async (context) => {
    const service = new PushService();
    const device = await newDevice(context, service);
    await subscribeAndExpire(device, 'tired');
    await device.clearCookies({ domain: 'localhost' });
    const visits = provider.silentVisits;
    const page = await openPage(device, '#/canais');
    await assertPlainLogin(page);
    await page.reload();
    await assertPlainLogin(page);
    assert.deepEqual([page.url(), provider.silentVisits, !!service.subscription], [`${address}/#/canais`, visits + 1, true]);
    await inspectInBothSizes(page, 'session-login');
    await page.click('[name=stop-pushes]');
    await page.waitForSelector(`.notice:has-text("${t.sso.pushes.stopped}")`);
    assert.equal(service.subscription, null);
    await eventually(async () => assert.equal((await whoIs(device)).sign_on, undefined));
  });

  test('an open page renews a session that is about to end, and one that has run out', LONG, async (context) => {
    const device = await newDevice(context);
    await serve('30m');
    await signOn(device, 'early');
    await serve('24h');
    await (await openUntilRenewed(device, '#/canais')).close();

    await serve(BRIEF);
    await signOn(device, 'early');
    await openUntilRenewed(device, '#/pessoas');
  });

  test('a device that was logged out after its expiry is not renewed', LONG, async (context) => {
    const [lost, other] = [await newDevice(context, new PushService()), await newDevice(context)];
    await subscribeAndExpire(lost, 'lost');
    await signOn(other, 'lost');
    const desk = await openPage(other);
    await informed(desk);
    const others = async () => (await ask(desk, 'devices')).devices.filter(({ current }) => !current);
    for (const { id } of await others()) await ask(desk, 'end_device', { id });
    await assertPlainLogin(await openPage(lost));
    assert.deepEqual([(await whoIs(lost)).user, await others()], [undefined, []]);
  });

  test('a renewal enters no other account, registers nobody, and undoes no logout or deletion', async (context) => {
    await serve('1s');
    const devices = {};
    for (const name of ['owner', 'other', 'recovered', 'deleted']) await signOn(devices[name] = await newDevice(context), name);
    const { owner, other, recovered, deleted } = devices;
    for (const device of Object.values(devices)) await expiry(device);
    await serve('24h');
    for (const account of ['other', 'stranger']) {
      await switchAtProvider(owner, account);
      assert.deepEqual([await renew(owner), (await whoIs(owner)).user], ['login_required', undefined]);
    }
    chat.operate('logout', 'recovered.renewal');
    assert.equal(await renew(recovered), 'login_required');

    const admin = await arriveAsAdmin(context, 'Admin.renewal');
    for (const service of ['remove', 'forget']) await ask(admin, service, { user: 'deleted.renewal' });
    assert.equal(await renew(deleted), 'login_required');

    assert.equal(await renew(other), null);
    const { users } = await ask(admin, 'users');
    assert.deepEqual(['other', 'stranger', 'deleted'].map((name) => users.includes(`${name}.renewal`)), [true, false, false]);
  });
});
