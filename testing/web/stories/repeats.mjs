import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { eventually, go, PHONE, say } from '../people.mjs';
import { act, comeBack, conclude, gone, meet, message } from '../stage.mjs';

const YEAR = new Date().getFullYear() + 2;
const ZONE = 'Asia/Tokyo';

test('a scheduled message repeats, by /remind or by its form, and its rule is changed and stopped', async (context) => {
  const me = await Account.register('Rotineira');
  const page = await comeBack(context, me.user, { locale: 'en', timezoneId: ZONE });
  const waiting = async () => (await me.ask('scheduled')).messages;
  await meet('platform', page);
  await say(page, '/remind #platform hand over on-call every Monday at 9am');
  await conclude(page);
  await page.click('.schedule-notes [name=show-scheduled]');
  await page.waitForSelector('papo-scheduled li:has-text("hand over on-call") :text("Every Monday at 9:00")');
  assert.equal(new Date((await waiting())[0].at).toUTCString().replace(/,.*\d{4}/, ''), 'Mon 00:00:00 GMT');
  await page.click('dialog [name=change]');
  await page.fill('[name=at]', `${YEAR}-01-01T10:30`);
  await page.check('[name=day][value="4"]');
  await page.click('dialog .forward .primary');
  await page.waitForSelector('papo-scheduled :text("Every Monday and Thursday at 10:30")');
  await inspectInBothSizes(page, 'repeats-list');
  await page.click('[name=stop-repeating]');
  await gone(page, '[name=stop-repeating]');
  await page.keyboard.press('Escape');

  await page.fill('textarea', 'Pay the rent');
  await page.click('[name=schedule]');
  await page.fill('[name=at]', `${YEAR}-01-10T09:00`);
  await page.selectOption('[name=repeat]', 'monthly');
  await page.fill('[name=day_of_month]', '5');
  await inspect(page, 'repeats-monthly');
  await page.click('dialog .primary');
  await eventually(async () => {
    const { at, repeats } = (await waiting()).find((one) => one.message === 'Pay the rent');
    assert.deepEqual([Date.parse(at), repeats.day_of_month, repeats.time, repeats.time_zone], [Date.parse(`${YEAR}-02-05T00:00Z`), 5, '09:00', ZONE]);
  });
});

test('a reminder repeats and is snoozed, and a returned message is resumed in its own zone', async (context) => {
  const me = await Account.register('Rotineiro');
  const channel = 'horta';
  for (const service of ['channel', 'join']) await me.ask(service, { channel });
  await me.ask('publish', { channel, message: 'Regar a horta' });
  const { index: target } = await me.ask('schedule', { channel, message: 'Bom dia', at: `${YEAR}-01-01T00:00:00Z` });
  await me.ask('repeat', { target, rule: { weekdays: [1], time: '09:00', time_zone: ZONE } });
  await me.ask('logout', { all: true });
  const page = await comeBack(context, me.user, PHONE);
  await page.tap('papo-returned button');
  await page.waitForSelector(`.has-failed :text("Toda segunda às 09:00 (${ZONE})")`);
  await page.tap('[name=resume]');
  await gone(page, '.has-failed');
  await page.keyboard.press('Escape');

  await go(page, `#/c/${channel}`);
  await act(page, message('Regar a horta'), 'remind');
  await page.fill('[name=remind_at]', `${YEAR}-01-10T07:00`);
  await page.selectOption('[name=repeat]', 'weekly');
  for (let day = 1; day <= 7; day++) await page.check(`[name=day][value="${day}"]`);
  await inspect(page, 'repeats-reminder');
  await conclude(page);
  await page.waitForSelector(`.saved-mark:has-text("${YEAR}"):has-text("Todo dia às 07:00")`);
  await go(page, '#/salvas');
  await page.tap('[name=remind]');
  await page.tap('dialog .menu button');
  await page.waitForSelector(`.saved-mark:not(:has-text("${YEAR}")):has-text("Todo dia às 07:00")`);
  await inspect(page, 'repeats-saved');
});
