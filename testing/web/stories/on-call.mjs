import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { Account, GATEWAY } from '../live/account.mjs';
import { eventually, go, PHONE, say } from '../people.mjs';
import { addChip, comeBack, conclude, gone, meet, message, openDetails, openSettings, PANEL, useTool } from '../stage.mjs';

const NOTICE = 'papo-message-notice';

test('somebody who has paused is reached once by "Notify anyway", and always in a conversation that they have chosen', async (context) => {
  const [caller, sleeper] = await Promise.all(['Despertadora', 'Dorminhoco'].map(Account.register));
  await sleeper.ask('pause', { seconds: 3600 });
  const [phone, desk] = await Promise.all([comeBack(context, caller.user, PHONE), comeBack(context, sleeper.user, { locale: 'en' })]);
  await meet('vigília-noturna', desk, phone);
  await desk.waitForSelector('papo-offer .paused');
  await go(phone, `#/p/${sleeper.user}`);
  await say(phone, 'O banco caiu');
  await phone.waitForSelector('[name=notify-anyway]');
  await inspect(phone, 'on-call-silenced');
  await phone.tap('[name=notify-anyway]');
  await desk.waitForSelector(`${NOTICE}:has-text("❗"):has-text("O banco caiu")`);
  await phone.fill('textarea', 'Acorda');
  await phone.tap('.writing .send');
  await phone.waitForSelector('.silenced:has-text("não recebe notificações até"):not(:has([name=notify-anyway]))');

  await useTool(desk, 'notifications');
  await desk.click('[name=any-hour]');
  await desk.waitForFunction(() => document.querySelector('papo-chat').client.preferences.anyHourConversations.length);
  await inspect(desk, 'on-call-bell');
  await desk.keyboard.press('Escape');
  await go(desk, `#/p/${sleeper.user}`);
  await caller.ask('publish', { channel: 'vigília-noturna', message: '@Dorminhoco fogo' });
  await desk.waitForSelector(`${NOTICE}:has-text("fogo")`);

  await openSettings(desk, 'notifications');
  await desk.click('[name=allow-notify-anyway]');
  await eventually(async () => assert.ok((await sleeper.ask('full_preferences')).forbids_notify_anyway));
  await inspect(desk, 'on-call-settings');
  await desk.click('papo-any-hour .chips button:has-text("vigília-noturna")');
  await gone(desk, 'papo-any-hour .chips');
});

/** @param {string} status @param {string} severity @returns {object} a delivery of Alertmanager */
function alerts(status, severity) {
  const labels = { alertname: 'DiskFull', instance: 'db1', severity };
  const endsAt = status === 'resolved' ? new Date().toISOString() : '0001-01-01T00:00:00Z';
  const alert = { status, labels, annotations: { summary: 'The disk is full' }, startsAt: '2026-01-01T00:00:00Z', endsAt, fingerprint: 'a1' };
  return { groupKey: '{}:{alertname="DiskFull"}', receiver: 'papo', status, groupLabels: { alertname: 'DiskFull' }, alerts: [alert] };
}

test('a webhook gets its settings, and its alert is one message that changes', async (context) => {
  const me = await Account.register('Faroleira');
  const page = await comeBack(context, me.user);
  const channel = 'torre-de-vigia';
  await meet(channel, page);
  await me.ask('handle', { channel, handle: 'bombeiros' });
  await openDetails(page, 'settings');
  await page.fill('[data-creates=hook] input', 'Sentinela');
  await page.keyboard.press('Enter');
  const hook = `http://${GATEWAY}${new URL(await page.inputValue('dialog:has-text("GitHub") [name=secret]')).pathname}`;
  const deliver = async (body) => assert.ok((await fetch(hook, { method: 'POST', body: JSON.stringify(body) })).ok);
  const settings = async () => (await me.ask('tokens', { channel })).tokens[0].settings;
  await page.click('[name=done]');
  await page.waitForFunction(() => document.querySelector('papo-hooks').answer.tokens[0]?.settings.language === 'pt');
  await page.click('[name=hook-settings]');
  await addChip(page, '@bombeiros');
  await addChip(page, me.user);
  await page.check('[name=expects]');
  await page.selectOption('[name=unit]', 'hour');
  await inspectInBothSizes(page, 'on-call-hook');
  await conclude(page);
  await page.waitForSelector('papo-hooks :text("a cada 5 horas")');
  assert.deepEqual(await settings(), { notify: ['bombeiros', me.user], expect_every: 5 * 3600, language: 'pt' });
  await page.keyboard.press('Escape');

  const barOf = (text) => page.locator(`${message(text)} .text`).evaluate((element) => getComputedStyle(element, '::before').backgroundColor);
  await deliver(alerts('firing', 'critical'));
  const red = await barOf('Disparado');
  await deliver(alerts('resolved', 'critical'));
  assert.notEqual(await barOf('Resolvido'), red);
  await gone(page, message('Disparado'));
  await page.click(`${message('Resolvido')} .replies:has-text("2 respostas")`);
  for (const state of ['Disparado', 'Resolvido']) await page.waitForSelector(`${message(state, PANEL)} li:has-text("The disk is full")`);
});
