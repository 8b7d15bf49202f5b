/** The chat while LiveKit stays down. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { crash, revive } from '../outages.mjs';
import { eventually, say, settled } from '../people.mjs';
import { status } from './local-chat.mjs';
import { hears, stopsHearing } from './media.mjs';
import { ask, connected, gather, listed, turn } from './steps.mjs';

/** @returns {Promise<boolean>} */
const isReported = async () => (await status()).needs_operator.some(({ text }) => text.includes('LiveKit'));

/** @param {import('./stage.mjs').Page} page @returns {Promise<number>} the median time until a message is confirmed, in milliseconds */
async function timeMessages(page) {
  const times = [];
  for (let number = 0; number < 5; number++) {
    const began = Date.now();
    await ask(page, 'publish', { channel: 'outage', message: `number ${number}` });
    times.push(Date.now() - began);
  }
  return times.sort((a, b) => a - b)[2];
}

test('a dead LiveKit shows in the status and stops no message, and a muted person returns muted', async (context) => {
  const [yara, zeca] = await gather(context, 'outage', ['yara', 'zeca']);
  await turn(zeca, 'microphone', 'off');
  await eventually(async () => assert.equal(await isReported(), false));
  const usual = await timeMessages(yara);

  context.after(revive);
  crash('livekit');
  const killed = Date.now();
  await eventually(async () => assert.equal(await isReported(), true));
  context.diagnostic(`The status named LiveKit after ${Date.now() - killed} ms.`);
  await yara.waitForSelector('papo-call[data-state=reconnecting]');
  await stopsHearing(zeca, yara);
  context.diagnostic(`A message took ${usual} ms with LiveKit, and ${await timeMessages(yara)} ms without.`);
  await say(yara, 'can you read me?');
  await settled(zeca, 'can you read me?');

  revive();
  await Promise.all([yara, zeca].map(connected));
  await hears(zeca, yara);
  await listed([yara, zeca]);
  await stopsHearing(yara, zeca);
  await turn(zeca, 'microphone', 'on');
  await hears(yara, zeca);
  await eventually(async () => assert.equal(await isReported(), false));
});
