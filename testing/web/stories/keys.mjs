/** The keys that people bring from Slack. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { eventually, say } from '../people.mjs';
import { act, arrive, gone, MAIN, meet, message, PANEL } from '../stage.mjs';

test('keys lead between the panes and to every place, and the switcher forgives a slip', async (context) => {
  const page = await arrive(context, 'Teodolinda', { locale: 'en' });
  const leads = async (key, selector) => {
    await page.keyboard.press(key);
    await page.waitForSelector(selector);
  };
  await meet('typesetting', page);
  await meet('typsetters', page);
  await leads('Control+k', '.picker');
  for (const [typed, names] of [['@Teodolnida', ['Teodolinda']], ['#typset', ['typsetters', 'typesetting']], ['typeseting', ['typesetting']]]) {
    await page.fill('.picker input', typed);
    await eventually(async () => assert.deepEqual(await page.locator('[role=option]:not([data-kind=search]) .name').allTextContents(), names));
  }
  await leads('Enter', 'h1[title=typesetting]');

  await say(page, 'Kerning');
  await act(page, message('Kerning'), 'reply');
  await page.waitForSelector(`${PANEL} textarea:focus`);
  await leads('F6', 'papo-sidebar [title=typesetting]:focus');
  await leads('F6', `${MAIN} .log:focus`);
  await leads('Control+F6', `${MAIN} textarea:focus`);
  await leads('F6', `${PANEL} .log:focus`);
  await leads('Shift+F6', `${MAIN} textarea:focus`);
  await page.keyboard.press('Control+.');
  await gone(page, PANEL);

  const dialogs = { 'Control+Shift+I': '[data-tab=members]', 'Control+Shift+Y': 'h2:has-text("status")', 'Alt+Shift+N': '.picker', 'Control+,': '[data-tab=profile]' };
  for (const [key, selector] of Object.entries(dialogs)) {
    await leads(key, `dialog ${selector}`);
    await page.keyboard.press('Escape');
    await gone(page, 'dialog');
  }
  await leads('Alt+Shift+T', 'papo-threads .log:focus');
  for (const [letter, title] of Object.entries({ A: 'Unreads', M: 'Activity', S: 'Saved', K: 'Private', L: 'Channels', E: 'People' })) {
    await leads(`Control+Shift+${letter}`, `.content h1:has-text("${title}")`);
  }
  await leads('Control+/', '.keys > :has-text("Ctrl Shift A"):has-text("All unread messages")');
  await inspect(page, 'shortcuts');
});

test('every field takes typing at its caret after a dialog, and a ringing call stays in reach', async (context) => {
  const page = await arrive(context, 'Tipógrafa', { locale: 'en' });
  const closers = {
    'Control+k': () => page.keyboard.press('Escape'),
    'Control+/': () => page.click('dialog header button'),
  };
  const survivesDialogs = async (field) => {
    for (const [key, close] of Object.entries(closers)) {
      await page.click(field);
      await page.fill(field, 'ad');
      await page.keyboard.press('ArrowLeft');
      await page.keyboard.press(key);
      await page.waitForSelector('dialog[open]');
      await close();
      await gone(page, 'dialog');
      await page.keyboard.type('bc');
      assert.equal(await page.inputValue(field), 'abcd', `${field} after ${key}`);
    }
  };
  await meet('carets', page);
  await say(page, 'Kerning');
  await survivesDialogs(`${MAIN} papo-composer textarea`);
  await act(page, message('Kerning'), 'reply');
  await survivesDialogs(`${PANEL} textarea`);
  await page.keyboard.press('Control+Shift+E');
  await survivesDialogs('[name=filter]');

  // This chat has no LiveKit, so the page is only told that a call rings. The stories of calls accept a real one.
  await page.keyboard.press('Control+,');
  await page.$eval('papo-chat', ({ client }) => {
    const incoming = [{ call: 1, conversation: client.store.get('#carets'), user: client.user }];
    Object.defineProperty(client.calls, 'incoming', { value: incoming });
    client.changed();
  });
  await page.click('dialog papo-incoming-calls [name=accept]', { trial: true });
  await inspectInBothSizes(page, 'ringing-over-dialog');
  await page.keyboard.press('Escape');
  await page.click('papo-chat > papo-incoming-calls [name=accept]', { trial: true });
});
