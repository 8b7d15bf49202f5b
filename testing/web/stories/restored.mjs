/** A chat of its own burns down under an open page, and comes back from its archive. */
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { test } from 'node:test';
import { program } from '../chat.mjs';
import { enter, LANGUAGES, request, say, settled, texts } from '../people.mjs';
import { until } from '../pushes.mjs';
import { browser, gone, meet, message } from '../stage.mjs';
import { holds, lacks } from '../storage.mjs';

test('an open page goes on by itself in a chat that was restored from its archive', async (context) => {
  const [home, ports] = [mkdtempSync(`${tmpdir()}/papo-restored-`), Number(process.env.WITH_LOCAL_PORTS) + 50];
  const [archive, env, stops] = [[`${home}/archive`, `--key=${home}/key`], { PAPO_PORTS: `${ports}` }, []];
  const papo = (...words) => execFileSync(program('papo'), words, { env });
  const start = (...words) => {
    const child = spawn(program('papo'), words, { env, stdio: 'ignore' });
    const ended = once(child, 'exit');
    stops.push(() => child.kill() && ended);
    return stops.at(-1);
  };
  context.after(async () => {
    for (const stop of stops) await stop();
    rmSync(home, { recursive: true });
  });
  const [address, first, second] = [`http://127.0.0.1:${ports + 4}`, `--data=${home}/first`, `--data=${home}/second`];
  const status = () => JSON.parse(spawnSync(program('papo'), ['status', '--json', first], { env, encoding: 'utf8' }).stdout || '{}');

  papo('archive-key', `${home}/key`);
  const stopChat = start('local', '--no-client', '--servidores=1', first);
  await until('the chat runs', () => status().healthy);
  const stopArchiver = start('archive', ...archive, first);
  const page = await enter(browser, address, 'Ana');
  context.after(() => page.context().close());
  await meet('Brigada', page);
  await meet('Plantão', page);
  await say(page, 'Antes do fogo');
  await settled(page, 'Antes do fogo');
  const [{ applied }] = status().servidores;
  await until('it is archived', () => status().archive?.index >= applied);
  await stopArchiver();
  await say(page, 'Nos últimos segundos');
  await settled(page, 'Nos últimos segundos');
  await request(page, [{ service: 'publish', channel: 'Brigada', message: 'Cheiro de fumaça' }]);
  const lost = ['Nos últimos segundos', 'Cheiro de fumaça'];
  for (const text of lost) await holds(page, `"text":"${text}"`);
  await stopChat();

  await say(page, 'Escrita durante o fogo');
  papo('restore', ...archive, '--servidores=1', second);
  start('local', '--no-client', second);
  await page.waitForSelector(`text=${LANGUAGES['pt-BR'].restored}`, { timeout: 90_000 });
  await gone(page, message('Nos últimos segundos'));
  for (const text of ['Antes do fogo', 'Escrita durante o fogo']) await settled(page, text);
  assert.deepEqual(await texts(page), ['Antes do fogo', 'Escrita durante o fogo']);
  for (const text of lost) await lacks(page, text);
  await holds(page, 'Antes do fogo');
});
