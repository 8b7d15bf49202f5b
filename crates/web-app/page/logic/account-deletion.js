/** Deletes an account. Its messages must go first, because nothing names their author afterwards. */
import { within } from './waits.js';

/** The pauses between attempts, in milliseconds. They grow, because each refused attempt stays in the log. */
const FIRST_PAUSE = 250;
const LONGEST_PAUSE = 10_000;

/**
 * The chat keeps the account until its messages are gone. So the steps can be repeated, wherever they have stopped.
 * @param {Pick<import('./connection.js').Connection, 'ask'>} connection @param {string} user
 * @param {{first: ('deactivate' | 'delete_messages' | 'delete_creations')[], waiting: () => void, signal: AbortSignal}} options
 *   `waiting` is called while the messages are being deleted
 * @returns {Promise<boolean>} false if the signal has stopped it
 */
export async function deleteInOrder(connection, user, { first, waiting, signal }) {
  for (const service of first) {
    if (signal.aborted) return false;
    await connection.ask(service, { user });
  }
  const stopping = new Promise((resolve) => signal.addEventListener('abort', resolve));
  for (let delay = FIRST_PAUSE; !signal.aborted; delay = Math.min(2 * delay, LONGEST_PAUSE)) {
    try {
      await connection.ask('forget', { user });
      return true;
    } catch (/** @type {any} */ failure) {
      if (signal.aborted) return false;
      if (failure.reason !== 'still_deleting') throw failure;
    }
    waiting();
    await within(stopping, delay);
  }
  return false;
}
