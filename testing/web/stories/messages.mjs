import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as chat from '../chat.mjs';
import { eventually, fetched, go, PHONE, say, texts } from '../people.mjs';
import { act, arrive, gone, MAIN, meet, message, PANEL, react, reply } from '../stage.mjs';
import { openTerminal } from '../terminal.mjs';

test('the keyboard alone edits, reacts and replies', async (context) => {
  const page = await arrive(context, 'Kim');
  const { keyboard } = page;
  const enter = async (text) => {
    await keyboard.type(text);
    await keyboard.press('Enter');
  };
  await meet('teclado', page);
  // The right to edit comes with the messages.
  await fetched(page);
  await enter('Bom dua');
  await page.waitForSelector(message('Bom dua'));
  await keyboard.press('ArrowUp');
  await keyboard.type('!!!');
  await keyboard.press('Escape');
  assert.deepEqual(await texts(page), ['Bom dua']);
  for (const key of ['ArrowUp', 'Backspace', 'Backspace']) await keyboard.press(key);
  await enter('ia');
  await page.waitForSelector(`${message('Bom dia')} .edited`);

  for (const key of ['Shift+ArrowUp', 'r']) await keyboard.press(key);
  await keyboard.type('flamingo');
  await page.waitForSelector('[aria-selected=true]:text-is("🦩")');
  await keyboard.press('Enter');
  await page.waitForSelector('.reaction[aria-pressed=true]:has-text("🦩1")');
  await keyboard.press('ArrowRight');
  await page.waitForSelector('.author:focus');
  for (const key of ['ArrowRight', 'Enter']) await keyboard.press(key);
  await gone(page, '.reaction');

  await keyboard.press('t');
  await page.waitForSelector(`${PANEL} textarea:focus`);
  await enter('Para você também');
  await page.waitForSelector('.replies:has-text("1 resposta")');
  await keyboard.press('Escape');
  await page.waitForSelector(`${MAIN} textarea:focus`);
  assert.deepEqual(await texts(page), ['Bom dia']);
});

test('what is typed is stored as it is, and shown formatted', async (context) => {
  const page = await arrive(context, 'Max');
  const typed = '**Veja** main.rs:100:5 e https://exemplo.org/:x:/ :tada: [isto](javascript:alert(1))';
  await go(page, '#/p/Max');
  await say(page, typed);
  await page.waitForSelector('.text strong:text-is("Veja")');
  assert.match((await texts(page))[0], /^Veja main.rs:100:5 e https:\/\/exemplo.org\/:x:\/ 🎉 /);
  assert.deepEqual(await page.$$eval('.text a', (links) => links.map(({ href }) => href)), ['https://exemplo.org/:x:/']);
  await page.keyboard.press('ArrowUp');
  assert.equal(await page.inputValue('.editor textarea'), typed);
});

/** What a pane shows, in the form of `summarize`. @param {object} page @param {string} pane @returns {Promise<object[]>} */
const shownIn = (page, pane) => page.$$eval(`${pane} article`, (all) => all.map((article) => ({
  text: article.matches('.pending') ? 'pending' : article.querySelector('.text')?.textContent,
  edited: !!article.querySelector('.edited'),
  reactions: Array.from(article.querySelectorAll('.reaction'), ({ textContent }) => textContent),
  replies: Number(article.querySelector('.replies')?.textContent.match(/\d+/)[0] ?? 0),
})));

/** @param {object} message of an answer to `messages` @returns {object} */
const summarize = ({ message, edited, reaction_groups: groups = [], replies }) =>
  ({ text: message, edited: !!edited, reactions: groups.map(({ emoji, count }) => emoji + count), replies });

test('two browsers and a terminal agree after edits, reactions and replies while gateways and the coordinator are killed', async (context) => {
  const [ari, bel] = [await arrive(context, 'Ari'), await arrive(context, 'Bel', PHONE)];
  await meet('mutirão', ari, bel);
  const type = await openTerminal(context, 'Cris', 'mutirão');
  const { index: root } = await type('Quem vem?');
  await act(ari, message('Quem vem?'), 'reply');
  const faults = Object.values(chat.faults);
  for (const [n, kill] of faults.entries()) {
    await say(bel, `Rascunho ${n}`);
    await act(bel, message(`Rascunho ${n}`), 'edit');
    await bel.fill('.editor textarea', `Versão ${n}`);
    await reply(ari, `Antes ${n}`);
    kill();
    await bel.tap('.editor .primary');
    await reply(ari, `Depois ${n}`);
    await react(bel, message('Quem vem?'), 'joinha', '👍');
    await type(`/reply ^${root} Do terminal ${n}`);
    await type(`/edit ^${root} Quem vem? Somos ${n}`);
    await type(`/react ^${root} ${['👍', '🎉', '🚀'][n]}`);
    await react(ari, message(`Versão ${n}`), 'café', '☕');
  }
  for (const page of [ari, bel]) await page.waitForFunction(() => !Object.keys(localStorage).some((key) => key.includes(':outbox:')));

  const channel = (await type('/messages', 'messages')).messages.map(summarize);
  const thread = (await type(`/thread ^${root}`, 'messages')).messages.map(summarize);
  assert.deepEqual(channel, [
    { text: 'Quem vem? Somos 2', edited: true, reactions: ['👍2', '🎉1', '🚀1'], replies: 9 },
    ...faults.map((_, n) => ({ text: `Versão ${n}`, edited: true, reactions: ['☕1'], replies: 0 })),
  ]);
  const agree = (page, pane, expected) => eventually(async () => assert.deepEqual(await shownIn(page, pane), expected));
  for (const page of [ari, bel]) await agree(page, MAIN, channel);
  // The mouse that has chosen the emoji rests on a message, whose toolbar may cover the button. A real phone has no mouse.
  await bel.mouse.move(0, 0);
  await bel.tap('.replies');
  for (const page of [ari, bel]) await agree(page, PANEL, [{ ...channel[0], replies: 0 }, ...thread]);
});
