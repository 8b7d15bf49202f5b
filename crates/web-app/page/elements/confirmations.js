/** The questions that are asked before a text is sent or edited. */
import { memberCountOf } from '../logic/members.js';
import { isolate } from '../logic/names.js';
import { callToAll } from '../logic/outgoing.js';
import { isRoom, labelOf } from '../logic/store.js';
import { confirm } from '../parts/dialog.js';
import { t } from '../settings.js';
import { confirmHandles } from './handles/writing.js';

/** @typedef {import('./sending.js').Destination} Destination */
/** @typedef {import('../logic/commands.js').Command} Command */

/** In a channel with more members than this, the user confirms a call to all of them. */
const LARGE = 10;

/** Asks before a text gives a token away. @returns {Promise<boolean>} */
export const confirmToken = () => confirm(t.tokens.leak);

/** Asks whether a command is meant as text. @param {Pick<Destination, 'conversation'>} place @param {Command} command @returns {Promise<boolean>} */
export function confirmAsText({ conversation }, { kind, word }) {
  const why = kind === 'secret' || kind === 'buried' || kind === 'correct' ? t.commands[kind] : t.commands.unknown;
  return confirm({ title: t.commands.title, text: `${why(word)} ${t.commands.seenIn(isolate(labelOf(conversation)))}`, action: t.commands.asText });
}

/**
 * Asks before a text calls all members of a large channel, or many by a handle.
 * @param {Pick<Destination, 'client' | 'conversation'>} place @param {string} text @param {number} [thread]
 * @param {string} [before] the text that it replaces @returns {Promise<boolean>} whether it may be sent
 */
export async function confirmCall(place, text, thread, before = '') {
  const { conversation } = place;
  const members = memberCountOf(conversation);
  const word = members > LARGE && isRoom(conversation) && !thread && !callToAll(before) && callToAll(text);
  if (!word) return confirmHandles(place, text, before, LARGE);
  return confirm({ title: t.composer.callTitle, text: t.composer.callText(word, members - 1), action: t.composer.send, isSafe: true });
}
