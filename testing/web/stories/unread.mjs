import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { eventually, go, PHONE, request, say } from '../people.mjs';
import { act, arrive, comeBack, gone, MAIN, meet, message, PANEL, react, reply } from '../stage.mjs';

/** A channel in which one person writes and another reads. @param {string} channel @param {string[]} names */
async function setUp(channel, names) {
  const [reader, writer] = await Promise.all(names.map(Account.register));
  await writer.ask('channel', { channel });
  for (const person of [writer, reader]) await person.ask('join', { channel });
  const post = async (message, keys) => (await writer.ask('publish', { channel, message, ...keys })).index;
  const counts = async () => (await reader.ask('unread')).conversations.find((one) => one.channel === channel);
  return {
    reader, post, counts,
    fill: (count, keys) => Promise.all(Array.from({ length: count }, (_, n) => post(`nota ${n}\ncom mais\nduas linhas`, keys))),
    /** Waits until the account has these counts. */
    has: (expected) => eventually(async () => {
      const actual = await counts();
      assert.deepEqual(actual, { ...actual, ...expected });
    }),
  };
}

/** The indexes of the messages of others that are wholly on the screen. */
const onScreen = (page, pane = MAIN) => page.$eval(`${pane} .log`, (log) => {
  const isInside = ({ top, bottom }, frame = log.getBoundingClientRect()) => top >= frame.top && bottom <= frame.bottom;
  return [...log.querySelectorAll('article')].filter((row) => isInside(row.getBoundingClientRect())).map(({ dataset }) => Number(dataset.key));
});
const shows = (page, index, pane) => eventually(async () => assert.ok((await onScreen(page, pane)).includes(index), `${index} is on the screen`));
/** Scrolls, and waits until the page has noticed. */
const scroll = (page, pixels, pane = MAIN) => page.$eval(`${pane} .log`, (log, pixels) => new Promise((done) => {
  log.addEventListener('scroll', () => done(), { once: true });
  log.scrollTop += pixels;
}), pixels);

test('one reads from the first unread message on, keeps the place, and skips no mention', async (context) => {
  const { post, fill, counts, has } = await setUp('atrasos', ['Noa', 'Edu']);
  const first = await post('A primeira');
  await fill(90);
  const call = await post('Assine, @Noa');
  await fill(70);
  const page = await comeBack(context, 'Noa');
  await go(page, '#/c/atrasos');
  await shows(page, first);
  const isRead = (index) => eventually(async () => assert.ok((await counts()).upto >= index));
  await isRead((await onScreen(page)).at(-1));
  await scroll(page, 500);
  await page.waitForSelector('.line + article:has-text("A primeira")');
  const place = (await onScreen(page)).slice(0, -1);
  await go(page, '#/p/Edu');
  for (const back of [() => page.goBack(), () => page.reload()]) {
    await back();
    for (const index of place) await shows(page, index);
  }

  // The tab is closed before a marker is due.
  await scroll(page, 300);
  const last = (await onScreen(page)).at(-1);
  await page.close({ runBeforeUnload: true });
  await isRead(last);

  const phone = await comeBack(context, 'Noa', PHONE);
  await go(phone, '#/c/atrasos');
  await phone.waitForSelector('.line');
  await say(phone, 'Voltei');
  await phone.waitForSelector(message('Voltei'));
  await phone.waitForSelector('.unread-bar[data-kind=mentions]');
  await inspect(phone, 'a mention above');
  await has({ mentions: 1 });
  await phone.tap('.unread-bar [name=jump]');
  await shows(phone, call);
  await has({ mentions: 0 });
  await phone.tap('.to-newest');
  await has({ unread: 0 });
});

test('what arrives behind a dialog stays unread, and a mark holds on all devices until one comes back', async (context) => {
  const { post, fill, has } = await setUp('pedidos', ['Iná', 'Téo']);
  const page = await comeBack(context, 'Iná', { locale: 'en' });
  await go(page, '#/c/pedidos');
  await page.waitForSelector('.intro h2');
  await page.keyboard.press('Control+k');
  await post('Veja, @Iná');
  await page.waitForFunction(() => document.title.startsWith('(1)'));
  await fill(15);
  await shows(page, await post('Revise a oferta'));
  await page.keyboard.press('Escape');
  await page.waitForSelector('.unread-bar[data-kind=mentions]');
  await inspect(page, 'a burst');
  await has({ unread: 17, mentions: 1 });
  await page.click('.unread-bar [name=mark-read]');
  await has({ unread: 0 });

  const phone = await comeBack(context, 'Iná', PHONE);
  await go(phone, '#/c/pedidos');
  await phone.waitForSelector(message('oferta'));
  await act(page, message('oferta'), 'unread');
  for (const device of [page, phone]) await device.waitForSelector('.line + article:has-text("oferta")');
  await post('E mais isto, @Iná');
  await has({ unread: 1, mentions: 0 });
  for (const device of [page, phone]) await device.waitForSelector('.unread-bar[data-kind=held]');
  await go(phone, '#/');
  await go(phone, '#/c/pedidos');
  await has({ unread: 0 });
  await page.waitForSelector('.unread-bar', { state: 'hidden' });
});

test('a thread opens at its first unread reply and keeps the place, and a reply in the channel is read there alone', async (context) => {
  const { reader, post, fill, counts } = await setUp('debates', ['Ari', 'Leo']);
  const reply_to = await post('Qual fornecedor?');
  await fill(10, { reply_to });
  await reader.ask('follow', { target: reply_to });
  const first = await post('O primeiro', { reply_to });
  await fill(70, { reply_to });
  await post('Decidido', { reply_to, also_to_channel: true });
  const page = await comeBack(context, 'Ari');
  await go(page, '#/c/debates');
  await page.waitForSelector(message('Decidido'));
  await eventually(async () => assert.equal((await counts()).threads[0].unread, 71));
  await page.click('.replies');
  await shows(page, first, PANEL);
  await eventually(async () => assert.ok((await counts()).threads[0].first > first));
  await scroll(page, 400, PANEL);
  const place = (await onScreen(page, PANEL)).slice(0, -1);
  await page.reload();
  for (const index of place) await shows(page, index, PANEL);
  await page.click(`${PANEL} .to-newest`);
  await page.waitForSelector(message('Decidido', PANEL));
  await page.waitForSelector(`${PANEL} .unread-bar[data-kind=messages]`);
  await inspect(page, 'replies above');
});

test('what is unread belongs to the account: on a new device, and gone from all after reading', async (context) => {
  const [lia, rui] = [await arrive(context, 'Lia'), await arrive(context, 'Rui')];
  await meet('plantão', lia, rui);
  await say(lia, 'Quem cobre o sábado?');
  await lia.waitForSelector(message('sábado'));
  await go(lia, '#/');
  await gone(lia, 'papo-conversation');
  for (const text of ['Vou ver', 'E o domingo, @Lia', 'Lia sem arroba não chama']) await say(rui, text);
  await act(rui, message('sábado'), 'reply');
  await reply(rui, 'Eu cubro');
  await rui.waitForSelector(message('Eu cubro', PANEL));
  await request(rui, [{ service: 'message', dst: 'Lia', message: 'Em particular' }]);

  const phone = await comeBack(context, 'Lia', PHONE);
  const [channel, person] = ['plantão', 'Rui'].map((title) => `papo-sidebar a.unread[title="${title}"]`);
  const threads = 'papo-sidebar a.unread[href="#/respostas"]';
  for (const page of [lia, phone]) {
    await page.waitForSelector(`${channel}:has-text("3 mensagens novas, uma fala com você")`);
    for (const one of [person, threads]) await page.waitForSelector(`${one}:has-text("1 mensagem nova")`);
    assert.match(await page.title(), /^\(3\)/);
  }

  await phone.tap(channel);
  await phone.waitForSelector('.line + article:has-text("Vou ver")');
  assert.deepEqual(await phone.locator('mark').allTextContents(), ['@Lia']);
  await gone(lia, `${channel}:has-text("fala com você")`);
  await phone.waitForSelector('.replies:has-text("1 nova")');

  await lia.click(threads);
  await lia.click('papo-threads article:has-text("Quem cobre o sábado?") .replies');
  await lia.waitForSelector(`${PANEL} .line + article:has-text("Eu cubro")`);
  await gone(phone, '.replies .badge');
  await gone(lia, channel);
  await lia.click(person);
  await phone.waitForFunction(() => !document.title.startsWith('('));

  const third = await comeBack(context, 'Lia');
  await third.waitForSelector('papo-sidebar a[title=Rui]');
  await eventually(async () => assert.equal(await third.locator('papo-sidebar .unread').count(), 0));
});

test('people see who is online and who is typing', async (context) => {
  const [eva, ivo] = [await arrive(context, 'Eva'), await arrive(context, 'Ivo')];
  await go(ivo, '#/p/Eva');
  await say(ivo, 'Oi');
  await ivo.waitForSelector('header .online');
  await eva.click('papo-sidebar a[title=Ivo]:has(.online)');
  await eva.fill('textarea', 'Oi, tudo');
  await ivo.waitForSelector('.typing:text-is("Eva está digitando…")');
  await say(eva, 'Oi, tudo bem?');
  await ivo.waitForSelector(message('tudo bem'));
  await ivo.waitForSelector('.typing:empty');
});

test('unread threads of several conversations are one list, whose messages stay current', async (context) => {
  const [ada, tom] = [await arrive(context, 'Ada'), await arrive(context, 'Tom')];
  await meet('viagens', ada, tom);
  for (const [route, text] of [['#/c/viagens', 'Quem vai a **Recife**?'], ['#/p/Ada', 'E o orçamento?']]) {
    await go(ada, route.replace('Ada', 'Tom'));
    await say(ada, text);
    await go(tom, route);
    await act(tom, message(text.slice(0, 8)), 'reply');
    await reply(tom, 'Respondo amanhã');
    await tom.waitForSelector(message('amanhã', PANEL));
  }
  await go(ada, '#/respostas');
  const [trip, budget] = ['Recife', 'orçamento'].map((text) => message(text, 'papo-threads .list-pane'));
  await eventually(async () => assert.deepEqual(await ada.locator('.origin strong').allTextContents(), ['Tom', '#viagens']));
  await react(tom, message('orçamento'), 'joinha', '👍');
  await ada.click(`${budget} .reaction:has-text("1")`);
  await tom.waitForSelector(`${message('orçamento')} .reaction:has-text("2")`);
  await act(ada, trip, 'edit');
  await ada.fill('.editor textarea', 'Quem vai a Olinda?');
  await ada.keyboard.press('Enter');
  await ada.waitForSelector(message('Olinda', 'papo-threads .list-pane'));
  await inspect(ada, 'threads of several conversations');
  await ada.click('.item-heading:has-text("#viagens") [name=mark-read]');
  await ada.waitForSelector('.item-heading:has-text("#viagens"):not(:has(.count)) [name=mark-read][aria-disabled]');
  await ada.click('.item-heading:has-text("#viagens") [name=answer]');
  await ada.waitForSelector(`${PANEL}:has-text("Olinda") textarea:focus`);
  await ada.click(`${budget} .replies`);
  await ada.waitForSelector(message('orçamento', PANEL));
  await ada.waitForSelector(message('amanhã', PANEL));
});

test('a row that is drawn again keeps its elements, and only the listeners of its latest state', async (context) => {
  const page = await arrive(context, 'Uli');
  // A gateway serves the modules only as one joined script.
  const source = readFileSync(new URL('../../../crates/web-app/page/dom.js', import.meta.url), 'utf8').replaceAll(/^export /gm, '');
  const dom = await page.evaluateHandle(`(() => { ${source}; return { button, h, reconcile }; })()`);
  const outcome = await dom.evaluate(({ button, h, reconcile }) => {
    const [list, pressed] = [h('ul'), []];
    const create = (state) => h('li', null, h('span', null, button('OK', state === 'inert' ? null : () => pressed.push(state))));
    const buttons = ['first', 'second', 'inert'].map((state) => {
      reconcile(list, [state], { key: () => 'row', create, isSame: () => false });
      list.querySelector('button').click();
      return list.querySelector('button');
    });
    return [pressed, new Set(buttons).size];
  });
  assert.deepEqual(outcome, [['first', 'second'], 1]);
});

test('a thread that covers its conversation leaves a mention there unread', async (context) => {
  const { post, has, counts } = await setUp('coberto', ['Ilka', 'Omar']);
  const root = await post('Uma pergunta');
  const page = await comeBack(context, 'Ilka', PHONE);
  await go(page, '#/c/coberto');
  await has({ unread: 0 });
  await go(page, '#/');
  await post('Por baixo, @Ilka');
  await post('Por cima, @Ilka', { reply_to: root });
  await eventually(async () => assert.match(await page.title(), /^\(2\)/));
  await go(page, `#/c/coberto/t/${root}`);
  await has({ threads: [] });
  assert.equal((await counts()).mentions, 1);
});
