import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from '../inspect.mjs';
import { PHONE, say } from '../people.mjs';
import { act, arrive, gone, MAIN, meet, message, PANEL, reply, useTool } from '../stage.mjs';

test('pinned messages are listed for everybody, and lead to their place', async (context) => {
  const [fia, gus] = [await arrive(context, 'Fia'), await arrive(context, 'Gus', PHONE)];
  await meet('mural', fia, gus);
  await useTool(gus, 'pins');
  await gus.waitForSelector(`${PANEL} .intro:has-text("Nada fixado")`);
  for (const text of ['As regras', 'Conversa fiada']) await say(fia, text);
  await act(fia, message('As regras'), 'pin');
  await act(fia, message('Conversa fiada'), 'reply');
  await reply(fia, 'O endereço');
  await act(fia, message('O endereço', PANEL), 'pin');
  await gus.waitForSelector(message('O endereço', PANEL));
  assert.deepEqual(await gus.locator(`${PANEL} .text`).allTextContents(), ['As regras', 'O endereço']);
  await inspect(gus, 'pins');

  await act(gus, message('As regras', PANEL), 'unpin');
  await gone(gus, message('As regras', PANEL));
  await gone(fia, `${MAIN} .pinned`);
  await act(gus, message('O endereço', PANEL), 'show');
  await gus.waitForSelector(`${PANEL}:has-text("Conversa fiada") .found:has-text("O endereço")`);
});
