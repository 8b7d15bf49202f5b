/** When an open page notifies, and when it closes notifications. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Notifier } from '../../crates/gateway/page/logic/notifier.js';
import { secondsUntilMorning } from '../../crates/gateway/page/logic/preferences.js';
import { counted, posted } from './events.mjs';
import { Session } from './session.mjs';

const NO_PREFERENCES = { conversations: [], paused: false };

/** A page of `ana`, and the notifications that it shows. */
class Page {
  shown = [];
  #index = 100;

  static async open(preferences) {
    const page = new Page();
    const session = (page.session = await Session.open());
    page.preferences = session.client.preferences;
    const notifier = new Notifier(session.client, {
      show: (title, body, subject) => page.shown.push({ title, body, ...subject }),
      close: async (isObsolete) => (page.shown = page.shown.filter((subject) => !isObsolete(subject))),
    });
    session.client.addEventListener('news', ({ detail }) => notifier.add(detail));
    session.client.addEventListener('heard', ({ detail }) => notifier.hear(detail));
    session.client.addEventListener('change', () => notifier.update());
    await page.answer('people', { people: [{ user: 'ana' }, { user: 'bia', display_name: 'Bia Lima' }] });
    await page.count();
    await page.answer('preferences', { ...NO_PREFERENCES, ...preferences });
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
  page.session.client.store.markRead('@BIA');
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
  await page.answer('preferences', { ...NO_PREFERENCES, paused: true, paused_until: new Date(Date.now() + 15_000).toISOString() });
  page.hear('during', { to: 'ana' });
  assert.ok(page.preferences.isPaused);
  await page.session.wait(15_000);
  page.hear('after', { to: 'ana' });
  assert.deepEqual(page.bodies, ['after']);
});

test('tomorrow morning is at eight, and after midnight it is the same day', () => {
  const hours = (hour) => secondsUntilMorning(new Date(2026, 0, 31, hour)) / 3600;
  assert.deepEqual([22, 2, 7].map(hours), [10, 6, 25]);
});
