import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, go, join, LANGUAGES, request, say } from '../people.mjs';
import { arrive, comeBack, gone, meet, message, openDetails } from '../stage.mjs';

const t = LANGUAGES['pt-BR'];

/** Waits until the place of the text field shows a draft that can no longer be sent. @param {object} page @param {string} draft */
const keeps = (page, draft) => page.waitForFunction((draft) => {
  const composer = document.querySelector('papo-composer');
  return composer.textContent.includes(draft) || composer.querySelector('textarea')?.value === draft;
}, draft);

test('a channel moves on while one watches from outside, any member adds a colleague, and all devices follow', async (context) => {
  const [gaspar, hana, ian] = [await arrive(context, 'Gaspar'), await arrive(context, 'Hana'), await arrive(context, 'Ian')];
  await meet('vitrola', gaspar, hana);
  await go(ian, '#/c/vitrola');
  await ian.waitForSelector(`.outside :text("${t.composer.join}")`);
  await say(gaspar, 'Lado **B**');
  await ian.waitForSelector(`${message('Lado B')} strong`);

  const tablet = await comeBack(context, 'Ian');
  await hana.click('header .members');
  await hana.click('[name=add-member]');
  await hana.fill('dialog [name=invite]', '@ian');
  await hana.keyboard.press('Enter');
  await ian.waitForSelector('papo-composer textarea');
  await tablet.waitForSelector('papo-sidebar a[title=vitrola]');
  await gaspar.waitForSelector('header .members:text("3")');
  await hana.waitForSelector('papo-members [data-user=Ian]');
  await eventually(async () => {
    const heading = await hana.locator('papo-members .summary').boundingBox();
    const person = await hana.locator('papo-members .avatar').first().boundingBox();
    assert.ok(person.y - heading.y - heading.height >= 8, 'the heading touches the first member');
  });

  await openDetails(ian, 'settings');
  await ian.click('[name=leave]');
  await ian.click('dialog.small .buttons :last-child');
  await gone(tablet, 'papo-sidebar a[title=vitrola]');
  await gaspar.waitForSelector('header .members:text("2")');
});

test('somebody who is removed, or whose channel is archived or deleted, is told and keeps the draft', async (context) => {
  const [norma, ozias] = [await arrive(context, 'Norma'), await arrive(context, 'Ozias')];
  for (const [channel, isPrivate, change, texts] of [
    ['cofre', true, { service: 'remove', user: 'Ozias' }, [t.team.ended.removed('#cofre', 'Norma'), t.team.ended.unknown('#cofre')]],
    ['praça', false, { service: 'remove', user: 'Ozias' }, [t.team.ended.removed('#praça', 'Norma')]],
    ['sótão', false, { service: 'archive' }, [t.composer.archived]],
    ['tenda', false, { service: 'delete_channel' }, [t.team.ended.deleted('#tenda')]],
  ]) {
    await request(norma, [{ service: 'channel', channel, private: isPrivate }]);
    await request(norma, [{ service: 'invite', channel, user: 'Ozias' }]);
    await ozias.waitForSelector(`papo-sidebar a[title="${channel}"]`);
    await join(ozias, channel);
    await ozias.fill('textarea', `Rascunho em ${channel}`);
    await request(norma, [{ ...change, channel }]);
    await ozias.waitForSelector(texts.map((text) => `papo-composer :text("${text}")`).join(', '));
    assert.ok(!(await ozias.isVisible(`papo-composer button:text("${t.composer.join}")`)), channel);
    await keeps(ozias, `Rascunho em ${channel}`);
    if (isPrivate) await inspect(ozias, 'removed');
  }
  await ozias.reload();
  await ozias.click('papo-sidebar a[title=cofre]');
  await keeps(ozias, 'Rascunho em cofre');
});
