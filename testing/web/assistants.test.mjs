import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BotSettings } from '../../crates/web-app/page/logic/bots/settings.js';
import { Session } from './session.mjs';

test('a status stays in its thread for two minutes, or until its bot writes there', async () => {
  const session = await Session.open();
  const { assistants, store } = session.client;
  const shown = () => [undefined, 7, 8].map((thread) => assistants.statusesIn(store.get('#geral'), thread).length);
  const tell = (thread) => assistants.hear({ event: 'assistant_status', user: 'robo', channel: 'geral', thread, text: 'pensa…' });
  tell(7);
  await session.wait(100_000);
  tell(7);
  tell(8);
  await session.wait(100_000);
  assistants.hear({ event: 'message', channel: 'geral', from: 'bia', reply_to: 7 });
  assistants.hear({ event: 'message', channel: 'geral', from: 'robo', reply_to: 8 });
  assert.deepEqual(shown(), [0, 1, 0]);
  await session.wait(20_000);
  assert.deepEqual(shown(), [0, 0, 0]);
});

test('an assistant hears once of the channel from which the user returns to a chat', async () => {
  const session = await Session.open();
  const { client } = session;
  client.apps.listed = [{ bot: 'robo', usable: true, assistant: true, chats: true }];
  client.store.get('#geral').identity = { id: '7A1B2C3D4E5' };
  for (const id of ['@bia', '#geral', '#geral']) {
    client.show(id);
    client.show('@robo', { thread: 7 });
  }
  await session.wait(1);
  assert.deepEqual(session.open('thread_context').map(({ target, context }) => [target, context]), [[7, '7A1B2C3D4E5']]);
});

test('changing one setting keeps what somebody else has changed meanwhile', async () => {
  const session = await Session.open();
  new BotSettings(session.client, 'robo').change(() => ({ home: true }));
  await session.wait(1);
  await session.answer('apps', { apps: [{ bot: 'robo', events: ['message.im'] }] });
  const [{ home, events }] = session.open('bot_settings');
  assert.deepEqual([home, events], [true, ['message.im']]);
});
