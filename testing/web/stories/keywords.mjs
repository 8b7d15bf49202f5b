import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspectInBothSizes } from '../inspect.mjs';
import { Account } from '../live/account.mjs';
import { eventually, go } from '../people.mjs';
import { comeBack, gone, openSettings } from '../stage.mjs';

test('keywords call like mentions, and channels follow a default', async (context) => {
  const [me, mate] = await Promise.all(['Quiteria', 'Lindolfo'].map(Account.register));
  const channel = 'night-shift';
  await mate.ask('channel', { channel });
  for (const account of [me, mate]) await account.ask('join', { channel });
  const page = await comeBack(context, 'Quiteria', { locale: 'en' });
  await go(page, '#/p/Lindolfo');

  await openSettings(page, 'notifications');
  await page.fill('[name=keyword]', 'outage, ???');
  await page.keyboard.press('Enter');
  await page.waitForSelector('papo-keywords .error:has-text("needs a letter")');
  await page.fill('[name=keyword]', 'outage, C++, Projeto Ipê, lunch');
  await page.keyboard.press('Tab');
  await page.click('[aria-label="Remove lunch"]');
  await gone(page, '[aria-label="Remove lunch"]');
  assert.deepEqual((await me.ask('preferences')).keywords, ['outage', 'C++', 'Projeto Ipê']);
  await inspectInBothSizes(page, 'keywords-settings');
  await page.keyboard.press('Escape');

  const root = await mate.ask('publish', { channel, message: 'No outages today. Who comes to lunch?' });
  await mate.ask('publish', { channel, message: 'The **c++** service of projeto ipe is down: `OUTAGE 503`' });
  await page.waitForSelector('papo-message-notice:has-text("is down")');
  await mate.ask('publish', { channel, message: 'Not me, there is an outage after all.', reply_to: root.index });
  await page.waitForSelector('papo-message-notice:has-text("after all")');
  const badge = `papo-sidebar a[title*=${channel}] .badge:has-text("2")`;
  await page.waitForSelector(badge);
  await page.reload();
  await page.waitForSelector(badge);
  await go(page, '#/novidades');
  await eventually(async () => {
    assert.deepEqual((await page.locator('papo-activity mark.keyword').allTextContents()).sort(), ['OUTAGE', 'c++', 'outage', 'projeto ipe']);
  });
  await page.waitForSelector('papo-activity .why:has-text("Projeto Ipê")');
  await inspectInBothSizes(page, 'keywords-activity');

  await go(page, `#/c/${channel}`);
  await page.waitForSelector('article.calls mark.keyword');
  await mate.ask('publish', { channel, message: 'Projeto **Ipê**: [outage report](https://example.org/outage), www.example.org/outage' });
  await eventually(async () => {
    assert.deepEqual(await page.locator('article:has-text("outage report") mark.keyword').allTextContents(), ['Projeto ', 'Ipê', 'outage']);
  });
  await page.click('[name=notifications]');
  await page.waitForSelector('[name=level][value=default]:checked');
  await page.check('[name=level][value=mentions]');
  await inspectInBothSizes(page, 'keywords-bell');
  await page.keyboard.press('Escape');
  await openSettings(page, 'notifications');
  await page.check('[name=default-level][value=none]');
  await page.keyboard.press('Escape');
  await page.click('[name=notifications]');
  await page.waitForSelector('.popup :text("Default (Nothing)")');
  assert.ok(await page.isChecked('[name=level][value=mentions]'));
  await page.check('[name=level][value=default]');
  await page.waitForSelector('[name=notifications] [data-icon=bellOff]');

  await me.ask('keywords', { keywords: [] });
  await gone(page, 'mark.keyword');
});
