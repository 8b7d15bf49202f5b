/** The chat with calls that `scripts/with-local` has started in a closed network. It offers all that `deployed-chat.mjs` does. */
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { program } from '../chat.mjs';
import { crash, revive } from '../outages.mjs';
import { eventually } from '../people.mjs';

export { inviteAdmin } from '../chat.mjs';

assert.ok(process.env.CLOSED_NETWORK_ADDRESS, 'These stories change the network, so start them with `testing/web/run calls`.');

const lowest = Number(process.env.WITH_LOCAL_PORTS);
export const address = `http://127.0.0.1:${lowest + 4}`;
export const MEDIA_PORT = lowest + 7;

/** The faults during which sound must go on. */
export const HARMLESS_FAULTS = ['kill-coordinator', 'kill-gateway'];

/** How long a killed process stays down, in milliseconds. A shorter outage could hide in the silence that the stories tolerate. */
const OUTAGE = 5000;

/** @returns {Promise<{coordinator: string, needs_operator: {kind: string, text: string}[]}>} */
export async function status() {
  const { stdout } = await promisify(execFile)(program('papo'), ['status', '--json', `--broker=127.0.0.1:${lowest + 2}`]);
  return JSON.parse(stdout);
}

const VICTIMS = {
  'kill-coordinator': async () => (await eventually(status)).coordinator,
  'kill-gateway': () => 'gateway',
  'restart-livekit': () => 'livekit',
};

/** Kills a process, and returns when the chat answers again. @param {keyof VICTIMS} fault */
export async function inject(fault) {
  crash(await VICTIMS[fault]());
  await pause(OUTAGE);
  revive();
  await eventually(status);
  await eventually(() => fetch(address));
}

/** Drops all that is sent to the media port while `play` runs, as a firewall would. @param {() => Promise<void>} play */
export async function withClosedPort(play) {
  /** @param {string} words */
  const rule = (words) => execFileSync('ip', ['rule', ...words.split(' ')]);
  // The rule for local addresses comes first, and has to make way.
  rule('add priority 2 lookup local');
  rule('delete priority 0');
  rule(`add priority 1 dport ${MEDIA_PORT} blackhole`);
  try {
    await play();
  } finally {
    rule('add priority 0 lookup local');
    rule('delete priority 1');
    rule('delete priority 2');
  }
}
