/** The controls of bots' messages. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { controlsOf } from '../../crates/web-app/page/logic/bots/controls.js';
import { afterEvent } from '../../crates/web-app/page/logic/entry.js';
import { Session } from './session.mjs';

const buttons = () => [{ action_id: 'yes', block_id: 'b', label: 'Approve' }];

test('controls stay through a reaction and an update, and go after a lone edit', async () => {
  const session = await Session.open();
  let entry = { index: 7, asOf: 100 };
  const change = (keys) => {
    entry = afterEvent(entry, { index: entry.asOf + 1, changed: [{ index: 7, ...keys }] }, 'ana');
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
