import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Session } from './session.mjs';

const users = ['ana', ...Array.from({ length: 999 }, (_, n) => `p${n}`)];
const people = users.map((user) => ({ user }));

/** A page of a chat with 1000 people, who are all in `geral`. A screen has needed their whole list. @returns {Promise<Session>} */
async function open() {
  const page = await Session.open();
  page.client.people.loadAll();
  await page.answer('features', { cluster_version: 5 });
  await page.answer('people', { people: people.slice(0, 500), next: 7, index: 100 });
  await page.answer('people', { people: people.slice(500), index: 105 });
  await page.answer('about', { users, private: false });
  await page.wait(1000);
  return page;
}

test('a long list of people follows its changes, from the index of its first page', async () => {
  const page = await open();
  const list = page.client.people;
  for (const user of ['p1', 'p2']) page.gateway.tell({ event: 'person', user });
  assert.deepEqual(page.open('people_updates'), []);
  await page.wait(6000);
  const first = await page.answer('people_updates', { people: [{ user: 'p1', display_name: 'Bia' }, { user: 'nova' }], index: 110 });
  assert.deepEqual([first.since, list.label('p1'), list.size], [100, 'Bia', 1001]);

  await page.wait(1000);
  page.gateway.tell({ event: 'person', user: 'ana' });
  const second = await page.answer('people_updates', { people: [], gaps: [{ after: 'p998' }], index: 120 });
  assert.deepEqual([second.since, list.label('p1'), list.get('nova'), page.open('people')], [110, 'Bia', undefined, []]);
});

test('the whole list is fetched if its changes are stale or of a lost history', async () => {
  for (const reason of ['stale', 'restored']) {
    const page = await open();
    page.client.people.refresh();
    if (reason === 'restored') page.gateway.tell({ event: 'restored', index: 50 });
    await page.answer('people_updates', { people: [], stale: reason === 'stale', index: 110 });
    await page.wait(1000);
    await page.answer('people', { people: [{ user: 'ana' }], index: 110 });
    assert.equal(page.client.people.size, 1, reason);
  }
});

test('many members and many channels are checked only after a pause', async () => {
  const page = await open();
  await page.answer('directory', { channels: users.map((channel) => ({ channel })) });
  for (const [pause, fetches] of [[1000, 0], [60_000, 1]]) {
    for (const half of [pause / 2, pause / 2]) {
      page.gateway.tell({ event: 'ping' });
      await page.wait(half);
    }
    page.client.show(null);
    page.client.show('#geral');
    page.client.directory.poll();
    assert.deepEqual([page.open('about').length, page.open('directory').length], [fetches, fetches]);
  }
});

test('a large channel loses a deleted member, and learns of announcements, within that pause', async () => {
  const page = await open();
  page.client.people.refresh();
  await page.answer('people_updates', { people: [], gaps: [{ after: 'p997' }], index: 120 });
  assert.deepEqual(page.client.store.get('#geral').about.users, users.slice(0, -1));
  page.gateway.tell({ event: 'happened', service: 'announcements', channel: 'geral', from: 'p1', index: 121, changed: [], removed: [] });
  page.client.show('#geral');
  assert.equal(page.open('about').length, 1);
});

test('deleted accounts leave a long list without a fetch of all names, and a name that is taken again moves to its end', async () => {
  const page = await open();
  page.client.people.refresh();
  const gaps = [{ after: 'p0', before: 'p3' }, { after: 'p997' }];
  await page.answer('people_updates', { gaps, people: [{ user: 'ana', display_name: 'Ana' }, { user: 'p1' }], index: 110 });
  const left = users.filter((user) => !['p1', 'p2', 'p998'].includes(user));
  assert.deepEqual(page.client.people.all().map(({ user }) => user), [...left, 'p1']);
  assert.deepEqual([page.client.people.label('ana'), page.open('users'), page.open('people')], ['Ana', [], []]);
});

test('the whole list is fetched if its updates are stale, name an unknown neighbour, or give the user another role', async () => {
  for (const keys of [{ stale: true }, { gaps: [{ after: 'nova' }] }, { gaps: [{ before: 'nova' }] }, { people: [{ user: 'ana', admin: true }] }]) {
    const page = await open();
    page.client.people.refresh();
    await page.answer('people_updates', { people: [], index: 110, ...keys });
    assert.deepEqual([page.open('people').length, page.client.people.size], [1, 1000]);
  }
});

// The benchmark's company plays these reads, in testing/bench/src/company/page.rs.
test('a page that comes back makes each read once', async () => {
  const reads = [
    'custom_emoji', 'features', 'full_preferences', 'handles', 'notices', 'own_mail', 'people_updates', 'retention_policy', 'scheduled', 'sidebar', 'team',
  ];
  const lists = ['emoji', 'handles', 'notices', 'people', 'messages', 'channels', 'conversations', 'levels', 'sections'];
  const keys = { ...Object.fromEntries(lists.map((list) => [list, []])), total: 0, index: 110, cluster_version: 5 };
  const page = await open();
  const answerAll = async () => {
    const answered = [];
    for (let round = 0; round < 4; round++) {
      for (const service of reads.filter((read) => page.open(read).length)) answered.push((await page.answer(service, keys)).service);
      await page.wait(1000);
    }
    return answered.sort();
  };
  await answerAll();
  page.gateway.socket.onclose({ code: 1006 });
  await page.wait(300);
  page.gateway.socket.onopen();
  page.gateway.tell({ event: 'connected' }, { event: 'login', user: 'ana' }, { event: 'joined', channel: 'geral' }, { event: 'caught_up', index: 110 });
  assert.deepEqual(await answerAll(), [...reads].sort());
});
