import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as chat from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { enter, go, LANGUAGES, PHONE, say, settled, WIDE } from '../people.mjs';
import { address, arrive, browser } from '../stage.mjs';

/**
 * Reloads a page, whose chat then reports an earlier cluster version. In version 1 it also refuses the newer reads.
 * @param {object} page @param {number} version @returns {Promise<() => void>} finishes the upgrade
 */
async function pretendVersion(page, version) {
  let isFinished = false;
  await page.routeWebSocket('**/chat', (socket) => socket.connectToServer().onMessage((text) => {
    const { event, request_id } = JSON.parse(text);
    if (isFinished) socket.send(text);
    else if (version === 1 && ['messages', 'unread', 'people', 'directory', 'find_channels'].includes(event)) {
      socket.send(JSON.stringify({ event: 'answer', request_id, outcome: 'refused', reason: 'unknown_service' }));
    } else socket.send(text.replace(/"cluster_version":\d+/, `"cluster_version":${version}`));
  }));
  await page.reload();
  return () => (isFinished = true);
}

for (const [locale, size, user] of [['pt-BR', WIDE, 'Úrsulo'], ['en', PHONE, 'Ulric']]) {
  test(`at cluster version 1 the page asks to finish the upgrade, and then goes on by itself: ${locale}`, async (context) => {
    const page = await arrive(context, user, { ...size, locale });
    await go(page, `#/p/${user}`);
    await say(page, 'de antes');
    await settled(page, 'de antes');
    await page.fill('textarea', 'um rascunho');
    const finish = await pretendVersion(page, 1);
    await page.waitForSelector(`main:has-text("${LANGUAGES[locale].upgrade.required}") code:text-is("papo upgrade finish")`);
    assert.equal(await page.locator('papo-chat').count(), 0);
    await inspect(page, `upgrade-required-${locale}`);
    finish();
    await settled(page, 'de antes');
    assert.equal(await page.inputValue('textarea'), 'um rascunho');
    await page.click('.send');
    await settled(page, 'um rascunho');
  });
}

test('at cluster version 2 the page works, and administrators are told of the upgrade until it is finished', async (context) => {
  const page = await enter(browser, `${address}/#convite=${chat.inviteAdmin()}`, 'Olga');
  context.after(() => page.context().close());
  await go(page, '#/servidores');
  const finish = await pretendVersion(page, 2);
  await page.waitForSelector('.card.upgrade:has-text("papo upgrade finish")');
  await inspect(page, 'upgrade');
  await go(page, '#/p/Olga');
  await say(page, 'durante');
  await settled(page, 'durante');
  await go(page, '#/servidores');
  await page.waitForSelector('.card.upgrade');
  finish();
  await page.waitForSelector('.card.upgrade', { state: 'hidden' });
});
