/** What the user is told about the writes in the outbox, and what they can do about those that have failed. */
import { isMisplaced, isOvertaken } from './expectations/expectation.js';
import { isMessage, unsentElsewhere } from './pending.js';

/** @typedef {import('./client.js').Client} Client */
/** @typedef {import('./outbox.js').Write} Write */

/** The refusals that the same write would always get again. */
const FINAL = ['no_such_message', 'no_such_user', 'empty_message', 'file_too_large', 'time_has_passed', 'bad_expectation', 'bug'];

/** Whether a failed write could succeed if it is sent again as it is. @param {Client} client @param {Write} write @returns {boolean} */
export function mayRetry({ actions }, write) {
  const reason = write.failure?.reason ?? '';
  if (FINAL.includes(reason) || isMisplaced(write) || isOvertaken(write)) return false;
  // A private channel looks deleted to somebody who was removed, and may let them in again.
  if (reason === 'no_such_channel' && !actions.conversationOf(write).joined) return false;
  // The text of a message can be corrected first.
  return isMessage(write) || (!!write.request.target && reason !== 'bad_request');
}

/** Whether a write was refused, or waits for a file that has failed. @param {Client} client @param {Write} write @returns {boolean} */
export const hasFailed = ({ uploads }, write) => !!write.failure || uploads.isStuck(write);

/** The writes that the list shows and the bar counts: all that are not simply on their way. @param {Client} client @returns {Write[]} */
export const listedWrites = ({ actions, connection }) =>
  connection.outbox.writes.filter((write) => write.failure || write.isHeld || actions.isWaiting(write));

/**
 * What the bar says. Once anything calls for the bar, it counts the whole list, also the messages on the screen.
 * @param {Client} client
 * @returns {{failed: Write[], waiting: Write[], only?: ReturnType<typeof unsentElsewhere>[number]} | undefined} nothing if there is no bar
 */
export function countUnsent(client) {
  const { store, actions, uploads, connection } = client;
  const isFailed = (/** @type {Write} */ write) => hasFailed(client, write);
  const elsewhere = unsentElsewhere(store, connection.outbox.writes.filter(isMessage), (write) => uploads.isStuck(write));
  // A failed message on the screen speaks for itself.
  const causes = [...new Set([
    ...elsewhere.map(({ write }) => write),
    ...actions.outstanding.filter((write) => !write.failure || !isMessage(write)),
    ...actions.unanswered.filter((write) => !isMessage(write) && uploads.isStuck(write)),
  ])];
  const listed = listedWrites(client);
  const noticed = causes.filter((write) => listed.includes(write));
  if (!noticed.length) return undefined;
  const urgent = noticed.some(isFailed) ? noticed.filter(isFailed) : noticed;
  const only = urgent.length === 1 ? elsewhere.find(({ write }) => write === urgent[0]) : undefined;
  return { failed: listed.filter(isFailed), waiting: listed.filter((write) => !isFailed(write)), only };
}
