import assert from 'node:assert/strict';
import { test } from 'node:test';
import { operate } from '../chat.mjs';
import { eventually, go, join, LANGUAGES, PHONE, request, say, settled } from '../people.mjs';
import { arrive, gone, meet, message, openDetails } from '../stage.mjs';

/** @param {object} page @returns {Promise<string[]>} what the channel's details offer */
const offers = (page) => page.$$eval('papo-conversation-settings > .section > .caption > button:not([name=retention])', (buttons) => buttons.map(({ name }) => name));

test('a channel is renamed, archived, handed over and deleted', async (context) => {
  const [teo, una] = [await arrive(context, 'Téo'), await arrive(context, 'Una')];
  await meet('obra', teo, una);
  await say(una, 'Começou');
  for (const page of [teo, una]) {
    await page.waitForSelector(message('Começou'));
    await openDetails(page, 'settings');
    await page.waitForSelector('[name=leave]');
  }
  // The rights come in another answer than the channel's details.
  const expected = [['leave', 'rename', 'edit-handle', 'announcements', 'transfer', 'archive', 'delete_channel'], ['leave']];
  await eventually(async () => assert.deepEqual([await offers(teo), await offers(una)], expected));
  await una.keyboard.press('Escape');

  await teo.click('[name=rename]');
  await teo.keyboard.type('#reforma');
  await teo.keyboard.press('Enter');
  await una.waitForSelector('papo-sidebar a[title=reforma]');
  await una.waitForSelector('.event:has-text("Téo mudou o nome do canal para “reforma”")');
  for (const name of ['reforma', 'obra']) {
    await go(una, '#/');
    await gone(una, 'papo-conversation');
    await go(una, `#/c/${name}`);
    await una.waitForSelector('h1[title=reforma]');
    await una.waitForSelector('papo-composer textarea');
  }

  await teo.click('[name=archive]');
  await teo.click('dialog.small .danger');
  await una.waitForSelector('.outside:has-text("arquivado")');
  await una.hover(message('Começou'));
  await una.waitForSelector('.actions [data-action=react]', { state: 'hidden' });
  await teo.click('[name=unarchive]');
  await say(una, 'Voltou');

  await teo.click('[name=transfer]');
  await teo.fill('[name=owner]', 'Una');
  await teo.click('dialog.small .primary');
  await gone(teo, '[name=rename]');
  await teo.keyboard.press('Escape');

  await openDetails(una, 'settings');
  await una.click('[name=delete_channel]');
  await una.waitForSelector('dialog.small :focus:text("Cancelar")');
  await una.fill('dialog.small input', 'obra');
  assert.ok(await una.isDisabled('dialog.small .danger'));
  await una.fill('dialog.small input', 'reforma');
  await una.click('dialog.small .danger');
  for (const page of [teo, una]) await gone(page, 'papo-sidebar a[title=reforma]');
  await teo.waitForSelector('.intro:has-text("Este canal não existe")');
  assert.equal(await teo.locator('article').count(), 0);
});

test('several people have one private conversation', async (context) => {
  const [ada, ben, cid] = [await arrive(context, 'Ada'), await arrive(context, 'Ben', PHONE), await arrive(context, 'Cid')];
  const gather = async (page, names) => {
    await page.click('[title="Conversar com alguém"]');
    await page.click('[role=option]:has-text("várias pessoas")');
    for (const name of names) {
      await page.fill('dialog[open] input', name);
      await page.waitForSelector(`[aria-selected=true] .name:text-is("${name}")`);
      await page.keyboard.press('Enter');
    }
    await page.click('dialog .primary');
    await page.waitForSelector(`h1[title="${names.join(', ')}"]`);
  };
  await gather(ada, ['Ben', 'Cid']);
  await say(ada, 'Almoço?');
  await ben.tap('[aria-label="Conversas particulares"] a[title="Ada, Cid"]:has(.calls)');
  await say(ben, 'Vamos');
  await gather(cid, ['Ada', 'Ben']);
  for (const page of [ada, ben, cid]) for (const text of ['Almoço?', 'Vamos']) await page.waitForSelector(message(text));
  await openDetails(ada, 'settings');
  await ada.waitForSelector('[name=leave]');
  assert.deepEqual(await offers(ada), ['leave']);
});

test('an open page follows when an operator makes its channel public', async (context) => {
  const member = await arrive(context, 'Cozinheira');
  const outsider = await arrive(context, 'Curioso', { ...PHONE, locale: 'en' });
  await request(member, [{ service: 'channel', channel: 'temperos', private: true }]);
  await join(member, 'temperos');
  await say(member, 'Cominho');
  await settled(member, 'Cominho');
  const privacy = `papo-about :text-is("${LANGUAGES['pt-BR'].about.private}")`;
  await openDetails(member, 'about');
  await member.waitForSelector(privacy);

  operate('make-public', 'temperos', '--yes');
  await gone(member, privacy);
  await member.keyboard.press('Escape');
  await member.waitForSelector(`.event:text("${LANGUAGES['pt-BR'].timeline.madePublic}")`);
  await join(outsider, 'temperos');
  await outsider.waitForSelector(message('Cominho'));
  await outsider.waitForSelector(`.event:text("${LANGUAGES.en.timeline.madePublic}")`);
  await say(outsider, 'Thyme');
  await member.waitForSelector(message('Thyme'));
});
