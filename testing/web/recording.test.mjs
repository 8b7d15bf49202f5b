/** What the story of voice messages cannot make a real browser do. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { isVoiceMessage, summaryOf, voiceName } from '../../crates/web-app/page/logic/files/display.js';
import { Recording, RESERVE } from '../../crates/web-app/page/logic/files/recording.js';
import { LANGUAGES } from './texts.mjs';

/** Records in a browser that claims MP4 and WebM. `deliver` returns the bytes of one, or nothing if its encoder fails. */
function record(deliver) {
  const track = { isLive: true, stop: () => (track.isLive = false) };
  class Recorder {
    static isTypeSupported = (type) => !type.includes('ogg');

    constructor(_, { mimeType }) {
      this.bytes = deliver(mimeType);
    }

    start() {
      this.state = 'recording';
      if (this.bytes) this.ondataavailable({ data: new Blob([this.bytes]) });
      else this.stop();
    }

    stop() {
      this.state = 'inactive';
      this.onstop();
    }
  }
  const recording = new Recording();
  return { recording, track, result: recording.run({ getUserMedia: async () => ({ getTracks: () => [track] }) }, Recorder) };
}

test('AAC is preferred, and a format that fails gives way to the next', async () => {
  const refuse = () => {
    throw new Error('unsupported');
  };
  for (const [aac, extension] of [[() => 'aac', 'm4a'], [() => undefined, 'weba'], [refuse, 'weba']]) {
    const { recording, track, result } = record((type) => (type.includes('mp4a') ? aac() : 'opus'));
    await turn();
    recording.stop();
    assert.deepEqual([track.isLive, (await result).extension], [false, extension]);
  }
});

test('the microphone is released if no format works, or if it is granted after the user gave up', async () => {
  const failing = record(() => undefined);
  await assert.rejects(failing.result, { name: 'NotSupportedError' });
  const late = record(() => 'aac');
  late.recording.stop();
  assert.deepEqual([await late.result, late.track.isLive, failing.track.isLive], [undefined, false, false]);
});

test('a recording ends before it is too large, and keeps its sound', async () => {
  const { recording, track, result } = record(() => 'a'.repeat(100_000));
  recording.mostBytes = 100_000 + RESERVE;
  const { blob, isCut } = await result;
  assert.deepEqual([blob.size, isCut, track.isLive], [100_000, true, false]);
});

test('a voice message is known by its name in both languages, and other sounds are files', () => {
  for (const name of Object.keys(LANGUAGES).map(voiceName)) assert.equal(summaryOf('', [{ name: `${name} 2030-01-07 09.05.weba` }]), `🎤 ${name}`);
  for (const name of ['Meeting 2030-01-07 09.05.m4a', 'Voice message 2030-01-07 09.05.exe']) assert.ok(!isVoiceMessage({ name }), name);
});
