/** Where the card of a forward meets editing, folding, quoting and search. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { say } from '../people.mjs';
import { act, arrive, gone, MAIN, meet, message } from '../stage.mjs';

const FIELD = `${MAIN} papo-composer textarea`;

test('a forward can be edited, unfolded, quoted and found, and never shows its address', async (context) => {
  const page = await arrive(context, 'Cardoso', { locale: 'en' });
  await meet('cards', page);
  await say(page, `**outage**${'\nstep'.repeat(30)}`);
  await page.waitForSelector(`${message('outage')} strong`);
  await act(page, message('outage'), 'forward');
  await page.click('[role=option]:has-text("cards")');
  await page.click('.forward .primary');
  await page.waitForSelector('article:not(.pending) .linked');

  await page.press(FIELD, 'ArrowUp');
  await page.waitForSelector('.editor .linked');
  await page.keyboard.type('postmortem');
  assert.equal(await page.inputValue('.editor textarea'), 'postmortem');
  await inspect(page, 'forward-editor');
  await page.keyboard.press('Enter');
  await page.waitForSelector(`${message('postmortem')}:has(.edited) .linked`);

  await page.locator('.linked .text strong').selectText();
  await act(page, message('postmortem'), 'quote');
  await gone(page, 'dialog');
  assert.equal(await page.inputValue(FIELD), '> outage\n\n');

  for (const place of ['.body', '.linked']) await page.click(`${place} > .long .unfold`);
  await gone(page, '.folded');

  await say(page, '/search postmortem');
  assert.equal(await page.textContent('.hits .words'), 'postmortem\n↪ Forwarded');
});
