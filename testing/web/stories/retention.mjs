import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importMessages } from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { eventually, go, LANGUAGES, PHONE, say } from '../people.mjs';
import { act, arrive, arriveAsAdmin, gone, MAIN, meet, message, openDetails, PANEL, reply } from '../stage.mjs';

const daysAgo = (days) => new Date(Date.now() - days * 24 * 3600_000).toISOString();

/** Chooses an age in the open settings, up to the confirmation. @param {object} page @param {number} days */
async function chooseAge(page, days) {
  await page.click('button[name=retention]');
  await page.check('[name=retention][value=erase]');
  await page.fill('[name=days]', String(days));
  await page.press('[name=days]', 'Enter');
  await page.waitForSelector('dialog .buttons .danger');
}

test('an owner sets an age after a confirmation: members see it, and old messages leave their pages', async (context) => {
  const [en, pt, channel] = [LANGUAGES.en, LANGUAGES['pt-BR'], 'gaveta'];
  const [owner, member] = [await arrive(context, 'Vilma', { locale: 'en' }), await arrive(context, 'Wolney', PHONE)];
  await meet(channel, owner, member);
  await importMessages([['Senha antiga', 50], ['Pergunta antiga', 40], ['Recado novo', 2]]
    .map(([message, days]) => ({ user: 'Wolney', channel, message, timestamp: daysAgo(days) })));
  const outsider = await arrive(context, 'Valter');
  await go(outsider, `#/c/${channel}`);
  await outsider.waitForSelector(message('Senha antiga'));
  await act(owner, message('Pergunta antiga'), 'reply');
  await reply(owner, 'Resposta nova');
  await owner.waitForSelector(message('Resposta nova', PANEL));
  await member.waitForSelector(`${message('Pergunta antiga')} .replies`);
  await act(member, message('Senha antiga'), 'edit');
  await member.fill('.editor textarea', 'Senha antiga, corrigida');
  const stored = () => member.evaluate(() => JSON.stringify({ ...localStorage }));
  await eventually(async () => assert.match(await stored(), /Senha antiga/));

  await openDetails(owner, 'settings');
  await chooseAge(owner, 30);
  await inspect(owner, 'retention-confirm-en-wide');
  await owner.keyboard.press('Enter');
  await gone(owner, 'dialog .buttons .danger');
  await inspect(owner, 'retention-en-wide');
  await owner.waitForSelector(`papo-retention :text-is("${en.retention.here(0)}")`);
  await owner.press('[name=days]', 'Enter');
  await owner.click('dialog .buttons .danger');
  await owner.waitForSelector(`papo-retention :text-is("${en.retention.here(30)}")`);

  await member.waitForSelector(`.event:text-is("${pt.retention.event('Vilma', 30)}")`);
  await member.waitForSelector(`.subject:text-is("${pt.retention.brief(30)}")`);
  await member.waitForSelector('article:has(.deleted) .replies');
  await owner.waitForSelector(`${PANEL} .deleted`);
  for (const page of [owner, member, outsider]) {
    await eventually(async () => assert.doesNotMatch(await page.textContent('papo-conversation'), /antiga/));
  }
  await eventually(async () => assert.doesNotMatch(await stored(), /antiga/));
  assert.deepEqual(await member.locator(`${MAIN} .text`).allTextContents(), ['Recado novo']);
  await inspect(member, 'retention-channel-pt-phone');
  await openDetails(member, 'about');
  await member.waitForSelector(`papo-about :text-is("${pt.retention.here(30)}")`);
  await member.tap('[data-tab=settings]');
  await member.waitForSelector('[name=leave]');
  assert.ok(!(await member.isVisible('button[name=retention]')));
});

test('an administrator sets an age for the whole chat, which private conversations show too', async (context) => {
  const t = LANGUAGES['pt-BR'];
  const admin = await arriveAsAdmin(context, 'Xênia', PHONE);
  await go(admin, '#/administracao/armazenamento');
  // So long that the other stories lose nothing.
  await chooseAge(admin, 3650);
  await inspect(admin, 'retention-confirm-pt-phone');
  await admin.tap('dialog .buttons .danger');
  await admin.waitForSelector(`papo-admin :text-is("${t.retention.ofChat(3650)}")`);

  await go(admin, '#/p/Xênia');
  await say(admin, 'Um lembrete');
  await admin.waitForSelector(`.intro:has-text("${t.retention.here(3650)}")`);
  await go(admin, '#/administracao/armazenamento');
  await admin.tap('button[name=retention]');
  await admin.check('[name=retention][value=keep]');
  await admin.tap('dialog.small .primary');
  await admin.waitForSelector(`papo-admin :text-is("${t.retention.ofChat(0)}")`);
});
