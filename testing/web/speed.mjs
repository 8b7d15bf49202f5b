/**
 * Measures the time from entering a channel's address until its messages are drawn, over a slow network and HTTP/1.1.
 * `testing/web/run speed` starts it. ROUNDS sets the number of browsers, each of which makes a first visit and two later ones.
 * PREVIOUS may name a commit, or a folder with the programs of one. Its page is then measured too, in alternating rounds.
 *
 * On a first visit, the browser has only the session's cookie. A later visit is a new tab, with all that the browser has stored, but without
 * open connections or a running service worker.
 */
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { eventually, require, WIDE } from './people.mjs';
import { slowLink } from './slow-link.mjs';

const { CHROMIUM, PREVIOUS, ROUNDS = 5, WITH_LOCAL_PORTS } = process.env;
const NETWORK = { roundTrip: 150, bitsPerSecond: 10e6 };
const MESSAGES = 60;
/** The whole visit lasts so many milliseconds longer than the wait for the channel, since browsers put off checking the service worker. */
const AFTERWARDS = 3000;

/** @typedef {{time: number, firstBytes: number, requests: string[], bytes: number}} Visit */
/** @typedef {{name: string, link: object, cookie: object, first: Visit[], later: Visit[]}} Subject */

/** Where browsers find a `papo local`. @param {number} ports its lowest port @returns {string} */
const addressAt = (ports) => `http://127.0.0.1:${ports + 4}`;

/** Starts a chat with the programs of `PREVIOUS`. @param {number} ports the lowest @returns {() => Promise<void>} stops it */
function startPrevious(ports) {
  const programs = execFileSync('scripts/previous-release', ['--debug', PREVIOUS], { encoding: 'utf8' }).trim();
  const data = mkdtempSync(`${tmpdir()}/papo-speed-`);
  const chat = spawn(`${programs}/papo`, ['local', '--no-client', `--ports=${ports}`, `--data=${data}`], { stdio: 'ignore' });
  const ended = once(chat, 'exit');
  process.once('exit', () => chat.kill());
  return async () => {
    chat.kill();
    await ended;
    rmSync(data, { recursive: true });
  };
}

/** Fills a channel. It uses no page, since those of two releases differ. @param {string} name @param {string} address @returns {Promise<Subject>} */
async function prepare(name, address) {
  const post = (path, body, more) => eventually(async () => {
    const headers = { 'content-type': 'application/json', ...more };
    const response = await fetch(`${address}/${path}`, { method: 'POST', body: JSON.stringify(body), headers });
    assert.ok(response.ok, `${path} was answered with ${response.status}`);
    return response;
  });
  const account = { user: 'Ana', password: 'uma senha comprida' };
  const { session } = await (await post('api/v1/login', { ...account, register: true })).json();
  const ask = (service, keys) => post(`api/v1/${service}`, { channel: 'equipe', ...keys }, { authorization: `Bearer ${session}` });
  await ask('channel');
  await ask('join');
  for (let n = MESSAGES - 1; n >= 0; n--) await ask('publish', { message: `Faltam **${n}** mensagens.` });

  const { headers } = await post('session', { ...account, register: false, request_id: 'speed' }, { origin: address });
  const [, cookieName, value] = headers.get('set-cookie').match(/^([^=]+)=([^;]*)/);
  const link = await slowLink(address, NETWORK);
  return { name, link, cookie: { name: cookieName, value, url: link.address }, first: [], later: [] };
}

/** Runs in the page. Notes the end of the first frame that has a message. */
function watch() {
  window.shownAt = new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (!document.querySelector('article .text')) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now())));
    });
    observer.observe(document, { subtree: true, childList: true });
  });
}

/** @param {object} context @param {object} link @returns {Promise<Visit>} */
async function visit(context, link) {
  const page = await context.newPage();
  await page.addInitScript(watch);
  const debug = await context.newCDPSession(page);
  await debug.send('ServiceWorker.enable');
  await debug.send('ServiceWorker.stopAllWorkers');
  await debug.detach();
  // A browser that has just started, or opened a tab, is busy with itself.
  await pause(1000);
  link.reset();
  await page.goto(`${link.address}/#/c/equipe`, { waitUntil: 'commit' });
  const { time, timeOrigin } = await page.evaluate(async () => ({ time: await window.shownAt, timeOrigin: performance.timeOrigin }));
  await pause(AFTERWARDS);
  await page.close();
  return { time: Math.round(time), firstBytes: link.bytesUntil(timeOrigin + time), ...link.traffic };
}

/** Makes a first visit and two later ones in a new browser. @param {Subject} subject */
async function measure({ link, cookie, first, later }) {
  // A profile on disk, since a private window keeps no compiled scripts.
  const profile = mkdtempSync(`${tmpdir()}/papo-speed-`);
  const context = await require('playwright-core').chromium.launchPersistentContext(profile, { executablePath: CHROMIUM, ...WIDE });
  await context.addCookies([cookie]);
  first.push(await visit(context, link));
  later.push(await visit(context, link), await visit(context, link));
  await context.close();
  rmSync(profile, { recursive: true, maxRetries: 3 });
}

/** @param {Visit[]} visits @returns {number[]} */
const timesOf = (visits) => visits.map(({ time }) => time).sort((a, b) => a - b);
/** @param {Visit[]} visits @returns {number} */
const median = (visits) => timesOf(visits)[visits.length >> 1];

/** @param {Visit[]} visits @returns {number} the bytes until the first message */
const medianBytes = (visits) => visits.map(({ firstBytes }) => firstBytes).sort((a, b) => a - b)[visits.length >> 1];

/** @param {string} name @param {Visit[]} visits */
function report(name, visits) {
  const [{ requests, bytes }] = [...visits].sort((a, b) => b.requests.length - a.requests.length);
  console.log(`${name}: median ${median(visits)} ms (${timesOf(visits).join(', ')}) and ${Math.round(medianBytes(visits) / 1000)} kB`);
  console.log(`  in all, at most ${requests.length} requests with ${Math.round(bytes / 1000)} kB: ${requests.join(' ')}`);
}

const ports = Number(WITH_LOCAL_PORTS);
const stopPrevious = PREVIOUS ? startPrevious(ports + 50) : undefined;
const subjects = [await prepare('this version', addressAt(ports))];
if (PREVIOUS) subjects.push(await prepare(PREVIOUS, addressAt(ports + 50)));
for (let round = 0; round < Number(ROUNDS); round++) {
  for (const subject of subjects) await measure(subject);
}
for (const { name, link, first, later } of subjects) {
  report(`${name}, first visit`, first);
  report(`${name}, later visits`, later);
  link.close();
}
if (PREVIOUS) {
  const ratio = (kind) => (median(subjects[0][kind]) / median(subjects[1][kind])).toFixed(2);
  const bytes = (medianBytes(subjects[0].first) / medianBytes(subjects[1].first)).toFixed(2);
  console.log(`relative to ${PREVIOUS}: first visit ${ratio('first')}, its bytes ${bytes}, later visits ${ratio('later')}`);
}
await stopPrevious?.();
