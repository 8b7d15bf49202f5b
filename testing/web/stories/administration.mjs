import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as chat from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { enter, go, LANGUAGES, logIn, open, PHONE, request, say } from '../people.mjs';
import { address, arrive, browser, chooseAtTeam, gone, informed, message } from '../stage.mjs';

const t = LANGUAGES['pt-BR'];

/** Opens an invitation in a browser that closes with the test. @param {object} context @param {string} link @param {string} user @param {object} [options] */
async function accept(context, link, user, options) {
  const page = await enter(browser, link, user, options);
  context.after(() => page.context().close());
  await informed(page);
  return page;
}

/** Agrees to a question, whose focus must be on Cancel. @param {object} page */
async function agree(page) {
  await page.waitForSelector(`dialog :focus:text("${t.cancel}")`);
  await page.click('dialog .buttons :last-child');
}

test('an administrator chooses a default channel, and creates, copies and revokes a link for several people', async (context) => {
  const admin = await accept(context, `${address}/#convite=${chat.inviteAdmin()}`, 'Vera', { ...PHONE, locale: 'en' });
  await request(admin, [{ service: 'channel', channel: 'portaria' }]);
  await chooseAtTeam(admin, 'administration');
  await admin.tap('[data-section=canais]');
  const toggle = '[data-channel=portaria] [name=default]';
  await admin.tap(toggle);
  await admin.waitForSelector(`${toggle}[aria-checked=true]`);
  await inspect(admin, 'channels-phone');

  await go(admin, '#/convites');
  await admin.fill('[name=uses]', '3');
  await admin.selectOption('[name=days]', '1');
  await admin.tap('[name=create]');
  await admin.waitForSelector('.links li:has-text("0 of 3 used · until")');
  const link = await admin.inputValue('.links input');
  // Over plain HTTP, browsers have no `clipboard`.
  await admin.evaluate(() => {
    Object.defineProperty(navigator, 'clipboard', { value: undefined });
    addEventListener('copy', ({ target }) => (document.body.dataset.copied = target.value.slice(target.selectionStart, target.selectionEnd)));
  });
  await admin.tap('.links .local-link summary');
  await admin.tap('.links .copy');
  await admin.waitForSelector('.links :text-is("Copied.")');
  assert.equal(await admin.getAttribute('body', 'data-copied'), link);
  await inspect(admin, 'links-phone');

  for (const user of ['Wil', 'Xis']) await (await accept(context, link, user)).waitForSelector('h1[title=portaria]');
  await admin.reload();
  await admin.waitForSelector('.links li:has-text("2 of 3 used")');
  assert.equal(await admin.inputValue('.links input'), link);
  await admin.tap('[name=revoke]');
  await admin.waitForSelector('dialog :focus:text("Cancel")');
  await admin.tap('dialog .danger');
  await gone(admin, '.links li');
  const late = await open(browser, link);
  context.after(() => late.context().close());
  await late.fill('[name=user]', 'Yago');
  await late.fill('[name=password]', 'uma senha comprida');
  await late.click('[type=submit]');
  await late.waitForSelector(`[role=alert]:has-text("${t.errorText({ reason: 'invitation_used' })}")`);

  await go(admin, '#/administracao/canais');
  await admin.tap(toggle);
  await admin.waitForSelector(`${toggle}[aria-checked=false]`);
});

test('an administrator invites a name that has no account yet', async (context) => {
  const admin = await accept(context, `${address}/#convite=${chat.inviteAdmin()}`, 'Zuleica');
  await arrive(context, 'Zeno');
  await go(admin, '#/convites');
  await admin.fill('[name=invited]', 'zeno');
  await admin.keyboard.press('Enter');
  await admin.waitForSelector('form:has([name=invited]) .error:has-text("já tem conta")');
  await admin.fill('[name=invited]', 'Zilda');
  await admin.keyboard.press('Enter');
  const link = await admin.inputValue('[name=personal-link]');
  await inspect(admin, 'named-invitation');
  await accept(context, link, 'Zilda');
  await go(admin, '#/pessoas');
  await admin.waitForSelector('[data-user=Zilda]');
});

test('an administrator appoints, dismisses, deactivates, reactivates and deletes, and the others learn of it', async (context) => {
  const admin = await accept(context, `${address}/#convite=${chat.inviteAdmin()}`, 'Dona Alda');
  const [beto, clarice] = [await arrive(context, 'Beto'), await arrive(context, 'Clarice')];
  const manage = async (action) => {
    await admin.click('[data-user=Beto] [name=manage]');
    await admin.click(`dialog [name=${action}]`);
  };
  await go(clarice, '#/p/Beto');
  await say(clarice, 'Tudo certo?');
  await clarice.waitForSelector(message('Tudo certo?'));
  await clarice.fill('textarea', 'Um rascunho');
  await go(admin, '#/administracao/pessoas');

  await manage('appoint');
  await inspect(admin, 'appoint');
  await agree(admin);
  await admin.waitForSelector('[data-user=Beto] .admin-tag');
  await beto.waitForFunction(() => document.querySelector('papo-chat').client.admin);
  await chooseAtTeam(beto, 'administration');
  await beto.click('[data-section=pessoas]');
  await beto.click('[data-user="Dona Alda"] [name=manage]');
  await beto.waitForSelector(`dialog :text("${t.team.manage.byOperator}")`);
  assert.deepEqual(await beto.$$eval('dialog .menu button', (all) => all.map(({ name }) => name)), ['editProfile', 'email', 'endSessions', 'review', 'remove']);
  await beto.keyboard.press('Escape');
  await inspect(admin, 'people');
  await manage('dismiss');
  await agree(admin);
  await gone(beto, 'papo-admin');
  await gone(admin, '[data-user=Beto] .admin-tag');

  await manage('remove');
  await agree(admin);
  await beto.waitForSelector('papo-login');
  await admin.waitForSelector(`[data-user=Beto]:has-text("${t.team.people.removed}")`);
  await clarice.reload();
  await clarice.waitForSelector(`papo-composer :text("${t.team.ended.expelled('Beto')}")`);

  for (const action of ['readmit', 'reset']) {
    await manage(action);
    if (action === 'readmit') await agree(admin);
    await beto.goto('about:blank');
    await beto.goto(await admin.inputValue('[name=personal-link]'));
    if (action === 'reset') await inspect(admin, 'personal-link');
    await logIn(beto, 'Beto');
    await admin.reload();
    await informed(admin);
    await admin.waitForSelector('[data-user=Beto] [name=manage]:not(.is-past)');
  }

  await manage('delete');
  await agree(admin);
  await gone(admin, '[data-user=Beto]');
  await clarice.reload();
  await clarice.waitForSelector(`papo-composer :text("${t.team.ended.account()}")`);
  await clarice.waitForSelector(`papo-sidebar a[title="${t.team.deletedAccount}"][aria-current]`);
  await clarice.waitForSelector('papo-composer :text("Um rascunho")');
});
