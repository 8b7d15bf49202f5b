/** When an open page notifies, and when it closes notifications. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Notifier } from '../../crates/web-app/page/logic/notifier.js';
import { secondsUntilMorning } from '../../crates/web-app/page/logic/preferences.js';
import { counted, posted } from './events.mjs';
import { Session } from './session.mjs';

const NO_PREFERENCES = { conversations: [], paused: false };

/** A page of `ana`, and the notifications that it shows. */
class Page {
  shown = [];
  silenced = [];
  #index = 100;

  static async open(preferences) {
    const page = new Page();
    const session = (page.session = await Session.open());
    page.preferences = session.client.preferences;
    const notifier = new Notifier(session.client, {
      show: (title, body, subject) => page.shown.push({ title, body, ...subject }),
      close: async (isObsolete) => (page.shown = page.shown.filter((subject) => !isObsolete(subject))),
      silence: (key) => page.silenced.push(parseInt(key)),
      forwarded: 'Encaminhada',
    });
    session.client.addEventListener('news', ({ detail }) => notifier.add(detail));
    session.client.addEventListener('heard', ({ detail }) => notifier.hear(detail));
    session.client.addEventListener('change', () => notifier.update());
    await page.answer('people', { people: [{ user: 'ana' }, { user: 'bia', display_name: 'Bia Lima' }] });
    await page.count();
    await page.answer('full_preferences', { ...NO_PREFERENCES, ...preferences });
    return page;
  }

  get bodies() {
    return this.shown.map(({ body }) => body);
  }

  /** Answers all requests for a service, also those that wait for their turn. */
  async answer(service, keys) {
    for (let round = 0; round < 3; round++) {
      while (this.session.open(service).length) await this.session.answer(service, keys);
      await this.session.wait(1000);
    }
  }

  /** The gateway reports the counts of the channel. */
  count(keys) {
    return this.tell(counted(this.#index, { upto: 100, last: 100, ...keys }));
  }

  /** The gateway reports all counts, as of a new index. */
  report(keys, reminders) {
    return this.tell({ ...counted(++this.#index, { upto: 100, last: 100, ...keys }), event: 'unread', index: this.#index, reminders });
  }

  /** Answers `activity` with a call by the entry `at`, of an old message that mentions `ana`. */
  list(call, at) {
    return this.answer('activity', { messages: [{ index: 50, link: 'a-b', channel: 'geral', user: 'bia', message: call, mentions: ['ana'], call, at }] });
  }

  /** A message of `bia` arrives: in the channel, unless it has `to`. */
  hear(text, keys) {
    this.session.gateway.tell(posted({ index: ++this.#index, from: 'bia', text, ...(!keys?.to && { channel: 'geral' }), ...keys }));
    return this.#index;
  }

  async tell(event) {
    this.session.gateway.tell(event);
    for (let round = 0; round < 2; round++) await this.session.wait(1000);
  }

  hearAllKinds() {
    this.hear('plain');
    this.hear('mention', { mentions: ['ana'] });
    this.hear('other', { mentions: ['caio'] });
    this.hear('all', { mentions_all: true });
    this.hear('private', { to: 'ana' });
    this.hear('own', { from: 'ana', mentions_all: true });
    return this.bodies;
  }
}

test('levels and the pause decide what notifies', async () => {
  const level = (level) => ({ conversations: [{ channel: 'Geral', level }, { with: 'bia', level }] });
  for (const [preferences, expected] of [
    [{}, ['mention', 'all', 'private']],
    [level('all'), ['plain', 'mention', 'other', 'all', 'private']],
    [level('mentions'), ['mention', 'all']],
    [level('none'), []],
    [{ ...level('all'), paused: true }, []],
  ]) assert.deepEqual((await Page.open(preferences)).hearAllKinds(), expected);
});

test('the notification of a forward has a word in place of its address', async () => {
  const page = await Page.open();
  page.hear('veja\n\n↪ https://chat.example/#/m/a-1', { to: 'ana', tree: undefined });
  assert.deepEqual(page.bodies, ['veja\n↪ Encaminhada']);
});

test('a notification has the display name and short, plain text', async () => {
  const page = await Page.open();
  const paragraph = [{ type: 'mention', user: 'ana', text: '@ana' }, ', ', { type: 'strong', children: ['ve'] }, 'ja', { type: 'break' }, 'isto'];
  const tree = [{ type: 'paragraph', children: paragraph }, { type: 'block', text: 'a < b\n' }];
  const index = page.hear('source', { mentions: ['ana'], tree });
  page.hear('😀'.repeat(1001), { to: 'ana' });
  assert.deepEqual(page.shown, [
    { title: 'Bia Lima · #geral', body: '@ana, veja\nisto\na < b', route: '#/c/geral', index, user: 'ana' },
    { title: 'Bia Lima', body: `${'😀'.repeat(999)}…`, route: '#/p/bia', index: index + 1, user: 'ana' },
  ]);
});

test('a reply notifies only in a thread that the user follows', async () => {
  const page = await Page.open();
  page.hear('foreign', { reply_to: 50 });
  const index = page.hear('followed', { reply_to: 60 });
  await page.count({ threads: [{ thread: 60, unread: 1, mentions: 0 }], newest: [{ index, thread: 60 }] });
  page.hear('foreign again', { reply_to: 50 });
  assert.deepEqual(page.shown.map(({ body, route }) => [body, route]), [['followed', '#/c/geral/t/60']]);
  await page.tell({ event: 'read', channel: 'geral', thread: 60, upto: index });
  assert.deepEqual(page.shown, []);
});

test('of missed messages, only the newest notifies, and none that was read elsewhere', async () => {
  for (const [isRead, expected] of [[false, ['second']], [true, []]]) {
    const page = await Page.open();
    const last = ['first', 'second'].map((text) => page.hear(text, { mentions: ['ana'], missed: true }))[1];
    assert.deepEqual(page.shown, []);
    await page.tell({ event: 'caught_up', index: last });
    await page.count(isRead ? { last, upto: last } : { last, unread: 2, mentions: 2 });
    assert.deepEqual(page.bodies, expected);
  }
});

test('a notification closes when its message is read or deleted, or is for another user', async () => {
  const page = await Page.open();
  const [mention, , deleted] = [page.hear('mention', { mentions: ['ana'] }), page.hear('here', { to: 'ana' }), page.hear('deleted', { from: 'caio', to: 'ana' })];
  page.shown.push({ body: 'pushed', route: '#/c/geral', index: 500, user: 'ana' }, { body: 'foreign', route: '#/p/eva', index: 500, user: 'rui' });
  await page.tell({ event: 'read', channel: 'geral', upto: mention });
  assert.deepEqual(page.bodies, ['here', 'deleted', 'pushed']);
  await page.tell({ event: 'read', with: 'BIA', upto: deleted - 1 });
  await page.tell({ event: 'happened', service: 'delete', index: deleted + 1, target: deleted, from: 'caio', dst: 'ana' });
  assert.deepEqual(page.bodies, ['pushed']);
  await page.tell({ event: 'left', channel: 'geral' });
  assert.deepEqual(page.bodies, []);
});

test('a push that arrives just after its message was read is closed too', async () => {
  const page = await Page.open();
  const index = page.hear('mention', { mentions: ['ana'] });
  await page.tell({ event: 'read', channel: 'geral', upto: index });
  page.shown.push({ route: '#/c/geral', index, user: 'ana' });
  await page.session.wait(20_000);
  assert.deepEqual(page.shown, []);
});

test('a pause from another device applies here, and ends by itself', async () => {
  const page = await Page.open();
  await page.tell({ event: 'preferences_changed' });
  await page.answer('full_preferences', { ...NO_PREFERENCES, paused: true, paused_until: new Date(Date.now() + 15_000).toISOString() });
  page.hear('during', { to: 'ana' });
  assert.ok(page.preferences.isPaused);
  await page.session.wait(15_000);
  page.hear('after', { to: 'ana' });
  assert.deepEqual(page.bodies, ['after']);
});

test('a reminder notifies once, and closes when it is read, whatever the marker says', async () => {
  const page = await Page.open();
  await page.report();
  for (const upto of [100, 103]) {
    await page.report({ upto }, [50]);
    await page.list('reminder', 102);
    assert.deepEqual(page.shown, [{ title: '⏰ Bia Lima · #geral', body: 'reminder', route: '#/m/a-b', index: 102, user: 'ana', reminder: 50 }]);
  }
  page.shown.push({ body: 'ahead of the counts', route: '#/m/c-d', index: 500, user: 'ana', reminder: 60 });
  await page.report();
  assert.deepEqual(page.bodies, ['ahead of the counts']);
});

test('a mention that an edit adds notifies once, and closes when it is read', async () => {
  const page = await Page.open();
  await page.report();
  const late = { unread: 1, mentions: 1, newest: [{ index: 50, mention: true }], late: [{ index: 50, at: 102 }] };
  for (const how of ['count', 'count', 'report', 'report']) {
    await page[how](late);
    await page.list('mention', 102);
    assert.deepEqual(page.shown, [{ title: 'Bia Lima · #geral', body: 'mention', route: '#/m/a-b', index: 102, user: 'ana', late: 50 }]);
  }
  await page.count();
  assert.deepEqual(page.shown, []);
});

test('a reminder that was due before the page opened does not notify again, and its push stays', async () => {
  const page = await Page.open();
  page.shown.push({ body: 'pushed', route: '#/m/a-b', index: 90, user: 'ana', reminder: 50 });
  await page.report({}, [50]);
  await page.list('reminder', 90);
  assert.deepEqual(page.bodies, ['pushed']);
});

test('muting and working hours silence a late mention, and only a pause silences a reminder', async () => {
  for (const [preferences, expected] of [
    [{}, ['mention', 'reminder']],
    [{ conversations: [{ channel: 'geral', level: 'none' }] }, ['reminder']],
    [{ off_hours: true }, ['reminder']],
    [{ paused: true }, []],
  ]) {
    const [page, late] = [await Page.open(preferences), [{ index: 50, at: 102 }]];
    await page.report();
    await page.report({ late });
    await page.list('mention', 102);
    await page.report({ late }, [50]);
    await page.list('reminder', 103);
    assert.deepEqual(page.bodies, expected);
  }
});

test('at the level for everything, a reply notifies only if it is counted, in its thread or in the channel', async () => {
  const page = await Page.open({ conversations: [{ channel: 'geral', level: 'all' }] });
  page.hear('unfollowed', { reply_to: 50 });
  assert.deepEqual(page.bodies, []);
  const index = page.hear('also here', { reply_to: 60, also_to_channel: true });
  await page.count({ last: index, unread: 1, newest: [{ index }] });
  assert.deepEqual(page.bodies, ['also here']);
});

test('a notification closes when its message alone is read, but not when newer ones push it out of the list', async () => {
  const page = await Page.open();
  const [first, , last] = [page.hear('plain'), page.hear('mention', { mentions: ['ana'] }), page.hear('plain')];
  await page.count({ last, unread: 3, mentions: 1, newest: [{ index: last }] });
  assert.deepEqual(page.bodies, ['mention']);
  await page.count({ last, unread: 2, newest: [{ index: first }, { index: last }] });
  assert.deepEqual(page.bodies, []);
});

test('tomorrow morning is at eight, and after midnight it is the same day', () => {
  const hours = (hour) => secondsUntilMorning(new Date(2026, 0, 31, hour)) / 3600;
  assert.deepEqual([22, 2, 7].map(hours), [10, 6, 25]);
});

test('only what arrives where the user is reading silences the other tabs', async () => {
  const page = await Page.open();
  const { client } = page.session;
  client.show('#geral', { thread: 60 });
  page.hear('below what is on the screen');
  client.store.attentive = true;
  const watched = [page.hear('in the channel'), page.hear('in the open thread', { reply_to: 60 })];
  page.hear('in another thread', { reply_to: 70 });
  page.hear('private', { to: 'ana' });
  assert.deepEqual(page.silenced, watched);
});

test('a conversation that notifies at any hour passes a pause and the working hours, at its own level', async () => {
  for (const silence of [{ paused: true }, { off_hours: true }]) {
    assert.deepEqual((await Page.open({ ...silence, any_hour: [{ channel: 'Geral' }] })).hearAllKinds(), ['mention', 'all']);
    assert.deepEqual((await Page.open({ ...silence, any_hour: [{ with: 'bia' }] })).hearAllKinds(), ['private']);
  }
});

test('a message of which its author notifies anyway passes a pause with the subject of its push, and stays until it is read', async () => {
  const page = await Page.open({ paused: true });
  const target = page.hear('fogo', { mentions: ['ana'] });
  const unread = { last: target, unread: 1, mentions: 1, newest: [{ index: target, mention: true }] };
  await page.tell({ event: 'notified_anyway', user: 'bia', channel: 'geral', target, at: target + 1 });
  await page.answer('lookup', { messages: [{ index: target, link: 'a-b', user: 'bia', message: 'fogo' }] });
  await page.report(unread);
  assert.deepEqual(page.shown, [{ title: '❗ Bia Lima · #geral', body: 'fogo', route: '#/m/a-b', index: target + 1, user: 'ana', late: target }]);
  page.shown.push({ body: 'a push whose signal was lost', route: '#/m/a-b', index: target + 2, user: 'ana', late: target });
  await page.report(unread);
  assert.equal(page.shown.length, 2);
  await page.report({ upto: target, last: target });
  assert.deepEqual(page.shown, []);
});

test('the history of an alert does not notify, not even in a thread that has unread replies', async () => {
  const page = await Page.open({ conversations: [{ channel: 'geral', level: 'all' }] });
  page.hear('resolved', { reply_to: 60, bot: true, quiet: true, also_to_channel: true });
  page.hear('worse', { reply_to: 60, bot: true, mentions: ['ana'] });
  assert.deepEqual(page.bodies, ['worse']);
});

test('a repeating reminder notifies again while it is still unread', async () => {
  const page = await Page.open();
  await page.report({}, []);
  await page.report({}, [50]);
  await page.answer('saved', { all: [50], messages: [{ index: 50, repeats: { weekdays: [1] } }] });
  await page.list('reminder', 102);
  for (const at of [102, 104]) {
    await page.report({}, [50]);
    await page.list('reminder', at);
  }
  assert.deepEqual(page.shown.map(({ index }) => index), [102, 104]);
});
