import { UNDECIDED } from './request-error.js';
import { pause } from './waits.js';

/** The time until a withdrawal is tried again, in milliseconds. */
const RETRY = 1500;

/**
 * Uses up the id of a write that may still be on its way, and asks which of the two came first.
 * @param {Pick<import('./connection.js').Connection, 'ask'>} connection @param {string} request_id
 * @param {number} after an index from before the write @param {() => boolean} isWanted whether to go on asking
 * @returns {Promise<{found?: number, spent?: boolean}>} the write's index, or that it has no effect. Neither, if the chat cannot say
 */
export async function withdrawOrFind(connection, request_id, after, isWanted) {
  while (isWanted()) {
    const refusal = await connection.ask('withdraw', { request_id }).then(() => undefined, (failure) => failure);
    const { found, spent, next, reason } = await connection.ask('receipt', { of: request_id, after }).catch((failure) => failure);
    if (found || spent) return { found, spent };
    if (next) after = next;
    else if (UNDECIDED.has(reason ?? refusal?.reason)) await pause(RETRY);
    else break;
  }
  return {};
}
