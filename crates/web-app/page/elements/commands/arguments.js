/** Finds the people and the conversations that commands name. */
import { addressees } from '../../logic/commands.js';
import { channelIn } from '../../logic/names.js';
import { RequestError } from '../../logic/request-error.js';
import { titleOf } from '../../logic/store.js';
import { within } from '../../logic/waits.js';
import { t } from '../../settings.js';
import { complaint } from '../complaint.js';

/** @typedef {import('../sending.js').Destination} Destination */
/** @typedef {import('../../logic/commands.js').Command} Command */
/** @typedef {import('../../logic/store.js').Conversation} Conversation */

/** How long a command waits for a list of people, commands or emoji, in milliseconds. The connection may be dead without a sign. */
export const PATIENCE = 5000;

/** The most words of a name that are looked for in a large chat. */
const NAME_WORDS = 5;

/**
 * The list of people may lack somebody who has just registered, and a partial one lacks most.
 * @param {Destination['client']} client @param {string} text @returns {Promise<string[] | undefined>} accounts that the list may still
 *   lack, or nothing if a search has failed
 */
async function fetchCandidates({ people, connection }, text) {
  if (!people.isPartial) return (await connection.ask('users')).users;
  await people.fetch();
  const words = text.replace(/^@?["“]?@?/, '').split(/\s+/, NAME_WORDS);
  const searches = words.map((_, n) => ({ query: words.slice(0, n + 1).join(' ').replace(/[,:"”]+$/, '') }));
  for (const keys of searches) people.search(keys);
  await people.searched();
  return searches.every((keys) => people.search(keys)) ? [] : undefined;
}

/** The one person whose name begins a command's arguments. @param {Destination} destination @param {Command} command @returns {Promise<{user: string, rest: string}>} */
export async function addressee({ client }, { kind, word, rest }) {
  if (!rest) throw complaint(t.commands.needsName(word));
  const users = await within(client.connection.state === 'online' ? fetchCandidates(client, rest) : undefined, PATIENCE);
  // Among the few people of a partial list, `/msg Ana Silva …` could find only Ana.
  if (!users && client.people.isPartial) throw new RequestError({ reason: 'offline' });
  const found = addressees(rest, [...client.people.active(), ...(users ?? []).filter((user) => !client.people.get(user)).map((user) => ({ user }))]);
  // Nothing follows the name of whom one adds, so `/invite Jo Lima` cannot mean Jo.
  const whole = kind === 'message' || kind === 'remind' ? [] : found.filter((one) => !one.rest);
  if (whole.length === 1) return whole[0];
  if (found.length > 1) throw complaint(t.commands.several(word, found.map(({ user }) => user)));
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

/** Words after such a command would be lost, so they are refused. @param {(destination: Destination) => unknown} run @returns {import('../sending.js').Action} */
export const withoutArguments = (run) => async (destination, { word, rest }) => {
  if (rest) throw complaint(t.everyday.alone(word));
  await run(destination);
  return true;
};
