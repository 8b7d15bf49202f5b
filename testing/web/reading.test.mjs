import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Store } from '../../crates/web-app/page/logic/store.js';
import { counted, happened, posted } from './events.mjs';
import { Session } from './session.mjs';
import { lookAt, Shelf } from './stand-ins.mjs';

const ID = '#geral';
const range = (first, last) => Array.from({ length: last - first + 1 }, (_, n) => first + n);

/** A page, and a channel with the messages from 1 to `last`. Those after `upto` are unread. */
class Reader {
  upto = 80;
  last = 100;
  mentions = [];
  shelf = new Shelf();

  static async open(options, found) {
    const reader = Object.assign(new Reader(), options);
    reader.page = await Session.open(reader.shelf);
    reader.client = reader.page.client;
    reader.channel = reader.client.store.get(ID);
    reader.client.show(ID, undefined, found, options?.isRevisit);
    await reader.report();
    await reader.serve();
    return reader;
  }

  get visit() {
    return this.client.reading.visits.get(this.channel.feed);
  }

  whole(index) {
    return { index, user: 'bia', message: 'oi', mentions: this.mentions.includes(index) ? ['ana'] : [] };
  }

  counts(keys) {
    const { upto, last, marked } = this;
    const unread = range(upto + 1, last).map((index) => ({ index, mention: this.mentions.includes(index) }));
    const mentions = unread.filter(({ mention }) => mention).length;
    return { channel: 'geral', upto, last, marked, unread: Math.min(1000, unread.length), mentions, newest: unread.slice(-50), ...keys };
  }

  report(keys, index = Math.max(this.last, this.marked ?? 0)) {
    return this.page.report({ index, conversations: [this.counts(keys)], reminders: this.reminders });
  }

  /** Answers the requests for details and messages. */
  async serve() {
    const { page, last } = this;
    while (page.open('about').length) await page.answer('about', { users: ['ana', 'bia'], private: false, group: this.isGroup });
    while (page.open('messages').length) {
      const [{ around = last }] = page.open('messages');
      const [first, end] = [Math.max(1, around - 60), Math.min(last, around + 60)];
      await page.answer('messages', { index: last, messages: range(first, end).map((index) => this.whole(index)), older: first > 1, newer: end < last });
    }
    await page.wait(20);
  }

  async comeBack(isRevisit) {
    this.client.show(null);
    this.client.show(ID, undefined, undefined, isRevisit);
    await this.serve();
  }

  hear(index, keys) {
    this.last = index;
    this.page.gateway.tell(posted({ index, from: 'bia', channel: 'geral', text: 'oi', ...keys }));
  }

  look(first, last, ms = 200, sight = {}) {
    const { feed } = this.channel;
    lookAt(this.client, feed, feed.entries.filter(({ index }) => index >= first && index <= last), sight);
    return this.page.wait(ms);
  }

  /** Answers the markers that were sent, and describes them. */
  async sent(ms = 1100) {
    await this.page.wait(ms);
    const sent = [];
    for (const { service, upto, target, earlier } of [...this.page.open('read'), ...this.page.open('mark_read')]) {
      await this.page.answer(service, { index: 9000 });
      sent.push(`${upto ? 'read' : earlier ? 'earlier' : 'only'} ${upto ?? target}`);
    }
    return sent;
  }
}

test('a conversation opens at the first of thousands of unread messages, and the line stays while they are read', async () => {
  const ana = await Reader.open({ last: 3000 });
  assert.deepEqual([ana.visit.start, ana.visit.line], [{ index: 81 }, 80]);
  await ana.look(75, 90);
  assert.deepEqual(await ana.sent(), ['read 90']);
  await Object.assign(ana, { upto: 90 }).report();
  assert.deepEqual([ana.visit.line, ana.visit.leftUnread], [80, undefined]);
  await ana.comeBack();
  assert.deepEqual([ana.visit.start.index, ana.visit.line], [75, 90]);
});

test('the newest page is asked for beside the counts, shows only after them, and serves unless the unread messages begin earlier', async () => {
  for (const [upto, requests] of [[200, []], [180, []], [80, [81]]]) {
    const page = await Session.open();
    const { feed } = page.client.store.get(ID);
    page.client.show(ID);
    const ana = Object.assign(new Reader(), { page, upto, last: 200 });
    await page.answer('messages', { index: 200, messages: range(141, 200).map((index) => ana.whole(index)), older: true, newer: false });
    assert.deepEqual(feed.entries, []);
    await ana.report();
    await page.wait(20);
    assert.deepEqual([page.open('messages').map(({ around }) => around), feed.entries.length], [requests, requests.length ? 0 : 60], `read up to ${upto}`);
  }
});

test('the list of joined channels keeps the prefetched page, and a later join, which may leave a gap, does not', async () => {
  const listing = [{ event: 'joined', channel: 'outro' }, { event: 'caught_up', index: 200 }];
  for (const [events, requests] of [[listing, 1], [[...listing].reverse(), 2]]) {
    let asked = 0;
    const store = new Store({ user: 'ana', ask: async () => ({ index: 200 + asked++, messages: [] }), recount() {}, left() {}, nameOf: String });
    const { feed } = store.get('#outro');
    feed.prefetch();
    for (const event of events) store.apply(event);
    await feed.open();
    assert.equal(asked, requests);
  }
});

test('a cached feed that has lost its first unread message is fetched again', async () => {
  const ana = await Reader.open({ upto: 100 });
  ana.client.show(null);
  for (const index of range(101, 600)) ana.hear(index);
  await ana.report();
  await ana.comeBack();
  assert.deepEqual([ana.visit.start, ana.visit.line], [{ index: 101 }, 100]);
});

test('what flies past is not read, nor what an unattended page shows', async () => {
  const ana = await Reader.open();
  await ana.look(75, 90, 1000, { isAttended: false });
  for (const first of [80, 85, 90]) await ana.look(first, first + 10, 16);
  assert.deepEqual([await ana.sent(), ana.channel.unread, ana.visit.leftUnread], [[], 20, 'messages']);
  await ana.look(80, 90);
  assert.deepEqual(await ana.sent(), ['read 100']);
});

test('scrolling slowly reads without ever stopping', async () => {
  const ana = await Reader.open();
  for (const first of range(70, 90)) await ana.look(first, first + 10, 60);
  assert.ok(ana.channel.read >= 90);
});

test('a jump to the end skips plain messages, and stops before a call', async () => {
  for (const [options, sent, left] of [
    [{ last: 3000 }, ['read 3000'], undefined],
    [{ mentions: [85, 100] }, ['read 84', 'only 100'], 'mentions'],
    [{ last: 3000, mentions: [500] }, ['read 141'], 'mentions'],
    [{ isGroup: true }, ['only 99', 'only 100'], 'messages'],
  ]) {
    const ana = await Reader.open(options);
    ana.visit.skipToEnd();
    await ana.serve();
    await ana.look(ana.last - 1, ana.last);
    assert.deepEqual([await ana.sent(), ana.visit.leftUnread], [sent, left]);
  }
});

test('a link reads only the calls and reminders that it shows', async () => {
  const ana = await Reader.open({ mentions: [82, 95], reminders: [7, 96] }, 95);
  await ana.look(90, 100);
  assert.deepEqual([(await ana.sent()).sort(), ana.client.waiting()], [['only 95', 'only 96'], 2]);
});

test('the marker stays before an edit that adds a mention, also before the counts show it', async () => {
  const ana = await Reader.open({ upto: 100, mentions: [50] });
  ana.page.gateway.tell(happened(101, 'edit', { target: 50, mentions: ['ana'], changed: [ana.whole(50)] }));
  ana.hear(102);
  await ana.look(95, 102);
  ana.client.reading.lookAway();
  await ana.report({ unread: 2, mentions: 1, newest: [{ index: 50, mention: true }, { index: 102 }], late: [{ index: 50, at: 101 }] });
  assert.deepEqual([await ana.sent(), ana.visit.leftUnread], [[], 'mentions']);
  await ana.look(45, 55);
  assert.deepEqual([await ana.sent(), ana.channel.unread], [['read 102', 'only 50'], 0]);
});

test('a mark holds while the user stays, whatever arrives, and is read when they come back', async () => {
  const ana = await Reader.open();
  await ana.look(80, 100);
  await ana.sent();
  const otherTab = ana.client.store.save();
  ana.hear(102);
  await ana.look(90, 102);
  await Object.assign(ana, { upto: 94, marked: 101 }).report();
  ana.page.gateway.tell({ event: 'read', channel: 'geral', upto: 100 });
  ana.client.merge({ conversations: otherTab });
  await ana.look(90, 102);
  assert.deepEqual([await ana.sent(10_000), ana.channel.read, ana.visit.line, ana.visit.leftUnread], [[], 94, 94, 'held']);
  await ana.comeBack();
  await ana.look(90, 97);
  assert.deepEqual(await ana.sent(), ['earlier 97']);
});

test('neither a new connection nor saved state repeats a marker from before a mark', async () => {
  const ana = await Reader.open({ marked: 101 });
  await ana.look(80, 100);
  assert.equal(ana.page.open('mark_read').length, 1);
  ana.client.save();
  ana.page.gateway.break();
  await ana.page.wait(1000);
  ana.page.gateway.socket.onopen();
  assert.deepEqual(await ana.sent(10_000), []);
  assert.deepEqual(await (await Reader.open({ shelf: ana.shelf, marked: 101 })).sent(), ['earlier 100']);
  const later = await Reader.open({ shelf: ana.shelf, marked: 105 });
  assert.deepEqual([await later.sent(), later.channel.unread], [[], 20]);
});

test('another tab that has no counts yet marks nothing as read', async () => {
  const ana = await Reader.open();
  ana.client.merge({ conversations: { [ID]: { read: 100, unread: 0 } } });
  assert.deepEqual([await ana.sent(), ana.channel.unread], [[], 20]);
});

test('markers are sent at most once a second, again if the account has lost them, and at once when the user leaves', async () => {
  const ana = await Reader.open({ mentions: [81, 100] });
  for (const last of [85, 86, 87]) await ana.look(80, last);
  assert.deepEqual([await ana.sent(0), await ana.sent()], [['read 85'], ['read 87']]);
  ana.page.gateway.tell(counted(100, ana.counts()));
  assert.deepEqual([ana.channel.unread, ana.channel.mentions, await ana.sent(6000)], [13, 1, ['read 87']]);
  ana.hear(101);
  await ana.look(88, 101, 0);
  ana.client.reading.lookAway();
  assert.deepEqual(await ana.sent(0), ['read 101']);
});

test('a place in old messages is kept; after news, only for Back and a reload', async () => {
  const ana = await Reader.open({ upto: 100 });
  await ana.look(50, 60);
  await ana.comeBack();
  assert.equal(ana.visit.start.index, 50);
  ana.client.save();
  ana.hear(101);
  await ana.comeBack();
  assert.equal(ana.visit.start.index, 101);
  assert.equal((await Reader.open({ shelf: ana.shelf, upto: 100, last: 101, isRevisit: true })).visit.start.index, 50);
});
