/** The device's copy of recent conversations. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { Client } from '../../crates/web-app/page/logic/client.js';
import { MOST_RECENT } from '../../crates/web-app/page/logic/offline/recent.js';
import { LIFETIME, MOST_CHARACTERS, readRows } from '../../crates/web-app/page/logic/offline/rows.js';
import { ActivityList, PagedList } from '../../crates/web-app/page/logic/paged-list.js';
import { ThreadList } from '../../crates/web-app/page/logic/thread-list.js';
import { happened, posted } from './events.mjs';
import { Clock, Gateway, lookAt, Shelf } from './stand-ins.mjs';

const TIME = '2026-01-01T12:00:00Z';
const said = (index, message, user = 'bia') => ({ index, user, message, link: `link-${index}`, timestamp: TIME, reactions: {}, replies: 0 });

class Table {
  rows = new Map();
  isFull = false;
  keys = async () => [...this.rows.keys()];
  delete = async (key) => this.rows.delete(key);
  clear = async () => this.rows.clear();
  set = async (key, row) => !this.isFull && !!this.rows.set(key, structuredClone(row));
  texts = (id) => this.rows.get(id)?.entries.map(({ text }) => text);
}

/** A browser that outlasts its pages, and a chat that answers their reads. */
class Device {
  clock = new Clock();
  shelf = new Shelf();
  table = new Table();
  session = { user: 'ana', admin: false, registration: 'open' };
  channels = { geral: [said(10, 'um'), said(11, 'dois')], obras: [said(12, 'três')] };
  people = ['ana', 'bia'];
  /** What is unread, by channel. */
  counts = {};
  /** The indexes that `activity` and `saved` list. */
  lists = { activity: [], saved: [] };
  areCopiesOff = false;
  /** The services that the chat is too busy for. */
  busy = [];
  retentionDays = 0;
  index = 100;
  /** The conversations that were read. */
  reads = [];

  /** Loads the page, which has no connection yet. */
  open() {
    this.client?.save();
    this.client?.end();
    this.gateway = new Gateway();
    const device = { table: this.table, session: () => this.session, rows: readRows(structuredClone(this.table.rows), 'ana') };
    this.client = new Client({ user: 'ana', admin: false, connect: this.gateway.connect, shelf: this.shelf, device });
    this.client.connection.start();
    return this.client;
  }

  /** Lets the page connect. It gets no answers until `run`. @param {...object} missed */
  connect(...missed) {
    const channels = Object.keys(this.channels);
    this.answered = 0;
    this.gateway.socket.onopen();
    this.gateway.tell({ event: 'login', user: 'ana' }, ...channels.map((channel) => ({ event: 'joined', channel })), ...missed);
    this.gateway.tell({ event: 'caught_up', index: this.index });
    this.count();
  }

  /** Loads the page, which finds no network. */
  openOffline() {
    const client = this.open();
    this.gateway.break();
    client.connection.explain('offline');
    return client;
  }

  async reconnect() {
    this.client.connection.start();
    this.connect();
    await this.run();
  }

  count() {
    const conversations = Object.entries(this.channels)
      .map(([channel, all]) => ({ channel, unread: 0, mentions: 0, upto: 0, last: all.at(-1)?.index ?? 0, ...this.counts[channel] }));
    this.gateway.tell({ event: 'unread', index: this.index, conversations });
  }

  /** Answers all requests for some seconds. */
  async run(seconds = 4) {
    for (let step = 0; step < seconds * 10; step++) {
      const requests = this.gateway.requests.slice(this.answered);
      this.answered += requests.length;
      for (const request of requests) this.gateway.tell({ event: request.service, request_id: request.request_id, ...this.#answer(request) });
      await settle();
      this.clock.tick(100);
    }
  }

  #answer({ service, channel, around, limit, thread, users = [], targets = this.lists[service] }) {
    const { index } = this;
    if (service === 'messages' && limit > 1) this.reads.push(channel);
    if (this.busy.includes(service)) return { event: 'answer', outcome: 'failed', reason: 'rate_limited' };
    if (service === 'retention_policy') return { days: this.retentionDays };
    if (service === 'features') return { cluster_version: 5, supported_version: 5, services: [] };
    if (service === 'changed_lists') return { cluster_version: 5, supported_version: 5, lists: {} };
    if (service === 'team') return { name: 'Acme', device_copies_off: this.areCopiesOff };
    if (service === 'people') return { index, people: this.people.slice(0, 500).map((user) => ({ user })), next: this.people[500] && 7 };
    if (service === 'find_people') return { index, people: users.map((user) => ({ user })), missing: [], accounts: this.people.length };
    if (service === 'about') return { users: this.people, private: true };
    const everything = Object.entries(this.channels).flatMap(([name, all]) => all.map((message) => ({ ...message, channel: name })));
    if (targets) return { index, all: targets, messages: everything.filter((message) => targets.includes(message.index)) };
    if (service !== 'messages') return { event: 'answer', outcome: 'failed' };
    if (!this.channels[channel]) return { event: 'answer', outcome: 'refused', reason: 'no_such_channel' };
    const all = this.channels[channel].filter(({ reply_to }) => reply_to === thread);
    const messages = around ? all.filter((message) => message.index < around + 3) : all.slice(-limit);
    return { index, messages, older: messages[0] !== all[0], newer: messages.at(-1) !== all.at(-1), may: { here: ['post'] } };
  }

  async visit() {
    const client = this.open();
    this.connect();
    await this.run();
    return client;
  }
}

const shown = (client) => client.store.get(client.store.shown).feed.entries.map(({ text }) => text);

test('the page opens from the copy, says so, reads nothing that it lacks, and then shows the chat\'s own page', async () => {
  const device = new Device();
  await device.visit();
  device.channels.geral.push(said(101, 'novo'));
  device.index = 101;
  const client = device.open();
  client.show('#geral');
  const geral = client.store.get('#geral');
  assert.deepEqual(shown(client), ['um', 'dois']);
  assert.equal(client.team.name, 'Acme');
  assert.ok(client.may(geral, 'post'));
  assert.ok(client.copy.isShown);
  assert.equal(client.copy.findLink('link-12').id, '#obras');

  device.connect(posted({ index: 102, channel: 'geral', from: 'bia', text: 'depois de uma lacuna', timestamp: TIME }));
  lookAt(client, geral.feed, geral.feed.entries);
  device.clock.tick(2000);
  assert.deepEqual(shown(client), ['um', 'dois']);
  assert.equal(geral.reached, 0);
  await device.run();
  assert.deepEqual(shown(client), ['um', 'dois', 'novo', 'depois de uma lacuna']);
  assert.ok(!client.copy.isShown);
  assert.deepEqual(device.table.texts('#geral'), shown(client));
});

test('somebody who reads earlier messages of the copy keeps their place when the chat answers', async () => {
  const device = new Device();
  await device.visit();
  const client = device.open();
  client.show('#geral');
  const { feed } = client.store.get('#geral');
  lookAt(client, feed, feed.entries.slice(0, 1));
  device.connect();
  await device.run();
  assert.deepEqual(client.reading.visits.get(feed).start, { index: 10, offset: 30 });
});

test('a place that the copy lacks outlasts a slow answer, unless the user reads on in the copy', async () => {
  for (const [top, expected] of [[0, 3], [1, 11]]) {
    const device = new Device();
    device.channels.geral.push(said(13, 'quatro'));
    await device.visit();
    device.channels.geral.unshift(said(3, 'antigo'));
    const client = device.open();
    const geral = client.store.get('#geral');
    geral.place = { index: 3, offset: 30, time: Date.now() };
    client.show('#geral', undefined, undefined, true);
    await device.run(3);
    lookAt(client, geral.feed, geral.feed.entries.slice(top, top + 1));
    device.connect();
    await device.run();
    assert.equal(client.reading.visits.get(geral.feed).start.index, expected);
  }
});

test('events keep the copy current without reads, and a deletion does not wait for its turn', async () => {
  const device = new Device();
  await device.visit();
  device.reads = [];
  device.gateway.tell(posted({ index: 101, channel: 'obras', from: 'bia', text: 'quatro', timestamp: TIME }));
  await device.run(2);
  assert.deepEqual(device.table.texts('#obras'), ['três', 'quatro']);
  device.gateway.tell(happened(102, 'delete', { channel: 'obras', target: 12, removed: [12] }));
  assert.deepEqual(device.table.texts('#obras'), ['quatro']);
  assert.deepEqual(device.reads, []);
});

test('a contact that ends before any answer still erases what was deleted, lost or restored', async () => {
  const missed = (service) => ({ event: 'happened', channel: 'geral', from: 'bia', index: 101, service, target: 10, missed: true });
  const cases = [
    [[missed('react')], ['#geral', '#obras']],
    [[missed('delete')], ['#obras']],
    [[missed('edit')], ['#obras']],
    [[{ event: 'expired', channel: 'geral', before: TIME }], ['#obras']],
    [[{ ...missed('invite'), target: undefined, user: 'ana' }], ['#obras']],
    [[{ event: 'restored', index: 5 }], []],
  ];
  const left = ({ table }) => [...table.rows.keys()].filter((key) => key !== 'chat').sort();
  for (const [events, expected] of cases) {
    const device = new Device();
    await device.visit();
    device.open();
    device.connect(...events);
    assert.deepEqual(left(device), expected, JSON.stringify(events));
  }
  const device = new Device();
  await device.visit();
  delete device.channels.obras;
  device.open();
  device.connect();
  assert.deepEqual(left(device), ['#geral']);
});

test('what has gone without a record is erased at the next visit, and after a long gap', async () => {
  const device = new Device();
  await device.visit();
  device.channels.geral.shift();
  await device.visit();
  assert.deepEqual(device.table.texts('#geral'), ['dois']);

  device.channels.geral.shift();
  device.gateway.break();
  device.clock.now += 120_000;
  device.client.connection.start();
  device.connect();
  await device.run();
  assert.deepEqual(device.table.texts('#geral'), []);
});

test('the name of a deleted account leaves the copy', async () => {
  const device = new Device();
  await device.visit();
  device.people = ['ana'];
  for (const message of Object.values(device.channels).flat()) message.user = '(conta apagada)';
  device.gateway.tell({ event: 'person', user: 'bia' });
  await device.run();
  assert.doesNotMatch(JSON.stringify([...device.table.rows]), /"bia"/);
  assert.deepEqual(device.table.texts('#obras'), ['três']);
});

test('the newest messages are kept while the user reads much earlier ones', async () => {
  const device = new Device();
  device.channels.geral.push(said(90, 'último'));
  const client = device.open();
  client.show('#geral', undefined, 10);
  device.connect();
  await device.run();
  assert.deepEqual(shown(client), ['um', 'dois']);
  assert.deepEqual(device.table.texts('#geral'), ['um', 'dois', 'último']);
});

test('the copy is bounded in conversations, size and age', async () => {
  const device = new Device();
  device.channels = Object.fromEntries(Array.from({ length: 30 }, (_, n) => [`c${n}`, [said(n + 1, 'oi')]]));
  device.channels.c29 = Array.from({ length: 50 }, (_, n) => said(40 + n, 'x'.repeat(8000)));
  const client = await device.visit();
  assert.equal(device.table.rows.size, MOST_RECENT + 1);
  assert.ok(!device.table.rows.has('#c0'));
  const { entries, older } = device.table.rows.get('#c29');
  assert.ok(older && entries.at(-1).index === 89 && JSON.stringify(entries).length < MOST_CHARACTERS + 100);

  client.show('#c0');
  await device.run();
  assert.ok(device.table.rows.has('#c0'));
  assert.equal(device.table.rows.size, MOST_RECENT + 1);
  assert.ok(readRows(device.table.rows, 'ana'));
  device.clock.now += LIFETIME;
  assert.equal(readRows(device.table.rows, 'ana'), undefined);
});

test('a chat whose events lack their messages gets few reads for the copy', async () => {
  const device = new Device();
  await device.visit();
  for (let n = 1; n <= 100; n++) {
    device.index += 1;
    device.gateway.tell({ event: 'message', channel: 'obras', from: 'bia', index: device.index, timestamp: TIME });
    await device.run(1);
  }
  assert.ok(device.reads.length <= 71, `${device.reads.length} reads`);
});

test('a busy chat is left alone, while the copy keeps its age and loses what has expired', async () => {
  const device = new Device();
  device.clock.now = Date.parse(TIME) + 48 * 3600_000;
  await device.visit();
  const { time } = device.table.rows.get('chat');
  device.client.end();
  device.clock.tick(3600_000);
  device.busy = ['messages'];
  device.reads = [];
  const client = await device.visit();
  assert.deepEqual(device.reads.sort(), ['geral', 'obras']);
  assert.equal(client.copy.time, time);
  assert.equal(device.table.rows.get('chat').time, time);
  assert.deepEqual(device.table.texts('#obras'), ['três']);

  device.retentionDays = 1;
  client.retention.refresh();
  await device.run();
  assert.deepEqual([...device.table.rows.keys()], ['chat']);
});

test('the pages of a large team do not all read at once, and keep the people whom they show', async () => {
  const device = new Device();
  device.people.push(...Array.from({ length: 10_000 }, (_, n) => `p${n}`));
  device.open();
  Math.random = () => 0.5;
  device.connect();
  await device.run(25);
  assert.deepEqual(device.reads, []);
  await device.run(10);
  assert.equal(device.reads.length, 2);
  await device.run(65);
  assert.deepEqual(device.open().people.all().map(({ user }) => user), ['ana', 'bia']);
});

test('an erasure that has failed is repeated, and a lost channel leaves no name behind', async () => {
  const device = new Device();
  const client = await device.visit();
  const { delete: erase } = device.table;
  device.table.delete = async () => false;
  delete device.channels.obras;
  device.gateway.tell({ event: 'left', channel: 'obras' });
  await device.run(1);
  device.table.delete = erase;
  device.table.rows.delete('#geral');
  await device.run(65);
  assert.deepEqual([...device.table.rows.keys()].sort(), ['#geral', 'chat']);
  assert.doesNotMatch(JSON.stringify(client.drawer.keys().map((key) => client.drawer.get(key))), /obras/);
});

test('nothing is kept where an administrator forbids it', async () => {
  const device = new Device();
  await device.visit();
  device.areCopiesOff = true;
  device.busy = ['team'];
  device.gateway.tell({ event: 'team_changed' });
  await device.run();
  device.busy = [];
  await device.run(10);
  assert.equal(device.table.rows.size, 0);
  device.areCopiesOff = false;
  await device.visit();
  assert.equal(device.table.rows.size, 3);
});

test('a full device loses the row that it cannot renew, and nothing is written after a logout', async () => {
  const device = new Device();
  await device.visit();
  device.table.isFull = true;
  device.gateway.tell(happened(101, 'delete', { target: 10, removed: [10] }));
  await device.run();
  assert.equal(device.table.texts('#geral'), undefined);

  device.table.isFull = false;
  device.session = undefined;
  device.table.rows.clear();
  device.gateway.tell(posted({ index: 102, channel: 'obras', from: 'bia', text: 'quatro', timestamp: TIME }));
  await device.run();
  assert.equal(device.table.rows.size, 0);
});

test('a damaged copy, or that of another account, is not shown', async () => {
  const device = new Device();
  await device.visit();
  const { rows } = device.table;
  assert.equal(readRows(rows, 'bia'), undefined);
  for (const junk of [null, 7, 'text', [], {}, { entries: [null] }, { entries: [{ index: 1, from: 'bia', timestamp: 'never' }], may: null }]) {
    assert.deepEqual([...readRows(new Map([...rows, ['#geral', junk]]), 'ana').conversations.keys()], ['#obras']);
    assert.equal(readRows(new Map([...rows, ['chat', junk]]), 'ana'), undefined);
  }
});

/** A device whose user has a mention in a thread, and two unread messages in `obras`, of which the second is a mention. */
async function calledDevice() {
  const device = new Device();
  Object.assign(device.channels.geral[0], { replies: 2, last_reply: { index: 21 } });
  device.channels.geral.push({ ...said(20, 'qual?'), reply_to: 10 }, { ...said(21, 'código 4711'), reply_to: 10, mentions: ['ana'] });
  device.channels.obras.push({ ...said(13, 'vem?'), mentions: ['ana'] });
  device.counts = {
    geral: { upto: 11, last: 11, threads: [{ thread: 10, unread: 1, mentions: 1, first: 21 }], newest: [{ index: 21, thread: 10, mention: true }] },
    obras: { unread: 2, mentions: 1, newest: [{ index: 12 }, { index: 13, mention: true }] },
  };
  await device.visit();
  return device;
}

function listed(list) {
  list.update(false);
  return list.entries.map(({ text }) => text);
}

/** Shows a place, and has some of its messages on the screen. */
function view({ client, clock }, id, indexes, { thread, ...sight } = {}) {
  client.show(id, thread && { thread });
  const feed = client.store.panel ?? client.store.get(id).feed;
  lookAt(client, feed, feed.entries.filter(({ index }) => indexes.includes(index)), sight);
  clock.tick(200);
  client.show(null);
}

const marksOf = ({ gateway }) => gateway.requests.filter(({ service }) => ['read', 'mark_read'].includes(service))
  .map(({ service, upto, target }) => `${service} ${upto ?? target}`);

test('without a network, a counted thread opens whole, and the lists show what the device has', async () => {
  const device = await calledDevice();
  device.lists.saved = [11];
  device.client.saved.of(11);
  await device.run();
  const client = device.openOffline();
  assert.equal(client.waiting(), 2);
  client.show('#geral', { thread: 10 });
  assert.deepEqual(client.store.panel.entries.map(({ text }) => text), ['um', 'qual?', 'código 4711']);
  assert.ok(!client.store.panel.isPartial);
  assert.deepEqual(listed(new ActivityList(client)), ['código 4711', 'vem?']);
  assert.deepEqual(listed(new ThreadList(client)), ['um', 'qual?', 'código 4711']);
  assert.deepEqual(listed(new PagedList(client, 'saved')), ['dois']);
});

test('calls are kept in more channels than are recent, and also behind more messages than the counts name', async () => {
  const device = new Device();
  const names = Array.from({ length: 30 }, (_, n) => `c${n}`);
  device.channels = Object.fromEntries(names.map((name, n) => [name, [said(n + 1, name)]]));
  device.counts = Object.fromEntries(names.map((name, n) => [name, { unread: 1, mentions: 1, newest: [{ index: n + 1, mention: true }] }]));
  device.channels.c1.push(...Array.from({ length: 65 }, (_, n) => said(31 + n, 'ruído')));
  device.counts.c1 = { unread: 66, mentions: 1, newest: [{ index: 95 }] };
  device.channels.c1[0].mentions = ['ana'];
  device.lists.activity = [2];
  await device.visit();
  const client = device.openOffline();
  assert.deepEqual(listed(new ActivityList(client)).reverse(), names);
  client.show('#c0');
  assert.deepEqual(shown(client), ['c0']);
  client.show('#c1', undefined, 2);
  assert.equal(shown(client)[0], 'c1');
  const { feed } = client.store.get('#c1');
  lookAt(client, feed, feed.entries.slice(0, 1));
  view(device, '#c1', Array.from({ length: 100 }, (_, n) => n + 3));
  assert.equal(device.openOffline().waiting(), 29);
  await device.reconnect();
  assert.deepEqual(marksOf(device), ['mark_read 2'], 'no marker passes what the device lacks');
});

test('a call that comes with its event costs no read', async () => {
  const device = await calledDevice();
  const asked = device.gateway.requests.length;
  device.index = 101;
  device.gateway.tell(posted({ index: 101, channel: 'obras', from: 'bia', text: 'urgente', timestamp: TIME }));
  device.counts.obras = { unread: 1, mentions: 1, newest: [{ index: 101, mention: true }] };
  device.count();
  await device.run();
  assert.match(JSON.stringify(device.table.rows.get('inbox')), /urgente/);
  assert.deepEqual(device.gateway.requests.slice(asked).filter(({ service }) => ['lookup', 'activity', 'messages'].includes(service)), []);
});

test('a kept reply is erased at the first contact that puts it in doubt', async () => {
  const missed = { event: 'happened', channel: 'geral', from: 'bia', index: 101, target: 21, missed: true };
  const cases = [
    [{ ...missed, service: 'react' }, true],
    [{ ...missed, service: 'delete' }, false],
    [{ ...missed, service: 'edit' }, false],
    [happened(101, 'delete', { target: 21, removed: [21] }), false],
    [{ event: 'expired', channel: 'geral', before: TIME }, false],
    [{ event: 'left', channel: 'geral' }, false],
    [{ event: 'restored', index: 5 }, false],
  ];
  const hasIt = ({ table }) => JSON.stringify([...table.rows]).includes('4711');
  for (const [event, isKept] of cases) {
    const device = await calledDevice();
    device.open();
    device.connect(event);
    assert.equal(hasIt(device), isKept, JSON.stringify(event));
  }
  for (const change of [(device) => delete device.channels.geral, (device) => device.channels.geral.pop(), (device) => (device.areCopiesOff = true)]) {
    const device = await calledDevice();
    change(device);
    await device.visit();
    assert.ok(!hasIt(device), String(change));
  }
});

test('what a present person sees offline is read, also after a reload, and nothing else is', async () => {
  const device = await calledDevice();
  device.openOffline();
  view(device, '#obras', [12, 13], { isAttended: false });
  assert.equal(device.client.waiting(), 2);
  view(device, '#obras', [13]);
  view(device, '#geral', [21], { thread: 10 });
  const client = device.openOffline();
  assert.deepEqual([client.waiting(), client.store.get('#obras').unread], [0, 1]);

  device.index = 101;
  device.counts.geral.threads[0].unread = 2;
  device.counts.geral.newest.push({ index: 101, thread: 10 });
  await device.reconnect();
  assert.deepEqual(marksOf(device), ['read 21', 'mark_read 13']);
  assert.equal(client.waiting(), 1);
});

test('reading offline does not undo a mark that another device has made', async () => {
  const device = await calledDevice();
  const client = device.openOffline();
  view(device, '#obras', [12, 13]);
  assert.equal(client.store.get('#obras').unread, 0);
  device.index = 101;
  device.counts.obras.marked = 101;
  await device.reconnect();
  assert.deepEqual([marksOf(device), client.store.get('#obras').unread], [[], 2]);
});
