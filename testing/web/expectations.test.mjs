/** What the page's requests say about what the user saw. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withChanges } from '../../crates/web-app/page/logic/pending.js';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';

const ID = '#geral';
const ENTRY = { id: ID, index: 7, asOf: 100, from: 'ana', link: '7-7', text: 'oi' };
const stored = (index) => ({ event: 'answer', outcome: 'stored', index });
const ids = (id) => ({ ids: { users: [], channels: [{ channel: 'geral', id, private: true }] } });
const writesOf = ({ client }) => client.connection.outbox.writes;

async function open() {
  const page = await Session.open();
  await page.answer('features', { cluster_version: 5 });
  await page.answer('ids', ids('A'));
  return page;
}

test('a text expects its readers, and a vote its poll, while another reaction outlasts both changes', async () => {
  const page = await open();
  const poll = { ...ENTRY, text: '📊 Onde?\n1️⃣ Aqui\n2️⃣ Lá' };
  page.client.say(ID, 'segredo');
  for (const emoji of ['1️⃣', '🎉']) page.client.react(ID, poll, emoji);
  assert.deepEqual(writesOf(page).map(({ request }) => request.expect),
    [{ id: 'A', private: true }, { id: 'A', link: '7-7', revision: 100 }, { id: 'A', link: '7-7' }]);
});

test('later actions follow an own edit, but not a newer text that it hides', async () => {
  const page = await open();
  const { client } = page;
  client.edit(ID, ENTRY, 'olá');
  const [shown] = withChanges([{ ...ENTRY, asOf: 105 }], writesOf(page), 'ana');
  client.edit(ID, shown, 'alô');
  assert.equal(writesOf(page)[1].request.expect.revision, 100);
  await page.answer('edit', stored(110));
  assert.equal((await page.answer('edit', stored(120))).expect.revision, 110);
  client.delete(ID, shown);
  assert.equal(page.open('delete')[0].expect.revision, 120);
});

test('a press names the buttons that were shown', async () => {
  const page = await open();
  const source = { conversation: page.client.store.get(ID), key: '7', bot: 'robo', target: 7, revision: 90 };
  page.client.interactions.press(source, { action_id: 'sim', label: 'Sim' });
  await page.answer('deadline', { deadline: 1 });
  assert.deepEqual(page.open('press')[0].expect, { revision: 90 });
});

test('an edit that release 0.4.0 left waiting fails if the text that it replaces has changed', async () => {
  for (const [message, sent] of [['oi', 1], ['outro', 0]]) {
    const shelf = new Shelf();
    const request = { service: 'edit', request_id: 'a', channel: 'geral', target: 7, message: 'olá' };
    shelf.setItem('papo:ana:outbox:a', JSON.stringify({ request, written: 1, link: '7-7', undo: { service: 'edit', target: 7, message: 'oi' } }));
    const page = await Session.open(shelf);
    await page.answer('lookup', { messages: [{ link: '7-7', message, edited: '2027-01-01T00:00:00Z' }] });
    assert.deepEqual([page.open('edit').length, writesOf(page)[0].failure?.reason], [sent, sent ? undefined : 'text_changed']);
  }
});

test('a private text that an earlier release left waiting expects the channel of its saved state', async () => {
  const shelf = new Shelf();
  const request = { service: 'publish', request_id: 'a', channel: 'geral', message: 'segredo' };
  shelf.setItem('papo:ana:state', JSON.stringify({ conversations: { [ID]: { joined: true, isPrivate: true, heard: 40 } } }));
  shelf.setItem('papo:ana:outbox:a', JSON.stringify({ request, written: 1 }));
  const page = await Session.open(shelf);
  assert.deepEqual(page.open('publish'), [{ ...request, expect: { private: true, as_of: 40 } }]);
});
