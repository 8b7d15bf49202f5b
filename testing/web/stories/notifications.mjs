import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { go, LANGUAGES, logIn, PHONE, request } from '../people.mjs';
import { PushService, Tray, until } from '../pushes.mjs';
import { address, arrive, chooseAtName, comeBack, gone, logOut, meet, openSettings, useTool } from '../stage.mjs';

const texts = LANGUAGES['pt-BR'].notifications;
const OFFER = 'papo-offer .question';
const hidden = (page, selector) => page.waitForSelector(selector, { state: 'hidden' });
const state = (page, name) => page.waitForSelector(`papo-device[data-state=${name}]`);

/** Registers somebody whose browser has a push service. */
async function arriveWithPush(context, user, options) {
  const [page, service] = [await arrive(context, user, options), new PushService()];
  await service.install(page.context());
  await page.reload();
  return { page, service };
}

test('a push reaches a closed page whose subscription was replaced, rings once, and closes when it is read elsewhere', async (context) => {
  const { page: phone, service } = await arriveWithPush(context, 'Nadir', PHONE);
  await service.listen(context);
  const osmar = await arrive(context, 'Osmar');
  await meet('sobreaviso', osmar, phone);
  await request(osmar, [{ service: 'profile', display_name: 'Osmar Reis' }]);
  const publish = (message) => request(osmar, [{ service: 'publish', channel: 'sobreaviso', message }]);

  await go(phone, '#/');
  await phone.waitForSelector(OFFER);
  await inspect(phone, 'notifications-offer');
  await phone.tap(`${OFFER} [name=accept]`);
  await phone.waitForSelector(`.notice:has-text("${texts.states.subscribed}")`);
  await hidden(phone, OFFER);
  const browser = phone.context();
  const tray = await Tray.open(browser, address);
  await phone.close();
  await service.replace(browser);

  await publish('Para ninguém');
  await publish('**Oi**, @Nadir');
  const first = await service.next('Oi, @Nadir');
  await tray.deliver(first);
  await tray.shows('Osmar Reis · #sobreaviso: Oi, @Nadir');
  await tray.deliver(first);
  await tray.shows('Osmar Reis · #sobreaviso: Oi, @Nadir (silent)');
  await publish('De novo, @Nadir');
  await tray.deliver(await service.next('De novo'));
  await request(osmar, [{ service: 'message', dst: 'Nadir', message: 'Em particular' }]);
  const last = await service.next('Em particular');
  await tray.deliver(last);
  await tray.shows('Osmar Reis · #sobreaviso: De novo, @Nadir', 'Osmar Reis: Em particular');
  assert.equal(service.received.filter((payload) => payload.includes('ninguém')).length, 0);

  const again = await browser.newPage();
  await again.goto(JSON.parse(last).notification.navigate);
  await again.waitForSelector('article:has-text("Em particular")');
  await tray.shows('Osmar Reis · #sobreaviso: De novo, @Nadir');
  await go(await comeBack(context, 'Nadir'), '#/c/sobreaviso');
  await tray.shows();
});

test('the subscription follows the switch, the language and the person, and ends at logout', async (context) => {
  const { page, service } = await arriveWithPush(context, 'Odete');
  await service.listen(context);
  const plinio = await arrive(context, 'Plínio');
  await openSettings(page, 'notifications');
  await page.click(`text=${texts.turnOn}`);
  await state(page, 'subscribed');
  await inspect(page, 'notifications-settings');
  await page.click(`text=${texts.turnOff}`);
  await until('the end of the subscription', () => !service.subscription);
  await page.reload();
  await openSettings(page, 'notifications');
  await state(page, 'off');
  await page.click(`text=${texts.turnOn}`);
  await state(page, 'subscribed');

  await page.click('dialog [data-tab=appearance]');
  await Promise.all([page.waitForEvent('load'), page.selectOption('dialog [name=language]', 'en')]);
  await openSettings(page, 'notifications');
  await state(page, 'subscribed');
  // The push would be silent if the page had rung before it.
  await page.uncheck('[name=sound]');
  await request(plinio, [{ service: 'message', dst: 'Odete', message: 'Hello' }]);
  const hello = await service.next('Hello');
  assert.equal(JSON.parse(hello).notification.lang, 'en');
  const tray = await Tray.open(page.context(), address);
  await tray.deliver(hello);
  await tray.shows('Plínio: Hello');

  await page.keyboard.press('Escape');
  await gone(page, 'dialog');
  await logOut(page);
  await until('the end of the subscription', () => service.subscription === null);
  await tray.shows();
  await logIn(page, 'Plínio');
  await openSettings(page, 'notifications');
  await state(page, 'subscribed');
  await request(await comeBack(context, 'Odete'), [{ service: 'message', dst: 'Plínio', message: 'Your turn' }]);
  assert.equal(JSON.parse(await service.next('Your turn')).notification.data.user, 'Plínio');
});

test('levels and pauses hold on all devices, and an open page notifies by them', async (context) => {
  const { page: computer, service } = await arriveWithPush(context, 'Regina');
  await service.listen(context);
  const [phone, saulo] = [await comeBack(context, 'Regina', PHONE), await arrive(context, 'Saulo')];
  await meet('níveis', saulo, computer, phone);
  const bell = (label) => `[name=notifications][aria-label="${texts.title}: ${label}"]`;
  await computer.click(`${OFFER} [name=accept]`);
  await hidden(computer, OFFER);

  await computer.waitForSelector(bell(texts.levels.mentions));
  await useTool(phone, 'notifications');
  await phone.tap('papo-level-choice [value=all]');
  await computer.click(bell(texts.levels.all));
  await computer.waitForSelector('papo-level-choice [value=all]:checked');
  await inspect(phone, 'notifications-levels-phone');
  await phone.keyboard.press('Escape');
  await gone(phone, 'dialog');
  await computer.click('.popup [data-action=settings]');
  await chooseAtName(phone, 'pause');
  await phone.tap('.popup [data-action=hour]');
  await computer.waitForSelector(`.settings papo-pause :text("${texts.paused}")`);
  await computer.keyboard.press('Escape');
  await gone(computer, 'dialog');
  await computer.click(bell(texts.pausedShort));
  await computer.waitForSelector(`.popup papo-pause :text("${texts.paused}")`);
  await inspect(computer, 'notifications-levels');
  await computer.keyboard.press('Escape');
  await gone(computer, 'dialog');
  await inspect(computer, 'notifications-paused');

  await phone.close();
  await go(computer, '#/');
  const tray = await Tray.open(computer.context(), address);
  // Playwright gives every page the focus. The worker asks the browser, so the page's report stands in for it here.
  await computer.evaluate(() => {
    document.hasFocus = () => false;
    window.reported = [];
    ServiceWorker.prototype.postMessage = ({ title, options }) => window.reported.push(`${title}: ${options.body}`);
  });
  await request(saulo, [{ service: 'message', dst: 'Regina', message: 'Na pausa' }]);
  await computer.waitForSelector('papo-sidebar a.unread[title=Saulo]');
  await computer.click('papo-offer .paused button');
  await hidden(computer, 'papo-offer .paused');
  await request(saulo, [{ service: 'publish', channel: 'níveis', message: 'Sem *menção*' }]);
  await computer.waitForFunction(() => window.reported.length);
  assert.deepEqual(await computer.evaluate(() => window.reported), ['Saulo · #níveis: Sem menção']);
  await tray.deliver(await service.next('Sem menção'));
  await tray.shows('Saulo · #níveis: Sem menção');
});

test('a late mention and a reminder notify like their pushes, open their message, and close when it is read', async (context) => {
  const { page, service } = await arriveWithPush(context, 'Quitéria');
  await service.listen(context);
  const author = await arrive(context, 'Raimundo');
  await meet('lembretes', author, page);
  await page.click(`${OFFER} [name=accept]`);
  await page.waitForSelector(`.notice:has-text("${texts.states.subscribed}")`);
  const ask = (who, ...what) => who.evaluate((what) => document.querySelector('papo-chat').client.connection.ask(...what), what);
  const { index: target } = await ask(author, 'publish', { channel: 'lembretes', message: 'Veja' });
  await ask(page, 'read', { channel: 'lembretes', upto: target });
  const tray = await Tray.open(page.context(), address);

  for (const [title, call] of [
    ['Raimundo · #lembretes', () => ask(author, 'edit', { target, message: 'Veja, @Quitéria' })],
    ['⏰ Raimundo · #lembretes', () => ask(page, 'save', { target, remind_at: new Date().toISOString() })],
  ]) {
    await go(page, '#/pessoas');
    await gone(page, 'papo-conversation');
    await page.evaluate(() => {
      document.hasFocus = () => false;
      window.reported = [];
      ServiceWorker.prototype.postMessage = ({ title, options: { body, data } }) => window.reported.push({ title, body, data });
    });
    await call();
    const push = await service.next(title);
    const { body, data } = JSON.parse(push).notification;
    await page.waitForFunction(() => window.reported.length);
    await tray.deliver(push);
    await tray.shows(`${title}: Veja, @Quitéria`);
    assert.deepEqual(await page.evaluate(() => window.reported), [{ title, body, data }]);
    await page.evaluate((route) => {
      delete document.hasFocus;
      location.hash = route;
    }, data.route);
    await page.waitForSelector('papo-conversation article:has-text("Veja")');
    await tray.shows();
  }
});

test('a declined offer returns once, after a mention', async (context) => {
  const [{ page }, ugo] = [await arriveWithPush(context, 'Telma'), await arrive(context, 'Ugo')];
  await meet('oferta', ugo, page);
  await go(page, '#/');
  await page.click(`${OFFER}:has-text("${texts.offer}") [name=dismiss]`);
  await hidden(page, OFFER);
  await request(ugo, [{ service: 'publish', channel: 'oferta', message: 'Oi, @Telma' }]);
  await page.click(`${OFFER}:has-text("${texts.offer}") [name=dismiss]`);
  await page.reload();
  await request(ugo, [{ service: 'message', dst: 'Telma', message: 'E agora?' }]);
  await page.waitForSelector('papo-sidebar a.unread[title=Ugo]');
  assert.equal(await page.isVisible(OFFER), false);
});

test('the page names why notifications do not work', async (context) => {
  const { page, service } = await arriveWithPush(context, 'Valda', PHONE);
  // The servidores allow only the stand-in's own host and port.
  service.origin = service.origin.replace('127.0.0.1', 'localhost');
  await page.tap(`${OFFER} [name=accept]`);
  await page.tap(`${OFFER} [name=explain]`);
  await page.waitForSelector(`.popup p:has-text("${texts.states.bad_endpoint}")`);
  await inspect(page, 'notifications-fault');
  await page.keyboard.press('Escape');
  await gone(page, 'dialog');
  await page.tap(`${OFFER} [name=dismiss]`);
  await hidden(page, OFFER);

  // Each script adds to the earlier ones.
  for (const [name, script] of Object.entries({
    subscription_failed: 'PushManager.prototype.getSubscription = () => Promise.reject(new Error("no push service"))',
    no_push_service: 'delete ServiceWorkerRegistration.prototype.pushManager',
    no_worker: 'ServiceWorkerContainer.prototype.register = () => Promise.reject(new Error("bad certificate"))',
    blocked: 'Object.defineProperty(Notification, "permission", { value: "denied" })',
    unsupported: 'delete window.Notification',
    home_screen: 'Object.defineProperty(navigator, "userAgent", { value: "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)" }); '
      + 'Object.defineProperty(navigator, "maxTouchPoints", { value: 5 })',
    insecure: 'Object.defineProperty(window, "isSecureContext", { value: false }); delete Navigator.prototype.serviceWorker',
  })) {
    await page.context().addInitScript(script);
    await page.reload();
    await openSettings(page, 'notifications');
    await page.waitForSelector(`papo-device[data-state=${name}]:has-text("${texts.states[name]}")`);
    await page.keyboard.press('Escape');
    await gone(page, 'dialog');
  }
});
