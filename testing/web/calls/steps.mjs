/** What people do in calls. */
import assert from 'node:assert/strict';
import { eventually, join } from '../people.mjs';
import { allHear } from './media.mjs';
import { arrive } from './stage.mjs';

/** @typedef {import('./stage.mjs').Page} Page */

export const CALL_BUTTON = '.conversation-header [name=join-call]';

/** Returns the answer to a request on a page's own connection. @param {Page} page @param {string} service @param {object} [keys] */
export const ask = (page, service, keys) =>
  page.$eval('papo-chat', ({ client }, [service, keys]) => client.connection.ask(service, keys), [service, keys]);

/** The first person makes a private channel for all, and all open it. @param {string} channel @param {Page} owner @param {...Page} others */
export async function meet(channel, owner, ...others) {
  await ask(owner, 'channel', { channel, private: true });
  await ask(owner, 'join', { channel });
  for (const { user } of others) await ask(owner, 'invite', { channel, user });
  for (const page of [owner, ...others]) {
    await page.waitForSelector(`papo-sidebar li[data-id="#${channel}"]`, { state: 'attached' });
    await join(page, channel);
  }
  await eventually(async () => assert.ok((await ask(owner, 'calls')).reachable, 'the coordinator does not reach LiveKit'));
}

/** Waits until a page is in its call. If the page gives up, this fails with its explanation. @param {Page} page */
export async function connected(page) {
  const bar = await page.waitForSelector('papo-call:is([data-state=connected], [data-state=failed])');
  assert.notEqual(await bar.getAttribute('data-state'), 'failed', `${page.user} reads: ${await bar.innerText()}`);
}

/** Starts or joins the call of the shown conversation. @param {Page} page */
export async function joinCall(page) {
  await page.click(CALL_BUTTON);
  await connected(page);
}

/**
 * Brings new people into the call of a new private channel, and waits until they hear each other.
 * @param {import('node:test').TestContext} context @param {string} channel @param {string[]} users @returns {Promise<Page[]>}
 */
export async function gather(context, channel, users) {
  const pages = [];
  for (const user of users) pages.push(await arrive(context, user));
  await meet(channel, ...pages);
  for (const page of pages) await joinCall(page);
  await allHear(pages);
  return pages;
}

/** @param {Page} page @param {'microphone' | 'camera' | 'screen'} device @param {'on' | 'off'} state */
export async function turn(page, device, state) {
  await page.click(`papo-call button[name=${device}][aria-pressed=${state === 'off'}]`);
  await page.waitForSelector(`papo-call button[name=${device}][aria-pressed=${state === 'on'}]`);
}

/** @param {Page} page @returns {Promise<string[]>} the kinds of the tracks that the browser is capturing */
export const capturing = (page) => page.evaluate(() => window.probe.capturing().map(({ kind }) => kind));

/** Waits until a page has let go of its microphone, camera and screen. @param {Page} page */
export const released = (page) => eventually(async () => assert.deepEqual(await capturing(page), []));

/** @param {Page} page */
export async function hangUp(page) {
  await page.click('papo-call [name=hang-up]');
  await page.waitForSelector('papo-call', { state: 'hidden' });
  await released(page);
}

/** Waits until the chat lists exactly these people in the only call that the first one can see. @param {Page[]} pages */
export const listed = (pages) => eventually(async () => {
  const { calls } = await ask(pages[0], 'calls');
  assert.deepEqual(calls.map(({ users = [] }) => users.sort()), [pages.map(({ user }) => user).sort()]);
});
