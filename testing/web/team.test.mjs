import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CustomEmoji } from '../../crates/web-app/page/logic/custom-emoji.js';
import { ofHappening } from '../../crates/web-app/page/logic/entry.js';
import { rowsOf, rowStarts } from '../../crates/web-app/page/logic/rows.js';
import { splitStatus } from '../../crates/web-app/page/logic/status.js';
import { titleOf } from '../../crates/web-app/page/logic/store.js';
import { counted, posted } from './events.mjs';
import { Session } from './session.mjs';
import { en } from './texts.mjs';

const timestamp = new Date(1_000_000).toISOString();
const said = (index, keys) => posted({ index, from: 'caio', channel: 'geral', text: `text ${index}`, timestamp, ...keys });
const joined = (at, user) => ({ event: 'member_joined', channel: 'geral', user, at });
const EMPTY = { index: 100, messages: [], events: [], older: false, newer: false };
const refusal = (reason) => ({ event: 'answer', outcome: 'refused', reason });

/** A page whose first requests are answered. `notices` collects what it tells the user. */
async function open(people = [{ user: 'ana' }, { user: 'caio' }]) {
  const page = await Session.open();
  page.notices = [];
  page.client.addEventListener('notice', ({ detail }) => page.notices.push(detail(en)));
  await page.answer('people', { people, index: 100 });
  await page.report({ conversations: [], index: 100 });
  await page.answer('about', { users: ['ana', 'caio'], private: false });
  return page;
}

/** Shows a channel, with no messages so far. */
async function show(page, id) {
  page.client.show(id);
  await page.answer('about', { users: ['ana', 'caio'], private: false });
  await page.answer('messages', EMPTY);
  return page.client.store.get(id);
}

test('names and roles follow the signal', async () => {
  const page = await open();
  const { client } = page;
  page.gateway.tell({ event: 'person', user: 'ana' });
  await page.wait(1000);
  await page.answer('people', { people: [{ user: 'ana', admin: true }, { user: 'caio', display_name: 'Caio Prado' }], index: 101 });
  assert.deepEqual([client.admin, titleOf(client.store.get('@CAIO'))], [true, 'Caio Prado']);
  assert.deepEqual(['@Caio', 'caio prado', 'Dora'].map((typed) => client.people.resolve(typed)), ['caio', 'caio', 'Dora']);
});

test('a typed name means the account that has it, whoever uses it as a display name', async () => {
  const { client } = await open([{ user: 'ana' }, { user: 'eve', display_name: 'Caio' }, { user: 'caio', display_name: 'Prado' }]);
  assert.equal(client.people.resolve('Caio'), 'caio');
});

test('an unknown author causes one fetch of the people', async () => {
  const page = await open();
  for (const [index, fetches] of [[101, 1], [102, 0]]) {
    page.gateway.tell(said(index, { from: 'dora' }));
    await page.wait(1000);
    assert.equal(page.open('people').length, fetches);
    if (fetches) await page.answer('people', { people: [{ user: 'ana' }], index });
  }
});

test('joins take their places, once, also if they overtake messages, and those in a row share a line', async () => {
  const page = await open();
  const { feed, about } = await show(page, '#geral');
  page.gateway.tell(joined(102, 'dora'), said(101), joined(103, 'eli'), joined(102, 'dora'), said(104), joined(105, 'fê'));
  page.gateway.tell({ event: 'member_left', channel: 'geral', user: 'eli' });
  const rows = rowsOf(feed.entries, { conversationOf: ({ id }) => page.client.store.get(id) }).slice(1).map(({ users, entry }) => users ?? entry.index);
  assert.deepEqual(rows, [101, ['dora', 'eli'], 104, ['fê']]);
  assert.deepEqual(about.users, ['ana', 'caio', 'dora', 'fê']);
});

test('the people whom one person adds share a line, and so do those whom they remove', () => {
  const acts = ['ana invite bia', 'ana invite caio', 'bia invite dora', 'bia remove caio', 'bia remove dora'].map((act) => act.split(' '));
  const entries = acts.map(([from, service, user], index) => ({ index, from, service, user, timestamp: '2026-01-01T12:00:00Z' }));
  const rows = rowsOf(entries, { conversationOf: () => ({ threads: new Map() }) }).slice(1);
  assert.deepEqual(rows.map(({ users }) => users), [['bia', 'caio'], ['dora'], ['caio', 'dora']]);
  assert.deepEqual(rowStarts(entries), rows.map(({ entry }) => entry));
});

test('whoever came in by single sign-on is shown as having joined', () => {
  const events = [{ service: 'sso_login', by: 'bia' }, { service: 'connect_login', by: 'ana', user: 'caio' }];
  const entries = events.map((event) => ofHappening(event, { id: '#geral', reader: 'ana', asOf: 1 }));
  assert.deepEqual(entries.map(({ service, from }) => [service, from]), [['join', 'bia'], ['join', 'caio']]);
});

test('a status is drawn with the whole emoji that it begins with', async () => {
  const ask = async () => ({ emoji: [{ name: 'parrot', file: 'f1' }], total: 1 });
  const custom = new CustomEmoji({ connection: { ask }, features: { hasAnswer: false }, changed() {} });
  await custom.fetch();
  for (const emoji of ['🌴', '🏖', '👩🏽‍💻', '🇧🇷', '1️⃣']) assert.deepEqual(splitStatus(`${emoji} Away`, custom), { emoji, words: 'Away' });
  for (const words of ['', '1 week off', '#1', '© law', 'Away 🌴']) assert.deepEqual(splitStatus(words, custom), { words });
  assert.deepEqual(splitStatus(':parrot: Party', custom), { emoji: ':parrot:', file: 'f1', words: 'Party' });
});

test('a join survives answers that are older', async () => {
  const page = await open();
  page.client.show('#geral');
  page.gateway.tell(joined(101, 'dora'));
  await page.answer('messages', EMPTY);
  await page.answer('about', { users: ['ana', 'caio'] });
  const { feed, about } = page.client.store.get('#geral');
  assert.deepEqual([feed.entries.map(({ from }) => from), about.users.includes('dora'), page.open('about').length], [['dora'], true, 1]);
});

test('mentions and private messages wait for the user, but not in a muted conversation', async () => {
  const page = await open();
  page.gateway.tell(counted(102, { unread: 2, mentions: 1, last: 102 }), counted(103, { with: 'caio', unread: 1, last: 103 }));
  assert.deepEqual([page.client.waiting(), page.client.waiting('@caio')], [2, 1]);
  await page.wait(100);
  await page.answer('full_preferences', { conversations: [{ channel: 'geral', level: 'none' }] });
  assert.equal(page.client.waiting(), 1);
});

test('a previewed channel gets messages and edits, counts none, and is left alone once it is not shown', async () => {
  const page = await open();
  const channel = await show(page, '#obras');
  await page.wait(2100);
  const records = [{ index: 101, from: 'caio', text: null, timestamp }, { index: 102, service: 'edit', target: 101, message: 'edited', timestamp }];
  const first = await page.answer('history', { messages: records });
  await page.wait(100);
  await page.answer('messages', { ...EMPTY, index: 102, messages: [{ index: 101, user: 'caio', message: 'edited', timestamp }] });
  assert.deepEqual([first.after, channel.feed.entries.map(({ text }) => text), channel.unread], [100, ['edited'], 0]);
  await page.wait(2000);
  assert.equal((await page.answer('history', { messages: [] })).after, 102);
  page.client.show(null);
  await page.wait(10_000);
  assert.equal(page.open('history').length, 0);
});

test('the user learns why a channel is gone', async () => {
  const removal = { service: 'remove', user: 'ana', index: 101 };
  const departure = { event: 'member_left', channel: 'geral', user: 'ana' };
  for (const [isPrivate, heard, answer, notices] of [
    [false, [], { ...EMPTY, events: [{ ...removal, by: 'caio' }] }, ['caio removed you from #geral.']],
    [false, [], { ...EMPTY, events: [{ ...removal, by: 'caio' }, { service: 'invite', user: 'ana', by: 'caio' }] }, []],
    [false, [], EMPTY, []],
    [false, [], refusal('no_such_channel'), ['#geral was deleted.']],
    [true, [departure], refusal('no_such_channel'), []],
    [true, [{ ...departure, by: 'caio' }], refusal('no_such_channel'), ['caio removed you from #geral.']],
    [true, [], refusal('no_such_channel'), [en.team.ended.unknown('#geral')]],
  ]) {
    const page = await open();
    page.client.store.get('#geral').isPrivate = isPrivate;
    page.gateway.tell(...heard, { event: 'left', channel: 'geral' });
    await page.answer('messages', answer);
    assert.deepEqual(page.notices, notices);
    page.gateway.tell({ event: 'joined', channel: 'geral' });
    assert.equal(page.client.store.get('#geral').ending, null);
  }
});

test('a removal does not keep the user out of a new channel with the same name', async () => {
  const page = await open();
  page.gateway.tell({ event: 'left', channel: 'geral' });
  await page.answer('messages', { ...EMPTY, events: [{ service: 'remove', user: 'ana', by: 'caio' }] });
  const channel = page.client.store.get('#geral');
  assert.equal(channel.ending.reason, 'removed');
  page.client.show('#geral');
  await page.answer('messages', { ...EMPTY, index: 200, may: { here: ['post'] } });
  assert.equal(channel.ending, null);
});

test('a channel does not leave the list without a word when it is archived', async () => {
  const page = await open();
  page.gateway.tell({ event: 'happened', service: 'archive', channel: 'geral', from: 'caio', index: 101 });
  assert.deepEqual(page.notices, ['caio archived #geral.']);
});

test('leaving on this page needs no explanation', async () => {
  const page = await open();
  page.client.endings.end('leave', page.client.store.get('#geral'));
  page.gateway.tell({ event: 'left', channel: 'geral' });
  assert.equal(page.open('messages').length, 0);
});

test('a private conversation ends with the other account, but not because of an older list', async () => {
  const page = await open();
  page.gateway.tell(said(105, { from: 'dora', channel: undefined, to: 'ana' }));
  for (const [answer, ending] of [[EMPTY, null], [refusal('no_such_user'), { reason: 'account' }]]) {
    page.client.people.refresh();
    await page.wait(1000);
    await page.answer('people', { people: [{ user: 'ana' }] });
    await page.answer('messages', answer);
    assert.deepEqual(page.client.store.get('@dora').ending, ending);
  }
  assert.deepEqual([page.client.store.list().people, page.client.waiting()], [[], 0]);
});
