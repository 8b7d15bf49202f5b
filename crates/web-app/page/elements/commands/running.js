/** Carries out the commands that people type. */
import { h } from '../../dom.js';
import { meetingService } from '../../logic/call-room.js';
import { callService } from '../../logic/calls/service.js';
import { botCommandIn, commandIn, correct, emote } from '../../logic/commands.js';
import { hasContent } from '../../logic/entry.js';
import { channelIn, isolate } from '../../logic/names.js';
import { flawOf } from '../../logic/outgoing.js';
import { isRoom, labelOf } from '../../logic/store.js';
import { holdsToken } from '../../logic/tokens.js';
import { within } from '../../logic/waits.js';
import { go, goAfter } from '../../navigation.js';
import { choose, confirm } from '../../parts/dialog.js';
import { t } from '../../settings.js';
import { joinCall } from '../calls/joining.js';
import { complaint } from '../complaint.js';
import { confirmAsText, confirmCall, confirmToken } from '../confirmations.js';
import { leaveAfterQuestion } from '../leaving.js';
import { confirmPollEdit, createPoll } from '../polls/writing.js';
import { replacerOf } from '../returned.js';
import { openSearch } from '../search-opening.js';
import { filesOf, say, startCall } from '../sending.js';
import { openShortcuts } from '../shortcuts.js';
import { closeConversation } from '../sidebar-menus.js';
import { addressee, channelOf, PATIENCE, recipientIn } from './arguments.js';
import { ATTENTION_ACTIONS } from './attention.js';
import { PLACE_ACTIONS } from './places.js';
import { remind } from './remind.js';

/** @typedef {import('../sending.js').Destination} Destination */
/** @typedef {import('../../logic/commands.js').Command} Command */
/** Returns whether the text is used up, and can leave the field. @typedef {(destination: Destination, command: Command, text: string) => Promise<boolean>} Action */

/** The commands that only lead to a text, which can be scheduled. */
const WRITING = ['say', 'me', 'shrug', 'poll', 'buried'];
/** The commands that a bot may take over, and that otherwise need no connection. */
const OFFLINE = ['remind', 'people', 'saved', 'settings', 'who', 'help'];
const SHRUG = '¯\\_(ツ)_/¯';

/**
 * Throws what the user must correct.
 * @param {Destination} destination @param {string} text @returns {Promise<boolean>} whether the text is used up
 */
export async function runCommand(destination, text) {
  const typed = botCommandIn(text);
  const command = commandIn(text);
  if (destination.at && command && !WRITING.includes(command.kind)) throw complaint(t.scheduled.noCommand(command.word));
  if (typed && !destination.at) return sendToBot(destination, typed, text);
  return command ? ACTIONS[command.kind](destination, command, text) : say(destination, text);
}

/**
 * Runs a bot's command, if there is one of that name, and otherwise the page's own.
 * @param {Destination} destination @param {{word: string, name: string, rest: string}} typed @param {string} text @returns {Promise<boolean>}
 */
async function sendToBot(destination, { word, name, rest }, text) {
  const { commands, interactions, connection, people } = destination.client;
  connection.check();
  // The answer also shows that the connection is alive, so the command does not get stuck in it.
  const isReached = !!(await within(commands.fetch().catch(() => undefined), PATIENCE));
  const command = commands.find(name);
  const own = commandIn(text);
  const isFree = !command || people.get(command.bot)?.removed;
  if (!isReached && !(own && isFree && OFFLINE.includes(own.kind))) throw complaint(t.bots.unreachable(word));
  if (own && own.kind !== 'unknown' && isFree) return ACTIONS[own.kind](destination, own, text);
  // `/24` is the size of a network.
  if (!command) return /\p{L}/u.test(name) ? asText(destination, { kind: 'unknown', word, rest }, text) : say(destination, text);
  const isStored = await interactions.run(destination, command, rest);
  if (isStored) destination.sent(text);
  return isStored;
}

/** Starts or joins the built-in call. @param {Destination} destination @param {string} topic @returns {Promise<boolean>} */
async function enterCall(destination, topic) {
  const { client, conversation } = destination;
  if (!callService.settings) throw complaint(t.writing.noCalls);
  if (!client.calls.mayEnter(conversation)) throw complaint(t.calls.notHere);
  // A running call has its message already, so the topic gets one of its own.
  const isOwnMessage = topic && client.calls.in(conversation);
  // A call belongs to the whole conversation, and not to a thread.
  const goesOn = await (isOwnMessage ? say(destination, topic, { hasFiles: false }) : confirmCall(destination, topic, undefined));
  if (goesOn) joinCall(client, conversation, topic);
  return goesOn;
}

/** Posts a poll, without the files of the draft. @param {Destination} destination @param {string} [typed] @returns {Promise<boolean>} */
export const startPoll = (destination, typed = '') => createPoll(typed, async (text) => {
  if (holdsToken(text) && !holdsToken(typed) && !(await confirmToken())) return false;
  return say(destination, text, { hasFiles: false });
});

/** @type {Action} */
const asText = async (destination, command, text) => (await confirmAsText(destination, command)) && say(destination, text);

/** @type {Record<Command['kind'], Action>} */
const ACTIONS = {
  ...ATTENTION_ACTIONS,
  ...PLACE_ACTIONS,
  remind,
  unknown: asText,
  secret: asText,
  buried: asText,
  stacked: (_, { word }) => Promise.reject(complaint(t.commands.stacked(word))),
  say: (destination, command, text) => (command.rest ? say(destination, command.rest) : asText(destination, command, text)),
  me: (destination, command, text) => (command.rest ? say(destination, emote(command.rest)) : asText(destination, command, text)),
  poll: (destination, { rest }) => startPoll(destination, rest),
  shrug: (destination, { rest }) => say(destination, `${rest} ${SHRUG}`.trim()),

  async call(destination, { rest }) {
    if (!meetingService.template) return enterCall(destination, rest);
    if (!(await confirmCall(destination, rest, destination.thread))) return false;
    startCall(destination, rest);
    return true;
  },

  async help() {
    openShortcuts();
    return true;
  },

  async search({ client }, { rest }) {
    openSearch(client, rest.replace(/\s+/g, ' '));
    return true;
  },

  async message(destination, command) {
    const { conversation, rest } = await recipientIn(destination, command);
    if (conversation.isChannel && !(await confirmCall({ ...destination, conversation }, rest))) return false;
    // A recording was made for the conversation in which it began.
    const files = filesOf(destination).filter(({ seconds }) => !seconds);
    if (rest || files.length) destination.client.say(conversation.id, rest, undefined, files);
    go(conversation.id);
    return true;
  },

  async join(destination, { word, rest }) {
    if (!rest) throw complaint(t.commands.needsName(word));
    const name = channelIn(rest);
    await goAfter(destination.client.change('join', name), `#${name}`);
    return true;
  },

  async close(destination, command, text) {
    const { client, conversation } = destination;
    if (command.rest || isRoom(conversation)) return ACTIONS.leave(destination, command, text);
    await closeConversation(client, conversation);
    return true;
  },

  async leave(destination, { rest }) {
    const { client } = destination;
    const named = (/** @type {import('../../logic/store.js').Conversation} */ one) => labelOf(one).toLowerCase() === `#${channelIn(rest).toLowerCase()}`;
    const channel = rest ? client.store.list().channels.find(named) : channelOf(destination);
    if (!channel) throw complaint(t.timeline.gone);
    client.requireConnection();
    return leaveAfterQuestion(client, channel, { title: t.commands.leaveTitle(isolate(labelOf(channel))), action: t.commands.leave });
  },

  async subject(destination, { rest }) {
    const { client } = destination;
    const channel = channelOf(destination);
    if (!rest) {
      client.notice((t) => channel.about?.subject || t.about.noSubject);
      return true;
    }
    client.requireConnection();
    const replace = replacerOf(client, channel, 'subject');
    const question = { title: t.commands.subjectTitle(isolate(labelOf(channel))), action: t.save, isSafe: true };
    if (!(await confirm(question, excerpt(rest)))) return false;
    await replace({ subject: rest });
    return true;
  },

  async invite(destination, command) {
    const channel = channelOf(destination);
    destination.client.requireConnection();
    const { user, rest } = await addressee(destination, command);
    // Elsewhere, a channel may follow the name. The person must not end up in this one instead.
    if (rest) throw complaint(t.commands.onlyName(command.word));
    await destination.client.change('invite', channel.name, { user });
    return true;
  },

  async correct(destination, command, text) {
    const { client, conversation, feed } = destination;
    const entry = !feed || feed.newer ? undefined : feed.entries.findLast((one) => one.own && hasContent(one));
    // A message that is still on its way is the last one, and cannot be edited yet.
    const isLast = entry && !client.writes(conversation).some(({ request, failure }) => (request.message || request.files) && !failure);
    const corrected = isLast && client.may(conversation, 'edit', entry) ? correct(text, entry.text ?? '') : '';
    if (!entry || !corrected.trim() || corrected === entry.text || flawOf(corrected)) return asText(destination, command, text);
    const choice = await choose({ title: t.commands.correctTitle, actions: [[t.commands.asText, ''], [t.commands.correctAction, 'primary']] }, excerpt(corrected));
    if (choice === 1 && !(await confirmPollEdit(entry, corrected))) return false;
    if (choice === 1) client.edit(conversation.id, entry, corrected);
    return choice === 0 ? say(destination, text) : choice === 1;
  },
};

/** @param {string} text */
const excerpt = (text) => h('blockquote', { class: 'excerpt' }, h('p', { dir: 'auto' }, text));
