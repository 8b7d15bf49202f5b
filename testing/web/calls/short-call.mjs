/** One short call, which CI plays. It asserts no times. With ENGINE=Firefox, the first person uses that browser. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allHear, hears, sees, stopsHearing } from './media.mjs';
import { arrive, assertNoThirdParty } from './stage.mjs';
import { capturing, hangUp, joinCall, listed, meet, turn } from './steps.mjs';

const { ENGINE = 'Chromium' } = process.env;
const RUNNING = '.call-card[data-state=running]';

/**
 * Tries a second time if the page gives up, which it does after 15 s even on a stalled machine.
 * @param {import('node:test').TestContext} context @param {import('./stage.mjs').Page} page @param {() => Promise<unknown>} [beforeRetry]
 */
async function joinPatiently(context, page, beforeRetry) {
  try {
    await joinCall(page);
  } catch (error) {
    if (!(error instanceof assert.AssertionError)) throw error;
    context.diagnostic(`The first attempt to join has failed. ${error.message}`);
    await page.click('papo-call [name=dismiss]');
    await page.waitForSelector('papo-call', { state: 'hidden' });
    await beforeRetry?.();
    await joinCall(page);
  }
}

test(`two people hear and see each other, mute and hang up, in ${ENGINE}`, async (context) => {
  const ana = await arrive(context, 'ana', { engine: ENGINE });
  const bia = await arrive(context, 'bia');
  await meet('short', ana, bia);

  // A call whose starter has failed is about to end, so the second attempt starts another.
  await joinPatiently(context, ana, () => ana.waitForSelector(RUNNING, { state: 'detached' }));
  await bia.waitForSelector(RUNNING);
  assert.deepEqual(await capturing(bia), []);
  await joinPatiently(context, bia);
  await allHear([ana, bia]);
  await listed([ana, bia]);
  assert.deepEqual(await capturing(bia), ['audio']);

  for (const [shown, viewer] of [[ana, bia], [bia, ana]]) {
    await turn(shown, 'camera', 'on');
    await sees(viewer, shown, 'camera');
  }

  await turn(ana, 'microphone', 'off');
  await stopsHearing(bia, ana);
  await hears(ana, bia);

  await hangUp(ana);
  await hangUp(bia);
  await ana.waitForSelector(RUNNING, { state: 'detached' });
  await ana.waitForSelector('.call-card[data-state=ended]');
  await assertNoThirdParty(ana, bia);
});
