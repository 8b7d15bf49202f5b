import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { network } from '../network.mjs';
import { eventually, LANGUAGES, request, say, texts } from '../people.mjs';
import { act, address, arrive, conclude, gone, MAIN, meet, message, PANEL, react, SCREENS } from '../stage.mjs';

const LIST = '.waiting-list > li';

/** Somebody behind a network that can fail, in a channel with a colleague. */
async function travel(context, name, options) {
  const net = await network(address);
  context.after(net.close);
  const page = await arrive(context, name, options, net.address);
  const mate = await arrive(context, `${name} Mate`);
  await meet(`trem ${name}`, mate, page);
  return { net, page, mate };
}

const ask = (page, service, keys) => page.evaluate((asked) => document.querySelector('papo-chat').client.connection.ask(...asked), [service, keys]);
const isOutboxEmpty = (page) => page.waitForFunction(() => !Object.keys(localStorage).some((key) => key.includes(':outbox:')));
const pending = (text) => `${MAIN} article.pending:has-text("${text}")`;

for (const screen of SCREENS) {
  test(`actions wait in sight, can be withdrawn, and take effect once with two tabs (${screen.locale})`, async (context) => {
    const { net, page, mate } = await travel(context, `Tina ${screen.locale}`, screen);
    const t = LANGUAGES[screen.locale];
    for (const text of ['O contrato', 'A ata', 'Um engano']) await say(mate, text);
    await act(page, message('A ata'), 'reply');
    await page.waitForSelector(`${PANEL} [name=follow]`);
    net.cut();
    await page.click(`${PANEL} [name=follow]`);
    await page.waitForSelector(`${PANEL} [name=follow]:has-text("${t.activity.threads.unfollow}")`);
    await page.click(`${PANEL} header button[aria-label="${t.close}"]:visible`);
    await act(page, message('O contrato'), 'save');
    await act(page, message('O contrato'), 'pin');
    await page.click(`${message('O contrato')} .waits:has-text("${t.waiting.kinds.pin}") button`);
    await react(page, message('Um engano'), 'pizza', '🍕');
    await act(page, message('A ata'), 'unread');
    await page.waitForSelector(`${MAIN} .line + article:has-text("A ata")`);
    for (const text of ['Canal errado', 'Chego às 8']) await say(page, text);
    await act(page, pending('Canal errado'), 'delete');
    await conclude(page);
    await act(page, pending('Chego às 8'), 'edit');
    await page.fill('dialog textarea', 'Chego às 9');
    await inspect(page, `waiting-edit-${screen.locale}`);
    await page.click('dialog .primary');
    await inspect(page, `waiting-${screen.locale}`);
    await page.click('[name=show-waiting]');
    await eventually(async () => assert.equal(await page.locator(LIST).count(), 5));
    await inspect(page, `waiting-list-${screen.locale}`);

    await act(mate, message('Um engano'), 'delete');
    await conclude(mate);
    await gone(mate, message('Um engano'));
    const profile = page.context();
    await page.close();
    net.restore();
    const tabs = [await profile.newPage(), await profile.newPage()];
    await Promise.all(tabs.map((tab) => tab.goto(`${net.address}/#/salvas`)));
    await mate.waitForSelector(message('Chego às 9'));
    const tab = tabs[1];
    await tab.waitForSelector('article:has-text("O contrato")');
    await tab.click('papo-unsent.has-failed [name=show-waiting]');
    await tab.waitForSelector(`${LIST}:only-child:has-text("${t.errors.gone_meanwhile}")`);
    await inspect(tab, `waiting-failed-${screen.locale}`);
    await tab.click(`${LIST} [name=discard]`);
    await isOutboxEmpty(tab);
    assert.deepEqual([await texts(mate), await mate.locator('.pinned').count()], [['O contrato', 'A ata', 'Chego às 9'], 0]);
    await tab.waitForSelector('papo-sidebar a.unread:has-text("trem Tina")', { state: 'attached' });
  });
}

test('a message that is withdrawn on a silent connection stays out, even when that connection delivers it', async (context) => {
  const { net, page, mate } = await travel(context, 'Ugo');
  const other = await page.context().newPage();
  await other.goto(`${net.address}/#/p/Ugo`);
  await other.waitForSelector('textarea');
  net.silence();
  await say(page, 'Tarde demais');
  await other.click('[name=show-waiting]');
  await other.click(`${LIST} [name=withdraw]`);
  await gone(page, pending('Tarde demais'));
  net.restore();
  await isOutboxEmpty(page);
  net.restore({ revives: true });
  await request(page, [{ service: 'publish', channel: 'trem Ugo', message: 'Depois' }]);
  await mate.waitForSelector(message('Depois'));
  const { messages } = await ask(mate, 'history', { channel: 'trem Ugo' });
  assert.deepEqual(messages.map(({ text }) => text), ['Depois']);
});
