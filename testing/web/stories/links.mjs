import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eventually, PHONE, request, say } from '../people.mjs';
import { act, arrive, comeBack, gone, MAIN, meet, message, PANEL, reply } from '../stage.mjs';

/** Waits until an element is within the window. @param {object} page @param {string} selector */
const inView = (page, selector) => eventually(async () => {
  const { y, height } = await page.locator(selector).first().boundingBox();
  assert.ok(y > 0 && y + height < page.viewportSize().height, `${selector} is out of sight`);
});

test('a link opens an old message or reply in its context, also after a login, with a way back to the newest', async (context) => {
  const channel = 'arquivo morto';
  const gil = await arrive(context, 'Gil', { permissions: ['clipboard-read', 'clipboard-write'] });
  const copy = async (selector) => {
    await gil.evaluate(() => navigator.clipboard.writeText(''));
    await act(gil, selector, 'link');
    for (const deadline = Date.now() + 30_000; Date.now() < deadline;) {
      const link = await gil.evaluate(() => navigator.clipboard.readText());
      if (link) return link;
    }
    assert.fail('no link was copied');
  };
  const fill = (count) => request(gil, Array.from({ length: count }, (_, n) => ({ service: 'publish', channel, message: `linha ${n}` })));
  await meet(channel, gil);
  await fill(70);
  await say(gil, 'A decisão');
  await act(gil, message('A decisão'), 'reply');
  await reply(gil, 'O motivo');
  const [toMessage, toReply] = [await copy(message('A decisão')), await copy(message('O motivo', PANEL))];
  await gil.keyboard.press('Escape');
  await fill(200);
  await say(gil, `A última, com ${toMessage}`);
  await gil.waitForSelector(message('A última'));

  const phone = await comeBack(context, 'Gil', PHONE, toReply);
  await phone.waitForSelector(`${PANEL} .found:has-text("O motivo")`);
  await phone.tap(`${PANEL} .back`);
  await gone(phone, PANEL);
  await phone.waitForSelector(`${MAIN} .found:has-text("A decisão")`);
  await inView(phone, '.found');
  assert.equal(await phone.locator(message('A última')).count(), 0);
  await phone.tap('.to-newest');
  await phone.waitForSelector(message('A última'));
  await inView(phone, message('A última'));

  // The link in a message opens in the same tab. Scrolling down from there reaches the newest.
  await gil.click(`${message('A última')} .text a`);
  await gil.waitForSelector('.found:has-text("A decisão")');
  await inView(gil, '.found');
  await gil.waitForFunction(() => {
    document.querySelector('.log').scrollTop += 1000;
    return document.querySelector('.rows').textContent.includes('A última');
  });

  const toDeleted = await copy(message('A última'));
  await act(gil, message('A última'), 'delete');
  await gil.click('dialog .danger');
  await gone(phone, message('A última'));
  await phone.goto(toDeleted);
  await phone.waitForSelector('.notice:has-text("foi apagada")');
});
