/** The habits of a phone: holding a message, and the back key. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, go, hold, PHONE, request, say } from '../people.mjs';
import { act, address, arrive, chooseAtName, comeBack, gone, informed, MAIN, meet, message, openDetails, PANEL } from '../stage.mjs';

const EN_PHONE = { ...PHONE, locale: 'en' };
const SHEET = '.message-sheet';

/** Waits until the back key would pass exactly these addresses of the page. The last one is the present entry's. */
async function hasHistory(page, ...expected) {
  const debug = await page.context().newCDPSession(page);
  await eventually(async () => {
    const { entries, currentIndex } = await debug.send('Page.getNavigationHistory');
    const own = entries.slice(0, currentIndex + 1).filter(({ url }) => url.startsWith(address));
    assert.deepEqual(own.map(({ url }) => new URL(url).hash.replace(/\/t\/\d+/, '/t') || '#/'), expected);
  });
}

test('a held message has one sheet with all its actions, also in the search', async (context) => {
  const page = await arrive(context, 'Hilda Holds', EN_PHONE);
  await meet('held', page);
  await say(page, 'Can you check the invoice at https://example.com/invoice before noon? It has to leave today, and the courier comes at two.');
  const invoice = message('invoice');
  await page.tap(invoice, { position: { x: 6, y: 60 } });
  await hold(page, `${invoice} .text a`, `${SHEET} [data-action=address]`);
  await page.waitForSelector(`${SHEET}:has(h2:has-text("Hilda Holds")) .excerpt:has-text("Can you check")`);
  await inspect(page, 'sheet');
  await page.tap(`${SHEET} [value="👍"]`);
  await hold(page, `${invoice} .reaction`, '.givers');
  assert.equal(await page.locator('dialog').count(), 1);
  await page.goBack();
  await gone(page, 'dialog');

  await act(page, invoice, 'select');
  await page.dblclick('.selectable', { position: { x: 5, y: 10 } });
  assert.equal(await page.evaluate(() => String(getSelection()).trim()), 'Can');
  await inspect(page, 'sheet-selecting');
  await hasHistory(page, '#/', '#/c/held', '#/c/held');
  await page.tap('dialog header button');
  await hasHistory(page, '#/', '#/c/held');

  await go(page, '#/busca');
  await page.fill('[name=query]', 'courier');
  await page.keyboard.press('Enter');
  await act(page, '.hits a', 'reply');
  await page.waitForSelector(message('invoice', PANEL));
  await hasHistory(page, '#/', '#/c/held', '#/busca', '#/c/held', '#/c/held/t');

  await page.setViewportSize({ width: 844, height: 390 });
  await act(page, message('invoice', PANEL), 'more');
  await inspect(page, 'sheet-landscape');
  assert.ok(await page.$eval(`${SHEET} .dialog`, (sheet) => sheet.scrollHeight <= sheet.clientHeight), 'some actions are out of sight');
});

test('on a phone, back leads up and then out', async (context) => {
  const page = await arrive(context, 'Bruno Backs', EN_PHONE);
  await meet('second', page);
  await meet('first', page);
  await say(page, 'Go on in #second');
  await act(page, message('Go on'), 'reply');
  await hasHistory(page, '#/', '#/c/first', '#/c/first/t');
  const thread = page.url();
  await go(page, '#/m/nothing');
  await page.waitForSelector('.notice:not(:empty)');
  await hasHistory(page, '#/', '#/c/first', '#/c/first/t');
  await page.tap(`${PANEL} a.channel`);
  await hasHistory(page, '#/', '#/c/second');
  await openDetails(page, 'settings');
  await page.reload();
  await informed(page);
  await hasHistory(page, '#/', '#/c/second');

  await openDetails(page, 'settings');
  await page.tap('[name=leave]');
  await page.tap('dialog.small .danger');
  await hasHistory(page, '#/');
  await page.evaluate(() => history.forward());
  for (const tab of ['#/novidades', '#/busca', '#/conversas']) await page.tap(`papo-bottom-bar [href="${tab}"]`);
  await hasHistory(page, '#/', '#/conversas');
  await request(page, [{ service: 'message', dst: 'Bruno Backs', message: 'A note' }]);
  await page.tap('papo-private .list-row');
  await page.tap(`${MAIN} .back`);
  await hasHistory(page, '#/', '#/conversas');

  const linked = await comeBack(context, 'Bruno Backs', EN_PHONE, thread);
  await hasHistory(linked, '#/', '#/c/first', '#/c/first/t');
  await linked.tap(`${PANEL} .back`);
  await hasHistory(linked, '#/', '#/c/first');
  await linked.goBack();
  await Promise.all([linked.waitForEvent('load'), chooseAtName(linked, 'logout')]);
  await hasHistory(linked, '#/');
});
