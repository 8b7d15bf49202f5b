/** One person has one account, also where passwords and single sign-on meet. */
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import * as chat from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { eventually, go, LANGUAGES, logIn, open, request } from '../people.mjs';
import { CLIENT, startProvider } from '../provider.mjs';
import { arrive, arriveAsAdmin, browser, chooseAtTeam, conclude, gone, informed, manage, openSettings, SCREENS } from '../stage.mjs';

const PASSWORD = 'uma senha comprida';
const LINK = 'papo-login .sso a';
const accounts = {};
let provider, gateway, address;

/** Opens the gateway that has single sign-on. @param {object} context @param {object} options @param {string} [place] */
async function visit(context, options, place = '') {
  const page = await open(browser, `${address}/${place}`, { ...options, ignoreHTTPSErrors: true });
  context.after(() => page.context().close());
  return page;
}

/** Fills in the provider's form. @param {object} page @param {string} account */
async function answer(page, account) {
  await page.fill('[name=account]', account);
  await page.click('[value=enter]');
}

/** Logs in at the provider, as somebody with these claims. @param {object} context @param {object} options @param {object} claims */
async function signOn(context, options, claims) {
  accounts[claims.preferred_username] = { token: claims };
  const page = await visit(context, options);
  await page.click(LINK);
  await answer(page, claims.preferred_username);
  return page;
}

/** @param {object} page @param {string} user */
async function assertEnters(page, user) {
  await informed(page);
  assert.equal(await page.evaluate(() => document.querySelector('papo-chat').client.user), user);
}

describe('one account for each person', () => {
  before(async () => {
    const port = await chat.freePort();
    address = `http://127.0.0.1:${port}`;
    provider = await startProvider([`${address}/oidc/callback`], accounts);
    gateway = chat.startGateway('identities', port, {
      PAPO_OIDC_ISSUER: provider.issuer, PAPO_OIDC_CA: provider.ca, PAPO_OIDC_CLIENT_ID: CLIENT.client_id, PAPO_OIDC_CLIENT_SECRET: CLIENT.client_secret,
      PAPO_OIDC_GROUP: '*', PAPO_OIDC_ADMIN_GROUP: 'chat-admins', PAPO_OIDC_LABEL: 'Acme', NO_PROXY: 'localhost',
    });
    await eventually(async () => (await fetch(`${address}/version`)).text());
  });

  after(() => {
    gateway.kill();
    provider.stop();
  });

  for (const [n, options] of SCREENS.entries()) {
    const { locale } = options;
    const t = LANGUAGES[locale];
    const texts = t.logins;
    const complains = (page, text) => page.waitForSelector(`[role=alert]:has-text("${text}")`);

    test(`a known person is led from their password to connecting, and then removes the password: ${locale}`, async (context) => {
      const user = ['Evelina', 'Everton'][n];
      const email = `${user}@example.org`;
      const admin = await arriveAsAdmin(context, `Porteiro${n}`);
      await arrive(context, user);
      await request(admin, [{ service: 'email', user, email }]);
      const page = await signOn(context, options, { preferred_username: user, email, email_verified: true });
      await complains(page, t.sso.failures.connect_first);
      await inspect(page, `connect-first-${locale}`);
      await page.fill('[name=user]', user);
      await page.fill('[name=password]', PASSWORD);
      await page.click(`button:text-is("${t.sso.enterAndConnect}")`);
      await answer(page, user);
      await page.click(`dialog:has-text("${t.sso.confirm.title}") .primary`);
      await page.waitForSelector(`.notice:has-text("${t.sso.justConnected}")`);

      await informed(page);
      await openSettings(page, 'security');
      await page.click('[name=drop-password]');
      await page.click('dialog.small .danger');
      await complains(page, t.settings.needsPassword);
      await page.fill('[name=password]', 'um palpite');
      await page.keyboard.press('Enter');
      await complains(page, t.settings.wrongPassword);
      await inspect(page, `drop-password-${locale}`);
      await page.fill('[name=password]', PASSWORD);
      await page.keyboard.press('Enter');
      await page.fill('papo-login [name=password]', PASSWORD);
      await page.click('[type=submit]');
      await complains(page, t.errorText({ reason: 'wrong_password' }));
      await page.click(LINK);
      await assertEnters(page, user);
    });

    test(`an administrator dismisses, connects and admits refused logins, and keeps one of two accounts: ${locale}`, async (context) => {
      const [boss, user, other] = [`Zelador${n}`, ['Marisa', 'Marcelo'][n], ['m.souza', 'm.lima'][n]];
      const email = `${user.toLowerCase()}@example.org`;
      const admin = await arriveAsAdmin(context, boss, options);
      await request(admin, [{ service: 'email', user, email }, { service: 'provision', name: user }], 1);
      const page = await signOn(context, options, { preferred_username: `first.${other}`, name: `${user} <b>Souza</b>`, email, email_verified: false });
      await complains(page, t.sso.failures.address_unverified);
      await admin.waitForSelector('[name=team-menu] .calls');
      await chooseAtTeam(admin, 'administration');
      await admin.click('[data-section=pessoas] .badge');
      const row = `papo-refused-logins li:has-text("${email}")`;
      await admin.waitForSelector(`${row}:has-text("<b>Souza</b>"):has-text("${texts.refused.unverified}")`);
      await inspect(admin, `refused-logins-${locale}`);
      await admin.click(`${row} [name=options]`);
      await admin.click('[data-action=dismiss]');
      await gone(admin, row);

      await page.click(LINK);
      await admin.click(`${row} [name=connect]`);
      await admin.waitForSelector(`dialog .warning:has-text("${texts.refused.noProof}")`);
      assert.equal(await admin.inputValue('[name=account]'), user);
      await inspect(admin, `connect-login-${locale}`);
      await admin.fill('[name=account]', 'Ninguém Assim');
      await admin.keyboard.press('Enter');
      await complains(admin, t.errorText({ reason: 'no_such_user' }));
      await admin.fill('[name=account]', user);
      await conclude(admin);
      await gone(admin, row);
      await page.click(LINK);
      await assertEnters(page, user);
      await page.waitForSelector(`papo-account-notices:has-text("${texts.notices.kinds.login_connected(boss)}")`);
      await inspect(page, `notices-${locale}`);

      const second = await signOn(context, options, { preferred_username: other, email, email_verified: false });
      await admin.click(`${row} [name=options]`);
      await admin.click('[data-action=admit]');
      await conclude(admin);
      await second.click(LINK);
      await assertEnters(second, other);

      await request(admin, [{ service: 'twin', user, other, same: true }]);
      await admin.reload();
      await admin.click('papo-doubles summary');
      await admin.click(`papo-doubles li:has-text("${other}") [name=decide]`);
      await admin.click(`.popup :text-is("${texts.doubles.keep(user)}")`);
      await inspect(admin, `keep-account-${locale}`);
      await conclude(admin);
      await second.click(LINK);
      await assertEnters(second, user);
      await manage(admin, user, 'reset');
      await admin.waitForSelector(`dialog .warning:has-text("${texts.passwords.disconnects}")`);
    });

    test(`passwords are guarded and turned off, and an operator still lets somebody in: ${locale}`, async (context) => {
      // The other stories share this chat.
      context.after(() => request(admin, [{ service: 'password_rules', off: false, guarded: false }]));
      const admin = await signOn(context, options, { preferred_username: ['diretora', 'director'][n], groups: ['chat-admins'] });
      const page = await arrive(context, `Senheiro${n}`, options, address);
      await informed(admin);
      await go(admin, '#/administracao/seguranca');
      await admin.check('[name=passwords-guarded]');
      const rules = () => admin.evaluate(() => document.querySelector('papo-chat').client.connection.ask('login_rules'));
      await eventually(async () => assert.ok((await rules()).guarded));
      await inspect(admin, `password-rules-${locale}`);
      await admin.click('[name=passwords-off]');
      await admin.waitForSelector(`.warning:has-text("${texts.passwords.lockedOut((await rules()).without_sign_on)}")`);
      await inspect(admin, `passwords-off-${locale}`);
      await conclude(admin);

      await page.waitForSelector(LINK);
      assert.equal(await page.locator('[name=password]').count(), 0);
      await inspect(page, `sign-on-only-${locale}`);
      await page.click('[name=use-password]');
      await page.fill('[name=password]', PASSWORD);
      await page.click('[type=submit]');
      await complains(page, t.errors.passwords_off);
      await logIn(await visit(context, options, `#convite=${chat.inviteAdmin()}`), `Socorro${n}`);
    });
  }
});
