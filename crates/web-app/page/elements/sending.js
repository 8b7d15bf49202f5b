/** What happens to a text when the user sends it. Nothing that looks like a command is published without a question. */
import { later } from '../later.js';
import { newRoom } from '../logic/call-room.js';
import { botCommandIn, commandIn } from '../logic/commands.js';
import { summaryOf } from '../logic/files/display.js';
import { draftOf } from '../logic/files/held.js';
import { MOST_FILES } from '../logic/files/uploads.js';
import { flawOf } from '../logic/outgoing.js';
import { holdsToken } from '../logic/tokens.js';
import { reactionIn } from '../logic/typed/emoji.js';
import { t } from '../settings.js';
import { reactToSeen } from './commands/reaction.js';
import { complaint } from './complaint.js';
import { confirmCall, confirmToken } from './confirmations.js';

/**
 * Where the texts of a field go.
 * @typedef {object} Destination
 * @property {import('../logic/client.js').Client} client
 * @property {import('../logic/store.js').Conversation} conversation
 * @property {number} [thread]
 * @property {boolean} [alsoToChannel]
 * @property {Date} [at]  When the chat is to send the text, if not at once.
 * @property {import('../logic/scheduled/recurrence.js').Recurrence} [rule]  How it repeats after that.
 * @property {boolean} [isWithoutPreview]
 * @property {import('../logic/feed.js').Feed} [feed]  The messages above the field, unless it answers one in a list.
 * @property {import('./commands/reaction.js').Seen} [seen]  The last message that the user saw.
 * @property {(summary: string) => void} sent
 * @property {() => void} [close]  Called on Escape.
 */

/**
 * Sends a text, or carries out its command. Throws what the user must correct.
 * @param {Destination} destination @param {string} text @returns {Promise<boolean>} whether the text is used up
 */
export async function send(destination, text) {
  if (holdsToken(text) && !(await confirmToken())) return false;
  const emoji = reactionIn(text);
  if (emoji) return reactToSeen(destination, emoji);
  return botCommandIn(text) || commandIn(text) ? !!(await later.runCommand(destination, text)) : say(destination, text);
}

/** The files that go with the text. Throws unless all of them can. @param {Destination} destination @returns {import('../logic/files/uploads.js').Upload[]} */
export function filesOf({ client: { uploads }, conversation, thread }) {
  const files = uploads.inDraft(draftOf(conversation.id, thread));
  if (files.some((upload) => uploads.failureOf(upload))) throw complaint(t.files.unsendable);
  if (files.length > MOST_FILES) throw complaint(t.files.tooMany(MOST_FILES));
  return files;
}

/** @param {Destination} destination @param {string} text @param {{hasFiles?: boolean}} [options] @returns {Promise<boolean>} */
export async function say(destination, text, { hasFiles = true } = {}) {
  const { client, conversation, thread, alsoToChannel, at, rule, isWithoutPreview } = destination;
  if (!(await confirmCall(destination, text, thread))) return false;
  const files = hasFiles ? filesOf(destination) : [];
  /** @type {Parameters<typeof client.say>[5]} */
  const extras = at ? { at: at.toISOString(), repeat: rule } : isWithoutPreview ? { preview: false } : {};
  if (text || files.length) client.say(conversation.id, text, thread, files, alsoToChannel, extras);
  if (!at) destination.sent(summaryOf(text, files));
  return true;
}

/** Posts a new room for a call, without the files of the draft. @param {Destination} destination @param {string} [topic] */
export function startCall({ client, conversation, thread, alsoToChannel, sent }, topic = '') {
  const text = `${t.writing.callText(newRoom())}\n${topic}`.trimEnd();
  const flaw = flawOf(text);
  if (flaw && 'excess' in flaw) throw complaint(t.writing.tooLong(flaw.excess));
  client.say(conversation.id, text, thread, [], alsoToChannel);
  sent(text);
}
