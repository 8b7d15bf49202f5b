/**
 * Promise P14, with two devices that read at random while others write and gateways are killed. At last they read from Activity.
 *
 * A seed fixes what is drawn, but not the order in which things arrive. SEEDS="7 8" tries others.
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faults } from '../chat.mjs';
import { Account } from '../live/account.mjs';
import { randomOf } from '../live/team.mjs';
import { eventually, go, PHONE } from '../people.mjs';
import { comeBack, gone, PANEL } from '../stage.mjs';

const SEEDS = (process.env.SEEDS ?? '1').split(' ').map(Number);
const ROUNDS = 3;
const STEPS = 8;

/** Runs in the page, and uses none of its code. Each call has a tag in its text. A single pixel for a single moment counts as shown. */
function observe() {
  // Activity only lists calls, so a line there is no excuse for a lost mark.
  const rows = ':is(papo-conversation, papo-panel) .log article';
  /** The tags on the screen; with `isWhole`, only those that are wholly there, and uncovered. */
  window.tagsOnScreen = (isWhole) => [...document.querySelectorAll(rows)].flatMap((row) => {
    const [box, frame] = [row, row.closest('.log')].map((element) => element.getBoundingClientRect());
    if (box.bottom <= frame.top || box.top >= frame.bottom || getComputedStyle(row).visibility !== 'visible') return [];
    if (isWhole && ![box.top + 1, box.bottom - 1].every((y) => row.contains(document.elementFromPoint(box.left + 60, y)))) return [];
    return row.querySelector('.text')?.textContent.match(/chamada\d+x/g) ?? [];
  });
  const note = () => window.tagsOnScreen().forEach((tag) => (sessionStorage[tag] ??= 'shown'));
  new MutationObserver(note).observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
  addEventListener('scroll', note, { capture: true });
  const eachFrame = () => (note(), requestAnimationFrame(eachFrame));
  eachFrame();
}

/** Two colleagues who write to a reader, and the calls that they have made. */
class Writers {
  /** @type {{tag: string, index: number, place: object}[]} */
  calls = [];
  #plain = [];
  #tags = 0;

  static async gather(seed) {
    const [reader, ...people] = await Promise.all(['Mel', 'Oto', 'Zeca'].map((name) => Account.register(`${name}${seed}`)));
    const channel = `avisos${seed}`;
    await reader.ask('channel', { channel });
    for (const person of [reader, ...people]) await person.ask('join', { channel });
    const { index: thread } = await reader.ask('publish', { channel, message: 'Quem ajuda?' });
    const places = [
      { name: channel, route: `#/c/${channel}`, keys: { channel }, hasPlain: true },
      { name: channel, route: `#/c/${channel}/t/${thread}`, keys: { channel, reply_to: thread } },
      { name: people[0].user, route: `#/p/${people[0].user}`, keys: { dst: reader.user } },
    ];
    return Object.assign(new Writers(), { reader, people, places, random: randomOf(seed) });
  }

  async #post(place) {
    const { random, reader, people } = this;
    const { dst, reply_to } = place.keys;
    const who = people[dst ? 0 : random(2)];
    const mention = ['', '', '', `@${reader.user}`, place.hasPlain ? '@all' : ''][random(5)];
    const tag = mention || !place.hasPlain ? `chamada${++this.#tags}x` : '';
    const keys = { ...place.keys, message: `Veja ${tag} ${mention} ${'\numa linha'.repeat(2 + random(6))}` };
    const { index } = await who.ask(dst ? 'message' : 'publish', { ...keys, ...(reply_to && !random(8) && { also_to_channel: true }) });
    (tag ? this.calls : this.#plain).push({ tag, index, place, who });
  }

  burst(place, count) {
    return Promise.all(Array.from({ length: count }, () => this.#post(place)));
  }

  async act() {
    const { random } = this;
    if (random(4) || !this.#plain.length) return this.burst(this.places[random(3)], random(3) ? 1 : 10);
    const [{ index, place, who }] = this.#plain.splice(random(this.#plain.length), 1);
    const tag = `chamada${++this.#tags}x`;
    await who.ask('edit', { target: index, message: `Esqueci: ${tag} @${this.reader.user}` });
    this.calls.push({ tag, index, place });
  }

  /** The calls that the API lists as unread. */
  async unread() {
    const indexes = [];
    for (let page = { more: true }; page.more;) {
      page = await this.reader.ask('activity', { unread: true, limit: 100, before: page.next });
      indexes.push(...page.messages.map(({ index }) => index));
    }
    return this.calls.filter(({ index }) => indexes.includes(index));
  }
}

const loaded = (page) => page.waitForSelector('papo-conversation > .pane:last-child article');

/** Does one thing that a reader does. */
async function browse(page, random, { places, calls, reader }) {
  const inPane = (selector, action, argument) => page.locator(`papo-conversation > .pane:last-child ${selector}`).evaluate(action, argument);
  const press = (selector) => inPane(selector, (button) => button.offsetParent && button.click());
  const actions = [
    () => go(page, places[random(3)].route),
    () => go(page, places[random(3)].route),
    () => inPane('.log', (log, pixels) => (log.scrollTop += pixels), random(900) - 300),
    () => inPane('.log', (log) => (log.scrollTop = log.scrollHeight)),
    () => press('.to-newest'),
    () => press('[name=jump]'),
    () => (random(3) ? page.keyboard.press('Escape') : page.reload()),
    async () => {
      await page.locator('papo-composer textarea').last().fill('Já vejo');
      await press('.send');
    },
    async () => {
      const { messages: [{ link }] } = await reader.ask('lookup', { targets: [calls[random(calls.length)].index] });
      await go(page, `#/m/${link}`);
      await page.waitForFunction(() => !location.hash.startsWith('#/m/'));
    },
  ];
  await actions[random(actions.length)]();
  await loaded(page);
}

/** @returns {Promise<{looked: number, unseen: number}>} how many calls were checked */
async function check(devices, writers) {
  const ofAll = async (action) => (await Promise.all(devices.map((page) => page.evaluate(action)))).flat();
  const [unread, looked] = await eventually(async () => {
    const [looked, unread] = [await ofAll(() => window.tagsOnScreen(true)), await writers.unread()];
    assert.deepEqual(unread.map(({ tag }) => tag).filter((tag) => looked.includes(tag)), [], 'calls on a screen are not read');
    for (const page of devices) {
      const [counted = '0'] = /\d+/.exec(await page.locator('papo-sidebar a[href="#/novidades"] .spoken').allTextContents()) ?? [];
      assert.equal(Number(counted), unread.length, 'a device does not count the unread calls');
      for (const name of new Set(unread.map(({ place }) => place.name))) assert.ok(await page.$(`papo-sidebar a.unread[title="${name}"]`), name);
    }
    return [unread, looked];
  });
  const shown = await ofAll(() => Object.keys(sessionStorage));
  const unseen = writers.calls.filter(({ tag }) => !shown.includes(tag));
  const lost = unseen.filter((call) => !unread.includes(call)).map(({ tag, index, place }) => `${tag}, ${index} in ${place.route}`);
  assert.deepEqual(lost, [], 'calls were cleared that no screen has shown');
  return { looked: looked.length, unseen: unseen.length };
}

/** Activity lists and folds new calls of every place, and the devices open one item after another beside it. */
async function readFromActivity(devices, writers) {
  const showList = () => Promise.all(devices.map(async (page) => {
    await go(page, '#/novidades');
    await gone(page, PANEL);
  }));
  await showList();
  for (const place of writers.places) await writers.burst(place, 12);
  const newest = writers.calls.reduce((one, other) => (one.index > other.index ? one : other));
  for (const page of devices) await page.waitForSelector(`.list-pane .unread:has-text("${newest.tag}")`);
  const checked = [await check(devices, writers)];
  for (const item of writers.places.keys()) {
    const page = devices[item % devices.length];
    await page.locator('.origin').nth(item).click();
    await page.waitForFunction(() => window.tagsOnScreen(true).length);
    checked.push(await check(devices, writers));
    await showList();
  }
  return checked;
}

for (const seed of SEEDS) {
  test(`a call stays marked on all devices until one has shown it: seed ${seed}`, async (context) => {
    const writers = await Writers.gather(seed);
    const { reader, places } = writers;
    const devices = [await comeBack(context, reader.user), await comeBack(context, reader.user, PHONE)];
    for (const place of places) await writers.burst(place, place.hasPlain ? 60 : 20);
    for (const page of devices) {
      await page.addInitScript(observe);
      await page.evaluate(observe);
      await go(page, places[0].route);
      await loaded(page);
    }
    const randoms = [1000, 2000].map((offset) => randomOf(seed + offset));
    const checked = [];
    for (let round = 0; round < ROUNDS; round++) {
      for (let step = 0; step < STEPS; step++) await Promise.all([writers.act(), ...devices.map((page, n) => browse(page, randoms[n], writers))]);
      // A page is at one of the two gateways, so each loses its connection at least once.
      [faults['a gateway'], faults['the other gateway']][round]?.();
      await eventually(() => reader.ask('features'));
      await writers.burst(places[round], 12);
      checked.push(await check(devices, writers));
    }
    const fromActivity = await readFromActivity(devices, writers);
    context.diagnostic(`${writers.calls.length} calls: ${JSON.stringify({ checked, fromActivity })}`);
    for (const kind of ['looked', 'unseen']) {
      assert.ok(checked.some((counts) => counts[kind]), `no call was ${kind}`);
      assert.ok(fromActivity.some((counts) => counts[kind]), `no call was ${kind} from Activity`);
    }
  });
}
