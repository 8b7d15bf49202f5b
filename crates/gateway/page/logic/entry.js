/** Messages as the page holds them, and how events change them. Entries are replaced, never modified. */

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/**
 * A part of a formatted text, as the gateway sends it.
 * @typedef {string | {type: string, children?: TextNode[], text?: string, href?: string, user?: string, start?: number | null}} TextNode
 */
/**
 * A message, or something else that happened in a conversation, which `service` names.
 * @typedef {object} Entry
 * @property {number} index
 * @property {number} asOf  The entry reflects all events up to this index.
 * @property {string} from
 * @property {boolean} own
 * @property {boolean} [bot]  Whether a bot or a hook wrote it.
 * @property {string} [color]  The colour of a bar beside it.
 * @property {string} timestamp
 * @property {string | null} [text]  Also null while the edit or deletion that erased it has not arrived.
 * @property {TextNode[]} [tree]
 * @property {import('./files/display.js').FileInfo[]} [files]
 * @property {string[]} [mentions]
 * @property {boolean} [mentions_all]
 * @property {Record<string, string[]>} [reactions]
 * @property {number} [replies]
 * @property {number} [reply_to]
 * @property {string} [edited]
 * @property {boolean} [deleted]
 * @property {boolean} [pinned]
 * @property {string} [link]
 * @property {string} [request_id]
 * @property {string} [service]
 * @property {string} [user]
 * @property {string} [subject]
 * @property {string} [title]
 * @property {number | string} [days]
 * @property {import('./outbox.js').Write} [write]  The user's write that the entry shows in advance.
 */

/** The operations that a conversation shows as a sentence. */
export const HAPPENINGS = ['subject', 'invite', 'remove', 'rename', 'archive', 'unarchive', 'transfer', 'retention'];

/** Whether a message has a text or files to show. @param {Entry} entry @returns {boolean} */
export const hasContent = ({ text, files, write }) => !!(text || files?.length || write?.isHeld);

/** Converts an item of `messages` in an answer. @param {any} message @param {string} reader @param {number} asOf @returns {Entry} */
export const ofMessage = ({ user: from, message: text, ...rest }, reader, asOf) =>
  ({ ...rest, from, text, own: from === reader, deleted: text === null, asOf });

/** Converts an item of `events` in an answer. @param {any} happening @param {string} reader @param {number} asOf @returns {Entry} */
export const ofHappening = ({ by: from, ...rest }, reader, asOf) => ({ ...rest, from, own: from === reader, asOf });

/** @param {ChatEvent} event @param {string} reader @returns {Entry} */
export function ofEvent(event, reader) {
  const { index, from, timestamp, service, user, subject, title, days, text, tree, files, mentions, mentions_all, reply_to, link, request_id, bot, color } = event;
  const rest = service ? { service, user, subject, title, ...(days && { days }) } : { text, tree, ...(files && { files }), mentions, mentions_all, reply_to, link, request_id, bot, color };
  return { index, from, timestamp, own: from === reader, asOf: index, ...rest };
}

/**
 * Returns the entry after an event: the same object if the event does not concern it, and null if the entry is gone.
 * @param {Entry} entry @param {ChatEvent} event @returns {Entry | null}
 */
export function afterEvent(entry, event) {
  const changes = event.index > entry.asOf && changesOf(entry, event);
  if (!changes) return entry;
  const changed = { ...entry, ...changes, asOf: event.index };
  return changed.deleted && !changed.replies ? null : changed;
}

/** @param {Entry} entry @param {ChatEvent} event @returns {Partial<Entry> | undefined} */
function changesOf({ index, service, replies = 0, reactions, files }, event) {
  if (service) return service === 'subject' && event.service === 'subject' ? { subject: undefined } : undefined;
  if (event.reply_to === index) return { replies: replies + 1 };
  if (event.service === 'delete' && event.thread === index) return { replies: replies - 1 };
  if (event.target !== index) return undefined;
  switch (event.service) {
    case 'edit':
      if (event.message == null) return { edited: event.timestamp };
      return { edited: event.timestamp, text: event.message, tree: event.tree, mentions: event.mentions, mentions_all: event.mentions_all };
    case 'react':
      return { reactions: withReaction(reactions, event.emoji, event.from, !event.remove) };
    case 'pin':
      return { pinned: !event.remove };
    case 'delete':
      return erasure(files);
  }
}

/** @param {Entry['files']} files @returns {Partial<Entry>} */
const erasure = (files) => ({
  deleted: true, text: null, tree: undefined, mentions: undefined, mentions_all: undefined, edited: undefined, pinned: false, reactions: {},
  ...(files && { files: undefined }),
});

/** Whether an entry is a message from before a time, which is rounded down to milliseconds. @param {Entry} entry @param {number} time */
export const isOlder = ({ service, timestamp }, time) => !service && Date.parse(timestamp) <= time;

/** What is left of an erased message: a placeholder while it has replies, or else nothing. @param {Entry} entry @returns {Entry[]} */
export const remainsOf = (entry) => (entry.replies ? [{ ...entry, ...erasure(entry.files) }] : []);

/**
 * @param {Entry['reactions']} reactions @param {string} emoji @param {string} user @param {boolean} isGiven
 * @returns {Record<string, string[]>}
 */
export function withReaction(reactions = {}, emoji, user, isGiven) {
  const before = reactions[emoji] ?? [];
  if (before.includes(user) === isGiven) return reactions;
  const after = { ...reactions, [emoji]: isGiven ? [...before, user] : before.filter((other) => other !== user) };
  if (!after[emoji].length) delete after[emoji];
  return after;
}
