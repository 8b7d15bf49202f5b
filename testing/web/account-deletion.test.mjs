import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deleteInOrder } from '../../crates/web-app/page/logic/account-deletion.js';
import { Session } from './session.mjs';

const STORED = { event: 'answer', outcome: 'stored' };
const refused = (reason) => ({ event: 'answer', outcome: 'failed', reason });

async function deleting() {
  const session = await Session.open();
  const closing = new AbortController();
  const options = { first: ['deactivate', 'delete_messages'], waiting: () => {}, signal: closing.signal };
  const outcome = deleteInOrder(session.client.connection, 'bia', options).catch(({ reason }) => reason);
  await session.wait(0);
  await session.answer('deactivate', STORED);
  return { session, closing, outcome };
}

test('an account is deleted when its messages are gone, and the attempts become rare meanwhile', async () => {
  const { session, outcome } = await deleting();
  await session.answer('delete_messages', STORED);
  for (const delay of [250, 500, 1000]) {
    await session.answer('forget', refused('still_deleting'));
    await session.wait(delay - 1);
    assert.deepEqual(session.open('forget'), []);
    await session.wait(1);
  }
  await session.answer('forget', STORED);
  assert.equal(await outcome, true);
});

test('an account stays if its messages cannot be deleted', async () => {
  const { session, outcome } = await deleting();
  await session.answer('delete_messages', refused('unavailable'));
  assert.deepEqual([await outcome, session.open('forget')], ['unavailable', []]);
});

test('an account stays if the user stops waiting', async () => {
  const { session, closing, outcome } = await deleting();
  await session.answer('delete_messages', STORED);
  await session.answer('forget', refused('still_deleting'));
  closing.abort();
  await session.wait(250);
  assert.deepEqual([await outcome, session.open('forget')], [false, []]);
});
