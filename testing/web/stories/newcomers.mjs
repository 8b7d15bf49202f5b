/** A team's first day. It needs a chat that nobody has used yet, so it is the first story. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { go, PHONE, request, say } from '../people.mjs';
import { address, arrive, chooseAtTeam, gone, message, openDetails } from '../stage.mjs';

test('the first person is led to a channel and an invitation, and newcomers land among their colleagues', async (context) => {
  const first = await arrive(context, 'Dona Ivone');
  await first.waitForSelector('[name=first-channel]');
  assert.ok(!(await first.isVisible('papo-name-offer, papo-offer .question')), 'other offers compete with the first steps');
  await first.waitForSelector('.with-command:has-text("papo setup")');
  await inspect(first, 'first-steps');
  await first.click('[name=first-channel]');
  assert.ok(await first.isChecked('dialog [name=default]'));
  await first.fill('dialog [name=channel]', '#recepção');
  await first.keyboard.press('Enter');
  await first.waitForSelector('h1[title="recepção"]');
  await say(first, 'Boas-vindas!');
  await first.waitForSelector(message('Boas-vindas!'));

  await first.click('.intro .primary');
  assert.equal(await first.inputValue('[name=address]'), `${address}/`);
  await first.waitForSelector('.loopback:has-text("127.0.0.1")');
  await inspect(first, 'address');
  await first.goBack();
  await first.waitForSelector(message('Boas-vindas!'));

  const [second, third] = [await arrive(context, 'jo'), await arrive(context, 'kenji', PHONE)];
  for (const page of [second, third]) await page.waitForSelector(message('Boas-vindas!'));
  await first.waitForSelector('.event:text-is("jo e kenji entraram")');
  await first.waitForSelector('header .members:text("3")');
  await first.fill('textarea', '@ke');
  await first.waitForSelector('.suggestions :text("kenji")');
  await inspect(third, 'landing-phone');

  await third.click('papo-name-offer .link');
  await third.fill('dialog input', 'Kenji Sato');
  await third.keyboard.press('Enter');
  await gone(third, 'papo-name-offer');
  await first.waitForSelector('.event:text-is("jo e Kenji Sato entraram")');
  await second.waitForSelector('papo-name-offer');
  await second.reload();
  await second.waitForSelector('.event:text-is("jo e Kenji Sato entraram")');
  assert.equal(await second.locator('papo-name-offer').count(), 0);

  await request(first, [{ service: 'subject', channel: 'recepção', subject: 'Avisos e perguntas' }]);
  await first.click('.intro button');
  await first.waitForSelector('dialog [name=invite]:focus');
  await first.keyboard.press('Escape');
  await openDetails(first, 'settings');
  await first.uncheck('dialog [name=default]');
  await go(second, '#/canais');
  await second.waitForSelector('[data-channel="recepção"] .detail:has-text("3 pessoas")');
  await second.waitForFunction(() => !document.querySelector('papo-chat').client.directory.channels[0].default);

  // Without a default channel, a newcomer gets the lists.
  const fourth = await arrive(context, 'leo', PHONE);
  await fourth.waitForSelector('[data-user=kenji]:has-text("Kenji Sato"):has-text("@kenji")');
  await fourth.waitForSelector('[data-channel="recepção"]:has-text("Avisos e perguntas")');
  assert.ok((await fourth.locator('[data-user=kenji]').boundingBox()).y < PHONE.viewport.height, 'the colleagues are out of sight');
  await inspect(fourth, 'lists-phone');
  await fourth.tap('[data-channel="recepção"] [name=join]');
  await fourth.waitForSelector('papo-composer textarea');
  await fourth.tap('.back');
  await chooseAtTeam(fourth, 'people');
  await fourth.fill('[name=filter]', '@SATO');
  await gone(fourth, '[data-user=jo]');
  await fourth.tap('[data-user=kenji]:has(.online) .list-row');
  await fourth.tap('papo-person [name=write]');
  await say(fourth, 'Oi, Kenji');

  // A phone shows it at the back arrow.
  await third.waitForSelector('.back .badge:text-is("1")');
  await inspect(third, 'back-count');

  // A wide page shows the lists to somebody who is in no channel.
  await request(second, [{ service: 'leave', channel: 'recepção' }]);
  await go(second, '#/');
  await second.waitForSelector('papo-home [data-user=leo]');
  await inspect(second, 'home');
});
