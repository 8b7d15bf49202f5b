import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Notifier } from '../../crates/web-app/page/logic/notifier.js';
import { isMention } from '../../crates/web-app/page/logic/progress.js';
import { Session } from './session.mjs';
import { Shelf } from './stand-ins.mjs';

const handles = [{ handle: 'Design', joined: true }, { handle: 'design-ops' }];
const calling = (name) => ({ event: 'message', channel: 'geral', index: 101, from: 'bia', text: `@${name}`, mentions: [name] });

async function open(shelf) {
  const session = await Session.open(shelf);
  await session.answer('features', { cluster_version: 5 });
  return session;
}

test('a handle calls its members, also on the first screen of the next visit, until they leave', async () => {
  const shelf = new Shelf();
  await (await open(shelf)).answer('handles', { handles });
  const session = await open(shelf);
  const called = () => handles.map(({ handle }) => isMention(calling(handle), session.client));
  assert.deepEqual(called(), [true, false]);
  await session.answer('handles', { handles });
  session.gateway.tell({ event: 'left', channel: 'design' });
  await session.wait(1000);
  await session.answer('handles', { handles: [{ handle: 'Design' }] });
  assert.deepEqual(called(), [false, false]);
});

test('a message that overtakes the list of handles still notifies', async () => {
  const session = await open();
  const shown = [];
  const notifier = new Notifier(session.client, { show: (_, body) => shown.push(body), close() {} });
  for (const { handle } of handles) notifier.add(calling(handle));
  await session.answer('handles', { handles });
  notifier.update();
  assert.deepEqual(shown, ['@Design']);
});

test('a handle is named only as a whole word, and outside code', async () => {
  const session = await open();
  await session.answer('handles', { handles });
  const named = (text) => session.client.handles.namedIn(text).map(({ handle }) => handle);
  assert.deepEqual(named('oi, @design.'), ['Design']);
  assert.deepEqual(named('@design-ops `@design` a@design @designer'), ['design-ops']);
});
