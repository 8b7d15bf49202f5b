/** People in browsers, for tests that look at the real page. */
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { setTimeout as pause } from 'node:timers/promises';
import { LANGUAGES, lengthenTexts } from './texts.mjs';

export { LANGUAGES };

const { PACKAGES, CHROMIUM, LONG_TEXTS } = process.env;
export const require = createRequire(`${PACKAGES}/node_modules/`);
const { chromium } = require('playwright-core');

export const WIDE = { viewport: { width: 1280, height: 800 } };
export const PHONE = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, hasTouch: true, isMobile: true };

/** Repeats a check until it no longer throws. If it never holds, the test fails with its last error. @param {() => any} check */
export async function eventually(check) {
  for (const deadline = Date.now() + 60_000; ; await pause(50)) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}

const DISABLED_FEATURES = [
  // Chromium draws the address bar's popup for each window, even unseen, which takes over a second of processor time.
  'WebUIOmniboxAimPopup', 'WebUIOmniboxPopup',
  // Playwright needs these turned off, and this list replaces its own.
  'AvoidUnnecessaryBeforeUnloadCheckSync', 'BoundaryEventDispatchTracksNodeRemoval', 'DestroyProfileOnBrowserClose',
  'DialMediaRouteProvider', 'GlobalMediaControls', 'HttpsUpgrades', 'LensOverlay', 'MediaRouter', 'OptimizationHints', 'PaintHolding',
  'RenderDocument', 'ThirdPartyStoragePartitioning', 'Translate',
];

/** @param {string[]} [flags] */
export function launch(flags = []) {
  const args = ['--disable-background-networking', '--host-resolver-rules=MAP *.test 127.0.0.1', `--disable-features=${DISABLED_FEATURES.join(',')}`];
  args.push('--use-fake-device-for-media-stream', ...flags);
  return chromium.launch({ executablePath: CHROMIUM, args });
}

/** Taps that follow each other within so many milliseconds may be one double tap. */
const DOUBLE_TAP = 450;

/** Keeps a story from tapping faster than a person who means each tap. @param {object} page */
function tapSingly(page) {
  const [tap, click] = [page.tap.bind(page), page.click.bind(page)];
  let tappedAt = -Infinity;
  page.click = async (...target) => {
    await click(...target);
    tappedAt = performance.now();
  };
  page.tap = async (...target) => {
    await new Promise((resolve) => setTimeout(resolve, Math.max(0, tappedAt + DOUBLE_TAP - performance.now())));
    await tap(...target);
    tappedAt = performance.now();
  };
}

/** Opens a browser of its own at an address of the chat. An error of the page's fails the test. */
export async function open(browser, address, options) {
  const context = await browser.newContext({ locale: 'pt-BR', ...WIDE, ...options });
  if (LONG_TEXTS) await context.addInitScript(lengthenTexts);
  const page = await context.newPage();
  // Only Firefox counts a refused WebSocket as an error, and the page opens one before it knows of a session.
  page.on('pageerror', (error) => /^Firefox can’t establish a connection to the server at ws:/.test(error.message) || assert.fail(error));
  // WebKit's driver has no fingers.
  if (page.tap) tapSingly(page);
  await page.goto(address);
  return page;
}

/** Opens a browser of its own, and registers somebody there. */
export async function enter(browser, address, user, options) {
  const page = await open(browser, address, options);
  if (!address.includes('#convite=')) await page.click(`text=${LANGUAGES[options?.locale ?? 'pt-BR'].login.register}`);
  await logIn(page, user);
  return page;
}

/** Fills in the form that the page shows. */
export async function logIn(page, user) {
  await page.fill('[name=user]', user);
  await page.fill('[name=password]', 'uma senha comprida');
  await page.click('[type=submit]');
  await page.waitForSelector('papo-sidebar', { state: 'attached' });
}

/** Changes the address, and waits until the page has noticed. Before that, a selector would find what is about to go. */
export const go = (page, route) => page.evaluate((hash) => new Promise((done) => {
  const before = location.href;
  // WebKit tells the page during the assignment.
  addEventListener('hashchange', () => done(), { once: true });
  location.hash = hash;
  if (location.href === before) done();
}), route);

/** Goes to a channel, and joins it if need be. */
export async function join(page, channel) {
  await go(page, `#/c/${encodeURIComponent(channel)}`);
  await page.waitForSelector(`h1[title="${channel}"]`);
  await page.waitForSelector('papo-composer textarea, .outside button');
  // The button goes by itself when the page hears that its user has joined on another connection.
  await (await page.$('.outside button'))?.click().catch((error) => assert.match(error.message, /not attached/));
  await page.waitForSelector('papo-composer textarea');
}

export async function say(page, text) {
  await page.fill('textarea', text);
  await page.click('.send');
}

/** Points at a message, which shows its toolbar. @param {object} page @param {string} selector */
export async function point(page, selector) {
  // The toolbar follows only a pointer that enters a message.
  await page.mouse.move(0, 0);
  await page.hover(selector, { position: { x: 6, y: 12 } });
}

/** Rests a finger on something until `shown` appears. @param {object} page @param {string} selector @param {string} shown @param {number} [timeout] */
export async function hold(page, selector, shown, timeout) {
  const held = page.locator(selector).first();
  await held.scrollIntoViewIfNeeded();
  // A message may be taller than its list.
  const point = await held.evaluate((element) => {
    const box = element.getBoundingClientRect();
    const list = element.closest('.log')?.getBoundingClientRect() ?? box;
    return { x: box.x + 12, y: (Math.max(box.top, list.top) + Math.min(box.bottom, list.bottom)) / 2 };
  });
  const debug = await page.context().newCDPSession(page);
  await debug.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [point] });
  try {
    await page.waitForSelector(shown, { timeout });
  } finally {
    await debug.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  }
}

/** Holds a message, and presses something in its sheet. @param {object} page @param {string} selector @param {string} action */
async function actByFinger(page, selector, action) {
  const item = action === 'more' ? '.message-sheet' : `.message-sheet [data-action=${action}]`;
  // A sheet offers what was allowed when it opened.
  await eventually(async () => {
    if (await page.isVisible('.message-sheet')) await page.keyboard.press('Escape');
    await hold(page, selector, item, 3000);
  });
  if (action === 'more') return;
  const sheet = await page.$('.message-sheet');
  await page.tap(item);
  // A tap returns before its click.
  await sheet.waitForElementState('hidden');
}

/** Presses a button of a message's toolbar, or of its menu or sheet. @param {object} page @param {string} selector @param {string} action */
export async function act(page, selector, action) {
  if (await page.evaluate(() => matchMedia('(pointer: coarse)').matches)) return actByFinger(page, selector, action);
  if (!['show', 'react', 'reply', 'edit', 'more'].includes(action)) {
    const item = `.popup [data-action=${action}]`;
    // A menu offers what was allowed when it opened.
    await eventually(async () => {
      if (await page.isVisible('.popup')) await page.keyboard.press('Escape');
      await act(page, selector, 'more');
      await page.waitForSelector(item, { timeout: 2000 });
    });
    return page.click(item);
  }
  await page.evaluate(() => {
    window.hasActed = false;
    window.noteAction ??= ({ target }) => (window.hasActed ||= !!target.closest('.actions button'));
    addEventListener('click', window.noteAction, { capture: true });
  });
  // Whatever arrives may move the message from under the pointer. A press that has timed out may still count, and is not repeated.
  await eventually(async () => {
    if (await page.evaluate(() => window.hasActed)) return;
    await point(page, selector);
    await page.click(`${selector} .actions [data-action=${action}]`, { timeout: 5000 });
  });
  await page.waitForFunction(() => window.hasActed);
}

/** Presses the button that logs out. The login form may appear before the page has cleaned up and is loaded again. */
export async function logOutBy(page, button) {
  await Promise.all([page.waitForEvent('load'), page.click(button)]);
  await page.waitForSelector('papo-login');
}

export const texts = (page) => page.$$eval('article .text', (all) => all.map(({ textContent }) => textContent));

/** Waits until the chat has stored a message, and the page shows it. On its author's page, its formatting and its link may come later. */
export const settled = (page, text) => page.waitForSelector(`article:not(.pending):has-text("${text}")`);

/**
 * Waits until the conversation shows the chat's own messages. The device's copy looks the same, but may be outdated or drawn in part.
 * @param {object} page
 */
export const fetched = (page) => page.waitForFunction(() => {
  const { feed, visit } = document.querySelector('papo-conversation papo-timeline') ?? {};
  return feed?.loaded === 'yes' && !feed.isOld && !visit?.start;
});

/** Sends requests on connections of their own. On each, the chat takes one after another, from the last to the first. */
export const request = (page, requests, connections = 16) => page.evaluate(async ({ requests, connections }) => {
  const sendAll = () => new Promise((done, fail) => {
    const socket = new WebSocket(`ws://${location.host}/chat`);
    const next = () => {
      const request = requests.pop();
      if (request) return socket.send(JSON.stringify({ request_id: `${Math.random()}`, ...request }));
      socket.onclose = null;
      socket.close();
      done();
    };
    socket.onclose = ({ code }) => fail(new Error(`the connection ended with ${code}`));
    socket.onopen = () => {
      socket.send(JSON.stringify({ service: 'resume', positions: null }));
      next();
    };
    socket.onmessage = ({ data }) => {
      const { event, outcome, description } = JSON.parse(data);
      if (event !== 'answer') return;
      if (outcome === 'stored') next();
      else fail(new Error(description));
    };
  });
  await Promise.all(Array.from({ length: Math.min(connections, requests.length) }, sendAll));
}, { requests, connections });
