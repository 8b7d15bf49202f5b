/** A new team's first day, in a chat that nobody has used. `testing/web/run first-day` starts it in Chromium, and `firefox` in Firefox. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import * as chat from './chat.mjs';
import { launchFirefox } from './firefox.mjs';
import { act, enter, launch, require, say, texts } from './people.mjs';

const { ENGINE = 'Chromium' } = process.env;
const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');
const MAIN = 'papo-conversation > div';
const PANEL = 'papo-panel';

let address, browser;
before(async () => {
  address = await chat.start();
  browser = await (ENGINE === 'Firefox' ? launchFirefox() : launch());
});
after(async () => {
  await browser?.close();
  chat.stop();
});

/** @param {string} text @param {string} [pane] @returns {string} the selector of a stored message */
const message = (text, pane = MAIN) => `${pane} article:not(.pending):has(.text:has-text("${text}"))`;

/** Fails if axe finds anything. Unlike `inspect`, it needs no debugger of Chromium. @param {object} page @param {string} name */
async function audit(page, name) {
  // Colours that are fading in have too little contrast.
  await page.evaluate(() => document.getAnimations().filter(({ effect }) => effect.getComputedTiming().endTime < Infinity).forEach((one) => one.finish()));
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe);
  const found = await page.evaluate(async () => (await window.axe.run()).violations.map(({ id, nodes }) => `${id}: ${nodes[0].target}`));
  assert.deepEqual(found, [], name);
}

test(`the first day of a team, in ${ENGINE}`, async () => {
  const ana = await enter(browser, `${address}/#convite=${chat.inviteAdmin()}`, 'Ana');
  await ana.waitForSelector('[name=first-channel]');
  await audit(ana, 'first-steps');
  await ana.click('[name=first-channel]');
  await ana.fill('dialog [name=channel]', 'equipe');
  await ana.keyboard.press('Enter');
  await ana.waitForSelector('h1[title="equipe"]');
  await say(ana, 'Boas-vindas!');
  await ana.waitForSelector(message('Boas-vindas!'));

  await ana.click('.intro .primary');
  await ana.click('papo-links [name=create]');
  const link = await ana.inputValue('papo-links .links input');
  await audit(ana, 'invitations');
  await ana.click('papo-sidebar a:has-text("equipe")');

  const bia = await enter(browser, link, 'Bia');
  await bia.waitForSelector(message('Boas-vindas!'));
  await ana.waitForSelector('header .members:text("2")');

  await ana.click(`${MAIN} textarea`);
  await ana.keyboard.type('@Bi');
  await ana.waitForSelector('.suggestions :text("Bia")');
  await ana.keyboard.press('Tab');
  await ana.keyboard.type('você vem hoje?');
  await ana.keyboard.press('Enter');
  await bia.waitForSelector(`${message('você vem hoje?')} mark`);

  await act(bia, message('você vem hoje?'), 'reply');
  await bia.fill(`${PANEL} textarea`, 'Vou, sim');
  await bia.keyboard.press('Enter');
  await bia.waitForSelector(message('Vou, sim', PANEL));
  await audit(bia, 'thread');

  await act(ana, message('Boas-vindas!'), 'react');
  await ana.fill('dialog input', 'flamingo');
  await ana.click('dialog [role=option]:text-is("🦩")');
  await bia.waitForSelector('.reaction:has-text("🦩1")');

  await bia.keyboard.press('Control+k');
  await bia.fill('dialog input', 'Ana');
  await bia.click('dialog [role=option]:has-text("Ana")');
  await bia.waitForSelector('h1[title="Ana"]');
  await say(bia, 'Só entre nós');
  await bia.waitForSelector(message('Só entre nós'));
  await ana.waitForSelector('papo-sidebar a.unread:has-text("Bia")');

  await ana.reload();
  await ana.waitForSelector(`${message('Boas-vindas!')} .reaction[aria-pressed=true]`);
  await ana.waitForSelector(`${message('você vem hoje?')} .replies:has-text("1 resposta")`);
  assert.deepEqual(await texts(ana), ['Boas-vindas!', '@Bia você vem hoje?']);
  await audit(ana, 'channel');
  await ana.click('papo-sidebar a.unread:has-text("Bia")');
  await ana.waitForSelector(message('Só entre nós'));
});
