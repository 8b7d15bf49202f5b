import assert from 'node:assert/strict';
import { test } from 'node:test';
import { awaitedIn, withChanges } from '../../crates/web-app/page/logic/pending.js';
import { happened, posted } from './events.mjs';
import { Session } from './session.mjs';

const ID = '#geral';
const message = { index: 7, user: 'ana', message: 'oi', reactions: {}, replies: 0 };
const may = { own: ['edit', 'delete', 'react', 'reply'], others: ['react', 'reply'], here: ['post'] };
const stored = (index) => ({ event: 'answer', outcome: 'stored', index });
const refused = (reason) => ({ event: 'answer', outcome: 'refused', reason });

/** Opens a page that shows one message, and its thread. */
async function open() {
  const page = await Session.open();
  const { client } = page;
  await page.report({ index: 100, conversations: [] });
  client.show(ID, { thread: 7 });
  await page.answer('messages', { index: 100, messages: [message], older: false, newer: false, may });
  await page.answer('messages', { index: 100, messages: [], root: message, older: false, newer: false, may });
  const conversation = client.store.get(ID);
  const shown = (feed = conversation.feed) => {
    const writes = client.writes(conversation);
    return withChanges([...feed.entries, ...awaitedIn(feed, writes, 'ana')], writes, 'ana');
  };
  const notices = [];
  client.addEventListener('notice', ({ detail }) => notices.push(detail({ errorText: ({ reason }) => reason })));
  return { page, client, conversation, shown, notices, texts: (feed) => shown(feed).map(({ text }) => text) };
}

test('edits, reactions and replies show at once, and once, until their events come', async () => {
  const { page, client, conversation, shown, texts } = await open();
  client.edit(ID, shown()[0], 'olá');
  client.react(ID, shown()[0], '👍');
  client.say(ID, 'resposta', 7);
  const check = () => assert.deepEqual([texts(), shown()[0].reactions, texts(client.store.panel)], [['olá'], { '👍': ['ana'] }, ['olá', 'resposta']]);
  check();
  const requests = [await page.answer('edit', stored(101)), await page.answer('react', stored(102))];
  check();
  // The last event comes before its answer.
  const [edit, react, reply] = [...requests, ...page.open('publish')].map(({ request_id }) => ({ request_id, from: 'ana', channel: 'geral' }));
  const reacted = { ...message, message: 'olá', reactions: { '👍': ['ana'] } };
  for (const event of [
    happened(101, 'edit', { ...edit, target: 7, changed: [{ ...message, message: 'olá' }] }),
    happened(102, 'react', { ...react, target: 7, changed: [reacted] }),
    posted({ ...reply, index: 103, text: 'resposta', reply_to: 7, changed: [{ ...reacted, replies: 1 }] }),
  ]) {
    page.gateway.tell(event);
    check();
  }
  assert.deepEqual([client.writes(conversation), shown()[0].replies], [[], 1]);
});

test('a second click takes a reaction back, even before the first is stored', async () => {
  const { client, shown } = await open();
  for (let n = 0; n < 2; n++) client.react(ID, shown()[0], '👍');
  assert.deepEqual([client.connection.outbox.writes.map(({ request }) => request.remove), shown()[0].reactions], [[false, true], {}]);
});

test('a refused reaction is reported and undone, but refused texts are kept', async () => {
  const { page, client, shown, texts, notices } = await open();
  client.react(ID, shown()[0], '👍');
  client.edit(ID, shown()[0], 'olá');
  client.say(ID, 'resposta', 7);
  await page.answer('react', refused('too_many_reactions'));
  await page.answer('edit', refused('archived'));
  await page.answer('publish', refused('no_such_message'));
  assert.deepEqual([notices, shown()[0].reactions, texts()], [['too_many_reactions'], {}, ['olá', 'resposta']]);
  assert.deepEqual(shown().map(({ write }) => write.failure.reason), ['archived', 'no_such_message']);
});

test('after a restore, no write refers to an old index', async () => {
  const { page, client, shown } = await open();
  client.edit(ID, shown()[0], 'olá');
  client.say(ID, 'resposta', 7);
  page.gateway.tell({ event: 'restored', index: 5 });
  const kept = client.connection.outbox.writes.map(({ request, failure }) => [request.message, request.target ?? request.reply_to, failure.reason]);
  assert.deepEqual(kept, [['olá', undefined, 'target_restored'], ['resposta', undefined, 'restored']]);
});

test('the page offers what the servidor allows', async () => {
  const offered = ({ client, conversation }, own) => may.own.filter((action) => client.may(conversation, action, { index: 7, own }));
  const opened = await open();
  assert.deepEqual([offered(opened, true), offered(opened, false)], [may.own, may.others]);
  opened.page.gateway.tell({ event: 'happened', service: 'archive', index: 101, from: 'bia', channel: 'geral' });
  await opened.page.answer('messages', { index: 101, messages: [], may: { own: ['delete'], others: [], here: [] } });
  assert.deepEqual([offered(opened, true), offered(opened, false)], [['delete'], []]);
});

test('a shown conversation gets the rights of a new cluster version', async () => {
  const { page, client, conversation } = await open();
  await page.answer('features', { cluster_version: 5, supported_version: 6 });
  await page.wait(30_000);
  await page.answer('features', { cluster_version: 6, supported_version: 6 });
  await page.answer('messages', { index: 101, messages: [], may: { ...may, here: ['post', 'rename'] } });
  assert.ok(client.may(conversation, 'rename'));
});

test('typing is signalled every three seconds, and shown for five or until the message comes', async () => {
  const { page, client: { presence }, conversation } = await open();
  for (let n = 0; n < 5; n++) {
    presence.type(conversation);
    await page.wait(1000);
  }
  assert.equal(page.open('typing').length, 2);
  page.gateway.tell(...['bia', 'caio'].map((user) => ({ event: 'typing', user, channel: 'geral' })), { event: 'typing', user: 'davi' });
  assert.deepEqual([presence.typing(conversation), presence.typing(conversation, 7)], [['bia', 'caio'], []]);
  page.gateway.tell({ event: 'message', index: 101, from: 'bia', channel: 'geral', text: 'oi' });
  assert.deepEqual(presence.typing(conversation), ['caio']);
  await page.wait(5000);
  assert.deepEqual(presence.typing(conversation), []);
});
