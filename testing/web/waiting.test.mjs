/** Actions that wait in the outbox: cancelling, withdrawing, and checking what may have arrived. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { posted } from './events.mjs';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';

const ID = '#geral';
const DAY = 24 * 3600_000;
const ENTRY = { id: ID, index: 7, from: 'bia', link: '7-7', text: 'oi' };
const stored = (index) => ({ event: 'answer', outcome: 'stored', index });
const refused = (reason) => ({ event: 'answer', outcome: 'refused', reason });
const counts = (index, keys) => ({ index, conversations: [{ channel: 'geral', unread: 0, mentions: 0, upto: 9, last: 9, ...keys }] });
const outboxOf = ({ client }) => client.connection.outbox.writes.map(({ request, failure }) => failure?.reason ?? request.service);

/** A page that has read everything, and then lost its connection. */
async function offline(shelf) {
  const page = await Session.open(shelf);
  await page.report(counts(100));
  page.gateway.break();
  return page;
}

function reconnect({ client, gateway }) {
  client.connection.start();
  gateway.socket.onopen();
  gateway.tell({ event: 'login', user: 'ana' }, { event: 'joined', channel: 'geral' }, { event: 'caught_up', index: 100 });
}

/** Lets an action leave without an answer, and opens the page again. */
async function reopenAfter(action) {
  const shelf = new Shelf();
  const first = await Session.open(shelf);
  action(first.client);
  const [write] = first.client.connection.outbox.writes;
  first.client.end();
  return { page: await Session.open(shelf), request: write.request, shelf };
}

test('opposite actions that have not left cancel each other, and a later edit replaces an earlier one', async () => {
  const page = await offline();
  const { client } = page;
  client.pin(ID, ENTRY);
  client.pin(ID, { ...ENTRY, pinned: true });
  client.saved.change(ENTRY, {});
  client.saved.change(ENTRY, { remind_at: '2030-01-01T00:00:00Z' });
  assert.deepEqual([outboxOf(page), client.saved.of(7)], [['save'], { remindAt: '2030-01-01T00:00:00Z' }]);
  client.saved.change(ENTRY, { remove: true });
  client.edit(ID, ENTRY, 'olá');
  client.edit(ID, { ...ENTRY, text: 'olá' }, 'alô');
  assert.deepEqual(outboxOf(page), ['edit']);
  client.edit(ID, { ...ENTRY, text: 'alô' }, 'oi');
  assert.deepEqual(outboxOf(page), []);
});

test('a waiting mark shows in the counts, also after a reload, until it is withdrawn', async () => {
  const shelf = new Shelf();
  const first = await offline(shelf);
  first.client.markers.markUnread(ENTRY);
  first.client.save();
  for (const { client } of [first, new Session(shelf)]) {
    client.changed();
    const { unread, read } = client.store.get(ID);
    assert.deepEqual([unread, read], [1, 6]);
  }
  const { client } = new Session(shelf);
  client.changed();
  client.actions.withdraw(client.connection.outbox.writes[0]);
  assert.deepEqual([client.store.get(ID).unread, client.store.get(ID).read], [0, 9]);
});

test('marking everything as read without a connection ends at the last message that the page knows', async () => {
  const page = await Session.open();
  await page.report(counts(100, { unread: 2, upto: 7, newest: [{ index: 8 }, { index: 9 }] }));
  page.gateway.break();
  await page.client.markers.markAll();
  assert.equal(page.client.store.get(ID).unread, 0);
  reconnect(page);
  await page.report(counts(120, { unread: 3, upto: 7, last: 110, newest: [{ index: 8 }, { index: 9 }, { index: 110 }] }));
  const { target, earlier } = await page.answer('mark_read', stored(121));
  assert.deepEqual([target, earlier, page.open('mark_all_read')], [9, true, []]);
});

test('a write that may have arrived is checked, whatever the clock says, and sent only if it has not', async () => {
  const { page, request, shelf } = await reopenAfter((client) => client.pin(ID, ENTRY));
  assert.deepEqual(page.open('pin'), []);
  const asked = await page.answer('receipt', { next: 5000 });
  assert.deepEqual([asked.of, asked.after], [request.request_id, 100]);
  page.clock.now += 3 * DAY;
  assert.equal((await page.answer('receipt', {})).after, 5000);
  await page.answer('lookup', { messages: [ENTRY] });
  assert.deepEqual(page.open('pin'), [request]);
  page.client.end();
  const later = await Session.open(shelf);
  assert.equal((await later.answer('receipt', { found: 6000 })).after, 5000);
  assert.deepEqual([later.open('pin'), outboxOf(later)], [[], []]);
});

test('where the chat cannot say, an old write waits for the user', async () => {
  const { page } = await reopenAfter((client) => client.say(ID, 'oi'));
  page.clock.now += 2 * DAY;
  await page.answer('receipt', refused('denied'));
  assert.deepEqual([page.open('publish'), outboxOf(page)], [[], ['expired']]);
});

test('a withdrawn write that has not arrived is shut out, and never sent again', async () => {
  const { page, request, shelf } = await reopenAfter((client) => client.say(ID, 'segredo'));
  page.client.actions.withdraw(page.client.connection.outbox.writes[0]);
  assert.doesNotMatch(shelf.getItem(`papo:ana:outbox:${request.request_id}`), /segredo/);
  // The first inquiry began before the withdrawal.
  await page.answer('receipt', {});
  await page.answer('receipt', {});
  assert.equal((await page.answer('withdraw', stored(101))).request_id, request.request_id);
  await page.wait(0);
  await page.answer('receipt', { spent: true });
  assert.deepEqual([page.open('publish'), outboxOf(page)], [[], []]);
});

test('a withdrawn write that has arrived is undone, or the user is told that it cannot be', async () => {
  const cases = [
    [(client) => client.say(ID, 'oi'), { service: 'delete', target: 101 }],
    [(client) => client.pin(ID, ENTRY), { service: 'pin', target: 7, remove: true }],
    [(client) => client.edit(ID, ENTRY, 'olá'), { service: 'edit', target: 7, message: 'oi' }],
    [(client) => client.delete(ID, ENTRY), undefined],
  ];
  for (const [action, undo] of cases) {
    const page = await Session.open();
    action(page.client);
    page.client.actions.withdraw(page.client.connection.outbox.writes[0]);
    await page.answer('receipt', { found: 101 });
    const last = page.gateway.requests.at(-1);
    if (undo) assert.deepEqual(last, { ...last, ...undo });
    assert.deepEqual(outboxOf(page), [undo?.service ?? 'too_late']);
  }
});

test('a write that another tab sends in the moment of its withdrawal is undone', async () => {
  const page = await offline();
  page.client.say(ID, 'oi');
  const [write] = page.client.connection.outbox.writes;
  page.client.actions.withdraw(write);
  assert.deepEqual(outboxOf(page), []);
  reconnect(page);
  page.gateway.tell(posted({ index: 101, from: 'ana', channel: 'geral', text: 'oi', request_id: write.request.request_id }));
  assert.equal(page.open('delete')[0].target, 101);
});

test('saving does not remove the reminder that another device has set meanwhile', async () => {
  const page = await Session.open();
  page.client.saved.change(ENTRY, {});
  await page.answer('saved', { index: 100, all: [7], messages: [] });
  assert.deepEqual([page.open('save'), outboxOf(page)], [[], []]);
});

test('an action that has waited is kept with its reason if it is refused, or if a restore shows only at the catch-up', async () => {
  const page = await offline();
  page.client.pin(ID, ENTRY);
  reconnect(page);
  await page.answer('pin', refused('no_such_message'));
  assert.deepEqual(outboxOf(page), ['no_such_message']);
  page.client.discard(page.client.connection.outbox.writes[0].request.request_id);
  page.gateway.tell({ event: 'joined', channel: 'geral' }, posted({ index: 101, from: 'bia', channel: 'geral', text: 'perdida' }));
  page.gateway.break();
  page.client.delete(ID, { index: 101 });
  reconnect(page);
  assert.deepEqual([page.open('delete'), outboxOf(page)], [[], ['target_restored']]);
});

test('after a restore, a message whose text the chat has is not sent again by itself', async () => {
  const page = await Session.open();
  page.client.say(ID, 'oi');
  page.gateway.tell({ event: 'restored', index: 5 });
  page.gateway.break();
  reconnect(page);
  assert.equal((await page.answer('receipt', {})).after, 0);
  await page.answer('messages', { messages: [{ index: 4, user: 'ana', message: 'oi', timestamp: new Date(page.clock.now - DAY).toISOString() }] });
  assert.deepEqual([page.open('publish'), outboxOf(page)], [[], ['lookalike']]);
});

test('nothing is sent while the chat is lost or the socket is suspected', async () => {
  const page = await Session.open();
  page.gateway.tell({ event: 'lost' });
  page.client.delete(ID, ENTRY);
  page.gateway.tell({ event: 'connected' });
  assert.deepEqual(page.open('delete'), []);
  page.gateway.tell({ event: 'caught_up', index: 100 });
  await page.answer('delete', stored(101));
  const { socket } = page.gateway;
  socket.send = (text) => socket.sent.push(JSON.parse(text));
  page.client.connection.check();
  await page.wait(2100);
  page.client.say(ID, 'oi');
  assert.equal(page.client.connection.outbox.writes[0].sent, undefined);
  socket.onmessage({ data: '{"event":"ping"}' });
  assert.equal(socket.sent.at(-1).message, 'oi');
});

test('the action of a tab that has missed a restore hits no other message', async () => {
  const shelf = new Shelf();
  (await offline(shelf)).client.delete(ID, ENTRY);
  const page = await Session.open(shelf);
  await page.answer('lookup', { messages: [{ index: 7, link: '9-9' }] });
  const [{ request, failure }] = page.client.connection.outbox.writes;
  assert.deepEqual([page.open('delete'), request.target, failure.reason], [[], undefined, 'target_restored']);
});

test('full storage does not keep a withdrawn message for the next visit', async () => {
  const shelf = new Shelf();
  const { client } = await Session.open(shelf);
  client.say(ID, 'oi');
  shelf.setItem = () => assert.fail('full');
  client.actions.withdraw(client.connection.outbox.writes[0]);
  assert.deepEqual(Array.from({ length: shelf.length }, (_, n) => shelf.key(n)).filter((key) => key.includes('outbox')), []);
});

test('a corrected message that has not arrived is published only with its new text', async () => {
  const { page, request } = await reopenAfter((client) => {
    client.say(ID, 'senha');
    client.actions.correct(client.connection.outbox.writes[0], 'oi');
  });
  await page.answer('receipt', {});
  assert.equal((await page.answer('withdraw', stored(101))).request_id, request.request_id);
  await page.wait(0);
  await page.answer('receipt', { spent: true });
  assert.deepEqual(page.open('publish').map(({ message, request_id }) => [message, request_id === request.request_id]), [['oi', false]]);
});

test('later actions do not bring back the effect of a withdrawn one', async () => {
  const page = await Session.open();
  const { client } = page;
  const { outbox } = client.connection;
  client.edit(ID, ENTRY, 'segredo');
  client.edit(ID, { ...ENTRY, text: 'segredo' }, 'olá');
  client.actions.withdraw(outbox.writes[0]);
  assert.equal(outbox.writes[1].undo.message, 'oi');
  const other = await Session.open();
  other.client.pin(ID, ENTRY);
  other.client.pin(ID, { ...ENTRY, pinned: true });
  other.client.actions.withdraw(other.client.connection.outbox.writes[0]);
  other.client.pin(ID, ENTRY);
  assert.deepEqual(outboxOf(other), ['withdraw', 'pin']);
});

test('a message that was shown as too old is settled with its correction if it has arrived, and never sent unasked', async () => {
  for (const [receipt, left] of [[{ found: 101 }, ['edit']], [{}, ['expired']]]) {
    const { page } = await reopenAfter((client) => {
      client.say(ID, 'oi');
      client.actions.correct(client.connection.outbox.writes[0], 'olá');
    });
    page.clock.now += 2 * DAY;
    await page.answer('receipt', refused('denied'));
    await page.answer('receipt', receipt);
    assert.deepEqual([page.open('publish'), outboxOf(page)], [[], left]);
  }
});

test('a withdrawal that is always refused does not hold up the others', async () => {
  const page = await Session.open();
  page.client.say(ID, 'oi');
  page.client.actions.withdraw(page.client.connection.outbox.writes[0]);
  page.client.say(ID, 'depois');
  for (let attempt = 0; attempt < 4; attempt++) {
    await page.answer('receipt', {});
    await page.answer('withdraw', refused('denied'));
    await page.wait(1500);
  }
  assert.deepEqual([outboxOf(page), page.open('publish').at(-1).message], [['unchecked', 'publish'], 'depois']);
});
