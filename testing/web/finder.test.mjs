import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HeldKeys } from '../../crates/web-app/page/elements/held-keys.js';
import { begunIn } from '../../crates/web-app/page/logic/completion.js';
import { channelFinder } from '../../crates/web-app/page/logic/finder/channels.js';
import { peopleFinder } from '../../crates/web-app/page/logic/finder/people.js';
import { labelled } from '../../crates/web-app/page/logic/mention-names.js';
import { plainText } from '../../crates/web-app/page/logic/tree.js';
import { Session } from './session.mjs';

const accounts = (...users) => users.map((user) => ({ user }));
const summary = ({ items, total, state }) => `${items.map(({ user, channel }) => user ?? channel).join(' ')} of ${total}, ${state}`;

/** @param {object[]} [people] all of a small chat. Without them, the chat is large */
async function open(people) {
  const page = await Session.open();
  await page.answer('features', { cluster_version: 5, supported_version: 5 });
  await page.answer('people', { people: people ?? [], next: people ? undefined : 7, index: 100 });
  if (!people) await page.answer('find_people', { people: accounts('ana'), accounts: 10_000, index: 100 });
  return page;
}

test('a list that the tab holds whole is searched without a request', async () => {
  const page = await open([...accounts('ana', 'p10', 'p9'), { user: 'p8', removed: true }, { user: 'p7', bot: true }]);
  await page.answer('about', { users: ['ana', 'p9'], private: false });
  const outside = page.client.store.get('#geral');
  assert.equal(summary(peopleFinder(page.client, {}, 2).find('p')), 'p7 p9 of 3, known');
  assert.equal(summary(peopleFinder(page.client, { outside, kinds: ['person'] }).find('')), 'p10 of 1, known');
  assert.deepEqual(page.open('find_people'), []);
});

test('while the chat searches, what was found stays, and pages that overlap show nobody twice', async () => {
  const page = await open();
  const finder = peopleFinder(page.client, {}, 2);
  assert.equal(summary(finder.find('z')), ' of 0, pending');
  await page.answer('find_people', { people: accounts('zeca', 'zilda'), total: 4, index: 100 });
  assert.equal(summary(finder.find('z')), 'zeca zilda of 4, known');
  assert.equal(summary(finder.find('z', 102)), 'zeca zilda of 4, pending');
  const { offset } = await page.answer('find_people', { people: accounts('zilda', 'zoe', 'zuza'), total: 5, index: 101 });
  assert.deepEqual([offset, summary(finder.find('z', 102))], [2, 'zeca zilda zoe zuza of 5, known']);
  assert.equal(summary(finder.find('zu')), 'zuza of 1, pending');
});

test('a servidor that ignores the kinds gets nobody unwanted into a list, and a webhook does not become an account', async () => {
  const page = await open();
  const finder = peopleFinder(page.client, { kinds: ['person', 'hook'] });
  finder.find('');
  const people = [{ user: 'alerts', bot: true }, { user: 'bia' }, { user: 'robot', bot: true }];
  await page.answer('find_people', { people, hooks: ['alerts'], total: 3, index: 100 });
  assert.deepEqual([summary(finder.find('')), page.client.people.has('alerts')], ['alerts bia of 2, known', false]);
});

test('a failed search says why, and is repeated with the next refresh', async () => {
  const page = await open();
  await page.answer('directory', { channels: [{ channel: 'a' }], total: 2000 });
  const finder = channelFinder(page.client);
  finder.find('b');
  await page.answer('find_channels', { event: 'answer', outcome: 'refused', reason: 'rate_limited' });
  assert.deepEqual([finder.find('b').state, finder.find('b').failure.reason], ['failed', 'rate_limited']);
  page.client.directory.refresh();
  await page.wait(1000);
  finder.find('b');
  await page.answer('find_channels', { channels: [{ channel: 'b' }], total: 1 });
  assert.equal(summary(finder.find('b')), 'b of 1, known');
});

test('without a connection, nothing is asked', async () => {
  const page = await open();
  await page.answer('about', { users: ['ana'], private: false });
  page.gateway.socket.onclose({ code: 1006 });
  await page.wait(0);
  const found = [peopleFinder, channelFinder].map((make) => summary(make(page.client).find('')));
  assert.deepEqual(found, ['ana of 1, offline', 'geral of 1, offline']);
  assert.deepEqual([page.open('find_people'), page.open('find_channels')], [[], []]);
});

test('a name that is being typed may have several words', () => {
  const begun = ['@Ana Beatriz S', '@Ana Beatriz ', '#Plans for the new', '@Ana ', '@a b c d e f g h'].map((text) => begunIn(text)[1]);
  assert.deepEqual(begun, ['Ana Beatriz S', 'Ana Beatriz ', 'Plans for the new', undefined, undefined]);
});

test('a key that waits keeps its place among what is typed, and a release loses no letter', async () => {
  const done = [];
  let answer;
  const settle = () => new Promise((resolve) => (answer = resolve));
  const keys = new HeldKeys({ settle, press: async (key) => done.push(key), type: (text) => done.push(text) });
  for (const stroke of [{ key: 'Tab' }, { text: 'a' }, { key: 'Enter' }, { text: 'b' }, { text: 'c' }]) keys.hold(stroke);
  assert.deepEqual(done, []);
  answer();
  await new Promise(setImmediate);
  assert.deepEqual(done, ['Tab', 'a']);
  keys.release();
  answer();
  await new Promise(setImmediate);
  assert.deepEqual([done, keys.isHolding], [['Tab', 'a', 'bc'], false]);
});

test('only a private conversation shows the names of people whom its messages could not call', async () => {
  const page = await open([{ user: 'ana' }, { user: 'u7', display_name: 'Zoé Prado' }, { user: 'José Lima', display_name: 'Zé' }]);
  await page.answer('about', { users: ['ana'], private: false });
  page.client.store.get('@bia');
  const shown = (id, text, mentions) => plainText(labelled([text], { id, text, mentions }, page.client));
  assert.equal(shown('@bia', 'Ask @U7, @josé lima or @u77 at a@u7.'), 'Ask @Zoé Prado, @Zé or @u77 at a@u7.');
  assert.equal(shown('#geral', 'Ask @u7'), 'Ask @u7');
  assert.equal(shown('@bia', 'Ask @u7', ['(conta apagada)']), 'Ask @u7');
});
