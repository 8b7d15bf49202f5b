/** Coming in with an invitation, changing the password, and logging out. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as chat from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { eventually, logIn, open, PHONE } from '../people.mjs';
import { address, arrive, browser, chooseAtName, comeBack, gone, openSettings, SCREENS } from '../stage.mjs';
import { stored } from '../storage.mjs';

const EN = { locale: 'en' };

test('an invitation welcomes a newcomer, and says when it is spent or not needed', async (context) => {
  const page = await open(browser, `${address}/#convite=convite.1.1.user..0.ab`, { ...EN, ...PHONE });
  context.after(() => page.context().close());
  await page.waitForSelector('h1:text("This invitation has expired")');
  await inspect(page, 'expired');

  await page.goto(`${address}/#convite=convite.999999.ab`);
  await page.waitForSelector('form:has(.error:has-text("has expired")) h1:text("This invitation no longer works")');
  await inspect(page, 'ended');
  const link = `${address}/#convite=${chat.inviteAdmin()}`;
  const other = await open(browser, link, { ...EN, ...PHONE });
  context.after(() => other.context().close());
  await other.waitForSelector('h1:text("You are invited")');
  assert.ok(!(await other.isVisible('[name=invitation]')));
  await inspect(other, 'invited');
  await other.fill('[name=user]', 'Gertrude');
  for (const text of ['Log in', 'Create account']) await other.click(`.others :text("${text}")`);
  assert.equal(await other.inputValue('[name=user]'), 'Gertrude');

  await page.fill('[name=invitation]', link);
  await logIn(page, 'Gordon');
  assert.doesNotMatch(page.url(), /convite/);
  await other.fill('[name=password]', 'uma senha comprida');
  await other.click('[type=submit]');
  await other.waitForSelector('form:has(.error:has-text("has expired")) h1:text("This invitation no longer works")');

  await page.goto(`${address}/#convite=convite.999999.ab`);
  await page.waitForSelector('h1:text("You are in this chat already")');
  await inspect(page, 'already-in');
  await page.click('text=Continue as Gordon');
  await page.waitForSelector('papo-chat');
});

test('no way of the page sets a weak password, or replaces one without the present one', async (context) => {
  const page = await open(browser, address, { ...EN, ...PHONE });
  context.after(() => page.context().close());
  await page.click('text=Create account');
  await page.fill('[name=user]', 'Bartholomew');
  await page.fill('[name=password]', '1');
  await page.click('[type=submit]');
  await page.waitForSelector('form:has([name=password]:focus) .error:has-text("too easy")');
  await inspect(page, 'weak-password');
  await page.goto(`${address}/#convite=${chat.inviteAdmin()}`);
  await page.waitForSelector('h1:text("You are invited")');
  await logIn(page, 'Bartholomew');

  const [first, second, third] = ['uma senha comprida', 'another long password', 'a thief chose this'];
  const change = async (data) => (await (await page.request.put(`${address}/session`, { data })).json()).reason;
  const ask = (service, keys) => page.evaluate(([service, keys]) =>
    document.querySelector('papo-chat').client.connection.ask(service, keys).then(() => 'done', ({ reason }) => reason), [service, keys]);
  // The second round has the session that a new password brings.
  for (const [current, password] of [[first, second], [second, first]]) {
    assert.equal(await change({ password: third }), 'password_required');
    assert.equal(await change({ current, password: 'bartholomew' }), 'weak_password');
    assert.equal(await ask('password', { new: third }), 'other');
    assert.equal(await ask('invitation', { for: 'Bartholomew' }), 'denied');
    await page.goto('about:blank');
    assert.equal(await change({ current, password }), undefined);
    await page.goto(address);
    await page.waitForSelector('papo-chat');
  }
  await comeBack(context, 'Bartholomew');
});

test('a device is listed, and its open page stops and erases its copy when another logs it out', async (context) => {
  for (const screen of SCREENS) {
    const user = `Dalva ${screen.locale}`;
    const lost = await arrive(context, user, { userAgent: 'Mozilla/5.0 (Android 15; Mobile; rv:133.0) Gecko/133.0 Firefox/133.0' });
    await eventually(async () => assert.notDeepEqual((await stored(lost)).database, []));
    const page = await comeBack(context, user, screen);
    await openSettings(page, 'security');
    const phone = 'papo-devices li:has-text("Firefox"):has-text("Android")';
    await page.waitForSelector(phone);
    assert.equal(await page.locator('papo-devices li').count(), 2);
    await inspect(page, `devices-${screen.locale}`);
    await page.click(`${phone} button`);
    await page.click('dialog.small .danger');
    await lost.waitForSelector('papo-login');
    await eventually(async () => assert.deepEqual((await stored(lost)).database, []));
    await gone(page, phone);
    assert.equal(await page.locator('papo-devices li').count(), 1);
  }
});

test('a new password needs the old one, and a logout works without a connection', async (context) => {
  const page = await arrive(context, 'Hal', EN);
  await openSettings(page, 'security');
  await page.click('[name=change-password]');
  for (const [current, result] of [['a guess', 'not your current password'], ['uma senha comprida', 'Password changed']]) {
    await page.fill('[name=current-password]', current);
    await page.fill('[name=new-password]', 'another long password');
    await page.keyboard.press('Enter');
    await page.waitForSelector(`dialog :text("${result}")`);
  }

  await page.route('**/session*', (route) => route.abort());
  await page.click('[name=logout-all]');
  await page.waitForSelector('dialog .notice:has-text("still logged in")');
  await inspect(page, 'notice-in-dialog');
  await page.keyboard.press('Escape');
  await gone(page, 'dialog');
  await chooseAtName(page, 'logout');
  await page.waitForSelector('papo-login :text("You are logged out")');
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('Hal'))), []);
  await page.unroute('**/session*');
  await page.reload();
  await page.waitForSelector('papo-login');
  assert.deepEqual(await page.context().cookies(), []);
});
