/** What the user is told about failed writes. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { countUnsent, listedWrites, mayRetry } from '../../crates/web-app/page/logic/unsent.js';
import { Session } from './session.mjs';

/** Adds a write that the chat has refused. */
function refuse({ connection: { outbox } }, service, keys, reason) {
  const write = outbox.add(service, { channel: 'geral', message: 'oi', ...keys });
  outbox.fail(write, { reason });
  return write;
}

test('only a write that could still succeed can be tried again', async () => {
  const { client } = await Session.open();
  for (const [service, keys, reason, expected] of [
    ['publish', { reply_to: 7 }, 'no_such_message', false],
    ['publish', { channel: 'apagado' }, 'no_such_channel', false],
    ['publish', {}, 'no_such_channel', true],
    ['publish', {}, 'archived', true],
    ['publish', {}, 'expired', true],
    ['edit', { target: 7 }, 'denied', true],
    ['edit', { target: 7 }, 'empty_message', false],
    ['edit', {}, 'target_restored', false],
    ['react', { target: 7 }, 'bad_request', false],
  ]) {
    assert.equal(mayRetry(client, refuse(client, service, keys, reason)), expected, `${service}: ${reason}`);
  }
});

test('the bar counts all that its list shows, but does not appear for a failed message on the screen', async () => {
  const { client, gateway } = await Session.open();
  client.store.shown = '#geral';
  refuse(client, 'publish', {}, 'archived');
  assert.equal(countUnsent(client), undefined);
  refuse(client, 'schedule', {}, 'archived');
  gateway.break();
  client.say('#geral', 'depois');
  const { failed, waiting } = countUnsent(client);
  assert.deepEqual([failed.length, waiting.length, listedWrites(client).length], [2, 1, 3]);
});
