/** A first day on an office network, where the page is no secure context. The browser resolves the chat's name to loopback. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { LOWEST, startAtTerminal, visit } from '../new-chat.mjs';
import { eventually, go, logIn, say } from '../people.mjs';
import { ask, gone, informed, message, openSettings } from '../stage.mjs';

const OFFICE = `http://chat.office.test:${LOWEST + 4}`;
const NOTICE = 'papo-message-notice a';
const ENGLISH = { locale: 'en' };

/** Runs in the page. Counts its sounds, and the times that it has settled with the other tabs who rings. */
function listen() {
  Object.assign(window, { sounds: 0, claims: 0 });
  const { start } = OscillatorNode.prototype;
  OscillatorNode.prototype.start = function (time) {
    window.sounds += 1;
    start.call(this, time);
  };
  const { put } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.put = function (value, key) {
    if (key[0] === 'rung') this.transaction.addEventListener('complete', () => (window.claims += 1));
    return put.call(this, value, key);
  };
}

const hasIcon = (page, file) => page.waitForSelector(`link[rel=icon][href="${file}"]`, { state: 'attached' });

/** Waits for a notice, and keeps it from timing out. */
const holdNotice = (page, text) => page.focus(`${NOTICE}:has-text("${text}")`);

/** The sounds of all tabs, once each has dealt with a number of calls. */
async function soundsAfter(calls, tabs) {
  let sounds = 0;
  for (const tab of tabs) {
    await eventually(async () => assert.equal(await tab.evaluate(() => window.claims), calls));
    sounds += await tab.evaluate(() => window.sounds);
  }
  return sounds;
}

/** Ana sets the chat up, and Bia follows the link that Ana has copied. */
async function setUp(context) {
  const link = await startAtTerminal(context, `--page-url ${OFFICE}`);
  const ana = await visit(context, link, ENGLISH);
  assert.deepEqual(await ana.evaluate(() => [location.origin, isSecureContext]), [OFFICE, false]);
  await ana.fill('[name=user]', 'Ana');
  await ana.fill('[name=password]', 'uma senha comprida');
  await ana.keyboard.press('Enter');
  await ana.fill('[name=team-name]', 'Obras Lima');
  await ana.keyboard.press('Enter');
  await ana.waitForSelector('.caveat:has-text("HTTPS"):has-text("voice messages")');
  assert.equal(await ana.locator('.caveat:has-text("Registration is open")').count(), 0);
  await ana.click('.copy');
  await inspectInBothSizes(ana, 'plain-setup');
  await ana.click('[name=finish]');
  await ana.press('papo-composer textarea', 'ControlOrMeta+v');
  const invitation = await ana.inputValue('papo-composer textarea');
  assert.ok(invitation.startsWith(`${OFFICE}/#convite=`), invitation);
  await say(ana, 'Welcome, everybody!');
  await ana.click('[name=record]');
  await ana.waitForSelector('.voice [role=alert]:has-text("only over HTTPS")');

  const bia = await visit(context, invitation.replace('chat.', 'other.'), ENGLISH);
  await bia.waitForSelector('.unreachable:has-text("IP address"):has-text("--page-url")');
  await bia.goto(invitation);
  await logIn(bia, 'Bia');
  await bia.click('papo-offer [name=explain]:has-text("HTTPS")');
  await bia.waitForSelector('.popup:has-text("voice messages")');
  await inspect(bia, 'plain-sidebar');
  await bia.keyboard.press('Escape');
  return { ana, bia };
}

test('over plain HTTP, the setup leads to a colleague’s message, which rings once in two tabs', async (context) => {
  const { ana, bia } = await setUp(context);
  const second = await ana.context().newPage();
  await second.goto(ana.url());
  await informed(second);
  await second.click('papo-composer textarea');
  const tabs = [ana, second];
  for (const tab of tabs) await tab.evaluate(listen);
  const tell = async (text) => (await ask(bia, 'message', { dst: 'Ana', message: text })).index;

  const question = await tell('The crane is here. Can you come to the gate and sign for it?');
  await holdNotice(ana, 'The crane is here');
  await holdNotice(second, 'The crane is here');
  assert.equal(await soundsAfter(1, tabs), 1);
  await hasIcon(second, 'icons/marked.svg');
  await second.evaluate(() => Object.assign(new Image(), { src: document.querySelector('link[rel=icon]').href }).decode());
  await inspectInBothSizes(ana, 'plain-notice');
  await ana.click(NOTICE);
  await ana.waitForSelector(message('The crane is here'));
  await gone(second, NOTICE);
  for (const tab of tabs) await hasIcon(tab, 'icon.svg');
  await go(ana, '#/c/general');

  // With the sound off, the notice still comes, and follows its message.
  await openSettings(ana, 'notifications');
  await ana.uncheck('[name=sound]');
  await ana.click('[name=try-sound]');
  await eventually(async () => assert.equal(await soundsAfter(1, tabs), 2));
  await inspectInBothSizes(ana, 'plain-settings');
  const slip = await tell('The code is 1234');
  await holdNotice(second, '1234');
  await ask(bia, 'edit', { target: slip, message: 'Ask me for the code' });
  await holdNotice(second, 'Ask me');
  await ask(bia, 'delete', { target: slip });
  await gone(second, NOTICE);
  await hasIcon(second, 'icon.svg');
  await ana.check('[name=sound]');
  await ana.keyboard.press('Escape');

  await ask(ana, 'pause', {});
  for (const tab of tabs) await tab.waitForSelector('papo-offer .paused');
  await tell('Lunch?');
  for (const tab of tabs) await hasIcon(tab, 'icons/marked.svg');
  assert.equal(await ana.locator(NOTICE).count(), 0);
  await ana.click('papo-offer .paused button');
  for (const tab of tabs) await gone(tab, 'papo-offer .paused');

  // The reminder must not count as part of the first message's burst.
  for (const tab of tabs) {
    await tab.evaluate(() => {
      const { now } = Date;
      Date.now = () => now() + 3000;
    });
  }
  await ask(ana, 'save', { target: question, remind_at: new Date().toISOString() });
  await holdNotice(ana, '⏰');
  assert.equal(await soundsAfter(2, tabs), 3);
  await ana.keyboard.press('Escape');
  await gone(ana, NOTICE);
});
