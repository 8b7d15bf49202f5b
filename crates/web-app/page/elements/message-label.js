import { referencesOf } from '../logic/forwards.js';
import { labelled } from '../logic/mention-names.js';
import { plainText } from '../logic/tree.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { absenceOf } from './absence.js';
import { savedText } from './saved-mark.js';
import { kindOfWrite, waitingOn } from './waiting.js';

const moment = timeFormat({ dateStyle: 'medium', timeStyle: 'short' });
/** The most characters of a text, and of the names of files. More would keep the listener from the replies. */
const LONGEST = 400;

/** @param {string} text @returns {string} */
const shorten = (text) => (text.length > LONGEST ? `${text.slice(0, LONGEST).replace(/\s\S{0,20}$|\p{Surrogate}$/u, '')}…` : text);

/**
 * What a screen reader says after the author when a message gets the focus.
 * @param {{entry: import('../logic/entry.js').Entry, replies: number, unread: number} & import('./saved-mark.js').SavedState
 *   & import('./calls/card.js').CallDetails} row
 * @param {import('../logic/client.js').Client} client @returns {string}
 */
export function describeMessage(row, client) {
  const { entry, replies, unread } = row;
  const { files = [], write } = entry;
  const { words, forwarded } = referencesOf(entry);
  const reactions = Object.values(entry.reactions ?? {}).flat().length;
  return [
    write?.failure && (entry.link ? t.timeline.editFailed : t.timeline.failed),
    absenceOf(entry) ?? shorten(plainText(labelled(words, entry, client))),
    entry.text && entry.edited && t.timeline.edited,
    row.callState && t.calls[row.callState],
    row.callDetail,
    forwarded && t.forwarding.mark,
    files.length && t.viewing.files(files.length, shorten(files.map(({ name }) => name).join(', '))),
    replies && t.threads.replies(replies),
    unread && t.threads.unread(unread),
    reactions && t.viewing.reactions(reactions),
    entry.pinned && t.pins.mark,
    savedText(row),
    ...waitingOn(entry, client).map((waiting) => t.waiting.waits(kindOfWrite(waiting))),
    moment.format(new Date(entry.timestamp)),
  ].filter(Boolean).join('; ');
}
