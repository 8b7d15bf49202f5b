/** The lists of messages with their conversations beside them, people's cards, marks on messages, and dates. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, go, PHONE, request, say } from '../people.mjs';
import { act, arrive, arriveAsAdmin, comeBack, gone, MAIN, meet, message, PANEL, reply } from '../stage.mjs';

const LIST = '.list-pane';

/** Sends a request on a page's own connection. @param {object} page @param {string} service @param {object} [keys] */
const ask = (page, service, keys) => page.evaluate((sent) => document.querySelector('papo-chat').client.connection.ask(...sent), [service, keys]);
/** Returns a function that publishes a text, and resolves to its index. @param {object} page @param {string} channel */
const publisher = (page, channel) => async (text, keys) => (await ask(page, 'publish', { channel, message: text, ...keys })).index;
/** @param {object} page @param {string} selector @param {string[]} expected */
const shows = (page, selector, expected) => eventually(async () => assert.deepEqual(await page.locator(selector).allTextContents(), expected));
/** Waits until the account has exactly these unread calls. @param {object} page @param {string[]} expected */
const hasUnread = (page, expected) => eventually(async () => {
  assert.deepEqual((await ask(page, 'activity', { unread: true })).messages.map((call) => call.message), expected);
});
/** Waits until the open popover lies above or below a message. @param {object} page @param {string} selector */
const isUncovered = (page, selector) => eventually(async () => {
  const popover = await page.locator('dialog.popup').boundingBox();
  const row = await page.locator(selector).boundingBox();
  assert.ok(popover.y + popover.height <= row.y || popover.y >= row.y + row.height);
});

test('Activity groups lines by conversation, and only the one that opens beside it is read', async (context) => {
  const rita = await arrive(context, 'Rita Leitora', { locale: 'en' });
  const saulo = await arrive(context, 'Saulo Prado');
  const publish = publisher(saulo, 'leituras');
  await meet('leituras', saulo, rita);
  await go(rita, '#/novidades');
  await rita.waitForSelector('.intro[data-kind=empty]');
  assert.equal(await rita.isVisible('.tools'), false);
  await inspect(rita, 'reading-empty');

  const root = await publisher(rita, 'leituras')('Which book comes next?');
  await rita.mouse.move(0, 0);
  const replies = ['A short one', 'Perhaps poems', 'Or a play', 'You decide'];
  for (const text of replies) await publish(text, { reply_to: root });
  await publish('@Rita Leitora the list is ready');
  const lines = ['Are you there?', 'It is about Friday', 'Can you come?'];
  for (const text of lines) await ask(saulo, 'message', { dst: 'Rita Leitora', message: text });
  await shows(rita, `${LIST} .text`, [...lines, '@Rita Leitora the list is ready', ...replies]);
  await shows(rita, `${LIST} .author`, ['Saulo Prado', 'Saulo Prado', 'Saulo Prado']);
  await inspect(rita, 'reading-activity');

  await rita.click(message('about Friday', LIST));
  await rita.waitForSelector(message('Can you come?', PANEL));
  await hasUnread(rita, ['@Rita Leitora the list is ready', ...replies.toReversed()]);
  await reply(rita, 'I will be there');
  await rita.waitForSelector(message('I will be there', PANEL));
  await rita.waitForSelector(`${message('Are you there?', LIST)}.current:not(.unread)`);
  await inspect(rita, 'reading-beside');
  await rita.reload();
  await rita.waitForSelector(message('I will be there', PANEL));
  await rita.waitForSelector(`${PANEL} textarea:focus`);
  await rita.keyboard.press('Escape');
  await gone(rita, PANEL);
  await rita.click('.item-heading:has-text("Mention") [name=mark-read]');
  await hasUnread(rita, replies.toReversed());

  await go(rita, '#/respostas');
  await shows(rita, `${LIST} .text`, ['Which book comes next?', ...replies.slice(1)]);
  await hasUnread(rita, replies.toReversed());
  await rita.focus('.origin');
  await rita.keyboard.press('Enter');
  await reply(rita, 'Poems, then');
  await shows(rita, `${LIST} .text`, ['Which book comes next?', ...replies.slice(2), 'Poems, then']);
  await shows(rita, `${LIST} .faces .avatar`, ['RL', 'SP']);
  await hasUnread(rita, []);
  await inspect(rita, 'reading-threads');
});

test('on a phone, a long item is folded, and its conversation covers the list until the user goes back', async (context) => {
  const tina = await arrive(context, 'Tina Bolso', PHONE);
  const ugo = await arrive(context, 'Ugo Falante');
  await meet('bolso', ugo, tina);
  await go(tina, '#/');
  await publisher(ugo, 'bolso')('@Tina Bolso pode assinar?');
  await request(ugo, Array.from({ length: 45 }, (_, n) => ({ service: 'message', dst: 'Tina Bolso', message: `Recado ${45 - n}` })), 1);
  await go(tina, '#/novidades');
  await shows(tina, `${LIST} .text`, ['Recado 43', 'Recado 44', 'Recado 45', '@Tina Bolso pode assinar?']);
  await inspect(tina, 'reading-phone');
  await tina.tap(message('assinar', LIST));
  await tina.waitForSelector(`${message('assinar', PANEL)}.calls`);
  await tina.waitForSelector(LIST, { state: 'hidden' });
  await inspect(tina, 'reading-phone-beside');
  await act(tina, message('assinar', PANEL), 'react');
  // In the search field, the focus would bring up the keyboard.
  await tina.waitForSelector('.emoji [role=listbox]:focus');
  await isUncovered(tina, message('assinar', PANEL));
  await inspect(tina, 'reading-phone-emoji');
  await tina.tap('.emoji [role=option]');
  await tina.waitForSelector(`${PANEL} .reaction`);
  await tina.tap(`${PANEL} .back`);
  await tina.tap('[name=earlier]:has-text("42")');
  await tina.waitForSelector(`${LIST} .unread .text:has(:text-is("Recado 1"))`);
  await tina.tap('.item-heading:has-text("Ugo") [name=mark-read]');
  await hasUnread(tina, []);
});

test('a name or a mention opens a card, and the emoji picker leaves its message in sight', async (context) => {
  const vera = await arriveAsAdmin(context, 'Vera Cartão', { locale: 'en' });
  const wil = await arrive(context, 'Wil Longe', { timezoneId: 'Asia/Tokyo' });
  await meet('cartões', vera, wil);
  await ask(wil, 'set_status', { text: 'At the fair' });
  await eventually(async () => assert.equal((await ask(vera, 'local_time', { person: 'Wil Longe' })).time_zone, 'Asia/Tokyo'));
  for (const text of ['Good morning', 'Has @Wil Longe landed?']) await say(vera, text);
  await publisher(wil, 'cartões')('Yes, @Vera Cartão');
  await shows(vera, `${MAIN} .calls .text`, ['Yes, @Vera Cartão']);
  await shows(vera, 'article:has(.state [data-icon=check]) .text', ['Has @Wil Longe landed?']);

  await vera.click(`${message('landed')} .mention`);
  await shows(vera, 'papo-person :is([data-fact=presence], [data-fact=status])', ['Online', 'At the fair']);
  await eventually(async () => {
    const clock = new Date().toLocaleTimeString('en', { timeZone: 'Asia/Tokyo', timeStyle: 'short' }).split(/\s/)[0];
    assert.ok((await vera.textContent('[data-fact=time]')).includes(clock));
  });
  await vera.waitForSelector('papo-person [name=manage]');
  await inspect(vera, 'reading-card');
  await vera.keyboard.press('Escape');

  await act(vera, message('Yes'), 'react');
  await isUncovered(vera, message('Yes'));
  await inspect(vera, 'reading-emoji');

  await wil.focus(message('Good morning'));
  await wil.keyboard.press('ArrowRight');
  await wil.keyboard.press('Enter');
  await shows(wil, 'papo-person .roles', ['Administra o chat']);
  assert.equal(await wil.locator('papo-person [name=manage]').count(), 0);
  await wil.keyboard.press('Enter');
  await wil.waitForURL(/#\/p\/Vera/);
});

test('a reminder shows on all devices, times follow the zone, and the day leads to a date', async (context) => {
  const desk = await arrive(context, 'Xana Datas', { locale: 'en' });
  const traveller = await comeBack(context, 'Xana Datas', { locale: 'en', timezoneId: undefined });
  await meet('datas', desk, traveller);
  const publish = publisher(desk, 'datas');
  await publish('The first word');
  await request(desk, Array.from({ length: 70 }, (_, n) => ({ service: 'publish', channel: 'datas', message: `Note ${n}` })));
  await publish('Keep this');
  const target = await publish('Sign the contract');
  await act(desk, message('Keep this'), 'save');
  await ask(desk, 'save', { target, remind_at: '2099-03-04T02:30:00Z' });

  const device = await traveller.context().newCDPSession(traveller);
  const travel = async (timezoneId, due) => {
    await device.send('Emulation.setTimezoneOverride', { timezoneId });
    await eventually(async () => assert.match(await traveller.textContent(`${message('contract')} .saved-mark`), due));
    const [shown, written] = await traveller.$eval('.head time', (time) => [time.textContent, time.dateTime]);
    assert.equal(shown.split(/\s/)[0], new Date(written).toLocaleTimeString('en', { timeZone: timezoneId, timeStyle: 'short' }).split(/\s/)[0]);
  };
  await travel('Asia/Tokyo', /Mar 4, 2099 at 11:30\sAM/);
  await travel('Pacific/Honolulu', /Mar 3, 2099 at 4:30\sPM/);
  await shows(traveller, `${message('Keep this')} .saved-mark`, ['Saved']);
  await go(traveller, '#/salvas');
  await traveller.click(message('contract', LIST));
  await traveller.waitForSelector(`${PANEL} .found .saved-mark`);
  await inspect(traveller, 'reading-saved');
  await traveller.click('[name=unsave] >> nth=1');
  await gone(desk, `${message('Keep this')} .saved-mark`);

  await desk.reload();
  await desk.waitForSelector(message('contract'));
  await desk.waitForFunction(() => document.querySelector('papo-chat').client.features.hasAnswer);
  await desk.focus('.day-label');
  await desk.keyboard.press('Enter');
  await inspect(desk, 'reading-dates');
  await desk.click('[data-action=date]');
  await desk.fill('[name=day]', '2020-03-01');
  await desk.keyboard.press('Enter');
  await gone(desk, 'dialog');
  await desk.waitForSelector(`${message('The first word')}.found`);
  await desk.keyboard.press('Escape');
  await gone(desk, '.found');
  await desk.click('.day button');
  await desk.click('[data-action=beginning]');
  await desk.waitForSelector(`${message('The first word')}.found`);
});
