/** What the page does when somebody is removed from the chat, or deleted. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DELETED } from '../../crates/web-app/page/logic/people.js';
import { titleOf } from '../../crates/web-app/page/logic/store.js';
import { happened, posted } from './events.mjs';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';

const [FIRST, SECOND] = [`${DELETED}:7`, `${DELETED}:8`];
const counts = (lasts) => ({ index: 100, conversations: Object.entries(lasts).map(([name, last]) => ({ with: name, unread: 0, mentions: 0, upto: last, last })) });
const messages = (indexes, may) => ({ index: 100, messages: indexes.map((index) => ({ index, user: 'ana', message: 'oi' })), older: false, newer: false, may });
const listed = ({ client }) => client.store.list().people.map(({ name }) => name);

/** @param {Record<string, number>} lasts the newest message of each private conversation @param {object[]} [people] @param {Shelf} [shelf] */
async function open(lasts, people = [], shelf) {
  const page = await Session.open(shelf);
  await page.answer('people', { people: [{ user: 'ana' }, ...people] });
  await page.report(counts(lasts));
  await page.answer('about', { users: ['ana', 'bia'], owner: 'bia', private: true });
  await page.wait(1000);
  return page;
}

test('conversations with deleted accounts stay apart, and a change finds its own', async () => {
  const page = await open({ [FIRST]: 20, [SECOND]: 30 });
  const { client } = page;
  const { store } = client;
  client.people.deletedLabel = 'gone';
  for (const [name, index] of [[FIRST, 20], [SECOND, 30]]) {
    client.show(`@${name}`);
    assert.equal((await page.answer('messages', messages([index]))).with, name);
  }
  client.edit(`@${FIRST}`, { index: 20 }, 'olá');
  const { request_id } = await page.answer('edit', { event: 'answer', outcome: 'stored', index: 101 });
  const edit = { channel: undefined, from: 'ana', dst: DELETED, target: 20 };
  page.gateway.tell(happened(101, 'edit', { ...edit, request_id, with: FIRST, changed: [{ index: 20, user: 'ana', message: 'olá' }] }));
  page.gateway.tell(posted({ index: 102, from: DELETED, to: 'ana', text: 'perdida', missed: true }));
  await page.wait(100);
  const shown = store.list().people.map((one) => [titleOf(one), one.feed.entries.map(({ text }) => text), client.writes(one)]);
  assert.deepEqual(shown, [['gone', ['oi'], []], ['gone', ['olá'], []]]);
  assert.deepEqual([page.open('messages'), page.open('presence').flatMap(({ users }) => users)], [[], []]);

  // Without its message, a change may be in either.
  page.gateway.tell(happened(103, 'delete', { ...edit, stale: true, missed: true }));
  await page.wait(100);
  assert.deepEqual([page.open('messages').map((request) => request.with), store.get(`@${FIRST}`).feed.loaded], [[SECOND], 'no']);
});

test('the user and their drafts follow a conversation whose account is deleted, even if the name is taken again', async () => {
  const page = await open({ bia: 20, biana: 30 }, [{ user: 'bia' }, { user: 'biana' }]);
  const { client } = page;
  const aliases = [];
  client.addEventListener('alias', ({ detail }) => aliases.push(detail));
  client.show('@bia');
  await page.answer('messages', messages([20]));
  for (const key of ['@bia', '@bia\n20', '@biana']) client.drawer.set(`draft:${key}`, key);
  client.markers.refresh();
  await page.report(counts({ [FIRST]: 25, biana: 30 }));
  await page.answer('messages', messages([20, 25]));
  assert.deepEqual([aliases, listed(page), client.store.get('@bia').feed.entries], [[`@${FIRST}`], ['biana', FIRST], []]);
  assert.deepEqual(client.drawer.keys('draft:').sort(), [`draft:@${FIRST}`, `draft:@${FIRST}\n20`, 'draft:@biana']);
});

test('the conversation that release 0.2.0 kept for all deleted accounts is not listed', async () => {
  const shelf = new Shelf();
  shelf.setItem('papo:ana:state', JSON.stringify({ conversations: { [`@${DELETED}`]: { last: 5 } } }));
  assert.deepEqual(listed(await open({ [FIRST]: 5 }, [], shelf)), [FIRST]);
});

test('rights depend on the author: a departed one, or a hook that had the name of the user', async () => {
  const page = await open({}, [{ user: 'bia' }, { user: 'caio' }, { user: 'davi' }]);
  const { client } = page;
  client.show('#geral');
  await page.answer('messages', messages([], { own: ['edit', 'delete'], others: ['react'], departed: ['delete'] }));
  page.gateway.tell({ event: 'person', user: 'caio' });
  await page.answer('people', { people: [{ user: 'ana' }, { user: 'bia' }, { user: 'caio', removed: true }] });
  const offered = (from, bot) =>
    ['edit', 'delete', 'react'].filter((action) => client.may(client.store.get('#geral'), action, { index: 7, from, bot, own: from === 'ana' })).join();
  assert.deepEqual(['caio', 'davi', DELETED].map((from) => offered(from)), Array(3).fill('delete,react'));
  assert.deepEqual([offered('bia'), offered('newcomer'), offered('ana', true), offered('ana')], ['react', 'react', 'react', 'edit,delete']);
});

test('the signal for an heir brings the new owner and the new rights', async () => {
  const page = await open({});
  const { client } = page;
  const channel = client.store.get('#geral');
  client.show('#geral');
  await page.answer('about', { users: ['ana', 'bia'], owner: 'bia' });
  await page.answer('messages', messages([], { here: ['post'] }));
  page.gateway.tell({ event: 'person', user: 'ana' });
  await page.answer('about', { users: ['ana'], owner: 'ana' });
  await page.answer('messages', messages([], { here: ['post', 'invite'] }));
  assert.deepEqual([channel.about.owner, client.may(channel, 'invite')], ['ana', true]);
});
