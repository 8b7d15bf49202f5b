/** Only those who may take part in a conversation are in its call. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { require } from '../people.mjs';
import { allHear, hears, stopsHearing, timeLastPacket } from './media.mjs';
import { arrive, chat, comeBack } from './stage.mjs';
import { ask, gather, listed, released } from './steps.mjs';

/** @typedef {import('./stage.mjs').Page} Page */

const { WebSocket } = require('ws');

/** How long media may go on after access is lost, in milliseconds. */
const PROMISED = 5000;

/** @param {Page} page @returns {Promise<string>} the address by which the page has entered its call */
const doorOf = (page) => page.evaluate(() => window.probe.sockets.find((url) => url.includes('/call/')));

/** @param {Page} page @returns {Promise<string>} */
const cookieOf = async (page) => (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');

/** Tries to enter a call. @param {string} door @param {string} cookie @returns {Promise<number>} the HTTP status */
const knock = (door, cookie) => new Promise((resolve, reject) => {
  const socket = new WebSocket(door, { origin: chat.address, headers: { cookie } });
  /** @param {number} status */
  const finish = (status) => {
    resolve(status);
    socket.terminate();
  };
  socket.on('open', () => finish(101));
  socket.on('unexpected-response', (_, { statusCode }) => finish(statusCode));
  socket.on('error', reject);
});

/**
 * Takes access away from a page that ignores it, and requires its media to stop in time while the others talk on.
 * @param {import('node:test').TestContext} context @param {Page} page @param {Page[]} others @param {() => Promise<void>} revoke
 */
async function expel(context, page, others, revoke) {
  await page.evaluate(() => window.probe.turnStubborn());
  await hears(page, others[0]);
  await revoke();
  const last = await timeLastPacket(page, 2 * PROMISED);
  context.diagnostic(`The last packet reached ${page.user} within ${last} ms.`);
  assert.ok(last <= PROMISED, `${page.user} still received media after ${last} ms`);
  await stopsHearing(others[0], page);
  await allHear(others);
  await listed(others);
}

test('a stranger neither sees a private call nor enters it, until they are invited', async (context) => {
  const [lia] = await gather(context, 'closed', ['lia']);
  const mauro = await arrive(context, 'mauro');
  const door = await doorOf(lia);
  assert.deepEqual((await ask(mauro, 'calls')).calls, []);
  assert.equal(await knock(door, ''), 401);
  assert.equal(await knock(door, await cookieOf(mauro)), 403);

  await ask(lia, 'invite', { channel: 'closed', user: 'mauro' });
  await mauro.waitForSelector('li[data-id="#closed"] .call-mark');
  assert.equal(await knock(door, await cookieOf(mauro)), 101);
});

test('a removed member hears nothing five seconds later, and cannot return', async (context) => {
  const [nina, otto, paula] = await gather(context, 'board', ['nina', 'otto', 'paula']);
  await expel(context, paula, [nina, otto], () => ask(nina, 'remove', { channel: 'board', user: 'paula' }));
  assert.equal(await knock(await doorOf(paula), await cookieOf(paula)), 403);

  // An ordinary page also lets go of its microphone.
  await ask(nina, 'remove', { channel: 'board', user: 'otto' });
  await released(otto);
  await listed([nina]);
});

test('a device that is logged out hears nothing five seconds later, and cannot return', async (context) => {
  const [rui, sara, lost] = await gather(context, 'devices', ['rui', 'sara', 'tito']);
  const door = await doorOf(lost);
  const cookie = await cookieOf(lost);
  const { devices: [{ id }] } = await ask(lost, 'devices');
  const desk = await comeBack(context, 'tito');
  await expel(context, lost, [rui, sara], () => ask(desk, 'end_device', { id }));
  assert.equal(await knock(door, cookie), 401);
  assert.equal(await knock(door, await cookieOf(desk)), 101);
});
