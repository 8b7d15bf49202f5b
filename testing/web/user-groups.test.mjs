import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ofHappening } from '../../crates/web-app/page/logic/entry.js';
import { userGroupFinder } from '../../crates/web-app/page/logic/finder/user-groups.js';
import { Ties } from '../../crates/web-app/page/logic/user-groups/ties.js';
import { Session } from './session.mjs';

const SRE = { source: 'scim', group: 'sre', members: 2 };
const tied = (index) => ({ event: 'happened', service: 'tie', channel: 'geral', index, from: 'bia', source: 'scim', group: 'sre' });

/** A page that shows the members of `geral`. @param {{self?: object, services?: string[], here?: string[]}} [chat] */
async function open({ self, services = ['tie', 'ties', 'user_groups'], here = ['tie', 'untie'] } = {}) {
  const page = await Session.open();
  const { client } = page;
  await page.answer('features', { cluster_version: 6, services });
  await page.answer('people', { people: [{ user: 'ana', ...self }, { user: 'bia' }], index: 100 });
  await page.answer('about', { users: ['ana'], private: true });
  const channel = client.store.get('#geral');
  channel.may = { here };
  const ties = new Ties(client, channel);
  client.renewals.addShown(ties.refresh, ['ties']);
  return { page, channel, ties };
}

test('tying is offered only with the right, and where there can be a group', async () => {
  const isOffered = async (chat, total) => {
    const { page, ties } = await open(chat);
    await page.answer('ties', { ties: [] });
    if (total !== undefined) await page.answer('user_groups', { groups: [], total });
    assert.deepEqual(page.open('user_groups'), []);
    return ties.offersTying;
  };
  assert.equal(await isOffered({}, 0), false);
  assert.equal(await isOffered({}, 1), true);
  assert.equal(await isOffered({ self: { sso: true } }), true);
  assert.equal(await isOffered({ self: { sso: true }, here: ['untie'] }), false);
});

test('neither a guest nor the page of an unfinished upgrade asks for ties', async () => {
  for (const chat of [{ self: { guest: true } }, { services: [], self: { sso: true } }]) {
    const { page, ties } = await open(chat);
    await page.wait(5000);
    assert.deepEqual([page.open('ties'), page.open('user_groups'), ties.offersTying, ties.offersUntying], [[], [], false, false]);
  }
});

test('the record of a tie outdates the ties, the members and the searches for people', async () => {
  const { page, channel, ties } = await open({ here: [] });
  const { people, store } = page.client;
  await page.answer('ties', { ties: [] });
  store.show(channel.id);
  await page.wait(1000);
  while (page.open('about').length) await page.answer('about', { users: ['ana'], private: true });
  const { version } = people.searches;
  page.gateway.tell(tied(101));
  await page.wait(0);
  assert.ok(people.searches.version > version);
  await page.answer('ties', { ties: [SRE] });
  await page.answer('about', { users: ['ana', 'bia'], private: true });
  assert.deepEqual([ties.all, channel.about.users], [[SRE], ['ana', 'bia']]);
});

test('the event of a tie keeps the name of its group', () => {
  const { from, group, remove } = ofHappening({ index: 5, service: 'tie', by: '', group: 'sre', remove: 'true' }, { id: '#geral', reader: 'ana', asOf: 5 });
  assert.deepEqual([from, group, !!remove], ['', 'sre', true]);
});

test('the finder of groups leaves out the tied ones, but not their namesakes from another source', async () => {
  const { page, ties } = await open({ here: [] });
  await page.answer('ties', { ties: [SRE] });
  const finder = userGroupFinder(page.client, ({ source, name }) => !ties.has({ source, group: name }));
  assert.equal(finder.find('sr').state, 'pending');
  const groups = ['scim', 'sso'].map((source) => ({ id: `${source}-1`, source, name: 'sre', members: 2 }));
  assert.equal((await page.answer('user_groups', { groups, total: 2 })).query, 'sr');
  assert.deepEqual(finder.find('sr'), { items: [groups[1]], total: 1, state: 'known' });
});

test('what the team file sets follows the signal of the team', async () => {
  const { page, channel } = await open({ here: [] });
  const { store, team } = page.client;
  store.show(channel.id);
  await page.answer('team', { declared: ['name'] });
  assert.deepEqual([team.declared, channel.about.declared], [['name'], undefined]);
  page.gateway.tell({ event: 'team_changed' });
  await page.wait(1000);
  await page.answer('team', {});
  await page.answer('about', { users: ['ana'], declared: ['subject'] });
  assert.deepEqual([team.declared, channel.about.declared], [[], ['subject']]);
});
