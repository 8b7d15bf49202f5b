/** The page's sound, which the browser synthesizes. */
import { within } from './logic/waits.js';

/** Two rising notes. Each has its pitch in hertz, and its start and end in seconds. */
const NOTES = [{ pitch: 659, start: 0, end: 0.13 }, { pitch: 988, start: 0.13, end: 0.6 }];
/** The seconds in which a note swells. A sudden start would click. */
const ATTACK = 0.008;
const VOLUME = 0.3;
/** A browser that forbids sound never answers. In milliseconds. */
const PATIENCE = 3000;
/** An open output drains the battery, so it is suspended after this time. In milliseconds. */
const IDLE = 10_000;

/** @type {AudioContext | undefined} */
let context;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let idleTimer;
let isUnlocked = false;

/** @returns {Promise<void>} */
async function resume() {
  context ??= new AudioContext();
  await context.resume();
  isUnlocked = true;
  clearTimeout(idleTimer);
  idleTimer = setTimeout(() => context?.suspend(), IDLE);
}

/** @type {import('./logic/ringer.js').Speaker} */
export const speaker = {
  async wake() {
    await within(resume().catch(() => {}), PATIENCE);
    return context?.state === 'running';
  },

  play() {
    if (!context) return;
    const now = context.currentTime;
    const tone = new OscillatorNode(context);
    const volume = new GainNode(context, { gain: 0 });
    tone.connect(volume).connect(context.destination);
    tone.start(now);
    for (const { pitch, start, end } of NOTES) {
      tone.frequency.setValueAtTime(pitch, now + start);
      volume.gain.setValueAtTime(0, now + start);
      volume.gain.linearRampToValueAtTime(VOLUME, now + start + ATTACK);
      volume.gain.exponentialRampToValueAtTime(VOLUME / 100, now + end);
    }
    tone.stop(now + Math.max(...NOTES.map(({ end }) => end)));
  },
};

/** Call this in a click or a key press. Safari lets a page play later only if it has opened its output during one. @returns {void} */
export function unlockSound() {
  if (!isUnlocked) speaker.wake();
}
