/** The previews, controls and repliers of messages. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { controlsOf } from '../../crates/gateway/page/logic/bots/controls.js';
import { afterEvent } from '../../crates/gateway/page/logic/entry.js';
import { Session } from './session.mjs';

const READS = ['previews', 'message_controls', 'repliers'];
const tree = [{ type: 'link', href: 'https://example.org' }];
const buttons = () => [{ action_id: 'yes', block_id: 'b', label: 'Approve' }];

async function open() {
  const session = await Session.open();
  await session.answer('features', { cluster_version: 4, services: READS });
  const draw = async (...entries) => {
    const details = entries.map((entry) => session.client.lateDetails.of(entry));
    await session.wait(0);
    return details[0];
  };
  return { session, draw, asked: () => READS.flatMap((read) => session.open(read)).map(({ targets }) => targets.length) };
}

test('only a message that came without its details costs reads, once for each of its states', async () => {
  const { session, draw, asked } = await open();
  const entry = { index: 7, asOf: 100, bot: true, replies: 2, tree };
  await draw({ ...entry, repliers: ['bia'] }, { index: 8, asOf: 100 });
  assert.deepEqual(asked(), []);
  await draw(entry);
  await session.answer('previews', { index: 100, previews: [{ index: 7, title: 'Site' }] });
  await session.answer('message_controls', { index: 100, messages: [{ index: 7, message: 'Ship it?', controls: buttons() }] });
  await session.answer('repliers', { index: 100, threads: [{ index: 7, users: ['bia', 'caio'] }] });
  const { preview, caption, controls, repliers } = await draw(entry);
  assert.deepEqual([preview.title, caption, controls, repliers, asked()], ['Site', 'Ship it?', buttons(), ['bia', 'caio'], []]);
  await draw({ ...entry, asOf: 101 });
  assert.deepEqual(asked(), [1, 1, 1]);
});

test('an outdated answer does not bring back a removed preview', async () => {
  const { session, draw, asked } = await open();
  await draw({ index: 7, asOf: 100, tree });
  const removed = { index: 7, asOf: 101, tree };
  await draw(removed);
  for (let n = 0; n < 2; n++) await session.answer('previews', { index: 100, previews: [{ index: 7, title: 'Site' }] });
  await session.wait(1000);
  assert.deepEqual([(await draw(removed)).preview, asked()], [undefined, [1]]);
});

test('missing details are read in batches, and the rest of a full reply again', async () => {
  const { session, draw, asked } = await open();
  const entries = Array.from({ length: 60 }, (_, n) => ({ index: n + 1, asOf: 100, bot: true }));
  await draw(...entries);
  assert.deepEqual(asked(), [50, 10]);
  await session.answer('message_controls', { index: 100, messages: [], rest: [49, 50] });
  await draw(...entries);
  assert.deepEqual(asked(), [10, 2]);
});

test('controls stay through a reaction and an update, and go after a lone edit', async () => {
  const { session } = await open();
  let entry = { index: 7, asOf: 100 };
  const change = (keys) => {
    entry = afterEvent(entry, { index: entry.asOf + 1, changed: [{ index: 7, repliers: [], ...keys }] }, 'ana');
    return controlsOf(session.client, entry);
  };
  const { controls } = change({ controls: buttons(), caption: 'one' });
  assert.equal(change({ controls: buttons(), caption: 'one' }).controls, controls);
  assert.equal(change({ edited: 'once' }).caption, 'one');
  assert.equal(change({ edited: 'once', controls: buttons(), caption: 'two' }).caption, 'two');
  change({ edited: 'twice' });
  await session.wait(1000);
  assert.equal(controlsOf(session.client, entry), undefined);
});
