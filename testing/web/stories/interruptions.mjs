/** What happens to work that is interrupted, or done in two tabs. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { go, request, say } from '../people.mjs';
import { act, address, arrive, gone, informed, meet, message, openSettings } from '../stage.mjs';

const EN = { locale: 'en' };
const EDITOR = '.editor textarea';

test('an unfinished edit waits for its author, and stays in sight if its message is deleted', async (context) => {
  const [owner, page] = [await arrive(context, 'Odile', EN), await arrive(context, 'Edith', EN)];
  await meet('rewriting', owner, page);
  await say(page, 'first try');
  await page.waitForSelector(message('first try'));
  await act(page, message('first try'), 'edit');
  await page.fill(EDITOR, 'second try');
  await go(page, '#/');
  await page.click('papo-sidebar a[title=rewriting]:has([data-icon=pencil])');
  assert.equal(await page.inputValue(EDITOR), 'second try');
  await page.press(EDITOR, 'Enter');
  await page.waitForSelector(`${message('second try')}:has(.edited)`);
  assert.doesNotMatch(await page.evaluate(() => Object.keys(localStorage).join()), /draft:/);

  await act(page, message('second try'), 'edit');
  await page.fill(EDITOR, 'third try');
  await act(owner, message('second try'), 'delete');
  await owner.click('dialog .danger');
  await page.waitForSelector('.kept-text:text-is("third try")');
  await page.reload();
  await page.waitForSelector('.kept-text:text-is("third try")');
  await inspect(page, 'kept-edit');
  await page.click('.kept button');
  await gone(page, '.kept');
});

test('tabs agree on the theme', async (context) => {
  const one = await arrive(context, 'Thea', EN);
  const two = await one.context().newPage();
  await two.goto(address);
  await informed(two);
  await openSettings(two, 'appearance');
  await two.check('[value=dark]');
  await one.waitForSelector('html[data-theme=dark]');
});

test('without a connection, joining says so, and a link to a message shows that it waits', async (context) => {
  const page = await arrive(context, 'Otto', EN);
  await request(page, [{ service: 'channel', channel: 'tunnel' }]);
  await request(page, [{ service: 'leave', channel: 'tunnel' }]);
  let isOffline = false;
  const sockets = [];
  await page.routeWebSocket(/\/chat$/, (socket) => (isOffline ? socket.close() : sockets.push(socket, socket.connectToServer())));
  await go(page, '#/c/tunnel');
  await page.reload();
  await page.waitForSelector('.outside button');
  // If the gateway answered plain requests, the page would soon blame WebSockets instead.
  await page.route(/\/chat$/, (route) => route.abort());
  isOffline = true;
  for (const socket of sockets) await socket.close();
  await page.waitForSelector('.connection:has-text("No connection")');
  await page.click('.outside button');
  await page.waitForSelector('.notice:has-text("could not reach the chat")');

  await page.goto('about:blank');
  await page.goto(`${address}/#/m/1`);
  await page.waitForSelector('.content :text-is("Loading…")');
});
