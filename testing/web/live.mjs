/**
 * The page's logic against a real chat: after random operations and lost connections, its state equals a fresh fetch.
 *
 * A seed fixes what is drawn, but not the order in which things arrive. So a failure may take several runs to come again.
 */
import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { inviteAdmin } from './chat.mjs';
import { Account } from './live/account.mjs';
import { compare } from './live/compare.mjs';
import { addNamesakes, compareLabels, compareSearches } from './live/names.mjs';
import { Tab } from './live/tab.mjs';
import { Team } from './live/team.mjs';
import { lookAt } from './stand-ins.mjs';

const SEEDS = (process.env.SEEDS ?? '1 2 3 4').split(' ').map(Number);
const ROUNDS = 12;
const PATIENCE = 30_000;

/** Repeats a check until it no longer throws. If it never holds, the test fails with its last error. */
async function eventually(check) {
  for (const deadline = Date.now() + PATIENCE; ; await pause(100)) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}

/** The requests for messages or counts. One for a single message only asks for the user's rights. @param {Tab} tab */
const fetchesOf = ({ sent }) => sent.filter(({ service, limit }) => service === 'unread' || (service === 'messages' && limit !== 1));

/** A team, and what ana does on her page meanwhile. */
class Story {
  /** @param {Team} team @param {Tab} tab */
  constructor(team, tab) {
    Object.assign(this, { team, tab, place: team.main });
  }

  get store() {
    return this.tab.client.store;
  }

  get shown() {
    return this.store.get(this.place.id);
  }

  async check() {
    const { team, tab } = this;
    for (const kind of await eventually(() => compare(tab, team.ana, team.deleted))) team.tally(`compared: ${kind}`);
  }

  /** Opens a conversation, perhaps with a panel or at a link. @param {object} [place] @param {string} [view] */
  navigate(place = this.team.pick([this.team.main, ...this.team.places]), view = this.team.pick(['plain', 'pins', 'thread', 'link'])) {
    const { team } = this;
    const message = team.pick(place.messages.filter(({ index }) => !team.deleted.has(index)));
    const reply = team.message(place, ({ thread }) => thread);
    const [panel, found] = {
      'plain': [],
      'pins': [{ pinned: true }],
      'thread': [reply && { thread: reply.thread }],
      'long thread': [{ thread: team.longThread }],
      'link': [message?.thread && { thread: message.thread }, message?.index],
    }[view];
    this.place = place;
    this.tab.show(place.id, panel, found);
  }

  scroll() {
    const feed = this.team.pick(this.store.feedsOf(this.shown));
    return feed.newer && this.team.random(2) ? feed.loadNewer() : feed.loadOlder();
  }

  scrollToTop() {
    const { feed } = this.shown;
    return eventually(async () => {
      await feed.loadOlder();
      assert.ok(!feed.older, 'the oldest page has come');
    });
  }

  /** Reads or writes on the page, as its elements would. */
  use() {
    const { team, store, shown, tab: { client } } = this;
    if (!shown.joined || shown.feed.loaded !== 'yes') return;
    const entry = team.pick(team.pick(store.feedsOf(shown)).entries.filter(({ service, deleted }) => !service && !deleted).slice(-8));
    team.pick([
      () => client.say(shown.id, team.text(), store.panel?.thread, [], !team.random(3)),
      () => this.look(),
      () => this.look(),
      () => entry && client.react(shown.id, entry, '👍'),
      () => entry && client.pin(shown.id, entry),
      () => entry?.own && client.edit(shown.id, entry, team.text()),
    ])();
    client.changed();
  }

  /** Has some messages on the screen: the first ones after the line, or any. */
  look() {
    const { team, tab: { client } } = this;
    const [feed, { line }] = team.pick([...client.reading.visits]);
    const entries = feed.entries.filter(({ service }) => !service);
    if (!entries.length) return;
    const rest = line && team.random(3) ? entries.filter(({ index }) => index > line) : entries.slice(-1 - team.random(20));
    lookAt(client, feed, rest.slice(0, 10));
    client.reading.lookAway();
    team.tally('look');
  }

  /** Marks something by hand, on the page or on another device. All counts are read again after that. */
  mark() {
    const { team, store, shown, tab: { client: { markers, reading } } } = this;
    const entry = team.pick(team.pick(store.feedsOf(shown)).entries.filter(({ service, deleted }) => !service && !deleted).slice(-8));
    if (!entry || team.random(2)) return team.mark(this.place);
    team.tally('mark on the page');
    team.pick([
      () => markers.markUnread(entry),
      () => markers.markUnread(entry),
      () => markers.markOne(entry),
      () => (team.random(4) ? markers.markConversation(shown) : markers.markAll()),
      () => reading.visits.get(shown.feed).skipToEnd(),
    ])();
  }

  /** A few operations at the same time, most of them where the page is. */
  act() {
    const { team } = this;
    return Promise.all(Array.from({ length: 1 + team.random(3) }, () =>
      (team.random(3) ? team.act(this.place, this.store.panel?.thread) : team.act(team.pick(team.places)))));
  }

  /** Anything may happen. The page's own requests race with the events. */
  async storm() {
    const { team, tab } = this;
    const note = (kind, action) => () => (team.tally(kind), action());
    for (let step = 0; step < 12; step++) {
      const acting = this.act();
      await team.pick([
        note('lost connection', () => tab.cut()),
        () => tab.mend(),
        () => team.random(2) || note('reload', () => tab.reload(!!team.random(2)))(),
        () => this.navigate(),
        () => void this.scroll(),
        () => this.use(),
        () => this.mark(),
        () => this.mark(),
        () => acting.then(() => team.move(tab)),
        () => {},
      ])();
      await acting;
    }
    tab.mend();
    await this.check();
  }

  /** The page only listens. Events must be enough then, or fetching again would hide their bugs. */
  async calm() {
    const { team, tab } = this;
    tab.sent = [];
    const start = tab.heard.length;
    // Requests for the counts are throttled, so one from before may still be sent.
    const { mock: refresh } = mock.method(tab.client.markers, 'refresh');
    for (let part = 0; part < 2; part++) {
      for (let step = 0; step < 4; step++) {
        if (!team.random(4)) this.use();
        await this.act();
      }
      await this.check();
    }
    const refreshes = refresh.callCount();
    refresh.restore();
    // On a busy machine, a lookup may take too long, or the gateway may have to catch up. A preview gets no events at all.
    if (!this.shown.joined) return;
    const heard = tab.heard.slice(start);
    if (heard.some(({ event, stale, missed }) => stale || missed || event === 'offline')) return team.tally('disturbed calm');
    assert.deepEqual([refreshes, fetchesOf(tab).filter(({ service }) => service !== 'unread')], [0, []]);
    team.tally('calm');
    if (!heard.some(({ event }) => event === 'unread')) team.tally('calm in which the gateway did not read the counts either');
  }
}

/** @param {number} seed @param {(kind: string) => void} tally */
async function play(seed, tally) {
  const team = await Team.gather(seed, tally);
  const tab = new Tab(team.ana);
  const story = new Story(team, tab);
  try {
    const { main, secret, outside, places } = team;
    // The calm stretches take turns, so that every seed has each of these.
    const tour = [[main, 'long thread'], [places.at(-1), 'thread'], [main, 'pins'], [outside], [main, 'link'], [secret]];
    story.navigate(main);
    for (let round = 0; round < ROUNDS; round++) {
      const [place, view] = tour[round % tour.length];
      await story.storm();
      if (round === 4) {
        story.navigate(secret);
        await team.flood(main, 60);
        await story.check();
      }
      if (place === outside && story.store.get(outside.id).joined) await team.ana.ask('leave', { channel: outside.channel });
      story.navigate(place, view);
      await story.check();
      if (view === 'pins') await story.scrollToTop();
      else if (team.random(2)) await story.scroll();
      await story.calm();
    }
  } finally {
    tab.client.end();
  }
}

test('a photo without text counts as unread', async (context) => {
  const [ana, bia] = await Promise.all(['ana', 'bia'].map(Account.register));
  await bia.ask('channel', { channel: 'fotos' });
  for (const person of [ana, bia]) await person.ask('join', { channel: 'fotos' });
  const tab = new Tab(ana);
  context.after(() => tab.client.end());
  await eventually(() => compare(tab, ana));
  tab.sent = [];
  await bia.ask('publish', { channel: 'fotos', files: [await bia.upload('foto.png')] });
  await eventually(() => assert.equal(tab.client.store.get('#fotos').unread, 1));
  assert.deepEqual(fetchesOf(tab), []);
});

test('a removal and a new invitation right after the page has connected leave nothing unread', async (context) => {
  const [dora, edu] = await Promise.all(['dora', 'edu'].map(Account.register));
  const channel = 'cofre';
  await edu.ask('channel', { channel, private: true });
  await edu.ask('invite', { channel, user: dora.user });
  const tab = new Tab(dora);
  context.after(() => tab.client.end());
  // A new session soon fetches once more. If both changes come before that, it never sees that the user was out.
  for (let round = 0; round < 3; round++) {
    await edu.ask('publish', { channel, message: 'oi' });
    tab.reload(true);
    await Promise.all([tab.next('unread'), tab.next('caught_up')]);
    await eventually(() => assert.equal(tab.client.store.get('#cofre').unread, 1));
    await edu.ask('remove', { channel, user: dora.user });
    await edu.ask('invite', { channel, user: dora.user });
    await eventually(() => compare(tab, dora));
  }
});

test('messages with large trees come in short lists, and none is missing', async (context) => {
  const [flor, gil] = await Promise.all(['flor', 'gil'].map(Account.register));
  const channel = 'planilhas';
  await gil.ask('channel', { channel });
  for (const person of [flor, gil]) await person.ask('join', { channel });
  const all = [];
  for (const part of Array(3).fill(['1\t2\t3\t4\n', '> > > a\n\n', '*a* ', '1. a\n']).flat()) {
    const { index } = await gil.ask('publish', { channel, message: `@flor planilha\n\n${part.repeat(8000 / part.length)}` });
    await gil.ask('subject', { channel, subject: `depois de ${index}` });
    await flor.ask('save', { target: index });
    all.push(index);
  }
  const tab = new Tab(flor);
  context.after(() => tab.client.end());
  const { feed } = tab.client.store.get(`#${channel}`);
  for (const found of [all[0], all[6], all.at(-1)]) {
    tab.show(null);
    feed.reset();
    tab.show(feed.id, undefined, found);
    await eventually(() => compare(tab, flor));
    assert.ok(feed.entries.some(({ index }) => index === found), 'the first list has the linked message');
    await eventually(async () => {
      await feed.loadOlder();
      await feed.loadNewer();
      assert.ok(!feed.older && !feed.newer, 'both ends have come');
    });
    await eventually(() => compare(tab, flor));
  }

  const older = ({ more, next }) => more && { before: next };
  for (const [service, first, next] of [
    ['search', { query: 'planilha' }, older],
    ['activity', {}, older],
    ['saved', {}, older],
    ['lookup', { targets: all }, ({ rest }) => rest && { targets: rest }],
    ['history', { channel }, ({ more, messages }) => more && { before: messages[0].index }],
    ['history', { channel, after: 0 }, ({ more, messages }) => more && { after: messages.at(-1).index }],
  ]) {
    const listed = [];
    for (let keys = first; keys;) {
      const page = await tab.client.connection.ask(service, { ...first, ...keys });
      listed.push(...page.messages.filter(({ tree }) => tree).map(({ index }) => index));
      keys = next(page);
    }
    assert.deepEqual({ [service]: listed.sort((a, b) => a - b) }, { [service]: all });
  }
  assert.deepEqual(tab.heard.filter((event) => JSON.stringify(event).length > 600_000).map(({ event }) => event), []);
});

test('a bot’s controls follow its updates, and a command on a lost connection is settled truthfully', async (context) => {
  const [hugo, iris] = await Promise.all([Account.registerWith({ user: 'hugo', invitation: inviteAdmin() }), Account.register('iris')]);
  const channel = 'esteira';
  await hugo.ask('bot', { name: 'ci' });
  await hugo.ask('command', { bot: 'ci', name: 'deploy' });
  await hugo.ask('channel', { channel });
  const bot = Account.ofToken((await hugo.ask('token', { name: 'test', bot: 'ci' })).token);
  const { index: target } = await bot.ask('publish', { channel, message: '0' });
  const tab = new Tab(iris);
  const { client } = tab;
  context.after(() => client.end());
  const conversation = client.store.get(`#${channel}`);
  tab.show(conversation.id);
  const shownLabel = () => conversation.feed.entries.find(({ index }) => index === target).controls?.[0].label;
  for (const [label, how] of [['1', 'outside'], ['2', 'outside'], ['3', 'join'], ['4'], [], ['5', 'cut'], [undefined, 'cut']]) {
    if (how === 'join') await iris.ask('join', { channel });
    if (how === 'cut') tab.cut();
    await bot.ask('edit', { target, message: label ?? 'done' });
    if (label) await bot.ask('controls', { target, controls: JSON.stringify([{ action_id: 'a', label }]) });
    tab.mend();
    await eventually(() => assert.equal(shownLabel(), label));
  }

  await eventually(() => assert.ok(client.connection.takesWrites));
  let isStored;
  client.interactions.run({ conversation }, { name: 'deploy', bot: 'ci' }, '').then((result) => (isStored = result), () => (isStored = false));
  // The command leaves once its own deadline has come, which is before this one.
  await client.connection.ask('deadline');
  tab.cut();
  tab.mend();
  await eventually(() => assert.notEqual(isStored, undefined));
  // After a write, no read is older than the command.
  await bot.ask('publish', { channel, message: '.' });
  assert.equal((await bot.ask('bot_events', { since: 0, interactions_only: true })).events.length, Number(isStored));
});

test('after random operations and lost connections, the page equals a fresh fetch', { concurrency: true }, async (context) => {
  const tallies = {};
  const tally = (kind) => (tallies[kind] = (tallies[kind] ?? 0) + 1);
  await Promise.all(SEEDS.map((seed) => context.test(`seed ${seed}`, () => play(seed, tally))));
  context.diagnostic(JSON.stringify(tallies));
  const compared = [
    'a thread', 'pins', 'a private conversation', 'a preview', 'a link', 'older pages', 'a deleted root', 'a file without text', 'a subject',
    'unread mentions', 'unread private messages', 'unread replies', 'unread mentions in a thread', 'more unread messages than are listed',
    'a reply in its conversation', 'a followed thread', 'a late call', 'a message that is marked as unread',
  ];
  const done = [
    'message', 'file', 'reply', 'edit', 'deletion', 'deletion of a root', 'reaction', 'pin', 'subject', 'marker', 'marker in a thread',
    'entry', 'departure', 'lost connection', 'reload', 'calm in which the gateway did not read the counts either',
    'look', 'mark on the page', 'mark_unread', 'mark_read', 'follow', 'removal of a file',
  ];
  const rare = [...compared.map((kind) => `compared: ${kind}`), ...done].filter((kind) => !(tallies[kind] >= SEEDS.length));
  assert.deepEqual(rare, [], `too rare to count as tested: ${rare.join(', ')}`);
  assert.ok(tallies.calm >= SEEDS.length * ROUNDS / 2, 'too few stretches were without a fetch');
});

test('the page and the servidor take the same names for each other, and find the same people', async () => {
  const admin = await Account.registerWith({ user: 'registrar', invitation: inviteAdmin() });
  await addNamesakes(admin);
  await compareLabels(admin);
  await compareSearches(admin);
});
