/** E-mail, in a chat of its own. */
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { program } from '../chat.mjs';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { Mailbox } from '../mailbox.mjs';
import { eventually, go, logIn, open, PHONE } from '../people.mjs';
import { address, arrive, arriveAsAdmin, browser, conclude, manage, meet, openSettings } from '../stage.mjs';

/** Within the hundred ports of the run, above those of its shared chat. */
const LOWEST = Number(process.env.WITH_LOCAL_PORTS) + 60;
const PAGE = `http://127.0.0.1:${LOWEST + 4}`;
const SECTION = '#/administracao/email';
const password = 'uma senha comprida';

/** @param {object} context @param {Mailbox} mailbox @returns {Promise<string>} an invitation for an administrator */
async function startChat(context, mailbox) {
  const data = mkdtempSync(join(tmpdir(), 'papo-mail-'));
  const settings = { PAPO_SMTP_URL: await mailbox.start(), PAPO_MAIL_FROM: 'papo@example.org', PAPO_MAIL_AFTER: '1s', PAPO_PAGE_URL: PAGE };
  const options = ['local', '--no-client', '--servidores=1', '--registration=invite', `--ports=${LOWEST}`, `--data=${data}`];
  const chat = spawn(program('papo'), options, { stdio: 'ignore', env: { ...process.env, PAPO_KEYS: undefined, ...settings } });
  const ended = once(chat, 'exit');
  context.after(async () => {
    chat.kill();
    await ended;
    rmSync(data, { recursive: true });
  });
  await eventually(() => fetch(PAGE));
  const invite = ['invite', '--admin', `--from=127.0.0.1:${LOWEST + 25}`, `--keys=${data}/keys/operators.yaml`];
  return eventually(() => execFileSync(program('papo'), invite, { encoding: 'utf8', stdio: 'pipe' }).trim());
}

/** @param {object} context @param {string} link @param {object} [options] */
async function visit(context, link, options) {
  const page = await open(browser, link, options);
  context.after(() => page.context().close());
  return page;
}

/** @param {object} page @param {string} service @param {object} [keys] */
const ask = (page, service, keys) => page.evaluate((request) => document.querySelector('papo-chat').client.connection.ask(...request), [service, keys]);

/** @param {string} path @param {object} body @param {string} [token] */
async function post(path, body, token) {
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const response = await fetch(`${PAGE}/${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
  const answer = await response.json();
  assert.ok(response.ok, JSON.stringify(answer));
  return answer;
}

test('without a mail server, the page says how to turn mail on, and a forgotten password needs an administrator', async (context) => {
  const admin = await arriveAsAdmin(context, 'Porfírio');
  await go(admin, SECTION);
  await admin.waitForSelector('code:text("PAPO_SMTP_URL")');
  await inspect(admin, 'mail-off');
  const stranger = await visit(context, address);
  await stranger.click('[name=forgotten]');
  await stranger.waitForSelector('[name=invitation]');
});

test('with a mail server', async (context) => {
  const mailbox = new Mailbox();
  const admin = await arrive(context, 'Ana', { locale: 'en' }, `${PAGE}/#convite=${await startChat(context, mailbox)}`);
  const { session } = await post('api/v1/login', { user: 'Ana', password });

  await context.test('an administrator tests it, and invites a member and a guest', async (context) => {
    await meet('obra', admin);
    await ask(admin, 'invitation_link', { guest_of: ['obra'], uses: 1 });
    await go(admin, SECTION);
    for (const [email, result] of [['nobody@example.org', 'no such mailbox'], ['ana@example.org', 'has taken']]) {
      await admin.fill('[name=test-address]', email);
      await admin.click('[name=test-mail]');
      await admin.waitForSelector(`.mail-result:has-text("${result}")`);
    }
    await admin.fill('[name=addresses]', 'Bia <bia@example.org\u200b>.');
    await admin.click('[name=invite-addresses]');
    const bia = await arrive(context, 'Bia', PHONE, await mailbox.takeLink('bia@example.org', 'convite'));
    await eventually(async () => {
      const { email, language } = await ask(bia, 'own_mail');
      assert.deepEqual([email, language], ['bia@example.org', 'pt']);
    });
    await admin.fill('[name=addresses]', 'bia@example.org, caio@example.org, gil@example.org');
    await admin.check('.mail-roles label:has-text("#obra") input');
    await admin.click('[name=invite-addresses]');
    await admin.waitForSelector('.mail-result:has-text("1 invitation"):has-text("bia@example.org: Another account")');
    await admin.waitForSelector('.mail-result:has-text("gil@example.org: This link has no place")');
    assert.equal(await admin.inputValue('[name=addresses]'), 'bia@example.org\ngil@example.org');
    await inspectInBothSizes(admin, 'mail-admin');
    await go(admin, '#/convites');
    await admin.locator('h3:text("do not work now")').scrollIntoViewIfNeeded();
    await admin.waitForSelector('.links li:has-text("1 reserved"):not(:has(input))');
    await inspectInBothSizes(admin, 'mail-reserved');
    const caio = await arrive(context, 'Caio', { locale: 'de' }, await mailbox.takeLink('caio@example.org', 'convite'));
    await eventually(async () => assert.equal((await ask(caio, 'own_mail')).language, 'de'));
    assert.ok(await caio.evaluate(() => document.querySelector('papo-chat').client.guest));
  });

  await context.test('unused accounts are invited, one or all', async (context) => {
    const { token } = await post('api/v1/token', { name: 'directory', password }, session);
    for (const userName of ['dora', 'eva', 'ivo']) await post('scim/v2/Users', { userName, emails: [{ value: `${userName}@example.org`, primary: true }] }, token);
    await go(admin, '#/administracao/pessoas');
    await manage(admin, 'dora', 'mailInvitation');
    await conclude(admin);
    await mailbox.takeLink('dora@example.org', 'convite');
    await go(admin, SECTION);
    await admin.click('[name=invite-everybody]:text("Invite 2 people")');
    await conclude(admin);
    await arrive(context, 'eva', {}, await mailbox.takeLink('eva@example.org', 'convite'));
  });

  await context.test('invitations are listed with their mails, sent again and revoked', async (context) => {
    const row = (address) => `papo-named-invitations li:has-text("${address}")`;
    for (const email of ['nobody@example.org', 'rui@example.org']) await ask(admin, 'mail_invitation', { email });
    const link = await mailbox.takeLink('rui@example.org', 'convite');
    await admin.click(`${row('rui@')}:has-text("Mail sent") [name=send-again]`);
    await mailbox.takeLink('rui@example.org', 'convite');
    await admin.locator(`${row('nobody@')}:has-text("Mail refused")`).scrollIntoViewIfNeeded();
    await inspectInBothSizes(admin, 'mail-invitations');
    await admin.click(`${row('rui@')} [name=revoke-named]`);
    await conclude(admin);
    await (await visit(context, link)).waitForSelector('[role=alert]:has-text("revogado")');
    await go(admin, '#/administracao/pessoas');
    await admin.waitForSelector('[data-user=dora]:has-text("Mail sent")');
  });

  await context.test('only a press stops the mails about unread messages, and the settings turn them on again', async (context) => {
    await ask(admin, 'message', { dst: 'Bia', message: 'Are you there?' });
    const page = await visit(context, await mailbox.takeLink('bia@example.org', 'parar'), PHONE);
    const bia = await post('api/v1/login', { user: 'Bia', password });
    const isWanted = async () => (await post('api/v1/own_mail', {}, bia.session)).unread;
    await page.waitForSelector('.mail-link');
    await inspect(page, 'mail-stop');
    assert.ok(await isWanted());
    await page.tap('[type=submit]');
    await page.waitForSelector('h1:text("pararam")');
    assert.doesNotMatch(page.url(), /parar/);
    await page.tap('[type=submit]');
    await logIn(page, 'bia@example.org\u200b');
    await openSettings(page, 'notifications');
    await page.tap('[name=unread-mail]:not(:checked)');
    await eventually(async () => assert.ok(await isWanted()));
    await inspect(page, 'mail-settings');
  });

  await context.test('an address is confirmed only by the account that asked for it', async (context) => {
    await openSettings(admin, 'profile');
    await admin.click('[name=request-email]');
    await admin.fill('[name=address]', 'mailto:ana@example.org\u200b');
    await admin.fill('[name=password]', password);
    await inspect(admin, 'mail-address');
    await admin.keyboard.press('Enter');
    const page = await visit(context, await mailbox.takeLink('ana@example.org', 'email'), { locale: 'en' });
    for (const [way, user, result] of [['[type=submit]', 'Bia', 'belongs to another account'], ['[name=another]', 'Ana', 'is confirmed']]) {
      await page.click(way);
      await page.fill('[name=user]', user);
      await page.fill('[name=password]', password);
      await page.click('[type=submit]');
      await page.click('button:text("Confirm the address")');
      await page.waitForSelector(`form:has-text("${result}")`);
    }
    assert.doesNotMatch(page.url(), /email=/);
    await admin.waitForSelector('papo-own-email :text("ana@example.org")');
  });

  await context.test('a reset link needs the second factor, and works once', async (context) => {
    const { secret } = await post('api/v1/second_factor', {}, session);
    const code = execFileSync('oathtool', ['--totp', '--base32', secret], { encoding: 'utf8' }).trim();
    const { recovery_codes: [recovery] } = await post('api/v1/enable_second_factor', { password, secret, code }, session);
    const page = await visit(context, PAGE, PHONE);
    await page.tap('[name=forgotten]');
    await page.fill('[name=account]', 'ana@example.org');
    await page.tap('[type=submit]');
    await page.waitForSelector('.mail-result:has-text("a caminho")');
    await inspect(page, 'mail-forgotten');
    const link = await mailbox.takeLink('ana@example.org', 'convite');
    await page.goto(link);
    await page.fill('[name=password]', 'outra senha bem comprida');
    await page.tap('[type=submit]');
    await page.fill('[name=code]', recovery);
    await inspect(page, 'mail-reset');
    await page.tap('[type=submit]');
    await page.press('dialog:has(li:has-text("directory"))', 'Escape');
    await page.waitForSelector('papo-sidebar');
    assert.doesNotMatch(page.url(), /convite/);
    await page.goto(link);
    await page.waitForSelector('form:has([name=account]) h1:text("não vale mais")');
  });

  await context.test('a forgotten password is asked for in English if a gateway of the last release refuses the language', async (context) => {
    const page = await visit(context, PAGE, { locale: 'de', serviceWorkers: 'block' });
    const languages = [];
    await page.route('**/forgot_password', (route) => {
      languages.push(route.request().postDataJSON().language);
      return languages.at(-1) === 'de' ? route.fulfill({ status: 400, json: { reason: 'bad_request' } }) : route.continue();
    });
    await page.click('[name=forgotten]');
    await page.fill('[name=account]', 'niemand');
    await page.click('[type=submit]');
    await page.waitForSelector('.mail-result:not(:empty)');
    assert.deepEqual(languages, ['de', 'en']);
  });
});
