/** One short call, which CI plays. It asserts no times. With ENGINE=Firefox, the first person uses that browser. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allHear, hears, sees, stopsHearing } from './media.mjs';
import { arrive, assertNoThirdParty } from './stage.mjs';
import { capturing, hangUp, joinCall, listed, meet, turn } from './steps.mjs';

const { ENGINE = 'Chromium' } = process.env;

test(`two people hear and see each other, mute and hang up, in ${ENGINE}`, async (context) => {
  const ana = await arrive(context, 'ana', { engine: ENGINE });
  const bia = await arrive(context, 'bia');
  await meet('short', ana, bia);

  await joinCall(ana);
  await bia.waitForSelector('.call-card[data-state=running]');
  assert.deepEqual(await capturing(bia), []);
  await joinCall(bia);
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
  await ana.waitForSelector('.call-card[data-state=ended]');
  await assertNoThirdParty(ana, bia);
});
