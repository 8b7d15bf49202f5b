/**
 * A chat with calls on Compose or Kubernetes, which has open registration.
 *
 * E2E_URL is its address. E2E_FAULT is a shell command that takes the name of a fault, and returns when the chat is healthy again.
 * It must know `restart-livekit` and the names in E2E_FAULTS, and print the link of an administrator's invitation for `setup-link`.
 */
import assert from 'node:assert/strict';
import { exec } from 'node:child_process';
import { promisify } from 'node:util';

const { E2E_URL, E2E_FAULT, E2E_FAULTS = 'kill-coordinator kill-gateway upgrade' } = process.env;
assert.ok(E2E_URL && E2E_FAULT, 'Set E2E_URL and E2E_FAULT, as testing/web/calls/deployed-chat.mjs describes.');

export const address = new URL(E2E_URL).origin;

/** The faults during which sound must go on. */
export const HARMLESS_FAULTS = E2E_FAULTS.split(' ').filter(Boolean);

/** @param {string} fault @returns {Promise<{stdout: string}>} */
export const inject = (fault) => promisify(exec)(`${E2E_FAULT} ${fault}`);

/** @returns {Promise<string>} an invitation that makes somebody an administrator */
export async function inviteAdmin() {
  const { stdout } = await inject('setup-link');
  return /#convite=(\S+)/.exec(stdout)[1];
}
