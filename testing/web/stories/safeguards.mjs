/** What administrators do about lost devices, misdirected invitations, doubled accounts and colleagues who vanish. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, go, LANGUAGES, logIn, request } from '../people.mjs';
import { address, arrive, arriveAsAdmin, ask, conclude, gone, manage, openSettings, SCREENS } from '../stage.mjs';

for (const [n, options] of SCREENS.entries()) {
  const { locale } = options;
  const t = LANGUAGES[locale];
  const texts = t.logins;

  test(`a lost laptop is logged out and reviewed, its owner is told, and a link for a new password is revoked: ${locale}`, async (context) => {
    const [boss, user] = [`Plantão${n}`, `Viajante${n}`];
    const [admin, page] = [await arriveAsAdmin(context, boss, options), await arrive(context, user, options)];
    const [colleague, channel] = [`Colega${n}`, `rota ${n}`];
    await request(admin, [{ service: 'role', user, admin: true }]);
    const misdeeds = [
      { service: 'provision', name: colleague },
      { service: 'email', user: colleague, email: `quem.achou.o.computador.no.trem.${n}@example.net` },
      { service: 'channel', channel },
      { service: 'hook', channel, name: `espião${n}` },
    ];
    for (const misdeed of misdeeds) await request(page, [misdeed]);
    await request(admin, [{ service: 'role', user, admin: false }]);
    await go(admin, '#/administracao/pessoas');
    await manage(admin, user, 'endSessions');
    await inspect(admin, `end-sessions-${locale}`);
    await admin.click('dialog:last-of-type .danger');
    const reinstate = `.access-review li:has-text("${colleague}") [name=reinstate]`;
    await admin.waitForSelector(reinstate);
    await inspect(admin, `access-review-${locale}`);
    const remedies = admin.locator('.access-review [data-kind=address] button');
    assert.deepEqual(await remedies.evaluateAll((all) => all.map(({ name }) => name)), ['replace', 'erase', 'reinstate']);
    await remedies.first().click();
    await admin.waitForSelector('dialog.small .warning');
    await admin.click('dialog.small .primary');
    await admin.waitForSelector(`dialog.small [role=alert]:has-text("${t.errors.address_suspended}")`);
    await admin.keyboard.press('Escape');
    await gone(admin, 'dialog.small [name=address]');
    await admin.keyboard.press('Escape');
    await gone(admin, 'dialog');
    await admin.fill('[name=filter]', colleague);
    await admin.waitForSelector(`[data-user="${colleague}"]:has-text("${t.recovery.suspendedAddress('').trim()}")`);
    await manage(admin, user, 'review');
    await admin.click(reinstate);
    await admin.click('dialog:last-of-type .buttons .danger');
    await gone(admin, reinstate);
    await admin.keyboard.press('Escape');
    await gone(admin, 'dialog');

    await logIn(page, user);
    await page.waitForSelector(`papo-account-notices:has-text("${texts.notices.kinds.sessions_ended(boss)}")`);
    await inspect(page, `recovery-notice-${locale}`);
    await page.click('papo-account-notices [name=review]');
    await page.click('[data-kind=hook] [name=revoke]');
    await page.waitForSelector(`dialog h2:text-is("${t.recovery.questions.hook}")`);
    await page.click('dialog:last-of-type .danger');
    await gone(page, '[data-kind=hook]');
    await page.keyboard.press('Escape');
    await page.click(`papo-account-notices button:text-is("${texts.notices.dismiss}")`);
    await page.waitForSelector('papo-account-notices', { state: 'hidden' });

    await manage(admin, user, 'reset');
    const link = await admin.inputValue('[name=personal-link]');
    await go(admin, '#/convites');
    const row = `papo-named-invitations li:has-text("${user}"):has-text("${boss}")`;
    await admin.locator(row).scrollIntoViewIfNeeded();
    await inspect(admin, `named-invitations-${locale}`);
    await admin.click(`${row} button`);
    await conclude(admin);
    await gone(admin, row);
    await page.goto(link);
    await page.fill('[name=password]', 'a senha de um estranho');
    await page.click('[type=submit]');
    await page.waitForSelector(`[role=alert]:has-text("${t.errorText({ reason: 'invitation_used' })}")`);
  });

  test(`a link that ends with its user is replaced, and the tokens that a new password ends are listed: ${locale}`, async (context) => {
    const admin = await arriveAsAdmin(context, `Portaria${n}`, options);
    const user = `Passante${n}`;
    const { invitation } = await ask(admin, 'invitation_link', { uses: 3 });
    const page = await arrive(context, user, options, `${address}/#convite=${invitation}`);
    await ask(page, 'token', { name: 'notebook velho' });
    await openSettings(page, 'security');
    await page.click('[name=logout-all]');
    await page.waitForSelector('dialog.small li:has-text("notebook velho")');
    await inspect(page, `ending-tokens-${locale}`);
    await page.check('[name=keep-tokens]');
    await Promise.all([page.waitForEvent('load'), page.click('dialog.small .danger')]);

    await go(admin, '#/administracao/pessoas');
    await manage(admin, user, 'reset');
    await page.waitForSelector('papo-login');
    await page.goto(await admin.inputValue('[name=personal-link]'));
    await page.fill('[name=password]', 'uma senha bem nova');
    await page.click('[type=submit]');
    await page.waitForSelector(`dialog:has-text("${t.tokens.ending.haveEnded}") li:has-text("notebook velho")`);
    await page.keyboard.press('Escape');
    await page.waitForSelector('papo-chat');

    await admin.click('dialog [name=done]');
    await manage(admin, user, 'remove');
    await admin.waitForSelector(`.handover li:text-is("${t.accounts.handover.links(1)}")`);
    await conclude(admin);
    await admin.waitForSelector('papo-account-notices [name=new-link]');
    await inspect(admin, `ended-link-${locale}`);
    await admin.click('papo-account-notices [name=new-link]');
    const made = await admin.inputValue('dialog [name=new-link]');
    const { invitations } = await ask(admin, 'invitations');
    assert.ok(!invitations.some((link) => link.invitation === invitation));
    const link = invitations.find((link) => made.endsWith(link.invitation));
    assert.equal(link.uses, 2);
    await ask(admin, 'revoke_invitation', { id: link.id });
  });

  test(`a deactivation names the doubles, and reaches the one that an administrator has confirmed: ${locale}`, async (context) => {
    const user = ['Gemma', 'Cosme'][n];
    const [twin, namesake] = [`${user}2`, `${user}3`];
    const admin = await arriveAsAdmin(context, `Cartório${n}`, options);
    await request(admin, [namesake, twin, user].map((name) => ({ service: 'provision', name })), 1);
    await go(admin, '#/administracao/pessoas');
    await admin.click('papo-doubles summary');
    const rowOf = (other) => `papo-doubles li:has(:text-is("${texts.doubles.pair(user, other)}"))`;
    await admin.click(`${rowOf(twin)} [name=decide]`);
    await inspect(admin, `doubles-${locale}`);
    await admin.click('[data-action=same]');
    await conclude(admin);
    await admin.waitForSelector(`${rowOf(twin)}:has-text("· ${texts.doubles.confirmed}")`);

    await manage(admin, user, 'remove');
    for (const text of [texts.doubles.goesToo(twin), texts.doubles.stays(namesake)]) await admin.waitForSelector(`.warning:has-text("${text}")`);
    await inspect(admin, `deactivate-twins-${locale}`);
    await conclude(admin);
    await admin.waitForSelector(`[data-user=${twin}]:has-text("${t.team.people.removed}")`);
    await admin.waitForSelector(`[data-user=${namesake}] [name=manage]:not(.is-past)`);
    await admin.click(`${rowOf(namesake)} [name=decide]`);
    await admin.click('[data-action=different]');
    await conclude(admin);
    await gone(admin, rowOf(namesake));
  });

  test(`an administrator who deletes a channel and their account is still found by number: ${locale}`, async (context) => {
    const [admin, leaver] = [await arriveAsAdmin(context, `Auditora${n}`, options), await arriveAsAdmin(context, `Fugitivo${n}`)];
    await request(leaver, ['delete_channel', 'channel'].map((service) => ({ service, channel: `provas ${n}` })), 1);
    await leaver.evaluate(() => void document.querySelector('papo-chat').client.connection.ask('forget').catch(() => {}));
    const notice = await admin.textContent('papo-account-notices li');
    const label = t.audit.numberedAccount(/\d+/.exec(notice)[0]);
    assert.ok(notice.startsWith(texts.notices.kinds.admin_left('', label)), notice);

    await go(admin, '#/auditoria');
    const sentences = () => admin.locator('papo-audit li > span').allTextContents();
    await admin.click(`papo-audit li .link:text-is("${label}")`);
    await eventually(async () => assert.deepEqual(new Set((await sentences()).map((text) => text.slice(0, label.length))), new Set([label])));
    await inspect(admin, `audit-deleted-${locale}`);
    await admin.click(`papo-audit li .link:not(:text-is("${label}"))`);
    const channel = await admin.inputValue('[name=channel]');
    const did = (action) => `${label} ${t.audit.events[action]({ channel, channel_number: 1 })}`;
    await eventually(async () => assert.deepEqual(await sentences(), [did('delete_channel'), did('create_channel')]));
  });
}
