/** Measures what people hear and see, by the statistics of their browsers. */
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { eventually } from '../people.mjs';

/** @typedef {import('./stage.mjs').Page} Page */
/** @typedef {import('./probe.mjs').Received} Received */

/** The time between two readings, in milliseconds. */
const INTERVAL = 200;
/** Less energy than this between two readings is silence. The siren has over ten times as much. */
const AUDIBLE = 1e-4;

/** @param {Page} page @param {string} selector @returns {Promise<Received>} */
const played = (page, selector) => page.evaluate((selector) => window.probe.played(selector), selector);

/** @param {Page} listener @param {Page} speaker */
const sound = (listener, speaker) => played(listener, `papo-call audio[data-user="${speaker.user}"]`);

/** A browser makes up sound for lost packets, so energy alone proves nothing. @param {Received} before @param {Received} after */
const isAudible = (before, after) => after.packets > before.packets && after.energy - before.energy > AUDIBLE;

/** @param {Page[]} pages @returns {[Page, Page][]} each listener with each speaker */
const pairs = (pages) => pages.flatMap((listener) => pages.filter((page) => page !== listener).map((speaker) => [listener, speaker]));

/**
 * Waits until two successive readings pass a check.
 * @param {() => Promise<Received>} read @param {(before: Received, after: Received) => boolean} check @param {string} complaint
 */
const observe = (read, check, complaint, interval = INTERVAL) => eventually(async () => {
  const before = await read();
  await pause(interval);
  const after = await read();
  assert.ok(check(before, after), `${complaint}: ${JSON.stringify({ before, after })}`);
});

/** @param {Page} listener @param {Page} speaker */
export const hears = (listener, speaker) =>
  observe(() => sound(listener, speaker), isAudible, `${listener.user} does not hear ${speaker.user}`);

/** @param {Page[]} pages */
export const allHear = (pages) => Promise.all(pairs(pages).map((pair) => hears(...pair)));

/** Waits for a second of silence. @param {Page} listener @param {Page} speaker */
export const stopsHearing = (listener, speaker) =>
  observe(() => sound(listener, speaker), (...both) => !isAudible(...both), `${listener.user} still hears ${speaker.user}`, 1000);

/** @param {Page} shown @param {'camera' | 'screen'} source @returns {string} a selector */
export const tile = (shown, source) => `.call-tile[data-user="${shown.user}"][data-source=${source}]`;

/** @param {Page} viewer @param {Page} shown @param {'camera' | 'screen'} source */
export const picture = (viewer, shown, source) => played(viewer, `${tile(shown, source)} video`);

/** Waits until new frames are decoded. @param {Page} viewer @param {Page} shown @param {'camera' | 'screen'} source */
export const sees = (viewer, shown, source) => observe(
  () => picture(viewer, shown, source),
  (before, after) => after.frames > before.frames,
  `${viewer.user} does not see the ${source} of ${shown.user}`,
);

/**
 * Listens to one voice until `isOver`. Only the time between readings without sound counts as silence, so a late reading adds none.
 * @param {Page} listener @param {Page} speaker @param {() => boolean} isOver @returns {Promise<{silence: number, concealed: number}>}
 */
async function listen(listener, speaker, isOver) {
  const first = await sound(listener, speaker);
  let latest = first;
  let heardAt = Date.now();
  let silence = 0;
  while (!isOver()) {
    await pause(INTERVAL);
    const askedAt = Date.now();
    const reading = await sound(listener, speaker);
    if (isAudible(latest, reading)) heardAt = Date.now();
    else silence = Math.max(silence, askedAt - heardAt);
    latest = reading;
  }
  return { silence, concealed: (latest.concealed - first.concealed) / (latest.samples - first.samples) };
}

/**
 * Lets everybody listen to everybody while `play` runs.
 * @param {Page[]} pages @param {() => Promise<void>} play
 * @returns {Promise<{silence: number, concealed: number}>} the longest silence in milliseconds, and the largest share of made-up samples
 */
export async function listenDuring(pages, play) {
  let isOver = false;
  const listening = Promise.all(pairs(pages).map((pair) => listen(...pair, () => isOver)));
  const [voices] = await Promise.all([listening, play().finally(() => (isOver = true))]);
  return {
    silence: Math.max(...voices.map(({ silence }) => silence)),
    concealed: Math.max(...voices.map(({ concealed }) => concealed)),
  };
}

/**
 * Watches a page for some milliseconds, whether or not it plays what it gets.
 * @param {Page} page @param {number} duration @returns {Promise<number>} the milliseconds until the last reading with new packets
 */
export async function timeLastPacket(page, duration) {
  const began = Date.now();
  let latest = 0;
  let last = 0;
  while (Date.now() - began < duration) {
    const { packets } = await page.evaluate(() => window.probe.received());
    if (packets > latest) last = Date.now() - began;
    latest = packets;
    await pause(INTERVAL);
  }
  return last;
}
