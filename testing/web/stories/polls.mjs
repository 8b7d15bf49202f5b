import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, PHONE, request, say } from '../people.mjs';
import { act, arrive, conclude, gone, meet, message } from '../stage.mjs';

const LUNCH = message('Lunch?');
const option = (n) => `${LUNCH} .poll li:nth-child(${n})`;
const shows = (page, selector, texts) => eventually(async () => assert.deepEqual(await page.locator(selector).allTextContents(), texts));

test('a poll is posted by a command or a form, and counts reactions as votes', async (context) => {
  const asker = await arrive(context, 'Leocádia', { locale: 'en' });
  const voter = await arrive(context, 'Macário', PHONE);
  await meet('cardápio', asker, voter);
  await say(asker, '/poll "Lunch?" "Pizza" "Sushi" anonymous');
  await asker.waitForSelector('.writing .error:has-text("never anonymous")');
  await say(asker, '/poll “Lunch?” “**Pizza**” “Sushi with @Macário” “Soup”');
  await voter.waitForSelector(`${option(1)} strong`);
  await voter.tap(option(1));
  await asker.click(`${option(1)} .vote`);
  await asker.click(`${option(2)} .vote`);
  await shows(voter, `${LUNCH} .poll-count`, ['2', '1', '0']);
  await shows(voter, `${option(2)} .voters`, ['Leocádia']);
  assert.equal(await voter.locator('article .reaction').count(), 0);

  await voter.tap('[name=poll]');
  await voter.fill('[name=question]', 'Quanto dá?');
  await voter.fill('dialog [name=options]', 'Cinco\ncinco');
  await voter.tap('dialog .primary');
  await voter.waitForSelector('dialog .error:has-text("duas vezes")');
  await voter.fill('dialog [name=options]', '*2 + 3\n4 + 5*');
  await inspect(voter, 'polls-form');
  await conclude(voter);
  await shows(asker, `${message('Quanto dá?')} .poll .text`, ['*2 + 3', '4 + 5*']);
  await inspect(asker, 'polls');
  await inspect(voter, 'polls-phone');

  await voter.evaluate(() => document.querySelector('papo-chat').client.connection.stop());
  await voter.tap(option(1));
  await shows(voter, `${LUNCH} .poll-count`, ['1', '1', '0']);
  await voter.reload();
  await shows(asker, `${LUNCH} .poll-count`, ['1', '1', '0']);

  await act(asker, LUNCH, 'edit');
  await asker.fill('.editor textarea', (await asker.inputValue('.editor textarea')).replace('Pizza', 'Salad'));
  await asker.keyboard.press('Enter');
  await asker.waitForSelector('dialog:has-text("options that have votes"):has-text("will count for")');
  await conclude(asker);
  await voter.waitForSelector(`${option(1)}:has-text("Salad")`);

  await asker.click(`${option(1)} .vote`);
  await shows(voter, `${LUNCH} .poll-count`, ['0', '1', '0']);
  await act(asker, LUNCH, 'edit');
  await asker.fill('.editor textarea', `${await asker.inputValue('.editor textarea')}\n4️⃣ Tacos`);
  await asker.keyboard.press('Enter');
  await voter.tap(option(4));
  await shows(asker, `${LUNCH} .poll-count`, ['0', '1', '0', '1']);
  await act(asker, LUNCH, 'edit');
  await asker.fill('.editor textarea', (await asker.inputValue('.editor textarea')).replace(/\n.*Tacos/, ''));
  await asker.keyboard.press('Enter');
  await asker.waitForSelector('dialog:has-text("will no longer count")');
  await conclude(asker);
  await shows(voter, `${LUNCH} .poll-count`, ['0', '1', '0']);
  assert.equal(await voter.locator('article .reaction').count(), 0);
  await act(asker, LUNCH, 'edit');
  await asker.fill('.editor textarea', (await asker.inputValue('.editor textarea')).replace(/\n.*Salad.*/, ''));
  await asker.keyboard.press('Enter');
  await shows(voter, `${LUNCH} .poll-count`, ['1', '0']);
  await shows(voter, `${LUNCH} .vote`, ['2', '3']);
  await act(asker, LUNCH, 'edit');
  await asker.fill('.editor textarea', (await asker.inputValue('.editor textarea')).replace('Lunch?', 'Dinner?'));
  await asker.keyboard.press('Enter');
  await asker.waitForSelector('dialog:has-text("question that has votes")');
  await request(asker, [{ service: 'archive', channel: 'cardápio' }]);
  await gone(voter, '.vote:enabled');
});
