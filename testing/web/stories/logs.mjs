/** Logs and alerts in a wide window, and in compact rows. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pick } from '../attaching.mjs';
import { inviteAdmin } from '../chat.mjs';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { go, join, say } from '../people.mjs';
import { act, address, arrive, ask, gone, MAIN, meet, message, openSettings, PANEL, react, reply } from '../stage.mjs';

const EN = { locale: 'en', permissions: ['clipboard-read', 'clipboard-write'] };
const LOG = [
  '2027-01-05 10:00:00,123 INFO [main] o.shop.Boot - the *shop* has started',
  `2027-01-05 10:00:01,123 WARN [pool-1] o.shop.Orders - a slow query:${' select * from orders union'.repeat(4)}`,
];
const ALERT = `The disk of db-1 is almost full: ${'volume=data zone=south used=97% '.repeat(5)}`.trim();

/** @param {object} page @param {string} selector */
const boxOf = (page, selector) => page.locator(selector).first().boundingBox();

/** Posts a coloured alert through a new webhook, and a layout as a new bot. @param {object} page @param {string} channel */
async function postAlerts(page, channel) {
  const hook = await ask(page, 'hook', { channel, name: `Monitor of ${channel}` });
  const body = JSON.stringify({ attachments: [{ color: 'danger', text: 'web-2 does not answer' }] });
  assert.ok((await fetch(`${address}/hooks/${hook.token}`, { method: 'POST', body })).ok);
  const owner = await Account.registerWith({ user: `Keeper of ${channel}`, invitation: inviteAdmin() });
  await owner.ask('bot', { name: `${channel}-pager` });
  const { token } = await owner.ask('token', { bot: `${channel}-pager`, name: 'alerts' });
  await Account.ofToken(token).ask('join', { channel });
  const text = (words) => ({ type: 'mrkdwn', text: words });
  const blocks = [{ type: 'section', text: text(ALERT), fields: [text('*Severity*\nhigh'), text('*Since*\n10:00')] }];
  const headers = { authorization: `Bearer xoxb-${token}`, 'content-type': 'application/json' };
  await fetch(`${address}/api/chat.postMessage`, { method: 'POST', headers, body: JSON.stringify({ channel, text: 'Full disk', blocks }) });
  await page.waitForSelector('.block-fields');
}

test('a pasted log is code, and takes the room of a wide window with alerts, threads and lists', async (context) => {
  const page = await arrive(context, 'Widow', { ...EN, viewport: { width: 1920, height: 1000 } });
  await meet('wide', page);
  await page.focus('papo-composer textarea');
  await page.evaluate((text) => navigator.clipboard.writeText(text), LOG.map((line) => `\x1b[32m${line}\x1b[0m`).join('\r\n'));
  await page.keyboard.press('Control+v');
  await page.keyboard.press('Enter');
  await page.waitForSelector(`${message('slow query')} .code-block`);
  assert.equal(await page.textContent('.code-block code'), LOG.join('\n'));
  assert.ok(await page.$eval('.code-block pre', ({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth));
  await postAlerts(page, 'wide');
  assert.ok((await boxOf(page, 'papo-blocks:has(.block-fields)')).width > 1000);
  await say(page, 'A sentence that would fill a narrow window. '.repeat(50));
  await page.waitForSelector(message('narrow window'));
  assert.equal(await page.locator('.unfold').count(), 0);
  await inspect(page, 'wide');

  await page.setViewportSize({ width: 2560, height: 1200 });
  await act(page, message('slow query'), 'reply');
  await reply(page, 'it is the index');
  assert.ok((await boxOf(page, `${PANEL} .code-block`)).width > 800);
  await inspect(page, 'wide-thread');
  await go(page, '#/respostas');
  assert.ok((await boxOf(page, '.list-pane .code-block')).width > 2000);
  await inspect(page, 'wide-list');
  await join(page, 'wide');
  await say(page, '/search slow query');
  assert.ok((await boxOf(page, '.hits a')).width > 2000);
  await inspect(page, 'wide-search');
});

test('compact rows have the time, the name and the text on one line, and the choice is kept', async (context) => {
  const [page, other] = [await arrive(context, 'Densia', EN), await arrive(context, 'Rowan Oliveira', EN)];
  await meet('dense', page, other);
  await say(other, 'is the shop down?');
  await say(other, 'I get an error at the checkout, and so do two customers who have just called us about their orders');
  await page.waitForSelector(message('checkout'));
  await postAlerts(page, 'dense');
  await say(page, LOG.join('\n'));
  await pick(page, { 'orders.log': Buffer.from(LOG.join('\n')) });
  await say(page, 'here is all of it');
  await page.waitForSelector(`${message('all of it')} papo-excerpt pre`);
  const comfortable = await boxOf(page, message('shop down'));

  await openSettings(page, 'appearance');
  await page.check('[name=rows][value=compact]');
  await inspectInBothSizes(page, 'compact-setting');
  await page.reload();
  const row = await boxOf(page, message('shop down'));
  assert.ok(row.height < comfortable.height * 0.6, `${row.height} of ${comfortable.height} px`);
  const parts = ['time', '.author', '.text p'].map((part) => boxOf(page, `${message('shop down')} ${part}`));
  const [time, name, text] = await Promise.all(parts);
  assert.ok(time.x + time.width <= name.x && name.x + name.width <= text.x);
  assert.equal(await page.$eval(`${message('checkout')} time`, (element) => getComputedStyle(element).opacity), '1');

  await react(page, message('shop down'), 'eyes', '👀');
  await act(page, message('shop down'), 'reply');
  await reply(page, 'looking into it');
  await page.waitForSelector(`${MAIN} .replies`);
  await inspectInBothSizes(page, 'compact-thread');
  await page.click(`${PANEL} .close`);
  await act(page, message('all of it'), 'edit');
  await page.keyboard.type(', from today');
  await inspect(page, 'compact-editor');
  await page.keyboard.press('Enter');
  await gone(page, '.editor');
  await page.waitForSelector(`${message('from today')} .edited`);
  await inspectInBothSizes(page, 'compact');
  await say(page, '/search checkout');
  await page.waitForSelector('.hits a');
  await inspectInBothSizes(page, 'compact-search');
  await go(page, '#/respostas');
  await page.waitForSelector('.list-pane .message');
  await inspectInBothSizes(page, 'compact-list');
});
