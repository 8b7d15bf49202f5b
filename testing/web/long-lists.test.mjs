import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Session } from './session.mjs';

const users = ['ana', ...Array.from({ length: 999 }, (_, n) => `p${n}`)];

/** A page that holds the whole list of people. All are in `geral`. @param {object} [ana] more about its user @returns {Promise<Session>} */
async function open(ana, members = users.slice(0, 400)) {
  const page = await Session.open();
  await page.answer('features', { cluster_version: 5 });
  await page.answer('people', { people: [{ user: 'ana', ...ana }, ...users.slice(1, 400).map((user) => ({ user }))], index: 100 });
  await page.answer('about', { users: members, private: false });
  await page.wait(1000);
  return page;
}

test('a guest’s list of people follows its changes', async () => {
  const page = await open({ guest: true });
  for (const [since, display_name] of [[100, 'Bia'], [110, 'Beatriz']]) {
    page.gateway.tell({ event: 'person', user: 'p1' });
    const request = await page.answer('people_updates', { people: [{ user: 'p1', display_name }], index: since + 10 });
    assert.deepEqual([request.since, page.client.people.label('p1'), page.open('people')], [since, display_name, []]);
    await page.wait(1000);
  }
});

test('a guest’s whole list is fetched if its changes are stale, are of a lost history, or give the user another role', async () => {
  for (const [keys, isRestored] of [[{ stale: true }], [{}, true], [{ people: [{ user: 'ana' }] }]]) {
    const page = await open({ guest: true });
    page.client.people.refresh();
    if (isRestored) page.gateway.tell({ event: 'restored', index: 50 });
    await page.answer('people_updates', { people: [], index: 110, ...keys });
    await page.wait(1000);
    await page.answer('people', { people: [{ user: 'ana' }], index: 110 });
    assert.equal(page.client.people.size, 1, JSON.stringify(keys));
  }
});

test('many members and many channels are checked only after a pause', async () => {
  const page = await open({}, users);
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
  const page = await open({}, users);
  page.client.people.refresh();
  await page.answer('people', { people: users.slice(0, 399).map((user) => ({ user })), index: 120 });
  assert.deepEqual(page.client.store.get('#geral').about.users, users.filter((user) => user !== 'p398'));
  page.gateway.tell({ event: 'happened', service: 'announcements', channel: 'geral', from: 'p1', index: 121, changed: [], removed: [] });
  page.client.show('#geral');
  assert.equal(page.open('about').length, 1);
});

// The benchmark's company plays these reads, in testing/bench/src/company/page.rs.
test('a page that comes back makes each read once', async () => {
  const reads = [
    'custom_emoji', 'features', 'full_preferences', 'handles', 'notices', 'own_mail', 'people', 'retention_policy', 'scheduled', 'sidebar', 'team',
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
