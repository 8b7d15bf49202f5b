import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { repliersOf } from '../../crates/gateway/page/logic/repliers.js';

const root = (index, replies, last, user) => ({ index, replies, last_reply: { index: last, user } });

/** A client whose chat answers with `users` for every thread, and lists all people but the `deleted`. */
function standIn() {
  const client = Object.assign(new EventTarget(), { asked: [], users: ['bia', 'ana'], deleted: [], changed() {} });
  client.features = { offers: () => true };
  client.people = { get: (user) => (client.deleted.includes(user) ? undefined : { user }) };
  client.connection = {
    async ask(_, { targets }) {
      client.asked.push(targets.length);
      return { threads: targets.map((index) => ({ index, users: client.users })) };
    },
  };
  return client;
}

test('threads are asked for together and once, and a new reply costs no request', async () => {
  const client = standIn();
  const draw = () => Array.from({ length: 60 }, (_, index) => repliersOf(client, root(index, 5, 100, 'bia')))[0];
  assert.deepEqual(draw(), ['bia']);
  await turn();
  assert.deepEqual(draw(), ['bia', 'ana']);
  assert.deepEqual(repliersOf(client, root(0, 6, 101, 'eva')), ['eva', 'bia', 'ana']);
  assert.deepEqual(repliersOf(client, root(0, 7, 102, 'rui')), ['rui', 'eva', 'bia']);
  await turn();
  assert.deepEqual(client.asked, [50, 10]);
});

test('a deleted reply and a deleted account are noticed', async () => {
  const client = standIn();
  const settled = async (entry) => {
    repliersOf(client, entry);
    await turn();
    return repliersOf(client, entry);
  };
  assert.deepEqual(await settled(root(1, 3, 9, 'bia')), ['bia', 'ana']);
  client.users = ['bia', 'eva'];
  assert.deepEqual(await settled(root(1, 2, 9, 'bia')), ['bia', 'eva']);
  client.deleted = ['eva', 'deleted'];
  client.users = ['bia', 'deleted'];
  assert.deepEqual(await settled(root(1, 2, 9, 'bia')), ['bia', 'deleted']);
});
