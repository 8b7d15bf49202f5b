/** Somebody at a terminal, with `cliente --json`. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { clientOptions, program } from './chat.mjs';

/**
 * Starts a client that ends with the test.
 * @param {object} context @param {string} user @param {string} channel
 * @returns {Promise<(line: string, event?: string) => Promise<object>>} a function that types a line, and waits for an event of a kind
 */
export async function openTerminal(context, user, channel) {
  const state = mkdtempSync(join(tmpdir(), 'papo-terminal-'));
  writeFileSync(join(state, 'password'), 'uma senha comprida');
  const options = [`--user=${user}`, `--password-file=${state}/password`, `--channel=${channel}`, `--state=${state}`, '--json'];
  const child = spawn(program('papo'), ['cliente', ...clientOptions, ...options], { stdio: ['pipe', 'pipe', 'inherit'] });
  child.once('exit', () => rmSync(state, { recursive: true, force: true }));
  context.after(() => child.kill());
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const next = async (wanted) => {
    for (;;) {
      const { value, done } = await lines.next();
      assert.ok(!done, 'the client has ended');
      const event = JSON.parse(value);
      assert.ok(event.event !== 'error' && (event.outcome ?? 'stored') === 'stored', value);
      if (event.event === wanted) return event;
    }
  };
  await next('entered');
  return (line, event = 'answer') => {
    child.stdin.write(`${line}\n`);
    return next(event);
  };
}
