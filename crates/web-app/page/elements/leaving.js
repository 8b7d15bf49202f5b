/** Leaving a channel or a group. */
import { RequestError } from '../logic/request-error.js';
import { within } from '../logic/waits.js';
import { leaveConversation } from '../navigation.js';
import { confirm } from '../parts/dialog.js';
import { t } from '../settings.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */

/** How long the question waits for the user's present rights, in milliseconds. The chat decides in any case. */
const PATIENCE = 2000;

/** Says what it would mean to leave. @param {Client} client @param {Conversation} channel @returns {string} */
function consequenceOf({ guest }, { group, isPrivate }) {
  if (group) return t.about.leaveGroupText;
  if (guest) return t.accounts.guest.leave;
  return isPrivate ? t.about.leavePrivate : t.about.leavePublic;
}

/**
 * Leaves if the user confirms it. The last member of a private channel is refused without the question.
 * @param {Client} client @param {Conversation} channel @param {{title: string, action: string}} question
 * @returns {Promise<boolean>} whether the user has left
 */
export async function leaveAfterQuestion(client, channel, question) {
  // The page does not fetch the rights again when somebody else leaves or is deactivated.
  if (channel.isPrivate && !channel.group && client.connection.state === 'online') await within(client.loadRights(channel.id), PATIENCE);
  if (channel.may?.is_last_member) throw new RequestError({ reason: 'last_in_channel' });
  if (!(await confirm({ ...question, text: consequenceOf(client, channel) }))) return false;
  await client.endings.end('leave', channel);
  if (client.store.shown === channel.id) leaveConversation();
  return true;
}
