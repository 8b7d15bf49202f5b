/** What the author of a message learns about those whom it does not notify. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { posted } from './events.mjs';
import { Session } from './session.mjs';

const BIA = { user: 'bia', may_notify: true };

async function open() {
  const session = await Session.open();
  const { client } = session;
  const conversation = client.store.get('@bia');
  const say = (index, silenced) => {
    client.say(conversation.id, 'socorro');
    return session.answer('message', { event: 'answer', outcome: 'stored', index, silenced });
  };
  return { session, conversation, say, listed: () => client.silenced.in(conversation) };
}

test('only the latest message counts, until its receiver is notified again or answers', async () => {
  const { session, say, listed } = await open();
  await say(101, [BIA]);
  await say(102, [{ ...BIA, until: new Date(Date.now() + 1000).toISOString() }]);
  assert.equal(listed().length, 1);
  await session.wait(1000);
  assert.deepEqual(listed(), []);
  await say(103, [BIA]);
  session.gateway.tell(posted({ index: 104, from: 'bia', to: 'ana', text: 'oi' }));
  assert.deepEqual(listed(), []);
  await say(105, [BIA]);
  assert.deepEqual(listed(), [], 'she has just written');
  session.clock.now += 2 * 60_000;
  assert.deepEqual(listed(), [BIA]);
});

test('the offer to notify anyway returns only after a passing failure', async () => {
  const { session, conversation, say, listed } = await open();
  const notify = async (answer) => {
    const done = session.client.silenced.notifyAnyway(conversation, listed()[0]).catch(() => {});
    await session.wait(0);
    const { target, user } = await session.answer('notify_anyway', { event: 'answer', ...answer });
    await done;
    return [target, user, listed()[0].may_notify, !!listed()[0].isNotified];
  };
  await say(101, [BIA]);
  assert.deepEqual(await notify({ outcome: 'refused', reason: 'rate_limited' }), [101, 'bia', true, false]);
  assert.deepEqual(await notify({ outcome: 'stored' }), [101, 'bia', false, true]);
  await say(102, [BIA]);
  assert.deepEqual(await notify({ outcome: 'refused', reason: 'notified_anyway_today' }), [102, 'bia', false, false]);
});
