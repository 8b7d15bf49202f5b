/** Voice messages, with Chromium's fake microphone. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { download } from '../attaching.mjs';
import { inspect, inspectInBothSizes } from '../inspect.mjs';
import { network } from '../network.mjs';
import { eventually, go, join, PHONE, request, say } from '../people.mjs';
import { act, address, arrive, ask, gone, MAIN, meet, message, PANEL } from '../stage.mjs';
import { stored } from '../storage.mjs';

const DRAFT = 'papo-composer .upload';
const SENT = 'article:not(.pending) .player.audio';

const isReleased = (page) => page.waitForFunction(() => window.track.readyState === 'ended');
const keeps = (page, count) => eventually(async () => assert.equal((await stored(page)).database.filter(([[kind]]) => kind === 'files').length, count));

/** Records at least a second, and does not stop. */
async function speak(page, pane = MAIN) {
  await page.evaluate(() => {
    navigator.mediaDevices.getUserMedia = async (wanted) => {
      const stream = await MediaDevices.prototype.getUserMedia.call(navigator.mediaDevices, wanted);
      [window.track] = stream.getTracks();
      return stream;
    };
  });
  await page.click(`${pane} [name=record]`);
  await page.waitForSelector('[role=timer]:not(:empty, :text-is("0:00"))');
}

/** Waits until a player knows its length and is at its start, and then lets it play in a loop. */
async function listen(page, selector) {
  const player = await page.waitForSelector(`${selector} audio`);
  await page.waitForFunction(({ duration, currentTime, seeking }) => duration > 0 && duration < Infinity && !currentTime && !seeking, player);
  await player.evaluate((audio) => Object.assign(audio, { loop: true }).play());
  await page.waitForFunction(({ currentTime }) => currentTime > 0, player);
  return player;
}

test('a voice message is heard, stays on the device and in its place until it is sent, and can then be downloaded', async (context) => {
  const net = await network(address);
  context.after(net.close);
  const speaker = await arrive(context, 'Vox Populi', { locale: 'en', permissions: ['microphone'] }, net.address);
  const phone = await arrive(context, 'Ouvinte', PHONE);
  await meet('estúdio', speaker, phone);
  await say(phone, 'How did the visit go?');

  await speak(speaker);
  await inspectInBothSizes(speaker, 'voice-recording');
  await speaker.click('[name=discard-recording]');
  await isReleased(speaker);
  await act(speaker, message('the visit'), 'reply');
  await speak(speaker, PANEL);
  await go(speaker, '#/p/Ouvinte');
  await speaker.waitForSelector('.notice:has-text("waits in the draft")');
  await isReleased(speaker);
  await keeps(speaker, 1);
  await speaker.reload();
  await join(speaker, 'estúdio');
  await act(speaker, message('the visit'), 'reply');
  await listen(speaker, `${PANEL} ${DRAFT}`);
  assert.equal(await speaker.locator(DRAFT).count(), 1);
  assert.equal((await ask(speaker, 'storage')).account_used, 0);
  await inspectInBothSizes(speaker, 'voice-thread');
  await speaker.click(`${DRAFT} > button`);
  await keeps(speaker, 0);

  await join(speaker, 'estúdio');
  net.cut();
  await speaker.waitForSelector('.connection:not(:empty)');
  await speak(speaker);
  await say(speaker, 'In short');
  const recorded = await download(speaker, `${DRAFT} a`);
  await inspect(speaker, 'voice-draft');
  await speaker.click('.send');
  await speaker.waitForSelector('article .upload:has-text("Waiting for a connection")');
  net.restore();
  assert.deepEqual(await download(phone, `${SENT} a`), recorded);
  await listen(phone, SENT);
  assert.equal(await phone.textContent(`${SENT} a`), 'Mensagem de voz');
  await inspect(phone, 'voice-sent');
  await keeps(speaker, 0);
  await eventually(async () => assert.match((await ask(phone, 'search', { query: 'has:audio in:estúdio' })).messages[0].files[0].type, /^audio\//));

  const player = await listen(speaker, SENT);
  await say(phone, '+👍');
  await speaker.waitForSelector('.reaction');
  await act(speaker, message('In short'), 'edit');
  await speaker.click('.editor textarea');
  await speaker.keyboard.press('Escape');
  await gone(speaker, '.editor');
  assert.ok(await player.evaluate(({ isConnected, paused }) => isConnected && !paused));

  await phone.tap('[name=record]');
  await phone.waitForSelector('.voice [role=alert]:has-text("bloqueado")');
  await inspect(phone, 'voice-blocked');
  await phone.context().grantPermissions(['microphone']);
  await speak(phone);
  // The screen locks.
  await phone.evaluate(() => Object.defineProperty(document, 'hidden', { value: true, configurable: true }).dispatchEvent(new Event('visibilitychange')));
  await isReleased(phone);
  await listen(phone, DRAFT);

  await speak(speaker);
  await request(speaker, [{ service: 'delete_channel', channel: 'estúdio' }]);
  await isReleased(speaker);
  await speaker.waitForSelector(`${DRAFT} audio`);
  await request(phone, [{ service: 'channel', channel: 'estúdio' }]);
  await request(speaker, [{ service: 'join', channel: 'estúdio' }]);
  await speaker.waitForFunction(() => document.querySelector('papo-composer').destination.conversation.identity);
  await speaker.click('.send');
  await speaker.waitForSelector('dialog:has-text("estúdio")');
});
