/** Finds the people and the conversations that commands name. */
import { addressees } from '../../logic/commands.js';
import { peopleAtStartOf } from '../../logic/finder/named.js';
import { channelIn } from '../../logic/names.js';
import { titleOf } from '../../logic/store.js';
import { t } from '../../settings.js';
import { complaint } from '../complaint.js';

/** @typedef {import('../sending.js').Destination} Destination */
/** @typedef {import('../../logic/commands.js').Command} Command */
/** @typedef {import('../../logic/store.js').Conversation} Conversation */

/** How long a command waits for a list of commands or emoji, in milliseconds. The connection may be dead without a sign. */
export const PATIENCE = 5000;

/** The one person whose name begins a command's arguments. @param {Destination} destination @param {Command} command @returns {Promise<{user: string, rest: string}>} */
export async function addressee({ client }, { kind, word, rest }) {
  if (!rest) throw complaint(t.commands.needsName(word));
  const found = addressees(rest, await peopleAtStartOf(client, rest));
  // Nothing follows the name of whom one adds, so `/invite Jo Lima` cannot mean Jo.
  const whole = kind === 'message' || kind === 'remind' ? [] : found.filter((one) => !one.rest);
  if (whole.length === 1) return whole[0];
  if (found.length > 1) throw complaint(t.commands.several(word, found.map(({ user }) => user), found[0].user));
  if (!found.length) throw complaint(t.commands.nobody(rest.split(/\s/, 1)[0]));
  return found[0];
}

/** @param {Destination} destination @returns {Conversation} */
export function channelOf({ conversation }) {
  if (!conversation.isChannel) throw complaint(t.commands.needsChannel);
  return conversation;
}

/** @param {Destination} destination @param {Command} command @returns {Promise<string>} */
export async function personAlone(destination, command) {
  const { user, rest } = await addressee(destination, command);
  if (rest) throw complaint(t.everyday.onlyName(command.word));
  return user;
}

/**
 * The user's channel whose name begins a text. Names may have spaces, so the longest counts.
 * @param {import('../../logic/client.js').Client} client @param {string} text @returns {{conversation: Conversation, rest: string}}
 */
function channelAtStart(client, text) {
  const channels = new Map(client.store.list().channels.map((channel) => [titleOf(channel), channel]));
  const names = [...channels.keys()].map((user) => ({ user }));
  const [found] = addressees(channelIn(text), names).sort((a, b) => a.rest.length - b.rest.length);
  const conversation = channels.get(found?.user);
  if (!conversation) throw complaint(t.everyday.noChannel(text.split(/\s/, 1)[0]));
  return { conversation, rest: found.rest };
}

/** The conversation that a command names, or else the one in which it is typed. @param {Destination} destination @param {Command} command @returns {Promise<Conversation>} */
export async function conversationIn(destination, command) {
  const { client, conversation } = destination;
  if (!command.rest) return conversation;
  if (command.rest.startsWith('@')) return client.store.get(`@${await personAlone(destination, command)}`);
  const named = command.rest.startsWith('#') && channelAtStart(client, command.rest);
  if (!named || named.rest) throw complaint(t.everyday.onlyConversation(command.word));
  return named.conversation;
}

/**
 * The conversation with the #channel or the person that begins a command's arguments.
 * @param {Destination} destination @param {Command} command @returns {Promise<{conversation: Conversation, rest: string}>}
 */
export async function recipientIn(destination, command) {
  const { client } = destination;
  if (command.rest.startsWith('#')) return channelAtStart(client, command.rest);
  const { user, rest } = await addressee(destination, command);
  return { conversation: client.store.get(`@${user}`), rest };
}

/** Words after such a command would be lost, so they are refused. @param {(destination: Destination) => unknown} run @returns {import('./running.js').Action} */
export const withoutArguments = (run) => async (destination, { word, rest }) => {
  if (rest) throw complaint(t.everyday.alone(word));
  await run(destination);
  return true;
};
