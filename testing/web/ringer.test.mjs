/** Which tab makes the page's sound, and how often. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Ringer } from '../../crates/web-app/page/logic/ringer.js';
import { Clock } from './stand-ins.mjs';

/** Tabs that share a storage. `sounds` has the name of the tab of each sound. */
class Browser {
  clock = new Clock();
  sounds = [];
  hasStorage = true;
  #stored;

  open(name, mayPlay = true) {
    const speaker = { wake: async () => mayPlay, play: () => this.sounds.push(name) };
    return new Ringer(speaker, async (change) => {
      if (this.hasStorage) this.#stored = change(this.#stored);
    });
  }

  /** Some tabs hear of a message, and time passes. */
  async call(tabs, key, { after = 10_000, isOver = false } = {}) {
    const rings = tabs.map((tab) => tab.ring({ key, isOver: () => isOver }));
    this.clock.tick(after);
    await Promise.all(rings);
  }
}

test('the first tab that may play rings, and one that hears of the message much later does not', async () => {
  const browser = new Browser();
  const [untouched, second, third, asleep] = [browser.open('untouched', false), browser.open('second'), browser.open('third'), browser.open('asleep')];
  await browser.call([untouched, second, third], 'a');
  await browser.call([asleep], 'a');
  await browser.call([untouched, third], 'b');
  assert.deepEqual(browser.sounds, ['second', 'third']);
});

for (const hasStorage of [true, false]) {
  test(`a burst rings once, and again if it goes on for long (storage: ${hasStorage})`, async () => {
    const browser = Object.assign(new Browser(), { hasStorage });
    const tabs = hasStorage ? [browser.open('one'), browser.open('two')] : [browser.open('one')];
    for (let second = 0; second < 40; second++) {
      await browser.call(tabs.reverse(), `${second}`, { after: 1000 });
      assert.equal(browser.sounds.length, second < 30 ? 1 : 2);
    }
  });
}

test('what is read, or was seen in another tab, neither rings nor begins a burst', async () => {
  const browser = new Browser();
  const [watched, hidden] = [browser.open('watched'), browser.open('hidden')];
  await watched.silence('seen');
  await browser.call([hidden], 'seen', { after: 500 });
  await browser.call([hidden], 'read', { after: 500, isOver: true });
  assert.deepEqual(browser.sounds, []);
  await browser.call([hidden], 'new', { after: 500 });
  assert.deepEqual(browser.sounds, ['hidden']);
});

test('a clock that was set back silences nothing', async () => {
  const browser = new Browser();
  const tabs = [browser.open('one')];
  await browser.call(tabs, 'a');
  browser.clock.now -= 3600_000;
  await browser.call(tabs, 'b');
  assert.equal(browser.sounds.length, 2);
});
