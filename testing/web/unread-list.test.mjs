import assert from 'node:assert/strict';
import { test } from 'node:test';
import { UnreadList } from '../../crates/web-app/page/logic/unread-list.js';
import { Session } from './session.mjs';

const range = (first, last) => Array.from({ length: last - first + 1 }, (_, n) => first + n);
const whole = (index) => ({ index, channel: 'geral', user: 'bia', message: 'oi' });

/** The counts of a channel whose messages from `first` to `last` are unread. */
function countsOf(first, last, keys) {
  const newest = range(first, last).slice(-50).map((index) => ({ index }));
  return { channel: 'geral', upto: first - 1, last, unread: last - first + 1, mentions: 0, newest, ...keys };
}

class Reader {
  static async open(...conversations) {
    const reader = new Reader();
    reader.page = await Session.open();
    reader.list = new UnreadList(reader.page.client);
    reader.page.gateway.tell(...conversations.map(({ channel }) => ({ event: 'joined', channel })));
    await reader.report(...conversations);
    return reader;
  }

  async report(...conversations) {
    await this.page.report({ index: Math.max(...conversations.map(({ last, at = last }) => at)), conversations });
    await this.serve();
  }

  /** Updates the list with its rows held, and answers its requests until it has none. */
  async serve() {
    const { page, list } = this;
    for (list.update(true); page.open('lookup').length || page.open('messages').length; list.update(true)) {
      for (const { targets } of page.open('lookup')) await page.answer('lookup', { index: 1, messages: targets.map(whole) });
      for (const { after = 0, limit } of page.open('messages')) {
        await page.answer('messages', { index: 1, messages: range(after + 1, after + limit).map(whole), newer: true });
      }
    }
  }

  get shown() {
    return this.list.entries.map(({ index }) => index);
  }

  get marks() {
    return this.page.client.actions.unanswered.map(({ request: { service, target, earlier } }) => `${service} ${earlier ? 'up to ' : ''}${target}`);
  }
}

test('of hundreds of long conversations, only the first are fetched, and the next when the user gets there', async () => {
  const reader = await Reader.open(...range(1, 300).map((n) => countsOf(n * 1000, n * 1000 + 499, { channel: `sala ${n}`, newest: [] })));
  const before = reader.shown;
  assert.deepEqual([reader.list.groups.length, before], [300, range(1, 8).flatMap((n) => range(n * 1000, n * 1000 + 19))]);
  await reader.list.loadNewer();
  await reader.serve();
  assert.deepEqual([reader.list.items.size, reader.shown.slice(0, before.length)], [16, before]);

  // New counts make all known messages stale, and the next conversation is still fetched first.
  reader.list.mark(reader.list.groups[0]);
  reader.list.update(true);
  await reader.page.answer('messages', { index: 1, messages: [whole(17_000)] });
  reader.list.hear({ event: 'unread' });
  reader.list.update(true);
  assert.equal(reader.page.open('lookup')[0].targets[0], 17_000);
});

test('a mark does not pass what another device has marked as unread meanwhile', async () => {
  const reader = await Reader.open(countsOf(11, 12));
  await reader.report(countsOf(9, 12, { marked: 13, at: 13 }));
  assert.deepEqual([reader.shown, reader.list.arrivals], [[11, 12], 2]);
  await reader.list.markWhole(reader.list.groups);
  assert.deepEqual(reader.marks, ['mark_read 11', 'mark_read 12']);
});

test('a mention that an edit has added to an old message is listed and marked', async () => {
  const reader = await Reader.open(countsOf(11, 12, { unread: 3, mentions: 1, late: [{ index: 4, at: 13 }], at: 13 }));
  assert.deepEqual(reader.shown, [4, 11, 12]);
  reader.list.mark(reader.list.groups[0]);
  assert.deepEqual(reader.marks, ['mark_read 4', 'mark_read up to 12']);
});

test('marking all spares the arrivals, and undoing it finds the first message that the counts do not name', async () => {
  const reader = await Reader.open(countsOf(11, 200, { mentions: 2 }));
  const { list } = reader;
  await reader.report(countsOf(11, 203, { mentions: 2 }));
  // A keyword that is newer than the shown messages does not explain the counted mentions.
  reader.page.client.preferences.keywords.foundIn = () => ['oi'];
  assert.deepEqual([list.arrivals, list.hiddenCalls(list.groups)], [3, 2]);
  await list.markWhole(list.groups);
  list.undo();
  await reader.serve();
  assert.deepEqual(reader.marks, ['mark_read up to 200', 'mark_unread 11']);
});

test('muting leaves only the mentions, however old they are', async () => {
  const reader = await Reader.open(countsOf(11, 200, { mentions: 1 }));
  reader.page.client.isMuted = () => true;
  await reader.serve();
  await reader.page.answer('activity', { messages: [{ ...whole(40), call: 'mention' }] });
  await reader.serve();
  assert.deepEqual(reader.shown, [40]);
  await reader.list.markWhole(reader.list.groups);
  assert.deepEqual(reader.marks, ['mark_read 40']);
});
