import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, go, PHONE, request } from '../people.mjs';
import { act, address, arrive, ask, gone, MAIN, meet, message, PANEL, reply } from '../stage.mjs';

const LAPTOP = { locale: 'en', viewport: { width: 1366, height: 768 } };
const LIST = '.list-pane';

/** Returns a function that publishes a text, and resolves to its index. @param {object} page @param {string} channel */
const publisher = (page, channel) => async (message, keys) => (await ask(page, 'publish', { channel, message, ...keys })).index;
const item = (text) => message(text, LIST);
const heading = (text) => `.item-heading:has-text("${text}")`;
const texts = (page, pane = LIST) => page.locator(`${pane} article .text`).allTextContents();
const shows = (page, expected, pane) => eventually(async () => assert.deepEqual(await texts(page, pane), expected));
const unreadIn = (page, id) => page.$eval('papo-chat', ({ client }, id) => client.store.get(id).unread, id);
/** Waits until the account has exactly these unread calls. */
const hasUnread = (page, expected) => eventually(async () => {
  assert.deepEqual((await ask(page, 'activity', { unread: true })).messages.map(({ message }) => message), expected);
});

test('the start page lists what calls the user, and marks only what is answered or ticked', async (context) => {
  const [alba, beto] = [await arrive(context, 'Albertina', LAPTOP), await arrive(context, 'Betinho')];
  const publish = publisher(beto, 'compras');
  await meet('compras', beto, alba);
  const root = await publisher(alba, 'compras')('Which supplier?');
  await alba.goto('about:blank');
  await publish('@Albertina the invoice');
  await publish('The second one', { reply_to: root });
  for (const message of ['Lunch?', 'Or coffee?']) await ask(beto, 'message', { dst: 'Albertina', message });

  let fetches = 0;
  alba.on('websocket', (socket) => socket.on('framesent', ({ payload }) => (fetches += JSON.parse(payload).service === 'activity')));
  await alba.goto(address);
  const calls = ['Lunch?', 'Or coffee?', 'The second one', '@Albertina the invoice'];
  await shows(alba, calls);
  await alba.waitForSelector(`${heading('#compras')}:has-text("Replies") + .unread .reply-to:has-text("Which supplier?")`);
  await hasUnread(alba, ['Or coffee?', 'Lunch?', 'The second one', '@Albertina the invoice']);

  // Fetches that follow the login may still come, so this looks for one message that causes none.
  await eventually(async () => {
    const [before, index] = [fetches, await publish('Small talk')];
    await alba.waitForFunction((index) => document.querySelector('papo-chat').client.store.get('#compras').counted >= index, index);
    await alba.evaluate(() => new Promise((done) => {
      const { client } = document.querySelector('papo-chat');
      client.addEventListener('change', () => done(), { once: true });
      client.changed();
    }));
    assert.deepEqual([await alba.$eval('papo-activity', ({ list }) => list.isOutdated), fetches], [false, before]);
  });

  await alba.click(`${heading('Betinho')} [name=answer]`);
  await alba.keyboard.type('Coffee, with @nobody');
  const late = await publish('@Albertina one more');
  await alba.waitForSelector('.arrivals:text-is("Show 1 new")');
  await inspect(alba, 'activity');
  await alba.keyboard.type(' too');
  await alba.keyboard.press('Enter');
  await alba.waitForSelector('papo-uncalled:has-text("@nobody")');
  await eventually(async () => {
    assert.equal((await ask(beto, 'messages', { with: 'Albertina' })).messages.at(-1).message, 'Coffee, with @nobody too');
  });
  await alba.hover(item('second'));
  const place = await alba.locator(item('second')).boundingBox();
  const { y: top } = await alba.locator(heading('Replies')).boundingBox();
  assert.ok(place.y + place.height - top < 85, 'a short reply takes more than three lines');
  await alba.click(`${heading('Replies')} [name=mark-read]`);
  await alba.waitForSelector(`${item('second')}:not(.unread)`);
  assert.deepEqual(await alba.locator(item('second')).boundingBox(), place);
  await hasUnread(alba, ['@Albertina one more', '@Albertina the invoice']);
  await alba.mouse.move(0, 0);
  await shows(alba, ['@Albertina the invoice', '@Albertina one more', 'Lunch?', 'Or coffee?', 'The second one']);
  await ask(beto, 'delete', { target: late });
  await shows(alba, calls);

  await alba.click('[name=mark-all]');
  await alba.waitForSelector('.intro:has-text("caught up")');
  await hasUnread(alba, []);
  assert.ok(await unreadIn(alba, '#compras') > 0, 'the small talk was marked too');
  await alba.click('[name=show-all]');
  await shows(alba, calls);
  await alba.click('.origin:has-text("Mention")');
  await alba.waitForSelector(`${PANEL} .found:has-text("the invoice")`);
  await alba.click(`${PANEL} .title a`);
  await alba.waitForSelector(message('the invoice', MAIN));
  await alba.goto(address);
  await act(alba, message('Which supplier?'), 'edit');
  await alba.fill('.editor textarea', 'Which supplier, @somebody?');
  await alba.keyboard.press('Enter');
  await alba.waitForSelector('.uncalled:has-text("@somebody")');
  await act(alba, message('the invoice'), 'unread');
  await hasUnread(alba, ['@Albertina the invoice']);
  await go(alba, '#/');
  await shows(alba, ['@Albertina the invoice']);
});

test('an old unread call is not buried, and a lost channel leaves the open list', async (context) => {
  const [cida, davi] = [await arrive(context, 'Cidinha', PHONE), await arrive(context, 'Davizinho')];
  const channel = 'diretoria fechada';
  await ask(davi, 'channel', { channel, private: true });
  await ask(davi, 'invite', { channel, user: 'Cidinha' });
  await go(cida, '#/');
  await publisher(davi, channel)('@Cidinha assina?');
  await request(davi, Array.from({ length: 45 }, (_, n) => ({ service: 'message', dst: 'Cidinha', message: `Recado ${n}` })), 1);
  await ask(cida, 'mark_read', { target: (await ask(davi, 'message', { dst: 'Cidinha', message: 'Fim' })).index, earlier: true });
  await go(cida, '#/novidades');
  await shows(cida, ['@Cidinha assina?']);
  await cida.tap('[name=activity][value=all]');
  await shows(cida, ['Recado 1', 'Recado 0', 'Fim', '@Cidinha assina?']);
  await cida.tap('[name=earlier]');
  await eventually(async () => {
    await cida.$eval('.log', (log) => log.scrollTo(0, log.scrollHeight));
    assert.equal((await texts(cida)).length, 47);
  });
  await cida.tap('[name=activity][value=unread]');
  await cida.tap(`${heading(channel)} [name=answer]`);
  await cida.fill('textarea', 'Assino');
  await inspect(cida, 'activity-phone');
  await cida.tap('.send');
  await cida.waitForSelector(`${item('assina')}:not(.unread) .replies`);
  await ask(davi, 'remove', { channel, user: 'Cidinha' });
  await shows(cida, []);
});

test('threads are followed, listed, and answered in the channel too', async (context) => {
  const [elis, fabio] = [await arrive(context, 'Elisete', LAPTOP), await arrive(context, 'Fabinho')];
  const publish = publisher(fabio, 'lançamento');
  await meet('lançamento', fabio, elis);
  const [plan, party] = [await publish('The plan'), await publish('The party')];
  await act(elis, message('The plan'), 'reply');
  await elis.click('[name=follow]:text-is("Follow")');
  await elis.waitForSelector('[name=follow]:text-is("Unfollow")');
  await elis.fill(`${PANEL} textarea`, 'I think');
  await act(elis, message('The party'), 'reply');
  await elis.waitForSelector(`${message('The plan')} .draft`);
  await publish('Friday', { reply_to: plan });
  await elis.check('[name=also_to_channel]');
  await reply(elis, 'I bring cake');
  await elis.waitForSelector(`${message('cake', PANEL)} .also-sent`);
  await reply(elis, 'And plates');
  await fabio.waitForSelector(`${message('The party')}:has-text("2 respostas") .last-reply:has-text("Elisete")`);
  await shows(fabio, ['The plan', 'The party', 'I bring cake'], MAIN);
  await fabio.click('.reply-to:has-text("The party")');
  await fabio.waitForSelector(message('And plates', PANEL));
  await inspect(elis, 'also-sent');

  await go(elis, '#/respostas');
  await shows(elis, ['The plan', 'Friday', 'The party', 'I bring cake', 'And plates']);
  await elis.waitForSelector(`${item('Friday')}.unread`);
  await elis.click(`${item('The plan')} .replies`);
  await hasUnread(elis, []);
  await elis.mouse.move(0, 0);
  await elis.goBack();
  await shows(elis, ['The party', 'I bring cake', 'And plates', 'The plan', 'Friday']);
  await elis.click('.origin >> nth=0');
  await elis.click('[name=follow]:text-is("Unfollow")');
  await elis.waitForSelector('[name=follow]:text-is("Follow")');
  await elis.goBack();
  await publish('Thanks', { reply_to: party });
  await publish('Or Monday', { reply_to: plan });
  await elis.waitForSelector(`${item('Or Monday')}.unread`);
  await shows(elis, ['The plan', 'Friday', 'Or Monday']);
});

test('a saved message is listed, and its reminder is changed, removed and comes due', async (context) => {
  const page = await arrive(context, 'Gildete', { ...PHONE, timezoneId: 'America/Recife' });
  await meet('pendências', page);
  const publish = publisher(page, 'pendências');
  await publish('O contrato');
  const target = await publish('A proposta');
  const reminder = async () => {
    await gone(page, 'dialog');
    return (await ask(page, 'saved')).messages[0].remind_at;
  };
  await act(page, message('O contrato'), 'save');
  await act(page, message('A proposta'), 'remind');
  const before = Date.now();
  await page.tap('dialog button:has-text("Em 1 hora")');
  const chosenAt = Date.parse(await reminder()) - 3600_000;
  assert.ok(chosenAt > before - 1000 && chosenAt <= Date.now());

  await go(page, '#/salvas');
  await shows(page, ['A proposta', 'O contrato']);
  await page.tap('[name=remind] >> nth=0');
  await page.fill('[name=remind_at]', '2020-03-04T10:30');
  await page.tap('dialog .primary');
  await page.waitForSelector('dialog .error:has-text("futuro")');
  await inspect(page, 'reminder');
  await page.fill('[name=remind_at]', '2099-03-04T10:30');
  await page.tap('dialog .primary');
  assert.equal(Date.parse(await reminder()), Date.parse('2099-03-04T13:30:00Z'));
  await page.waitForSelector(`${item('A proposta')} .saved-mark:has-text("2099")`);
  await page.tap('[name=remind] >> nth=0');
  await page.tap('[name=no-reminder]');
  assert.equal(await reminder(), undefined);
  await page.tap(item('O contrato'));
  await act(page, message('O contrato', PANEL), 'unsave');
  await page.tap(`${PANEL} .back`);
  await shows(page, ['A proposta']);

  await go(page, '#/novidades');
  await page.waitForSelector('.intro[data-kind=empty]');
  await ask(page, 'save', { target, remind_at: new Date().toISOString() });
  await page.tap(`${heading('Lembrete')}:has(+ .unread) [name=mark-read]`);
  await hasUnread(page, []);
  await go(page, '#/salvas');
  await page.tap('[name=unsave]');
  await page.waitForSelector('.intro:has-text("Nada salvo")');
});

test('marking all reaches the calls beyond the first page, and no other message', async (context) => {
  const [page, mate] = [await arrive(context, 'Efigênia', LAPTOP), await arrive(context, 'Fabrício')];
  await meet('muitas', mate, page);
  await page.goto('about:blank');
  await ask(mate, 'publish', { channel: 'muitas', message: '@Efigênia the oldest' });
  await publisher(mate, 'muitas')('For nobody');
  await request(mate, Array.from({ length: 45 }, (_, n) => ({ service: 'message', dst: 'Efigênia', message: `Line ${n}` })), 1);
  await page.goto(address);
  await page.waitForSelector(item('Line 0'));
  await page.keyboard.press('Shift+Escape');
  await page.waitForSelector('.intro:has-text("caught up")');
  await hasUnread(page, []);
  await eventually(async () => assert.equal(await unreadIn(page, '#muitas'), 1));
});
