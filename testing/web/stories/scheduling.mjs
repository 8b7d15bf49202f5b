import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { eventually, go, PHONE, say } from '../people.mjs';
import { act, comeBack, conclude, gone, informed, meet, message, PANEL } from '../stage.mjs';

const YEAR = new Date().getFullYear() + 2;
/** New York's clocks go forward on the second Sunday of March. */
const SPRING = `${YEAR}-03-${String(14 - new Date(YEAR, 2, 14).getDay()).padStart(2, '0')}`;

/** @param {object} page @param {string} text @param {string} [pane] */
async function scheduleForTomorrow(page, text, pane = '') {
  await page.fill(`${pane} papo-composer textarea`, text);
  await page.click(`${pane} [name=schedule]`);
  await page.click('dialog [name=tomorrow]');
}

test('a message is scheduled, changed, sent at once and withdrawn, also in a thread and with a file', async (context) => {
  const me = await Account.register('Hermínia');
  const page = await comeBack(context, me.user, { locale: 'en', timezoneId: 'America/New_York' });
  const waiting = async () => (await me.ask('scheduled')).messages.map(({ message, at }) => [message, Date.parse(at)]);
  await meet('agenda-da-semana', page);
  await scheduleForTomorrow(page, '/msg Hermínia in private');
  await page.waitForSelector('.writing .error:has-text("cannot be scheduled")');
  await page.fill('textarea', 'Good morning');
  await page.click('[name=schedule]');
  await page.fill('[name=at]', `${SPRING}T02:30`);
  await page.click('dialog .primary');
  await page.waitForSelector('dialog:has-text("America/New York") .error:has-text("skip this time")');
  await inspect(page, 'scheduling-time');
  await page.fill('[name=at]', `${SPRING}T03:30`);
  await page.click('dialog .primary');
  await page.click('.schedule-notes [name=show-scheduled]');
  assert.deepEqual(await waiting(), [['Good morning', Date.parse(`${SPRING}T07:30Z`)]]);
  await page.click('dialog [name=change]');
  await page.fill('dialog textarea', 'Good day');
  await page.fill('[name=at]', `${SPRING}T12:00`);
  await inspect(page, 'scheduling-change');
  await page.click('dialog .primary');
  await page.waitForSelector('papo-scheduled :text("Good day")');
  assert.deepEqual(await waiting(), [['Good day', Date.parse(`${SPRING}T16:00Z`)]]);
  await page.click('dialog [name=withdraw]');
  await conclude(page);
  await page.waitForSelector('papo-scheduled .empty-state');
  await page.keyboard.press('Escape');

  await say(page, 'The minutes?');
  await act(page, message('The minutes?'), 'reply');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.click(`${PANEL} [name=attach]`)]);
  await chooser.setFiles({ name: 'minutes.txt', mimeType: 'text/plain', buffer: Buffer.from('all agreed') });
  await page.waitForSelector('.upload');
  await scheduleForTomorrow(page, 'Here they are', PANEL);
  await page.click('papo-sidebar [name=scheduled]');
  await inspect(page, 'scheduling-list');
  await page.click('papo-scheduled li:has-text("minutes.txt") [name=now]');
  await conclude(page);
  await page.waitForSelector(`${message('Here they are', PANEL)}:has-text("minutes.txt")`);
  await gone(page, '.upload, .schedule-notes p, [name=scheduled]');
});

test('a phone offers the start of the working hours, schedules once after an outage, and shows what comes back', async (context) => {
  const [me, mate] = await Promise.all(['Idalina', 'Juvêncio'].map(Account.register));
  const hour = (new Date().getUTCHours() + 3) % 24;
  const [start, end] = ['00', '30'].map((minutes) => `${String(hour).padStart(2, '0')}:${minutes}`);
  await mate.ask('working_hours', { time_zone: 'UTC', days: [1, 2, 3, 4, 5, 6, 7], start, end });
  const page = await comeBack(context, me.user, PHONE);
  await go(page, `#/p/${mate.user}`);
  await page.fill('textarea', 'Sem pressa');
  await page.waitForSelector('[name=send-in-hours]');
  await inspect(page, 'scheduling-offer');
  await page.evaluate(() => document.querySelector('papo-chat').client.connection.stop());
  await page.tap('[name=send-in-hours]');
  await page.tap('[name=take-back]');
  await eventually(async () => assert.equal(await page.inputValue('textarea'), 'Sem pressa'));
  await page.tap('[name=send-in-hours]');
  await page.waitForSelector('[name=take-back]');
  await page.reload();
  await informed(page);
  await page.waitForSelector('.schedule-notes [name=show-scheduled]');
  assert.deepEqual((await me.ask('scheduled')).messages.map(({ message, at }) => [message, new Date(at).getUTCHours()]), [['Sem pressa', hour]]);
  await page.fill('textarea', 'Outra');
  await page.tap('[name=schedule]');
  await inspect(page, 'scheduling-time-phone');
  await page.keyboard.press('Escape');

  // On a slow machine, the message may leave before its channel is archived.
  let attempts = 0;
  await eventually(async () => {
    const channel = `mural-${++attempts}`;
    for (const service of ['channel', 'join']) await me.ask(service, { channel });
    await me.ask('schedule', { channel, message: 'Tarde demais', at: new Date(Date.now() + attempts * 1000).toISOString() });
    await me.ask('archive', { channel });
    assert.ok((await me.ask('scheduled')).messages.some((one) => one.channel === channel));
  });
  await go(page, '#/');
  await page.waitForSelector('[name=scheduled] .badge.calls');
  await inspect(page, 'scheduling-home');
  await page.tap('papo-returned:has-text("arquivado") button');
  await page.waitForSelector('papo-scheduled .has-failed:has-text("Tarde demais")');
  await inspect(page, 'scheduling-returned');
  await page.tap('.has-failed [name=withdraw]');
  await conclude(page);
  await gone(page, 'papo-returned button');
});

test('a message that is scheduled to oneself is unread until it is seen', async (context) => {
  const me = await Account.register('Honorina');
  const page = await comeBack(context, me.user, { locale: 'en' });
  await meet('recados-para-mim', page);
  await scheduleForTomorrow(page, '@nobody-at-all hello');
  await page.waitForSelector('.uncalled :text("will notify nobody")');
  await me.ask('schedule', { dst: me.user, message: 'Water the plants', now: true });
  await page.click('papo-sidebar a[href*=Honorina]:has(.badge.calls)');
  await page.waitForSelector(message('Water the plants'));
  await eventually(async () => assert.deepEqual((await me.ask('activity', { unread: true })).messages, []));
});
