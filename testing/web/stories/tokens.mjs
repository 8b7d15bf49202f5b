import assert from 'node:assert/strict';
import { exec } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { promisify } from 'node:util';
import * as chat from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { enter, eventually, go, PHONE, say } from '../people.mjs';
import { address, arrive, browser, gone, informed, meet, message, openDetails, openSettings } from '../stage.mjs';

/** Runs a command that the page has shown. @param {string} command @returns {Promise<string>} the answer's status */
const run = async (command) => (await promisify(exec)(`${command} --noproxy '*' -s -o /dev/null -w '%{http_code}'`)).stdout;

/** Waits until a command is refused: it may reach a servidor that is a moment behind. @param {string} command @param {string} status */
async function refused(command, status) {
  const deadline = Date.now() + 30_000;
  let answer;
  do answer = await run(command);
  while (answer === '200' && Date.now() < deadline);
  assert.equal(answer, status);
}

/** Submits a name, and reads the dialog that shows the secret. @param {object} page @param {string} form @param {string} name @param {string} [picture] */
async function create(page, form, name, picture) {
  await page.fill(`${form} input`, name);
  await page.click(`${form} button`);
  const [secret, command] = [await page.inputValue('[name=secret]'), await page.inputValue('[name=command]')];
  if (picture) await inspect(page, picture);
  await page.click('[name=done]');
  await gone(page, '[name=secret]');
  return { secret, command };
}

/** Agrees to a question, whose focus must be on Cancel. @param {object} page */
async function agree(page) {
  await page.waitForSelector('dialog.small :focus:text("Cancel")');
  await page.click('dialog.small .danger');
}

/** Whether the browser keeps a secret. @param {object} page @param {string} secret @returns {Promise<boolean>} */
const keeps = async (page, secret) =>
  (await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, location.href]))).includes(secret.slice(-40));

test('an administrator makes tokens and a bot, whose commands work until they are revoked', async (context) => {
  const page = await enter(browser, `${address}/#convite=${chat.inviteAdmin()}`, "Tainá D'Or", { ...PHONE, locale: 'en' });
  context.after(() => page.context().close());
  await informed(page);
  await openSettings(page, 'security');
  await page.tap('[name=tokens]');
  const own = await create(page, 'papo-tokens [data-creates=token]', 'laptop', 'token-phone');
  const first = await create(page, '[data-creates=bot]', 'vigia');
  await inspect(page, 'tokens-phone');
  await page.tap('[data-bot=vigia] button');
  const second = await create(page, 'papo-bot-tokens form', 'spare');
  await page.waitForSelector('papo-bot-tokens li:has-text("spare")');
  await inspect(page, 'bot-tokens-phone');
  for (const { command } of [own, first]) assert.equal(await run(command), '200');

  await page.tap('[aria-label="Revoke first token"]');
  await agree(page);
  await gone(page, '.secrets li:has-text("first token")');
  await refused(first.command, '401');
  assert.equal(await run(second.command), '200');

  await go(page, '#/administracao/pessoas');
  await page.fill('[name=filter]', 'vigia');
  await page.tap('[data-user=vigia]:has(.bot-tag) [name=manage]');
  await page.waitForSelector('dialog .menu');
  assert.deepEqual(await page.$$eval('.menu button', (all) => all.map(({ name }) => name)), ['review', 'cleanUp', 'deleteMessages', 'delete']);
  await go(page, '#/p/vigia');
  await page.waitForSelector(`${message('Hello!')}[aria-label="bot: vigia"] .bot-tag`);
  await say(page, `Use ${own.secret}`);
  await page.click('dialog:has-text("Send a secret?") :focus:text("Cancel")');
  await gone(page, 'dialog');
  assert.equal(await page.inputValue('textarea'), `Use ${own.secret}`);
  for (const { secret } of [own, first, second]) assert.equal(await keeps(page, secret), false);
  await inspect(page, 'bot-phone');

  await go(page, '#/tokens');
  await page.tap('[data-bot=vigia] button');
  await page.tap('dialog [name=delete]');
  await page.check('[name=with-messages]');
  await page.tap('dialog.small .danger');
  await gone(page, '[data-bot=vigia]');
  await refused(second.command, '401');
  assert.equal(await run(own.command), '200');
});

test('a channel’s owner makes a hook, whose alerts are marked and have a title, a colour and a link', async (context) => {
  const [owner, member] = [await arrive(context, 'Ubaldino', { locale: 'en' }), await arrive(context, 'Uiara', PHONE)];
  await meet('sirenes', owner, member);
  await openDetails(owner, 'settings');
  const { secret, command } = await create(owner, '[data-creates=hook]', 'Alarmes');
  assert.equal(await run(command), '200');
  for (const name of ['alertmanager', 'gitlab-pipeline']) {
    const body = readFileSync(`crates/slack/tests/slack/payloads/${name}.json`);
    assert.equal(await (await fetch(secret, { method: 'POST', body })).text(), 'ok');
  }
  await owner.waitForSelector(message('Pipeline #812'));
  await owner.click('[data-tab=members]');
  await eventually(async () => assert.equal(await owner.locator('papo-members [data-user]').count(), 2, 'a hook is no member'));
  await owner.click('[data-tab=settings]');
  await inspect(owner, 'hooks');

  const alert = message('DiskFillsUp');
  for (const how of ['live', 'fetched']) {
    await member.waitForSelector(`${alert} strong a[href^="http://alertmanager.example.org"]`);
    const bar = await member.$eval(`${alert} .text`, (text) => getComputedStyle(text, '::before').backgroundColor);
    assert.equal(bar, 'rgb(208, 0, 0)', how);
    assert.deepEqual([await member.locator('article .bot-tag').count(), await member.locator('article [data-action=person]').count()], [3, 0], how);
    if (how === 'live') await member.reload();
  }
  await inspect(member, 'alerts-phone');
  await openDetails(member, 'settings');
  await member.waitForSelector('[name=leave]');
  assert.equal(await member.locator('papo-hooks').count(), 0);

  await owner.click('papo-hooks [name=revoke]');
  await agree(owner);
  await gone(owner, 'papo-hooks li');
  await refused(command, '404');
  assert.equal(await keeps(owner, secret), false);
});
