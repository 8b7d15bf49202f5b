import assert from 'node:assert/strict';
import { test } from 'node:test';
import { channelFinder } from '../../crates/web-app/page/logic/finder/channels.js';
import { peopleFinder } from '../../crates/web-app/page/logic/finder/people.js';
import { memberCountOf } from '../../crates/web-app/page/logic/members.js';
import { ThreadList } from '../../crates/web-app/page/logic/thread-list.js';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';

const LISTS = ['apps', 'custom_emoji', 'full_preferences', 'handles', 'notices', 'own_mail', 'retention_policy', 'scheduled', 'sidebar', 'team'];
const VERSIONS = { cluster_version: 5, supported_version: 5 };
const EMPTY = { ...Object.fromEntries(['apps', 'emoji', 'handles', 'notices', 'messages', 'conversations', 'sections'].map((key) => [key, []])), total: 0 };

/** Answers the oldest lookup as a chat would in which everybody but `hook` has an account. @returns {Promise<string[]>} the names */
async function answerLookup(page, index = 100, more = {}) {
  const [{ users }] = page.open('find_people');
  const people = users.filter((user) => user !== 'hook').map((user) => ({ user, display_name: `${user} Lima` }));
  await page.answer('find_people', { people, missing: users.filter((user) => user === 'hook'), accounts: 10_000, index, ...more });
  return users;
}

/** A page of a chat with 10,000 people, which has shown `users`. */
async function open(users = [], shelf = new Shelf()) {
  const page = await Session.open(shelf);
  await page.answer('features', VERSIONS);
  await page.answer('people', { people: Array.from({ length: 500 }, (_, n) => ({ user: `p${n}` })), next: 7, index: 100 });
  await answerLookup(page);
  for (const user of users) page.client.people.label(user);
  await page.wait(1000);
  if (users.length) await answerLookup(page);
  return page;
}

test('a page asks once for the people that it shows, and after a reload for no list', async () => {
  const shelf = new Shelf();
  const page = await open([], shelf);
  const { people } = page.client;
  const labels = () => ['bia', 'Bia', 'hook'].map((user) => people.label(user));
  assert.deepEqual([labels(), people.lacks('hook'), people.isAlone], [['bia', 'Bia', 'hook'], false, false]);
  await page.wait(0);
  assert.deepEqual(await answerLookup(page), ['bia', 'hook']);
  assert.deepEqual([labels(), people.lacks('hook')], [['bia Lima', 'bia Lima', 'hook'], true]);
  await page.wait(1000);
  assert.deepEqual([page.open('find_people'), page.open('people')], [[], []]);

  const reloaded = await Session.open(shelf);
  assert.deepEqual([reloaded.open('people'), await answerLookup(reloaded)], [[], ['ana']]);
});

test('a display name that the chat calls ambiguous shows its account, and resolves to nobody', async () => {
  const page = await open();
  page.client.people.get('bia');
  await page.wait(0);
  await answerLookup(page, 100, { ambiguous: ['bia'] });
  assert.deepEqual([page.client.people.label('bia'), page.client.people.resolve('bia Lima')], ['bia Lima (bia)', 'bia Lima']);
});

test('only changes of known people are fetched, and a deletion checks them all', async () => {
  const page = await open(['bia', 'caio']);
  const { people } = page.client;
  page.gateway.tell({ event: 'person', user: 'stranger' });
  for (let second = 0; second < 60; second++) {
    page.gateway.tell({ event: 'ping' });
    await page.wait(1000);
  }
  assert.deepEqual(page.open('people_updates'), []);

  people.refresh();
  await page.answer('people_updates', { people: [{ user: 'stranger' }, { user: 'bia' }], index: 110 });
  assert.deepEqual(await answerLookup(page, 110, { people: [{ user: 'bia', display_name: 'Beatriz' }] }), ['bia']);
  assert.equal(people.label('bia'), 'Beatriz');

  await page.wait(1000);
  people.refresh();
  await page.answer('people_updates', { people: [], gaps: [{}], index: 120 });
  const { users, since } = await page.answer('find_people', { people: [], missing: ['caio'], index: 120 });
  assert.deepEqual([users, since], [['ana', 'bia', 'caio'], 110]);
  assert.deepEqual([people.label('bia'), people.hasDeparted({ from: 'caio' }, false)], ['Beatriz', true]);
});

test('people whom only the device’s copy names cost no request of their own', async () => {
  const page = await open();
  const { people } = page.client;
  people.saveSome(['author']);
  await page.wait(1000);
  assert.deepEqual(page.open('find_people'), []);
  people.get('shown');
  await page.wait(0);
  assert.deepEqual(await answerLookup(page), ['author', 'shown']);
});

test('a text that cannot be a name does not keep other people away', async () => {
  const page = await open();
  const bad = 'x'.repeat(300);
  for (const user of [bad, 'bia']) page.client.people.get(user);
  await page.wait(0);
  const refuse = async () => (await page.answer('find_people', { event: 'answer', outcome: 'refused', reason: 'bad_request' })).users;
  assert.deepEqual([await refuse(), await refuse()], [[bad, 'bia'], [bad]]);
  await answerLookup(page);
  assert.deepEqual([page.client.people.label('bia'), page.client.people.lacks(bad), page.open('find_people')], ['bia Lima', true, []]);
});

test('a request about somebody who was found later expects the chat as it was then', async () => {
  const page = await open();
  page.client.people.seek('no');
  await page.answer('find_people', { people: [{ user: 'nova' }], total: 1, index: 140 });
  assert.deepEqual(page.client.expectations.complete('deactivate', { user: 'nova' }).expect, { as_of: 140 });
});

test('the administration lets the chat filter, and sorts out what an older servidor adds', async () => {
  const page = await open();
  await page.answer('directory', { channels: [{ channel: 'a' }], total: 2000 });
  const unused = peopleFinder(page.client, { unclaimed: true, byAddress: true });
  const defaults = channelFinder(page.client, { isDefault: true });
  const found = () => [...unused.find('obras').items, ...defaults.find('').items].map(({ user, channel }) => user ?? channel);
  found();
  const forPeople = await page.answer('find_people', { people: [{ user: 'bia' }, { user: 'nova', unclaimed: true }], total: 2, index: 110 });
  const forChannels = await page.answer('find_channels', { channels: [{ channel: 'b' }, { channel: 'c', default: true }], total: 2 });
  assert.deepEqual([forPeople.unclaimed, forPeople.by_address, forChannels.default], [true, true, true]);
  assert.deepEqual([found(), page.open('people'), page.open('directory')], [['nova', 'c'], [], []]);
});

test('a channel that a text names is searched for by as many words as it takes', async () => {
  const page = await open();
  await page.answer('directory', { channels: [{ channel: 'a' }], total: 2000 });
  const names = () => page.client.directory.beginning('Projeto Zeta, and so on').map(({ channel }) => channel);
  for (const [query, channel, total] of [['Projeto', 'Projeto', 40], ['Projeto Zeta', 'Projeto Zeta', 1]]) {
    names();
    assert.equal((await page.answer('find_channels', { channels: [{ channel }], total })).query, query);
  }
  assert.deepEqual([names(), page.open('find_channels')], [['a', 'Projeto', 'Projeto Zeta'], []]);
});

test('the count of a large channel follows members whom the page does not list', async () => {
  const page = await open();
  assert.equal((await page.answer('about', { users: ['ana', 'bia'], members: 9000, private: false })).limit, 200);
  const events = [
    [{ event: 'member_joined', user: 'nova', at: 101 }, 9001],
    [{ event: 'message', from: 'caio', index: 102, changed: [], removed: [] }, 9001],
    [{ event: 'member_left', user: 'dora' }, 9000],
    [{ event: 'member_left', user: 'bia' }, 8999],
  ];
  for (const [event, count] of events) {
    page.gateway.tell({ channel: 'geral', ...event });
    assert.equal(memberCountOf(page.client.store.get('#geral')), count, event.event);
  }
});

// The benchmark's company plays these reads, in testing/bench/src/company/page.rs.
test('a page that comes back checks all its lists in one request, and keeps those that have not changed', async () => {
  const page = await open();
  const answerAll = async (lists) => {
    for (let round = 0; round < 6; round++) {
      for (const service of LISTS) while (page.open(service).length) await page.answer(service, EMPTY);
      while (page.open('changed_lists').length) await page.answer('changed_lists', { ...VERSIONS, lists, index: 110 });
      await page.wait(1000);
    }
  };
  const comeBack = async () => {
    page.gateway.socket.onclose({ code: 1006 });
    await page.wait(300);
    page.gateway.socket.onopen();
    page.gateway.tell({ event: 'connected' }, { event: 'login', user: 'ana' }, { event: 'joined', channel: 'geral' }, { event: 'caught_up', index: 110 });
    await page.wait(0);
  };
  const lists = Object.fromEntries(LISTS.map((service) => [service, { tag: 'old', reply: JSON.stringify({ ...EMPTY, name: 'Obras', days: 30 }) }]));
  await answerAll(lists);
  await comeBack();
  await answerAll(lists);

  await comeBack();
  const known = Object.fromEntries(LISTS.map((service) => [service, service === 'handles' ? '' : 'old']));
  assert.deepEqual(page.open('changed_lists').map((request) => request.known), [known]);
  assert.deepEqual([...LISTS, 'features'].flatMap((service) => page.open(service)), []);
  const changed = { team: { tag: 'new', reply: '{"name": "Obras Lima"}' }, handles: { tag: 'too long' } };
  await page.answer('changed_lists', { ...VERSIONS, supported_version: 6, lists: changed, index: 110 });
  assert.deepEqual([page.client.team.name, page.client.retention.days], ['Obras Lima', 30]);
  assert.deepEqual([page.open('handles').length, page.open('features').length], [1, 1]);
});

test('a page that comes back checks people, members and ids only within the next minute, but at once after other gaps', async () => {
  const page = await open();
  const checks = ['people_updates', 'about', 'ids'];
  const asked = () => checks.filter((service) => page.open(service).length);
  const answerAll = async () => {
    const answers = { people_updates: { people: [] }, about: { users: ['ana'], private: false }, ids: { ids: { users: [], channels: [] } } };
    for (let round = 0; round < 4; round++) {
      for (const service of checks) while (page.open(service).length) await page.answer(service, { ...answers[service], index: 110 });
      await page.wait(1000);
    }
  };
  page.client.show('#geral');
  await answerAll();
  page.gateway.socket.onclose({ code: 1006 });
  await page.wait(300);
  Math.random = () => 0.5;
  page.gateway.socket.onopen();
  page.gateway.tell({ event: 'login', user: 'ana' }, { event: 'joined', channel: 'geral' }, { event: 'caught_up', index: 110 });
  await page.wait(29_000);
  assert.deepEqual(asked(), []);
  await page.wait(1000);
  assert.deepEqual(asked(), checks);

  for (const causeGap of [() => page.client.wake(), () => page.gateway.tell({ event: 'caught_up', index: 110 })]) {
    await answerAll();
    causeGap();
    await page.wait(0);
    assert.deepEqual(asked(), checks);
  }
});

test('the pages of a large chat do not all check their lists at the moment when the team changes', async () => {
  const page = await open();
  const fetches = [];
  page.client.renewals.add({ renew: () => fetches.push('team'), on: ['team'] });
  Math.random = () => 0.5;
  page.gateway.tell({ event: 'team_changed' }, { event: 'team_changed' });
  await page.wait(2900);
  assert.deepEqual(fetches, []);
  await page.wait(100);
  assert.deepEqual(fetches, ['team']);
});

test('a member of very many channels learns them from a few lists, and asks singly only for those that the lists lack', async () => {
  const page = await Session.open(new Shelf());
  await page.answer('features', { cluster_version: 6, supported_version: 6 });
  const listings = Array.from({ length: 150 }, (_, n) => ({ channel: `c${n}`, private: n === 120 }));
  for (const { channel } of [...listings, { channel: 'grupo' }]) page.gateway.tell({ event: 'joined', channel });
  while (page.open('about').length) await page.answer('about', { private: false, users: [] });
  for (const offset of [0, 100]) {
    const asked = await page.answer('find_channels', { channels: listings.slice(offset, offset + 100), total: 150 });
    assert.deepEqual([asked.member, asked.offset], ['ana', offset]);
  }
  const kinds = ['#c119', '#c120'].map((id) => page.client.store.get(id).isPrivate);
  assert.deepEqual([kinds, page.open('about').map(({ channel }) => channel)], [[false, true], ['grupo']]);
});

test('very many unread threads are listed only as far as the pages reach', () => {
  const store = { unreadThreads: () => Array.from({ length: 300 }, (_, n) => ({ root: n + 1, counter: { unread: 1 } })) };
  const list = new ThreadList({ store });
  const shown = (pages, newer) => Object.assign(list, { newer }).arrange(Array.from({ length: pages * 40 }, (_, n) => ({ index: 320 - n })));
  assert.deepEqual([shown(1, true).length, shown(3, true).length, shown(8, false).length], [80, 120, 320]);
  assert.equal(shown(1, true)[0].index, 300);
});
