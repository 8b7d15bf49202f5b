import { test } from 'node:test';
import * as chat from '../chat.mjs';
import { inspect } from '../inspect.mjs';
import { enter, go, say, settled } from '../people.mjs';
import { address, browser } from '../stage.mjs';

/** Reloads a page, whose chat then reports cluster version 5. @param {object} page @returns {Promise<() => void>} finishes the upgrade */
async function pretendUpgrade(page) {
  let isFinished = false;
  await page.routeWebSocket('**/chat', (socket) => socket.connectToServer().onMessage((text) => {
    socket.send(isFinished ? text : text.replace(/"cluster_version":\d+/, '"cluster_version":5'));
  }));
  await page.reload();
  return () => (isFinished = true);
}

test('at cluster version 5 the page works, and administrators are told of the upgrade until it is finished', async (context) => {
  const page = await enter(browser, `${address}/#convite=${chat.inviteAdmin()}`, 'Olga');
  context.after(() => page.context().close());
  await go(page, '#/servidores');
  const finish = await pretendUpgrade(page);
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
