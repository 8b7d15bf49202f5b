import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import * as chat from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { enter, go, open, PHONE, request } from '../people.mjs';
import { address, arrive, arriveAsAdmin, browser, comeBack, conclude, gone, informed, logOut, LONG, manage, openSettings } from '../stage.mjs';

const PASSWORD = 'uma senha comprida';

/** The code that is some steps of 30 s ahead. @param {string} secret @param {number} steps @returns {string} */
const codeOf = (secret, steps) =>
  execFileSync('oathtool', ['--totp', '--base32', `--now=@${Math.floor(Date.now() / 1000) + 30 * steps}`, secret], { encoding: 'utf8' }).trim();

/** @param {object} page @param {string} code */
async function enterCode(page, code) {
  await page.fill('[name=code]', code);
  await page.press('[name=code]', 'Enter');
}

/** Returns what a link downloads. @param {object} page @param {string} link @returns {Promise<string>} */
async function download(page, link) {
  const [file] = await Promise.all([page.waitForEvent('download'), page.click(link)]);
  return readFileSync(await file.path(), 'utf8');
}

/** Fills in the set-up. @param {object} page @param {string} picture @returns {Promise<{secret: string, recovery: string[]}>} */
async function setUp(page, picture) {
  const secret = await page.inputValue('.factor [name=secret]');
  await page.$eval('.qr img', (image) => image.decode());
  await inspect(page, `factor-${picture}`);
  await page.fill('.factor [name=password]', PASSWORD);
  await enterCode(page, codeOf(secret, 0));
  const recovery = (await page.inputValue('[name=recovery]')).split(' ');
  assert.deepEqual((await download(page, '.factor .save')).trim().split('\n').slice(-10), recovery);
  await inspect(page, `factor-recovery-${picture}`);
  assert.ok(!(await page.evaluate(() => JSON.stringify(localStorage))).includes(secret));
  for (const key of ['Escape', 'Escape']) await page.keyboard.press(key);
  if (await page.locator('dialog .recovery').count()) await page.goBack();
  // On the Home Screen of iOS they go to the share sheet.
  await page.evaluate(() => Object.defineProperties(navigator, {
    standalone: { value: true, configurable: true },
    maxTouchPoints: { value: 5, configurable: true },
    share: { value: async ({ files: [file] }) => (window.shared = await file.text()), configurable: true },
  }));
  await page.click('.factor .save');
  await page.waitForFunction((codes) => window.shared?.includes(codes), recovery.join('\n'));
  await page.evaluate(() => ['standalone', 'maxTouchPoints', 'share'].forEach((name) => delete navigator[name]));
  await page.click('[name=done]');
  return { secret, recovery };
}

test('an administrator turns on a second factor and requires it, and codes guard logins, passwords and tokens', LONG, async (context) => {
  const admin = await enter(browser, `${address}/#convite=${chat.inviteAdmin()}`, 'Fátima Dois', { locale: 'en' });
  // The other stories share this chat.
  context.after(() => request(admin, [{ service: 'require_second_factor', remove: true }]).finally(() => admin.context().close()));
  const member = await arrive(context, 'Fausto Dois', PHONE);
  await informed(admin);
  await openSettings(admin, 'security');
  assert.match(await download(admin, '[aria-label="Download my data"]'), /^PK.*"user": "Fátima Dois"/s);
  await admin.click('[name=factor-on]');
  const { recovery } = await setUp(admin, 'wide');
  await admin.waitForSelector('[name=factor-off]');
  await inspect(admin, 'factor-settings');

  await go(admin, '#/administracao/seguranca');
  await admin.click('[name=factor-required]');
  await Promise.all([admin.waitForResponse(/require_second_factor/), admin.click('dialog.small .primary')]);
  await inspect(admin, 'factor-required');
  await go(member, '#/tokens');
  await member.waitForSelector('.factor-required');
  const scanned = await member.inputValue('.factor [name=secret]');
  await member.reload();
  assert.equal(await member.inputValue('.factor [name=secret]'), scanned);
  await member.tap('[name=logout]');
  await member.fill('[name=user]', 'Fausto Dois');
  await member.fill('[name=password]', PASSWORD);
  await member.tap('[type=submit]');
  const own = await setUp(member, 'phone');
  await Promise.all([admin.waitForResponse(/require_second_factor/), admin.uncheck('[name=factor-required]')]);

  await informed(member);
  await member.fill('papo-tokens [data-creates=token] input', 'terminal');
  await member.tap('papo-tokens [data-creates=token] button');
  await enterCode(member, codeOf(own.secret, 100));
  await member.waitForSelector('dialog .error:has-text("errado")');
  await inspect(member, 'factor-code-phone');
  await enterCode(member, codeOf(own.secret, 1));
  assert.match(await member.inputValue('[name=secret]'), /^papo_/);
  await member.waitForSelector('.secrets li:has-text("terminal"):has-text("Fausto Dois")');

  const { invitation } = await admin.evaluate(() => document.querySelector('papo-chat').client.connection.ask('invitation', { for: 'Fausto Dois' }));
  const invited = await open(browser, `${address}/#convite=${invitation}`, PHONE);
  context.after(() => invited.context().close());
  await invited.fill('[name=user]', 'Fausto Dois');
  await invited.fill('[name=password]', 'esqueci a outra');
  await invited.tap('[type=submit]');
  await invited.tap('[name=recover]');
  await inspect(invited, 'factor-login-phone');
  await enterCode(invited, own.recovery[0]);
  await invited.press('dialog:has(li:has-text("terminal"))', 'Escape');
  await invited.waitForSelector('papo-chat');

  await openSettings(admin, 'security');
  await admin.click('[name=change-password]');
  await admin.fill('[name=current-password]', PASSWORD);
  await admin.fill('[name=new-password]', 'another password');
  await admin.press('[name=new-password]', 'Enter');
  await enterCode(admin, recovery[0]);
  await gone(admin, 'dialog.small');
  await admin.keyboard.press('Escape');
  await gone(admin, 'dialog');
  await logOut(admin);
  await admin.fill('[name=user]', 'Fátima Dois');
  await admin.fill('[name=password]', 'another password');
  await admin.click('[type=submit]');
  await admin.waitForSelector('[autocomplete=one-time-code]:focus');
  await enterCode(admin, recovery[1]);
  await informed(admin);
  await openSettings(admin, 'security');
  await admin.click('[name=factor-off]');
  await enterCode(admin, recovery[2]);
  await admin.waitForSelector('[name=factor-on]');
});

test('a lost phone: the password turns the factor off after the last recovery code, or an administrator resets it', LONG, async (context) => {
  const [admin, page] = [await arriveAsAdmin(context, 'Chaveiro'), await arrive(context, 'Distraída', { locale: 'en' })];
  await openSettings(page, 'security');
  await page.click('[name=factor-on]');
  const { recovery } = await setUp(page, 'lost');
  await page.waitForSelector('[name=factor-off]');
  assert.equal(await page.locator('[name=factor-off-by-password]').count(), 0);
  for (const code of recovery) {
    const answer = await page.request.post(`${address}/session`, { data: { user: 'Distraída', password: PASSWORD, code, request_id: code } });
    assert.ok(answer.ok(), await answer.text());
  }
  await page.reload();
  await informed(page);
  await openSettings(page, 'security');
  await page.click('[name=factor-off-by-password]');
  await page.fill('dialog.small [name=password]', PASSWORD);
  await conclude(page);

  await page.click('[name=factor-on]');
  await setUp(page, 'lost');
  await go(admin, '#/administracao/pessoas');
  await admin.reload();
  await informed(admin);
  await manage(admin, 'Distraída', 'resetFactor');
  await conclude(admin);
  await (await comeBack(context, 'Distraída', { locale: 'en' })).waitForSelector('papo-account-notices:has-text("Chaveiro turned off your second factor")');
});
