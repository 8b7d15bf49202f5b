/** Commands, buttons and ephemeral messages of bots. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { botCommandIn, WORDS } from '../../crates/web-app/page/logic/commands.js';
import { begunIn } from '../../crates/web-app/page/logic/completion.js';
import { rowsOf } from '../../crates/web-app/page/logic/rows.js';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';

const APPROVE = { action_id: 'yes', block_id: 'b', label: 'Approve' };
const stored = (index) => ({ event: 'answer', outcome: 'stored', index });
const signal = (interaction, state) => ({ event: 'interaction', interaction, state, bot: 'ci', command: 'deploy', channel: 'geral' });
const record = (service, index, target) => ({ event: 'happened', service, index, target, channel: 'geral', from: 'ci', changed: [{ index: target }] });

async function open(shelf) {
  const session = await Session.open(shelf);
  const { client, gateway } = session;
  await session.answer('features', { cluster_version: 5 });
  const conversation = client.store.get('#geral');
  const run = () => client.interactions.run({ conversation }, { name: 'deploy', bot: 'ci' }, 'now');
  return { session, client, gateway, conversation, run, states: () => client.interactions.all.map(({ state }) => state) };
}

test('no bot can take a word of the page’s own commands', () => {
  const source = readFileSync(new URL('../../crates/chat/src/apps/commands.rs', import.meta.url), 'utf8');
  const builtIn = /const BUILT_IN: &str =\s*"([^"]+)"/.exec(source)[1].split(/[\s\\]+/);
  // A question mark is no name.
  assert.deepEqual(Object.values(WORDS).join(' ').split(' ').filter((word) => !builtIn.includes(word)), ['?']);
});

test('a bot’s command may begin with a digit, and is neither built in nor a path', () => {
  assert.deepEqual(botCommandIn('／2FA_x 12\n34'), { word: '／2FA_x', name: '2fa_x', rest: '12\n34' });
  assert.deepEqual(begunIn('/2fa_'), ['/', '2fa_']);
  for (const text of ['/msg ana', '/SENHA x', '/usr/bin', '/a.txt', 'a /deploy', '/deploy\n/msg ana oi']) assert.equal(botCommandIn(text), undefined, text);
});

test('a command is followed until it ends, whether its signal comes early, late or never', async () => {
  const { session, gateway, run, states } = await open();
  run();
  await session.answer('deadline', { deadline: 7 });
  gateway.tell(signal(101, 'answered'));
  await session.answer('run_command', stored(101));
  assert.deepEqual(states(), []);

  run();
  await session.answer('deadline', { deadline: 7 });
  await session.answer('run_command', stored(102));
  assert.deepEqual(states(), ['waiting']);
  for (const [state, shown] of [['waiting', 'slow'], ['expired', 'expired']]) {
    await session.wait(4000);
    await session.answer('interaction_state', { state });
    assert.deepEqual(states(), [shown]);
  }
  gateway.tell(signal(102, 'expired'));
  assert.deepEqual(states(), ['expired']);
});

for (const [receipt, state] of [[{ spent: true }, 'unsent'], [{ found: 101 }, 'waiting'], [{ event: 'error' }, 'unknown']]) {
  test(`a command without an answer is withdrawn and never repeated: ${state}`, async () => {
    const { session, client, gateway, run, states } = await open();
    const running = run();
    await session.answer('deadline', { deadline: 7 });
    const [{ request_id, deadline }] = session.open('run_command');
    assert.equal(deadline, 7);
    gateway.break();
    await assert.rejects(run(), { reason: 'offline' });
    await session.wait(1000);
    assert.deepEqual([states(), client.connection.outbox.writes], [['unsure'], []]);
    gateway.accept();
    assert.equal((await session.answer('withdraw', stored(101))).request_id, request_id);
    assert.equal((await session.answer('receipt', receipt)).of, request_id);
    assert.deepEqual([await running, states(), session.open('run_command')], [state === 'waiting', [state], []]);
  });
}

test('a command is not given to a silent connection', async () => {
  const { session, run } = await open();
  const refused = assert.rejects(run(), { reason: 'offline' });
  assert.deepEqual(session.open('run_command'), []);
  await session.wait(10_000);
  await refused;
  assert.deepEqual(session.open('run_command'), []);
});

test('a pending control takes no second press, and a refused one fails', async () => {
  const { session, client: { interactions }, conversation, states } = await open();
  const menu = { ...APPROVE, value: 'a', options: [{ label: 'A', value: 'a' }, { label: 'B', value: 'b' }] };
  const [first] = [1, 2].map(() => interactions.press({ conversation, key: '7', bot: 'ci', target: 7 }, menu, menu.options[1]));
  assert.equal(session.open('deadline').length, 1);
  await session.answer('deadline', { deadline: 7 });
  assert.equal(session.open('press').length, 1);
  await session.answer('press', { event: 'answer', outcome: 'refused', reason: 'bot_gone' });
  assert.deepEqual([states(), await first], [['refused'], false]);
});

test('ephemeral messages keep their place, are bounded, and are not stored', async () => {
  const shelf = new Shelf();
  const { client, gateway, conversation } = await open(shelf);
  const show = (user, id, message, thread) => gateway.tell({ event: 'ephemeral', channel: 'geral', user, id, message, tree: [message], thread });
  const entries = [100, 101].map((index) => ({ index, from: 'bia', text: '.', timestamp: '2026-01-01T12:00:00Z' }));
  const rows = () => rowsOf(entries, { hasEnd: true, ephemerals: client.ephemerals.in(conversation), conversationOf: () => conversation })
    .slice(1).map(({ entry, message }) => entry?.index ?? message.tree[0]);
  show('ci', 1, 'first');
  gateway.tell(record('react', 102, 7));
  show('cd', 1, 'hush');
  show('ci', 1, 'second');
  show('ci', 2, 'in a thread', 100);
  assert.deepEqual(rows(), [100, 'second', 101, 'hush']);
  show('ci', 1);
  for (let id = 3; id < 500; id++) show('ci', id, 'flood');
  assert.deepEqual(rows(), [100, 101, 'hush', ...Array(20).fill('flood')]);
  client.save();
  for (let n = 0; n < shelf.length; n++) assert.doesNotMatch(shelf.getItem(shelf.key(n)), /hush/);
  gateway.tell({ event: 'left', channel: 'geral' });
  assert.deepEqual(rows(), [100, 101]);
});
