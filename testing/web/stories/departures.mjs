import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertTitleIsFree, inspect } from '../inspect.mjs';
import { eventually, go, join, LANGUAGES, PHONE, request, say, texts, WIDE } from '../people.mjs';
import { act, address, arrive, arriveAsAdmin, gone, LONG, meet, message, openDetails } from '../stage.mjs';

for (const [locale, size, n] of [['pt-BR', WIDE, 1], ['en', PHONE, 2]]) {
  const [t, options] = [LANGUAGES[locale], { ...size, locale }];

  test(`a private conversation outlives the other account: ${locale}`, async (context) => {
    const [stays, leaves] = [await arrive(context, `Fica${n}`, options), await arrive(context, `Parte${n}`)];
    await go(leaves, `#/p/Fica${n}`);
    await say(leaves, 'Adeus');
    await go(stays, `#/p/Parte${n}`);
    await stays.waitForSelector(message('Adeus'));
    await say(stays, 'Até logo');
    await stays.waitForSelector(message('Até logo'));
    await stays.fill('textarea', 'Um rascunho');
    await request(await arriveAsAdmin(context, `Zeladora${n}`), [{ service: 'forget', user: `Parte${n}` }]);
    // No signal announces it. The page asks when the user returns to it.
    await eventually(async () => {
      await stays.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
      await stays.waitForSelector(`h1[title="${t.team.deletedAccount}"]`, { timeout: 5000 });
    });
    for (const text of [t.team.ended.account(), 'Um rascunho']) await stays.waitForSelector(`papo-composer :text("${text}")`);

    await act(stays, message('Até logo'), 'edit');
    await stays.fill('.editor textarea', 'Até nunca');
    await stays.click('.editor .primary');
    await stays.waitForSelector(`${message('Até nunca')} .edited`);
    await inspect(stays, `deleted-account-${locale}`);
    await act(stays, message('Adeus'), 'delete');
    await stays.click('dialog .danger');
    await gone(stays, 'article:has-text("Adeus")');

    await go(stays, '#/busca');
    await eventually(async () => {
      await stays.fill('[name=query]', 'nunca');
      await stays.press('[name=query]', 'Enter');
      await stays.waitForSelector(`[data-index]:has-text("${t.team.deletedAccount}")`, { timeout: 5000 });
    });
    await stays.click('[data-index]:has-text("Até nunca")');
    await stays.waitForSelector('article.found');
    assert.deepEqual(await texts(stays), ['Até nunca']);
    assert.equal(await stays.locator(`papo-sidebar a[title="Parte${n}"]`).count(), 0);
  });

  test(`a private channel passes to its last member, who cannot leave, and an administrator deletes it after them: ${locale}`, async (context) => {
    const [owner, heir] = [await arrive(context, `Dono${n}`), await arrive(context, `Herdeira${n}`, options)];
    const [admin, channel] = [await arriveAsAdmin(context, `Síndica${n}`, options), `herança ${n}`];
    await request(owner, [{ service: 'channel', channel, private: true }]);
    await request(owner, [{ service: 'invite', channel, user: `Herdeira${n}` }]);
    await heir.waitForSelector(`papo-sidebar a[title="${channel}"]`);
    await join(heir, channel);
    await openDetails(heir, 'about');
    await heir.waitForSelector(`dialog :text("${t.about.owner(`Dono${n}`)}")`);
    await request(admin, [{ service: 'remove', user: `Dono${n}` }]);
    await heir.waitForSelector(`dialog :text("${t.about.owner(`Herdeira${n}`)}")`);

    await heir.click('[data-tab=settings]');
    await heir.click('[name=transfer]');
    await heir.fill('[name=owner]', `Dono${n}`);
    await heir.click('dialog.small .primary');
    await heir.waitForSelector(`.error:text("${t.manage.removedOwner(`Dono${n}`)}")`);
    await heir.click(`dialog.small button:text("${t.cancel}")`);
    await gone(heir, 'dialog.small');
    await heir.click('[name=leave]');
    await heir.waitForSelector(`.notice:has-text("${t.errorText({ reason: 'last_in_channel' })}")`);
    await assertTitleIsFree(heir);
    await inspect(heir, `last-member-${locale}`);

    await request(admin, [{ service: 'remove', user: `Herdeira${n}` }]);
    await go(admin, '#/administracao/canais');
    await admin.click('papo-abandoned-channels summary');
    await admin.waitForSelector(`[data-abandoned="${channel}"]`);
    await inspect(admin, `abandoned-${locale}`);
    await admin.click(`[data-abandoned="${channel}"] button`);
    await admin.click('dialog .danger');
    await gone(admin, `[data-abandoned="${channel}"]`);
  });
}

test('a message is reached through more events than a page holds, even if they share one row', LONG, async (context) => {
  const [page, restless] = [await arrive(context, 'Paciente'), await arrive(context, 'Inquieto')];
  await meet('catraca', page);
  await say(page, 'Antes de tudo');
  await page.waitForSelector(message('Antes de tudo'));
  // Open pages would follow each of these changes.
  for (const each of [page, restless]) await each.goto(`${address}/version`);
  await request(restless, Array.from({ length: 2 * 520 }, (_, n) => ({ service: n % 2 ? 'join' : 'leave', channel: 'catraca' })), 1);
  await page.goto(`${address}/#/c/catraca`);
  await page.waitForSelector('.event:has-text("Inquieto")');
  await page.waitForSelector(message('Antes de tudo'));
});
