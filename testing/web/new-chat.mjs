/** An empty chat, for the stories of a first run. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { program } from './chat.mjs';
import { eventually, open } from './people.mjs';
import { browser } from './stage.mjs';

/** Within the hundred ports of the run, above those of its shared chat. */
export const LOWEST = Number(process.env.WITH_LOCAL_PORTS) + 60;

/**
 * Starts a chat at a terminal, which `script` provides.
 * @param {object} context @param {string} flags @param {Record<string, string>} [variables] @returns {Promise<string>} the link that it prints
 */
export async function startAtTerminal(context, flags, variables) {
  const data = mkdtempSync(join(tmpdir(), 'papo-setup-'));
  const command = `exec '${program('papo')}' local --no-client --servidores 1 ${flags} --ports ${LOWEST} --data '${data}'`;
  const terminal = spawn('script', ['--quiet', '--command', command, '/dev/null'], { env: { ...process.env, ...variables, PAPO_KEYS: undefined, SHELL: '/bin/sh' } });
  const ended = once(terminal, 'exit');
  context.after(async () => {
    terminal.stdin.end('\x03');
    await ended;
    rmSync(data, { recursive: true });
  });
  let screen = '';
  terminal.stdout.on('data', (bytes) => (screen += bytes));
  await eventually(() => assert.match(screen, /#convite=\S+\s/));
  const [link] = /http\S+#convite=\S+/.exec(screen);
  await eventually(() => fetch(`http://127.0.0.1:${LOWEST + 4}`));
  return link;
}

/** @param {object} context @param {string} address @param {object} options */
export async function visit(context, address, options) {
  const page = await open(browser, address, options);
  context.after(() => page.context().close());
  return page;
}
