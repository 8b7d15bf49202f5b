import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DELETED } from '../../crates/web-app/page/logic/people.js';
import { refresher } from '../../crates/web-app/page/logic/refresher.js';
import { Session } from './session.mjs';

const DAY = 24 * 3600_000;
const message = (index, user, keys) => ({ index, user, message: 'oi', timestamp: new Date(Date.now() - 2 * DAY).toISOString(), ...keys });
const pageOf = (messages, index = 100) => ({ index, messages, events: [], older: false, newer: false });

/** Shows a channel with these messages. @returns {Promise<[Session, object]>} the page and the feed */
async function reading(id, ...messages) {
  const page = await Session.open();
  await page.answer('features', { cluster_version: 6, supported_version: 6 });
  await page.report({ index: 100, conversations: [] });
  await page.wait(1000);
  page.client.show(id);
  await page.wait(100);
  await page.answer('messages', pageOf(messages.map((keys) => message(...keys))));
  return [page, page.client.store.get(id).feed];
}

test('a newcomer does not inherit the messages or reactions of a name, also if the page has missed the deletion', async () => {
  for (const event of [{ event: 'person', user: DELETED }, { event: 'caught_up', index: 110 }]) {
    const [page, feed] = await reading('#geral', [10, 'bia'], [20, 'caio', { reactions: { '👍': ['dora'] } }]);
    page.gateway.tell(event);
    await page.answer('people_updates', { people: [{ user: 'bia' }], gaps: [{}], index: 110 });
    const { users, since } = await page.answer('find_people', { people: [{ user: 'bia' }], index: 110 });
    assert.deepEqual([users, since], [['bia', 'caio', 'dora'], 100]);
    await page.wait(100);
    await page.answer('messages', pageOf([message(10, DELETED)], 110));
    assert.deepEqual(feed.entries.map(({ from }) => from), [DELETED]);
  }
});

test('no message is fetched again unless it names an account that may be gone', async () => {
  const [page] = await reading('#geral', [10, 'bia']);
  page.client.wake();
  await page.answer('people_updates', { people: [{ user: 'bia' }], index: 105 });
  await page.wait(1000);
  assert.deepEqual(page.open('find_people'), []);
  page.gateway.tell({ event: 'person', user: DELETED });
  assert.equal((await page.answer('people_updates', { people: [], gaps: [{}], index: 110 })).since, 105);
  await page.answer('find_people', { people: [], index: 110 });
  await page.wait(100);
  assert.deepEqual(page.open('messages'), []);
});

test('expired messages leave a channel that is viewed from outside, where no signal arrives', async () => {
  const [page, feed] = await reading('#obras', [10, 'bia']);
  page.client.retention.days = 1;
  await page.wait(5000);
  await page.wait(100);
  await page.answer('messages', pageOf([], 110));
  assert.deepEqual(feed.entries, []);
});

test('what a screen shows is fetched after gaps and regularly, but not while the page is hidden or after the screen has gone', async () => {
  const page = await Session.open();
  const { renewals } = page.client;
  let fetches = 0;
  const end = renewals.addShown(() => fetches++);
  page.gateway.tell({ event: 'caught_up', index: 100 });
  await page.wait(5000);
  assert.equal(fetches, 3);
  renewals.isPaused = true;
  await page.wait(5000);
  renewals.isPaused = false;
  end();
  page.client.wake();
  await page.wait(5000);
  assert.equal(fetches, 3);
});

test('fetches take turns, and one that fails for a moment is repeated', async () => {
  const page = await Session.open();
  await page.answer('features', { cluster_version: 6, supported_version: 6 });
  const fetches = [];
  const refresh = refresher(page.client, () => new Promise((resolve, reject) => fetches.push({ resolve, reject })));
  refresh();
  const second = refresh.now();
  assert.equal(fetches.length, 1);
  fetches[0].reject({ reason: 'unavailable' });
  await page.wait(0);
  fetches[1].resolve();
  await second;
  await page.wait(10_000);
  await page.wait(1000);
  assert.equal(fetches.length, 3);
});
