/** The chat and the browsers that the stories of calls share. Each browser has fake devices, and must contact nobody but the chat. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before } from 'node:test';
import { launchFirefox } from '../firefox.mjs';
import { eventually, launch, WIDE } from '../people.mjs';
import { installProbe } from './probe.mjs';
import { siren } from './voice.mjs';

/** A page, with its person and all that it has requested. @typedef {import('playwright-core').Page & {user: string, urls: string[]}} Page */
/** @typedef {import('node:test').TestContext} TestContext */

const { CLOSED_NETWORK_ADDRESS, ENGINE, SCREENSHOTS } = process.env;
export const chat = await import(CLOSED_NETWORK_ADDRESS ? './local-chat.mjs' : './deployed-chat.mjs');

const FIREFOX_DEVICES = {
  'media.navigator.streams.fake': true,
  'media.navigator.permission.disabled': true,
  // Without these permissions Firefox uses only the default route, which the closed network lacks.
  'permissions.default.microphone': 1,
  'permissions.default.camera': 1,
};

const folder = mkdtempSync(join(tmpdir(), 'papo-calls-'));
const browsers = {};

before(async () => {
  const voice = join(folder, 'voice.wav');
  writeFileSync(voice, siren());
  browsers.Chromium = await launch([
    '--use-fake-ui-for-media-stream',
    `--use-file-for-fake-audio-capture=${voice}`,
    '--host-resolver-rules=MAP chat.lan 127.0.0.1',
  ]);
  if (ENGINE === 'Firefox') browsers.Firefox = await launchFirefox(FIREFOX_DEVICES);
  await eventually(() => fetch(chat.address));
});
after(async () => {
  for (const browser of Object.values(browsers)) await browser.close();
  rmSync(folder, { recursive: true });
});

/** @param {string} url @returns {boolean} */
const isForeign = (url) => /^(http|ws)/.test(url) && new URL(url).host !== new URL(chat.address).host;

/**
 * Logs somebody in, in a browser that closes with the test.
 * @param {TestContext} context @param {{user: string, register?: boolean, invitation?: string}} login @param {object} [options]
 * @returns {Promise<Page>}
 */
async function visit(context, login, { engine = 'Chromium', ...options } = {}) {
  const profile = await browsers[engine].newContext({ locale: 'en', reducedMotion: 'reduce', ...WIDE, ...options });
  profile.setDefaultTimeout(90_000);
  await profile.addInitScript(installProbe);
  const page = Object.assign(await profile.newPage(), { user: login.user, urls: [] });
  profile.on('request', (request) => page.urls.push(request.url()));
  page.on('pageerror', (error) => assert.fail(error));
  context.after(async () => {
    // For a screenshot of Firefox, Playwright adds a style that the page's policy forbids.
    if (SCREENSHOTS && engine === 'Chromium') await page.screenshot({ path: `${SCREENSHOTS}/calls-${page.user}.png` });
    await profile.close();
  });

  const data = { ...login, password: 'uma senha comprida', request_id: randomUUID() };
  // The gateway may close an idle connection just as this reuses it. A browser would try again too.
  const answer = await profile.request.post(`${chat.address}/session`, { data, headers: { origin: chat.address }, maxRetries: 2 });
  assert.ok(answer.ok(), await answer.text());
  await page.goto(chat.address);
  await page.waitForFunction(() => document.querySelector('papo-chat')?.client?.people.hasAnswer);
  return page;
}

/** @param {TestContext} context @param {string} user @param {object} [options] */
export const arrive = (context, user, options) => visit(context, { user, register: true }, options);

/** @param {TestContext} context @param {string} user @param {object} [options] */
export const arriveAsAdmin = async (context, user, options) =>
  visit(context, { user, register: true, invitation: await chat.inviteAdmin() }, options);

/** Logs in on another device. @param {TestContext} context @param {string} user @param {object} [options] */
export const comeBack = (context, user, options) => visit(context, { user }, options);

/** Fails if a page has tried to reach a third party, by a request, a WebSocket, STUN or TURN. @param {...Page} pages */
export async function assertNoThirdParty(...pages) {
  for (const page of pages) {
    assert.deepEqual(page.urls.filter(isForeign), []);
    assert.deepEqual((await page.evaluate(() => window.probe.sockets)).filter(isForeign), []);
    assert.deepEqual(await page.evaluate(() => window.probe.outsiders), []);
  }
}
