import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faults } from '../chat.mjs';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { act, eventually, request } from '../people.mjs';
import { arriveAsAdmin, ask, gone, informed, message } from '../stage.mjs';

const user = 'Flora Ficha';
const SHORTCUTS = [{ type: 'global', callback_id: 'new', name: 'New ticket' }, { type: 'message', callback_id: 'file', name: 'File as a ticket' }];
const input = (id, label, keys) => ({ type: 'input', block_id: id, label, element: { type: 'text', action_id: id, ...keys } });
const section = (markdown) => ({ type: 'section', text: { markdown } });
const MORE = { type: 'actions', block_id: 'more', elements: [{ type: 'button', action_id: 'more', label: 'Add a device' }] };
const TICKET = [input('subject', 'Subject'), input('details', 'What has happened?', { multiline: true }), MORE];
const modal = (title, layout) => ({ title, submit: 'Create', layout: JSON.stringify(layout) });
const takesWrites = (page) => page.waitForFunction(() => document.querySelector('papo-chat').client.connection.takesWrites);

/** Waits for an interaction of this kind. @param {Account} bot @param {string} kind @returns {Promise<object>} */
async function next(bot, kind) {
  let found;
  await eventually(async () => {
    const { events } = await bot.ask('bot_events', { since: 0, interactions_only: true, with_interact: true });
    found = events.filter(({ interaction }) => interaction.kind === kind);
    assert.equal(found.length, 1);
  });
  return { ...found[0], ...found[0].interaction };
}

test('an app has shortcuts, a Home and forms, which keep what is typed while servers die', async (context) => {
  const page = await arriveAsAdmin(context, user, { locale: 'en' });
  await ask(page, 'bot', { name: 'balcao' });
  const bot = Account.ofToken((await ask(page, 'token', { bot: 'balcao', name: 'app' })).token);
  await ask(page, 'bot_settings', { bot: 'balcao', home: true, shortcuts: SHORTCUTS });

  await page.click('papo-sidebar [name=apps]');
  await page.click('[role=option][data-kind=bot]:has-text("balcao")');
  assert.equal((await next(bot, 'open_home')).tab, 'home');
  await bot.ask('show_view', { action: 'publish', to: user, layout: JSON.stringify([section('You have **no** open tickets.'), MORE]) });
  await page.click('.app-home [data-control=more]');
  await bot.ask('acknowledge', { interaction: (await next(bot, 'action')).index });
  await bot.ask('message', { dst: user, message: 'The printer is on fire' });
  await page.waitForSelector('[data-tab=messages] .badge');
  await inspect(page, 'app-home');
  await page.press('[data-tab=home]', 'ArrowRight');

  await act(page, message('on fire'), 'shortcut');
  const filing = await next(bot, 'shortcut');
  assert.equal(filing.callback_id, 'file');
  await bot.ask('show_view', { action: 'open', interaction: filing.index, notify_on_close: true, ...modal('File it', TICKET) });
  await page.press('.modal input:focus', 'Escape');
  await next(bot, 'close');

  await page.fill('papo-composer textarea', '/tick');
  await page.keyboard.press('Tab');
  const opening = { action: 'open', interaction: (await next(bot, 'shortcut')).index };
  const { index: view } = await bot.ask('show_view', { ...opening, ...modal('New ticket', TICKET) });
  await page.fill('.modal:has(.asker:has-text("@balcao")) input:focus', 'Printer');
  await page.keyboard.press('Enter');
  await page.fill('.has-error textarea:focus', 'It is ');
  await bot.ask('show_view', { action: 'update', view, ...modal('New ticket', [section('We answer within a day.'), ...TICKET]) });
  await page.waitForSelector('.modal :text("within a day")');
  await page.mouse.click(5, 5);
  await page.keyboard.type('on fire');

  await page.click('.modal [data-control=more]');
  await bot.ask('show_view', { action: 'push', interaction: (await next(bot, 'action')).index, ...modal('Device', [input('serial', 'Serial number')]) });
  await page.click('.modal [name=back]');
  await page.press('.modal textarea', 'Escape');
  await page.click('papo-modals [name=resume]');
  await page.reload();
  await informed(page);
  await takesWrites(page);

  await page.press('.modal textarea', 'Control+Enter');
  await page.waitForSelector('.modal-status :is([data-state=waiting], [data-state=slow])');
  const first = await next(bot, 'submit');
  for (const kill of Object.values(faults)) kill();
  assert.equal((await next(bot, 'submit')).index, first.index);
  await bot.ask('answer', { interaction: first.index, errors: JSON.stringify({ subject: 'Say which printer.' }) });
  await page.waitForSelector('.has-error:has-text("Say which printer.") input:focus');
  await inspectInBothSizes(page, 'app-form');
  await page.fill('.modal input', 'Printer 2');
  await takesWrites(page);
  await page.click('.modal [name=submit]');
  const second = await next(bot, 'submit');
  assert.deepEqual([second.values.subject, second.values.details], [{ subject: ['Printer 2'] }, { details: ['It is on fire'] }]);
  await bot.ask('acknowledge', { interaction: second.index });
  await gone(page, '.modal');
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /Printer/);
  // Later stories would be offered its shortcuts.
  await request(page, [{ service: 'forget', user: 'balcao' }]);
});
