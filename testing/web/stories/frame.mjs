/** The frame of the page: the top of the sidebar, and a phone's bottom bar. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { go, hold, join, PHONE, request, say, settled } from '../people.mjs';
import { arrive, arriveAsAdmin, gone, meet } from '../stage.mjs';

const LANDSCAPE = { ...PHONE, viewport: { width: 844, height: 390 } };

test('the team’s menu and the one field lead everywhere, by keyboard', async (context) => {
  const page = await arriveAsAdmin(context, 'Moldura Ana', { locale: 'en' });
  await meet('moldura', page);
  await say(page, 'the frame holds');
  await settled(page, 'the frame holds');

  await page.focus('[name=team-menu]');
  await page.keyboard.press('Enter');
  await page.waitForSelector('.popup [data-action=channels]:focus');
  await inspect(page, 'frame-team-menu');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.waitForURL(/#\/pessoas$/);
  await gone(page, 'dialog');

  await page.click('papo-sidebar .jump');
  await page.keyboard.type('holds');
  await inspect(page, 'frame-field');
  await page.keyboard.press('Enter');
  await page.waitForSelector('papo-search mark:text-is("holds")');
  await page.click('papo-sidebar .jump');
  await page.keyboard.type('#moldura');
  await page.keyboard.press('Enter');
  await settled(page, 'the frame holds');
});

test('a phone lists private conversations with their last lines, which follow edits and deletions', async (context) => {
  const ana = await arrive(context, 'Moldura Bia', { ...PHONE, locale: 'en' });
  const caio = await arrive(context, 'Moldura Caio');
  await meet('moldura no bolso', caio, ana);
  await go(ana, '#/');
  await go(caio, '#/p/Moldura Bia');
  for (const text of ['first', '**second**']) await say(caio, text);
  const tab = 'papo-bottom-bar [href="#/conversas"]';
  await ana.waitForSelector(`${tab} .calls:has-text("2")`);
  await inspect(ana, 'frame-phone-home');

  await ana.tap(tab);
  const line = (text) => ana.waitForSelector(`papo-private [data-id="@Moldura Caio"] .detail:text-is("${text}")`);
  await line('second');
  await inspect(ana, 'frame-phone-private');
  const target = await caio.evaluate(() => document.querySelector('papo-chat').client.store.get('@Moldura Bia').last);
  await request(caio, [{ service: 'edit', target, message: 'corrected' }]);
  await line('corrected');
  await request(caio, [{ service: 'delete', target }]);
  await line('first');
  await ana.waitForSelector(`${tab} .calls:has-text("1")`);

  await ana.tap('papo-private .list-row');
  await settled(ana, 'first');
  assert.ok(!(await ana.isVisible('papo-bottom-bar')));
  await ana.tap('.back');
  await ana.waitForSelector(`${tab}[aria-current]`);

  await ana.tap('papo-bottom-bar [href="#/"]');
  await hold(ana, 'papo-sidebar [data-id="#moldura no bolso"]', '.popup');
  await inspect(ana, 'frame-phone-menu');
  await ana.tap('.popup [data-action=star]');
  await ana.waitForSelector('papo-section[aria-label=Favourites] [data-id="#moldura no bolso"]');
});

test('a phone on its side shows a channel beside the offer of notifications', async (context) => {
  const page = await arrive(context, 'Moldura Davi', LANDSCAPE);
  await request(page, [{ service: 'channel', channel: 'moldura deitada' }]);
  await join(page, 'moldura deitada');
  await page.waitForSelector('papo-offer .question');
  await page.locator('papo-sidebar .scroller').evaluate((scroller) => scroller.scrollTo(0, 0));
  const channel = await page.locator('papo-sidebar [data-id="#moldura deitada"]').boundingBox();
  const offer = await page.locator('papo-offer').boundingBox();
  assert.ok(channel.y + channel.height <= offer.y, 'the channel is out of sight');
  assert.ok(offer.height < 50, 'the offer takes more than one line');
  await inspect(page, 'frame-landscape');
});
