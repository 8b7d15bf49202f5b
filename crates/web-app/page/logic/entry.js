/** Messages as the page holds them. An event brings each message that it changes whole, so entries are replaced, never modified. */
import { carryControls } from './bots/controls.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/**
 * A part of a formatted text, as the gateway sends it.
 * @typedef {string | {type: string, children?: TextNode[], text?: string, href?: string, user?: string, start?: number | null,
 *   level?: number, done?: boolean, align?: string[], language?: string, tokens?: [number, number, string][], timestamp?: number,
 *   format?: string}} TextNode
 */
/**
 * A message, or something else that happened in a conversation, which `service` names.
 * @typedef {object} Entry
 * @property {number} index
 * @property {string} id  The id of its conversation.
 * @property {number} [position]  Its place in a list that is not in the order of the indexes.
 * @property {import('./collection.js').Listing} [listing]  What such a list says about it.
 * @property {number} asOf  The entry reflects all events up to this index.
 * @property {string} from
 * @property {boolean} own
 * @property {boolean} [bot]  Whether a bot or a hook wrote it.
 * @property {string} [color]  The colour of a bar beside it.
 * @property {string} timestamp
 * @property {string | null} [text]
 * @property {boolean} [text_lost]  Whether damaged disks have lost the text, which is then empty.
 * @property {TextNode[]} [tree]
 * @property {import('./files/display.js').FileInfo[]} [files]
 * @property {string[]} [lost_files]  The ids of those files and thumbnails that the chat has lost.
 * @property {string[]} [mentions]
 * @property {boolean} [mentions_all]
 * @property {number[]} [former_handles]  The ids of the handles that it has called, and that were renamed or removed since.
 * @property {Record<string, string[]>} [reactions]
 * @property {import('./reactions.js').ReactionGroup[]} [reaction_groups]
 * @property {number} [replies]
 * @property {number} [reply_to]
 * @property {boolean} [also_to_channel]  Whether a reply is also among the messages of its conversation.
 * @property {boolean} [quiet]  Whether it is a hook's reply that notifies nobody, and is never unread.
 * @property {{index: number, user: string, timestamp: string}} [last_reply]
 * @property {string[]} [repliers]
 * @property {import('./previews/previews.js').LinkPreview} [preview]
 * @property {import('./bots/controls.js').Control[]} [controls]
 * @property {import('./blocks/layout.js').Layout} [layout]  What is shown instead of the text and the controls.
 * @property {string} [caption]  What is shown above the controls, instead of the text.
 * @property {TextNode[]} [caption_tree]
 * @property {string} [thread_title]  The title of the chat with an assistant that it begins.
 * @property {import('./calls/calls.js').CallState} [call_state]  Of the call that it has started.
 * @property {string} [edited]
 * @property {boolean} [deleted]
 * @property {boolean} [pinned]
 * @property {string} [pinned_by]
 * @property {string} [pinned_at]
 * @property {string} [link]
 * @property {string} [request_id]
 * @property {string} [service]
 * @property {string} [user]
 * @property {string} [subject]
 * @property {string} [title]
 * @property {string} [group]  The name of a user group.
 * @property {number | string} [days]
 * @property {boolean | string} [remove]
 * @property {import('./outbox.js').Write} [write]  The user's write that the entry shows in advance.
 * @property {import('./outbox.js').Write[]} [changes]  All of the user's actions on a stored message that have not arrived as events.
 */
/** What is shown beside a message. @typedef {Pick<Entry, 'repliers' | 'preview' | 'controls' | 'layout' | 'caption' | 'caption_tree'>} Details */

/** The operations that a conversation shows as a sentence. */
export const HAPPENINGS = ['subject', 'invite', 'remove', 'rename', 'archive', 'unarchive', 'transfer', 'retention', 'announcements', 'make_public', 'tie'];

/** The operations that are among a channel's events only because they made their `user` join it, or else their author. */
const JOINS = ['sso_login', 'sso_claims', 'accept_invitation', 'connect_login', 'keep_account', 'reinstate'];

/** Whether a message has a text or files to show. @param {Entry} entry @returns {boolean} */
export const hasContent = ({ text, files, write }) => !!(text || files?.length || write?.isHeld);

/** Whether it shows the state of something, such as an alert or a pull request. @param {Entry} entry @returns {boolean} */
export const isStatus = ({ bot, color }) => !!bot && !!color;

/** @param {Entry} entry @returns {Entry} */
export const withoutContent = ({ index, id, asOf, from, own, bot, timestamp, link, replies }) =>
  ({ index, id, asOf, from, own, bot, timestamp, link, replies, text: null, deleted: true });

/** Where a message was read, and for whom. @typedef {{id: string, reader: string, asOf: number}} Origin */

/** Converts a whole message, of an answer or of an event. @param {any} message @param {Origin} origin @returns {Entry} */
export const ofMessage = ({ user: from, message: text, ...rest }, { id, reader, asOf }) =>
  ({ ...rest, id, from, text: rest.text_lost ? '' : text, own: from === reader, deleted: text === null && !rest.text_lost, asOf });

/** Converts an item of `events` in an answer, or its event. @param {any} happening @param {Origin} origin @returns {Entry} */
export function ofHappening({ index, timestamp, service, by, from = by, user, subject, title, group, days, remove }, { id, reader, asOf }) {
  if (JOINS.includes(service)) return ofHappening({ index, timestamp, service: 'join', from: user ?? from }, { id, reader, asOf });
  return { index, id, timestamp, service, from, user, subject: subject ?? undefined, title, group, days, remove, own: from === reader, asOf };
}

/**
 * Whether an event has changed messages that it does not bring. So it is with those that the page missed long ago, and with records of `history`.
 * @param {ChatEvent} event @returns {boolean}
 */
export const isIncomplete = ({ changed, stale, service, target }) => (changed ? !!stale : !service || !!target);

/**
 * Returns the entry after an event: the same object if the event does not bring it, and null if it is gone.
 * @param {Entry} entry @param {ChatEvent} event @param {string} reader @returns {Entry | null}
 */
export function afterEvent(entry, { index: asOf, changed = [], removed = [] }, reader) {
  if (asOf <= entry.asOf) return entry;
  const message = changed.find((/** @type {{index: number}} */ { index }) => index === entry.index);
  if (message) return carryControls(entry, ofMessage(message, { id: entry.id, reader, asOf }));
  return removed.includes(entry.index) ? null : entry;
}

/** Whether an entry is a message from before a time, which is rounded down to milliseconds. @param {Entry} entry @param {number} time */
export const isOlder = ({ service, timestamp }, time) => !service && Date.parse(timestamp) <= time;
