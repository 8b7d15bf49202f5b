/** Calls in a private conversation. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { go } from '../people.mjs';
import { allHear } from './media.mjs';
import { arrive, comeBack } from './stage.mjs';
import { capturing, connected, hangUp, joinCall, released } from './steps.mjs';

/** @typedef {import('./stage.mjs').Page} Page */

const ACCEPT = 'papo-incoming-calls [name=accept]';

/** Calls somebody, and waits until each of their devices rings. @param {Page} caller @param {...Page} devices */
async function ring(caller, ...devices) {
  await go(caller, `#/p/${devices[0].user}`);
  await caller.waitForSelector(`h1:has-text("${devices[0].user}")`);
  await joinCall(caller);
  for (const device of devices) {
    await device.waitForSelector(ACCEPT);
    assert.deepEqual(await capturing(device), []);
  }
}

/** Ringing ends by itself after 45 s, so this must give up sooner. @param {...Page} devices */
const stopRinging = (...devices) => Promise.all(devices.map((device) => device.waitForSelector(ACCEPT, { state: 'hidden', timeout: 20_000 })));

test('a call rings on every device, until one of them accepts or declines', async (context) => {
  const desk = await arrive(context, 'hugo');
  const laptop = await comeBack(context, 'hugo');
  const iris = await arrive(context, 'iris');

  await ring(iris, desk, laptop);
  await laptop.keyboard.press('Control+/');
  await laptop.click(`dialog ${ACCEPT}`);
  await laptop.keyboard.press('Escape');
  await connected(laptop);
  await stopRinging(desk, laptop);
  await allHear([iris, laptop]);
  assert.deepEqual(await capturing(desk), []);

  // A reload is no goodbye, but hanging up ends the call for both.
  await laptop.reload();
  await go(laptop, '#/p/iris');
  await laptop.waitForSelector('.call-card[data-state=running]');
  await joinCall(laptop);
  await allHear([iris, laptop]);
  await hangUp(laptop);
  await iris.waitForSelector('papo-call', { state: 'hidden', timeout: 20_000 });
  await released(iris);
  await iris.waitForSelector('.call-card[data-state=ended]');

  await ring(iris, desk, laptop);
  await desk.click('papo-incoming-calls [name=decline]');
  await stopRinging(desk, laptop);
  assert.deepEqual(await capturing(desk), []);
  // Declining ends a call between two people, without waiting for the 45 s.
  await iris.waitForSelector('papo-call', { state: 'hidden', timeout: 20_000 });
  await released(iris);
});

test('a missed call stays marked', async (context) => {
  const joel = await arrive(context, 'joel');
  const katia = await arrive(context, 'katia');
  await ring(katia, joel);
  await hangUp(katia);
  await stopRinging(joel);

  await joel.reload();
  await joel.click('papo-sidebar a[href="#/p/katia"]:has(.badge:has-text("1"))');
  await joel.waitForSelector('.call-card[data-state=missed]');
});
