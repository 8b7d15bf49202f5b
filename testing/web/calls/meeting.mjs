/** All that people do in the call of a channel. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { eventually, PHONE, say, settled } from '../people.mjs';
import { allHear, hears, sees, stopsHearing, tile } from './media.mjs';
import { arrive, assertNoThirdParty } from './stage.mjs';
import { CALL_BUTTON, capturing, connected, hangUp, joinCall, listed, meet, turn } from './steps.mjs';

test('three people talk, mute, change a device, show a camera and a screen, and read on', async (context) => {
  const caio = await arrive(context, 'caio');
  const dora = await arrive(context, 'dora');
  const edu = await arrive(context, 'edu', { ...PHONE, deviceScaleFactor: 1, locale: 'pt-BR' });
  const all = [caio, dora, edu];
  await meet('meeting', ...all);

  await caio.press(CALL_BUTTON, 'Enter');
  await connected(caio);
  await dora.waitForSelector('li[data-id="#meeting"] .call-mark');
  assert.equal(await dora.evaluate(() => 'LivekitClient' in window), false, 'only joining loads the library');
  await dora.click('.call-card [name=join-call]');
  await connected(dora);
  await joinCall(edu);
  await allHear(all);
  await listed(all);

  await dora.click('papo-call [name=stage]');
  await dora.waitForSelector(`${tile(caio, 'camera')}.is-speaking`);
  await turn(caio, 'microphone', 'off');
  await dora.waitForSelector(`${tile(caio, 'camera')}.is-muted:not(.is-speaking)`);
  await stopsHearing(dora, caio);
  await hears(dora, edu);
  await turn(caio, 'microphone', 'on');
  await hears(dora, caio);

  await caio.click('papo-call [name=devices]');
  const label = 'Fake Audio Input 2';
  await caio.selectOption('select[name=microphone]', { label });
  await eventually(async () => assert.deepEqual(await caio.evaluate(() => window.probe.capturing().map(({ label }) => label)), [label]));
  await caio.keyboard.press('Escape');
  await hears(dora, caio);

  await turn(edu, 'camera', 'on');
  await sees(caio, edu, 'camera');
  await sees(dora, edu, 'camera');
  await turn(caio, 'screen', 'on');
  await sees(dora, caio, 'screen');
  await sees(edu, caio, 'screen');
  assert.deepEqual(await capturing(dora), ['audio']);
  await inspect(dora, 'call');
  await inspect(edu, 'call-phone');
  await turn(edu, 'camera', 'off');
  await turn(caio, 'screen', 'off');
  await dora.waitForSelector(tile(caio, 'screen'), { state: 'detached' });
  for (const page of all) await eventually(async () => assert.deepEqual(await capturing(page), ['audio']));

  await meet('elsewhere', dora, edu);
  await say(edu, 'still listening');
  await settled(dora, 'still listening');
  await allHear(all);

  await hangUp(caio);
  await listed([dora, edu]);
  await allHear([dora, edu]);
  await hangUp(dora);
  await hangUp(edu);
  await caio.waitForSelector('.call-card[data-state=ended]');
  await caio.waitForSelector('li[data-id="#meeting"] .call-mark', { state: 'hidden' });
  await assertNoThirdParty(...all);
});

test('two people who start a call at once are in the same one', async (context) => {
  const both = [await arrive(context, 'fabi'), await arrive(context, 'gil')];
  await meet('race', ...both);
  await Promise.all(both.map(joinCall));
  await allHear(both);
  await listed(both);
  assert.equal(await both[0].locator('.call-card').count(), 1);
});

test('/call starts or joins the call, and loses no topic', async (context) => {
  const both = [await arrive(context, 'hilda'), await arrive(context, 'hugo')];
  const [hilda, hugo] = both;
  await meet('topics', ...both);
  await say(hilda, '/call retro');
  await connected(hilda);
  await hugo.waitForSelector('article:has-text("retro") .call-card [name=join-call]');
  await say(hugo, '/call sorry, I am late');
  await connected(hugo);
  await settled(hilda, 'sorry, I am late');
  await listed(both);
  assert.equal(await hilda.locator('.call-card').count(), 1);
});
