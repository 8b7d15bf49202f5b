import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, go, PHONE, request, say } from '../people.mjs';
import { act, arrive, comeBack, gone, meet, message, PANEL, react, reply } from '../stage.mjs';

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
  const [channel, person, threads] = ['plantão', 'Rui', 'Respostas novas'].map((title) => `papo-sidebar a.unread[title="${title}"]`);
  for (const page of [lia, phone]) {
    await page.waitForSelector(`${channel}:has-text("3 mensagens novas, uma fala com você")`);
    for (const one of [person, threads]) await page.waitForSelector(`${one}:has-text("1 mensagem nova")`);
    assert.match(await page.title(), /^\(2\)/);
  }

  await phone.tap(channel);
  await phone.waitForSelector('.line + article:has-text("Vou ver")');
  assert.deepEqual(await phone.locator('mark').allTextContents(), ['@Lia']);
  await gone(lia, channel);
  await phone.waitForSelector('.replies:has-text("1 nova")');

  await lia.click(threads);
  await lia.click('papo-threads article:has-text("Quem cobre o sábado?") .replies');
  await lia.waitForSelector(`${PANEL} .line + article:has-text("Eu cubro")`);
  await gone(phone, '.replies .badge');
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
  const [trip, budget] = ['Recife', 'orçamento'].map((text) => message(text, 'papo-threads'));
  await eventually(async () => assert.deepEqual(await ada.locator('.origin strong').allTextContents(), ['Tom', '#viagens']));
  await react(tom, message('orçamento'), 'joinha', '👍');
  await ada.click(`${budget} .reaction:has-text("1")`);
  await tom.waitForSelector(`${message('orçamento')} .reaction:has-text("2")`);
  await act(ada, trip, 'edit');
  await ada.fill('.editor textarea', 'Quem vai a Olinda?');
  await ada.keyboard.press('Enter');
  await ada.waitForSelector(message('Olinda', 'papo-threads'));
  await inspect(ada, 'threads of several conversations');
  await ada.click(`${budget} .replies`);
  await ada.waitForSelector(message('amanhã', PANEL));
});

test('a row that is drawn again keeps its elements, and only the listeners of its latest state', async (context) => {
  const page = await arrive(context, 'Uli');
  const outcome = await page.evaluate(async () => {
    const { button, h, reconcile } = await import(new URL('dom.js', document.baseURI));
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
