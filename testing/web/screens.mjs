/**
 * Opens every screen of the page in a running chat, and prints what each costs as a line of JSON. `make bench` compares these lines between
 * two sizes of a team.
 *
 * usage: PAPO_PASSWORD=... testing/web/run screens ADDRESS ADMINISTRATOR --channel=NAME [--thread=INDEX] [--person=NAME] [--query=WORDS]
 *          [--only=PATTERN] [--step]
 *
 * Each screen gets a new browser, so that none profits from what another has fetched. With `--step`, the line `{"next": NAME}` precedes each
 * screen, and every line waits for a line of input. The caller can then sample the services while the page is at rest.
 */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import * as route from '../../crates/web-app/page/route.js';
import { go, launch, WIDE } from './people.mjs';
import { Traffic } from './traffic.mjs';

/** @typedef {(page: object) => Promise<unknown>} Step */
/** `prepare` leads to the screen's way in, and is not measured. @typedef {{name: string, prepare?: Step, open: Step}} Screen */

/** How long the page may take to show something, in milliseconds. */
const PATIENCE = 120_000;

const text = { type: 'string' };
const { positionals: [address, user], values: { channel, thread, person, query, only = '', step } } = parseArgs({
  allowPositionals: true,
  options: { channel: text, thread: text, person: text, query: text, only: text, step: { type: 'boolean' } },
});
const { PAPO_PASSWORD: password } = process.env;
assert.ok(address && user && channel && password, 'an address, an administrator, --channel and PAPO_PASSWORD are needed');

/** @returns {Promise<object>} the cookie of a new session */
async function logIn() {
  const response = await fetch(`${address}/session`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', origin: address },
    body: JSON.stringify({ user, password, register: false, request_id: randomUUID() }),
  });
  assert.ok(response.ok, `the login was answered with ${response.status}: ${await response.text()}`);
  const [, name, value] = response.headers.get('set-cookie').match(/^([^=]+)=([^;]*)/);
  return { name, value, url: address };
}

/** Lends out a tab in a new browser. @template Result @param {(page: object) => Promise<Result>} use @returns {Promise<Result>} */
async function withTab(use) {
  const context = await browser.newContext({ ...WIDE, locale: 'en', serviceWorkers: 'block' });
  context.setDefaultTimeout(PATIENCE);
  await context.addCookies([cookie]);
  // In a large chat, the page puts some reads off by a random time. They would count for whichever screen is opened then.
  await context.addInitScript(() => (Math.random = () => 0));
  return use(await context.newPage()).finally(() => context.close());
}

/** @type {Step} */
async function load(page) {
  await page.goto(address);
  await page.waitForFunction(() => {
    const client = document.querySelector('papo-chat')?.client;
    return client?.people.hasAnswer && client.markers.hasAnswer && client.features.isKnown;
  });
}

/** @param {...Step} steps @returns {Step} */
const inTurn = (...steps) => async (page) => {
  for (const next of steps) await next(page);
};
/** @param {string} hash @returns {Step} */
const goTo = (hash) => (page) => go(page, hash);
/** @param {string} selector @returns {Step} */
const click = (selector) => (page) => page.click(selector);
/** @param {string} selector @param {string} typed @returns {Step} */
const fill = (selector, typed) => (page) => page.fill(selector, typed);
/** @param {string} keys @returns {Step} */
const press = (keys) => (page) => page.keyboard.press(keys);

const enterChannel = inTurn(load, goTo(route.routeTo(`#${channel}`)));

/** The values of an attribute in one of the page's own lists. @param {Step} open @param {string} selector @param {string} attribute */
const listed = (open, selector, attribute) => withTab(async (page) => {
  await open(page);
  await page.waitForSelector(selector);
  return page.$$eval(selector, (all, attribute) => all.map((element) => element.getAttribute(attribute)), attribute);
});

/** Each tab of a dialog. @param {string} dialog @param {Step} prepare @param {Step} open @returns {AsyncGenerator<Screen>} */
async function* tabsOf(dialog, prepare, open) {
  const [first, ...others] = await listed(inTurn(prepare, open), 'dialog [data-tab]', 'data-tab');
  yield { name: `${dialog} ${first}`, prepare, open };
  for (const tab of others) yield { name: `${dialog} ${tab}`, prepare: inTurn(prepare, open), open: click(`dialog [data-tab=${tab}]`) };
}

/** Conversations come last, because opening one empties the lists of unread messages. @returns {AsyncGenerator<Screen>} */
async function* screens() {
  /** @param {string} name @param {string} hash @returns {Screen} */
  const at = (name, hash) => ({ name, prepare: load, open: goTo(hash) });

  yield { name: 'start', open: load };
  const routes = Object.values(route).filter((hash) => typeof hash === 'string' && ![route.HOME, route.SETUP].includes(hash));
  const sections = await listed(inTurn(load, goTo(route.ADMIN)), 'papo-admin nav a', 'href');
  for (const hash of [...routes, ...sections]) yield at(hash, hash);
  for (const order of query ? ['date', 'relevance'] : []) {
    const hash = route.addressOfSearch(order);
    yield { name: hash, prepare: inTurn(load, goTo(hash)), open: inTurn(fill('main [name=query]', query), press('Enter')) };
  }
  yield { name: 'switcher', prepare: load, open: press('Control+k') };
  yield* tabsOf('settings', load, inTurn(click('papo-sidebar .self'), click('.popup [data-action=settings]')));

  yield at('channel', route.routeTo(`#${channel}`));
  yield at('pins', route.routeTo(`#${channel}`, { pinned: true }));
  if (thread) yield at('thread', route.routeTo(`#${channel}`, { thread }));
  if (person) yield at('private conversation', route.routeTo(`@${person}`));
  yield { name: 'mention', prepare: enterChannel, open: fill('papo-composer textarea', '@') };
  yield* tabsOf('details', enterChannel, click('h1 [name=details]'));
}

/** @param {object} line @returns {Promise<void>} */
async function print(line) {
  console.log(JSON.stringify(line));
  await lines?.next();
}

/** @param {object} debug a session of the debugger @returns {Promise<Record<string, number>>} */
async function metricsOf(debug) {
  const { metrics } = await debug.send('Performance.getMetrics');
  return Object.fromEntries(metrics.map(({ name, value }) => [name, value]));
}

/** @param {object} page @param {Screen} screen @returns {Promise<void>} */
async function measure(page, { name, prepare, open }) {
  const traffic = new Traffic(page);
  page.on('pageerror', (error) => assert.fail(error));
  if (prepare) await prepare(page);
  // The metrics begin anew in the process that a first navigation starts.
  else await page.goto(`${address}/version`);
  await traffic.untilQuiet(PATIENCE);
  const debug = await page.context().newCDPSession(page);
  await debug.send('Performance.enable', { timeDomain: 'threadTicks' });
  if (step) await print({ next: name });

  traffic.reset();
  const before = await metricsOf(debug);
  await open(page);
  await traffic.untilQuiet(PATIENCE);
  const after = await metricsOf(debug);
  const { requests, bytes, services } = traffic;
  await debug.send('HeapProfiler.collectGarbage');
  const { JSHeapUsedSize: heap_bytes, Nodes: nodes } = await metricsOf(debug);
  const cpu_ms = Math.round((after.TaskDuration - before.TaskDuration) * 1000);
  await print({ screen: name, requests, bytes, cpu_ms, heap_bytes, nodes, services });
}

const input = step ? createInterface({ input: process.stdin }) : undefined;
const lines = input?.[Symbol.asyncIterator]();
const cookie = await logIn();
const browser = await launch();
try {
  for await (const screen of screens()) {
    if (new RegExp(only).test(screen.name)) await withTab((page) => measure(page, screen));
  }
} finally {
  input?.close();
  await browser.close();
}
