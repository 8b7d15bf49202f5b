import assert from 'node:assert/strict';
import { test } from 'node:test';
import { operate } from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { eventually, go, join, LANGUAGES, request, say } from '../people.mjs';
import { arrive, arriveAsAdmin, chooseAtTeam, conclude, gone, informed, LONG, manage, meet, message, openSettings, SCREENS } from '../stage.mjs';

/** @param {object} page @param {string[]} sentences */
const showsTrail = (page, sentences) =>
  eventually(async () => assert.deepEqual(await page.locator('papo-audit li > span').allTextContents(), sentences));

for (const [n, options] of SCREENS.entries()) {
  const { locale } = options;
  const t = LANGUAGES[locale];

  test(`an account's messages are deleted with it only if the administrator asks for that: ${locale}`, async (context) => {
    const [kept, erased, channel] = [`Lembrada${n}`, `Esquecida${n}`, `despedidas ${n}`];
    const admin = await arriveAsAdmin(context, `Escrivã${n}`, options);
    const leavers = [await arrive(context, kept), await arrive(context, erased)];
    await meet(channel, admin, ...leavers);
    await request(leavers[0], [{ service: 'publish', channel, message: 'Isto fica' }]);
    await request(leavers[1], Array.from({ length: 40 }, () => ({ service: 'publish', channel, message: 'Isto some' })));

    await go(admin, '#/administracao/pessoas');
    await manage(admin, kept, 'delete');
    await conclude(admin);
    await manage(admin, erased, 'delete');
    await admin.check('[name=with-messages]');
    await inspect(admin, `delete-account-${locale}`);
    await conclude(admin);
    await gone(admin, `[data-user="${erased}"]`);
    await go(admin, `#/c/${encodeURIComponent(channel)}`);
    await admin.waitForSelector(message('Isto fica'));
    await gone(admin, message('Isto some'));
  });

  test(`an administrator sees what a spammer leaves, removes them and their messages, and finds that in the audit trail: ${locale}`, async (context) => {
    const [boss, user, channel] = [`Fiscal${n}`, `Mascate${n}`, `ofertas ${n}`];
    const [admin, spammer] = [await arriveAsAdmin(context, boss, options), await arrive(context, user)];
    await meet(channel, spammer, admin);
    await request(spammer, [{ service: 'hook', channel, name: `vitrine${n}` }, { service: 'channel', channel: `esconderijo ${n}`, private: true }]);
    const [chooser] = await Promise.all([spammer.waitForEvent('filechooser'), spammer.click('[name=attach]')]);
    await chooser.setFiles({ name: 'catálogo.txt', mimeType: 'text/plain', buffer: Buffer.alloc(5000, 'a') });
    await spammer.waitForSelector('papo-composer :text("catálogo")');
    await say(spammer, 'Compre já');
    await admin.waitForSelector(message('Compre já'));
    await spammer.click('[name=team-menu]');
    await spammer.waitForSelector('.popup [data-action=people]');
    assert.ok(await spammer.isHidden('[data-action=administration]'));
    await chooseAtTeam(admin, 'administration');
    await admin.click('[data-section=armazenamento]');
    await admin.waitForSelector(`.storage li:has-text("${user}"):has-text("${t.files.size(5000)}")`);
    await inspect(admin, `disk-use-${locale}`);
    await go(admin, '#/administracao/auditoria');
    await admin.waitForSelector('papo-audit li');
    await inspect(admin, `audit-${locale}`);

    await go(admin, '#/administracao/pessoas');
    await manage(admin, user, 'remove');
    await admin.waitForSelector('.handover');
    const { handover } = t.accounts;
    assert.deepEqual(await admin.locator('.handover li').allTextContents(),
      [handover.channel(channel, handover.admins), handover.hidden(1), handover.hook(`vitrine${n}`, channel, handover.admins)]);
    await inspect(admin, `deactivate-${locale}`);
    await conclude(admin);
    await spammer.waitForSelector('papo-login');
    await manage(admin, user, 'deleteMessages');
    await conclude(admin);
    await join(admin, channel);
    await admin.waitForSelector('.intro[data-kind=begin]');
    await gone(admin, message('Compre já'));

    await go(admin, '#/auditoria');
    const did = (action) => `${boss} ${t.audit.events[action]({ user })}`;
    if (options.isMobile) await admin.click('[name=show-filters]');
    await admin.fill('[name=actor]', boss);
    await admin.fill('[name=person]', user);
    await admin.click('papo-audit .primary');
    await showsTrail(admin, [did('delete_messages'), did('deactivate')]);
    await admin.selectOption('[name=act]', 'deactivate');
    await admin.fill('[name=since]', '2001-01-01');
    await admin.click('papo-audit .primary');
    await showsTrail(admin, [did('deactivate')]);
    await admin.fill('[name=until]', '2001-01-02');
    await admin.click('papo-audit .primary');
    await admin.waitForSelector(`:text("${t.audit.nothing}")`);
    await admin.click('[name=clear-filters]');
    await admin.waitForSelector('papo-audit li');
    assert.ok(await admin.isHidden('[name=clear-filters]'));
  });

  test(`an unclaimed account gets an address and an invitation, and its person erases the address: ${locale}`, LONG, async (context) => {
    const [user, email] = [`Contratada${n}`, `contratada${n}@example.org`];
    const admin = await arriveAsAdmin(context, `Recrutador${n}`, options);
    await request(admin, [{ service: 'provision', name: user }]);
    await go(admin, '#/administracao/pessoas');
    await manage(admin, user, 'email');
    await admin.fill('[name=address]', email);
    await conclude(admin);
    await admin.click(`[data-user="${user}"]:has-text("${t.accounts.unclaimed} · ${email}") [name=manage]`);
    await inspect(admin, `unclaimed-${locale}`);
    await admin.click('[name=claim]');
    const page = await arrive(context, user, options, await admin.inputValue('[name=personal-link]'));
    await openSettings(page, 'profile');
    await page.waitForSelector(`dialog :text("${email}")`);
    await inspect(page, `own-email-${locale}`);
    await page.click('[name=erase-email]');
    await conclude(page);
    await gone(page, `dialog :text("${email}")`);
    await admin.reload();
    await informed(admin);
    await admin.fill('[name=filter]', user);
    await admin.waitForSelector(`[data-user="${user}"]:not(:has(.detail))`);
  });
}

test('the audit trail shows the format and the limits of an export', LONG, async (context) => {
  const admin = await arriveAsAdmin(context, 'Perita');
  await request(admin, [{ service: 'channel', channel: 'laudos' }]);
  await operate('export', '-', '--format=html', '--user=Perita', '--channel=laudos', '--since=2020-06-15', '--time-zone=UTC');
  await go(admin, '#/auditoria');
  const sentence = /exportou o chat como páginas web, só as mensagens de Perita, só #laudos, desde .*2020.*, sem conversas privadas/;
  await admin.getByText(sentence).waitFor();
});

test('the audit trail of a channel is read page by page', LONG, async (context) => {
  const [admin, channel] = [await arriveAsAdmin(context, 'Arquivista'), 'vaivém'];
  await request(admin, [...Array.from({ length: 60 }, (_, n) => ({ service: n % 2 ? 'archive' : 'unarchive', channel })), { service: 'channel', channel }], 1);
  const all = [...Array(30).fill(['reabriu', 'arquivou']).flat(), 'criou'].map((verb) => `Arquivista ${verb} #${channel}`);
  await go(admin, '#/auditoria');
  await admin.fill('[name=channel]', `#${channel}`);
  await admin.keyboard.press('Enter');
  await showsTrail(admin, all.slice(0, 50));
  await admin.click('papo-audit [name=more]:not(.link)');
  await showsTrail(admin, all);
  await admin.waitForSelector('papo-audit [name=more]:not(.link)', { state: 'hidden' });
});
