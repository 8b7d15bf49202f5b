/** One member floods a chat of its own, whose limits are small. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspectInBothSizes } from '../inspect.mjs';
import { startAtTerminal, visit } from '../new-chat.mjs';
import { eventually, go, LANGUAGES, say, settled } from '../people.mjs';
import { arrive, ask, conclude, gone, informed, meet, message, openSettings } from '../stage.mjs';

const ENGLISH = { locale: 'en' };
const QUOTAS = { PAPO_ACCOUNT_DISK_QUOTA: '256KiB', PAPO_ACCOUNT_MEMORY_QUOTA: '64KiB' };
const LONG_TEXT = 'spam '.repeat(1500);

/** Repeats a write until it is refused. @param {object} page @param {string} service @param {(n: number) => object} keysOf @returns {Promise<string>} the reason */
async function flood(page, service, keysOf) {
  for (let n = 0; n < 500; n++) {
    const reason = await page.$eval('papo-chat', ({ client }, [service, keys]) =>
      client.connection.ask(service, keys).then(() => undefined, ({ reason }) => reason), [service, keysOf(n)]);
    if (reason) return reason;
  }
  assert.fail(`${service} was never refused`);
}

test('a member hits the limits, another goes on talking, and an administrator undoes it', async (context) => {
  const link = await startAtTerminal(context, '--registration open', QUOTAS);
  const { origin } = new URL(link);
  const admin = await visit(context, link, ENGLISH);
  await admin.fill('[name=user]', 'Ana');
  await admin.fill('[name=password]', 'uma senha comprida');
  await admin.keyboard.press('Enter');
  await admin.fill('[name=team-name]', 'Obras Lima');
  await admin.keyboard.press('Enter');
  await admin.click('[name=finish]');
  await informed(admin);
  const [eva, bia] = [await arrive(context, 'Eva', {}, origin), await arrive(context, 'Bia', ENGLISH, origin)];
  await meet('square', bia, eva);
  await ask(eva, 'channel', { channel: 'shared' });
  await ask(bia, 'publish', { channel: 'shared', message: 'This stays' });

  assert.equal(await flood(eva, 'publish', () => ({ channel: 'square', message: LONG_TEXT })), 'disk_quota');
  assert.equal(await flood(eva, 'channel', (n) => ({ channel: `junk-${n}` })), 'memory_quota');
  await say(eva, `too much ${LONG_TEXT}`);
  await eva.waitForSelector(`article.failed:has-text("too much"):has-text("${LANGUAGES['pt-BR'].errors.disk_quota}")`);
  await openSettings(eva, 'usage');
  await eva.waitForFunction(() => document.querySelector('[data-usage=disk] meter')?.value > 0.9);
  await inspectInBothSizes(eva, 'own-usage');
  await say(bia, 'Still here');
  await settled(bia, 'Still here');

  await go(admin, '#/administracao/armazenamento');
  await admin.waitForSelector('.heaviest [data-user=Eva]:first-child');
  await inspectInBothSizes(admin, 'heaviest');
  await admin.click('.heaviest [data-user=Eva] button');
  await admin.click('dialog .buttons .danger');
  await admin.waitForSelector(`dialog .error:text-is("${LANGUAGES.en.usage.cleanUp.nothing}")`);
  for (const step of ['deactivate', 'delete_messages', 'delete_creations', 'forget']) await admin.check(`dialog [name=${step}]`);
  await inspectInBothSizes(admin, 'clean-up');
  await conclude(admin);

  await eva.waitForSelector('papo-login');
  await gone(admin, '.heaviest [data-user=Eva]');
  await gone(bia, message('spam'));
  await eventually(async () => assert.deepEqual((await ask(bia, 'directory')).channels.map(({ channel }) => channel), ['general', 'square', 'shared']));
});
