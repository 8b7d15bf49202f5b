/** A call outlives the faults of the chat, and returns after those of LiveKit. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { say, settled } from '../people.mjs';
import { allHear, listenDuring, picture, sees } from './media.mjs';
import { assertNoThirdParty, chat } from './stage.mjs';
import { capturing, connected, gather, listed, turn } from './steps.mjs';

/** The longest silence that may be due to a busy machine, in milliseconds. */
const TOLERATED = 2000;

test('three people stay in their call through every fault', async (context) => {
  const all = await gather(context, 'faults', ['ugo', 'vera', 'wanda']);
  const [ugo, vera] = all;
  await turn(ugo, 'camera', 'on');
  await sees(vera, ugo, 'camera');
  const countConnections = () => Promise.all(all.map((page) => page.evaluate(() => window.probe.countConnections())));

  for (const fault of chat.HARMLESS_FAULTS) {
    const connections = await countConnections();
    const before = await picture(vera, ugo, 'camera');
    const began = Date.now();
    const { silence, concealed } = await listenDuring(all, async () => {
      await chat.inject(fault);
      await say(ugo, `after ${fault}`);
      await settled(vera, `after ${fault}`);
      await Promise.all(all.map(connected));
      await listed(all);
      await allHear(all);
      await sees(vera, ugo, 'camera');
    });
    const frames = (await picture(vera, ugo, 'camera')).frames - before.frames;
    const sound = `the longest silence was ${silence} ms, at most ${(100 * concealed).toFixed(1)}% of a voice was concealed`;
    context.diagnostic(`${fault}: in ${Date.now() - began} ms, ${sound}, and ${frames} frames were decoded.`);
    assert.ok(silence <= TOLERATED, `${fault} silenced somebody for ${silence} ms`);
    assert.deepEqual(await countConnections(), connections, `${fault} made a browser set up its media anew`);
  }

  const connections = await countConnections();
  await chat.inject('restart-livekit');
  const restarted = Date.now();
  await Promise.all(all.map(connected));
  await allHear(all);
  await sees(vera, ugo, 'camera');
  context.diagnostic(`restart-livekit: sound and picture were back after ${Date.now() - restarted} ms.`);
  assert.notDeepEqual(await countConnections(), connections, 'LiveKit was not restarted');
  await listed(all);
  assert.deepEqual(await capturing(vera), ['audio']);
  await assertNoThirdParty(...all);
});
