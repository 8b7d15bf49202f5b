import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { Store } from '../../crates/gateway/page/logic/store.js';
import { CHANNEL, randomOf, Servidor } from './model.mjs';

const ID = `#${CHANNEL}`;

/** A page that shows the channel. Its requests and events wait until the test lets them through. */
class Page {
  /** @type {{keys: object, resolve: (page: object) => void, answer?: object}[]} */
  requests = [];
  /** The index of the last event that has arrived. */
  delivered = 0;

  /** @param {Servidor} servidor @param {object} [panel] */
  constructor(servidor, panel) {
    this.servidor = servidor;
    this.delivered = this.joinedAt = servidor.log.length;
    this.store = new Store({ user: 'ana', ask: (keys) => new Promise((resolve) => this.requests.push({ keys, resolve })) });
    this.store.apply({ event: 'joined', channel: CHANNEL });
    this.store.show(ID, panel);
    this.feed = this.store.panel ?? this.store.get(ID).feed;
  }

  /** @param {number} [count] */
  deliver(count = Infinity) {
    while (count-- > 0 && this.delivered < this.servidor.log.length) this.store.apply(this.servidor.event(++this.delivered));
  }

  /** Answers all requests, and those that follow from the answers. */
  async answer() {
    while (this.requests.length) {
      const { keys, resolve, answer = this.servidor.messages(keys) } = this.requests.shift();
      resolve(answer);
      await settle();
    }
  }

  /** Scrolls to both ends. @returns {Promise<object[]>} all that a user can see of the entries */
  async readAll() {
    const { feed } = this;
    if (feed.loaded === 'no') feed.open(1000);
    await this.answer();
    while (feed.older || feed.newer) {
      feed[feed.older ? 'loadOlder' : 'loadNewer']();
      await this.answer();
    }
    const defaults = { reactions: {}, replies: 0, deleted: false, pinned: false };
    return JSON.parse(JSON.stringify(feed.entries.map((entry) => ({ ...defaults, ...entry, asOf: undefined }))));
  }
}

for (const [name, panel] of Object.entries({ channel: undefined, thread: { thread: 1 }, pins: { pinned: true } })) {
  test(`a fetch plus later events equals a fresh fetch: ${name}`, async () => {
    for (let seed = 1; seed <= 100; seed++) {
      const [random, servidor] = [randomOf(seed), new Servidor()];
      servidor.append({ text: 'the first' });
      for (let n = random(40); n > 0; n--) servidor.appendAny(random);
      const page = new Page(servidor, panel);
      const { feed, requests } = page;
      const steps = [
        ...Array(6).fill(() => servidor.appendAny(random)),
        ...Array(3).fill(() => page.deliver(1 + random(4))),
        // A new connection repeats events.
        () => (page.delivered = Math.max(page.joinedAt, page.delivered - random(8))),
        // A servidor, which may be behind the events, makes an answer. It arrives later.
        ...Array(2).fill(() => {
          const index = Math.max(page.joinedAt, servidor.log.length - random(5));
          for (const request of requests) request.answer ??= servidor.messages({ ...request.keys, limit: 1 + random(5) }, index);
        }),
        ...Array(2).fill(() => requests[0]?.answer && requests[0].resolve(requests.shift().answer)),
        () => (feed.loaded === 'no' ? feed.open() : feed.loadOlder()),
        () => (feed.loaded === 'no' ? feed.open() : feed.loadNewer()),
        // The user follows a link.
        () => random(6) || feed.aimAt(1 + random(servidor.log.length)),
      ];
      for (let n = 0; n < 150; n++) {
        steps[random(steps.length)]();
        await settle();
      }
      page.deliver();
      assert.deepEqual(await page.readAll(), await new Page(servidor, panel).readAll(), `seed ${seed}`);
    }
  });
}

test('older messages load after 60 deletions in a row', async () => {
  const servidor = new Servidor();
  for (let n = 1; n <= 70; n++) servidor.append({ text: `${n}` });
  const page = new Page(servidor);
  page.feed.open();
  await page.answer();
  for (let target = 11; target <= 70; target++) servidor.append({ service: 'delete', target });
  page.deliver();
  assert.deepEqual([page.feed.entries, page.feed.older], [[], true]);
  const first = Array.from({ length: 10 }, (_, n) => `${n + 1}`);
  for (const reader of [page, new Page(servidor)]) assert.deepEqual((await reader.readAll()).map(({ text }) => text), first);
});

test('an answer that hundreds of events have overtaken is fetched again', async () => {
  const servidor = new Servidor();
  servidor.append({ text: 'before' });
  const page = new Page(servidor);
  page.feed.open();
  page.requests[0].answer = servidor.messages(page.requests[0].keys);
  servidor.append({ service: 'edit', target: 1, text: 'after' });
  for (let n = 0; n < 300; n++) servidor.append({ service: 'react', target: 1, emoji: '👍', remove: n % 2 === 1 });
  page.deliver();
  assert.deepEqual((await page.readAll()).map(({ text }) => text), ['after']);
});

test('a conversation that is not shown keeps few messages, and loses none', async () => {
  const servidor = new Servidor();
  const page = new Page(servidor);
  await page.readAll();
  page.store.show(null);
  for (let n = 0; n < 450; n++) servidor.append({ text: `${n}` });
  page.deliver();
  assert.ok(page.feed.entries.length < 400);
  assert.equal((await page.readAll()).length, 450);
});

test('a page without messages continues from its events, in both directions', async () => {
  const page = new Page(new Servidor());
  const { feed, requests } = page;
  const answer = async (indexes) => {
    const { keys, resolve } = requests.shift();
    resolve({ index: 100, messages: [], events: indexes.map((index) => ({ index, service: 'join', by: 'bia' })), older: true, newer: true });
    await settle();
    return keys.before ?? keys.after;
  };
  feed.open();
  await answer([50, 51]);
  const asked = [];
  for (const [load, indexes] of [['loadOlder', [40, 41]], ['loadOlder', [30]], ['loadNewer', [60, 61]], ['loadNewer', [70]]]) {
    feed[load]();
    asked.push(await answer(indexes));
  }
  assert.deepEqual([asked, feed.entries.map(({ index }) => index)], [[50, 40, 51, 61], [30, 40, 41, 50, 51, 60, 61, 70]]);
});
