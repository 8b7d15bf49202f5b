/** Shows the user's writes before they arrive as events. */
import { isOvertaken } from './expectations/expectation.js';
import { withReaction } from './reactions.js';

/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./outbox.js').Write} Write */

/** Whether a write is a new message, and not a change to one. @param {Write} write @returns {boolean} */
export const isMessage = ({ request: { service } }) => service === 'publish' || service === 'message';

/** Returns the entries as they will be after the writes. @param {Entry[]} entries @param {Write[]} writes @param {string} user @returns {Entry[]} */
export function withChanges(entries, writes, user) {
  // A failed edit keeps its text in sight.
  const changes = writes.filter((write) => !isMessage(write) && (!write.failure || write.request.service === 'edit'));
  if (!changes.length) return entries;
  return entries.map((entry) => changes.reduce((changed, write) => afterWrite(changed, write, user), entry));
}

/** @param {Entry} stored @param {Write} write @param {string} user @returns {Entry} */
function afterWrite(stored, write, user) {
  const { service, target, message, emoji, remove, file } = write.request;
  if (target !== stored.index || stored.deleted || (write.index ?? Infinity) <= stored.asOf) return stored;
  const entry = { ...stored, changes: [...stored.changes ?? [], write] };
  switch (service) {
    case 'edit':
      return isOvertaken(write) ? { ...entry, write } : { ...entry, text: message, tree: undefined, write };
    case 'react':
      return withReaction(entry, emoji, user, !remove);
    case 'pin':
      return { ...entry, pinned: !remove };
    case 'detach':
      return { ...entry, files: entry.files?.filter(({ id }) => id !== file) };
    case 'delete':
      return { ...entry, write };
    default:
      return entry;
  }
}

/**
 * The user's messages that will follow a feed's entries. A reply that failed also appears in its conversation, since its thread may be gone.
 * @param {import('./feed.js').Feed} feed @param {Write[]} writes @param {string} user @param {boolean} [bot] whether the user is one
 * @returns {Entry[]}
 */
export function awaitedIn({ id, entries, thread, through }, writes, user, bot) {
  const belongs = (/** @type {Write} */ { request, failure }) => request.reply_to === thread || (!thread && (failure || request.also_to_channel));
  const messages = writes.filter((write) => isMessage(write) && belongs(write));
  return messages.flatMap((write) => {
    const { request: { request_id, message }, correction: text = message, written, index = Infinity, files } = write;
    if (index <= through || entries.some((entry) => entry.own && entry.request_id === request_id)) return [];
    return { index, id, asOf: 0, from: user, own: true, bot, text, files, timestamp: new Date(written).toISOString(), request_id, write };
  });
}

/**
 * The user's texts and files that are not stored and not on the screen, failed ones first. `thread` is where a reply that waits is shown.
 * @param {import('./store.js').Store} store @param {Write[]} writes @param {(write: Write) => boolean} [isStuck] whether one of its files has failed
 * @returns {{write: Write, conversation: import('./store.js').Conversation, thread?: number, hasFailed: boolean}[]}
 */
export function unsentElsewhere(store, writes, isStuck = () => false) {
  const unsent = writes.filter(({ request }) => request.message || request.files).map((write) => ({
    write, conversation: store.get(store.idOf(write.request) ?? ''), thread: write.failure ? undefined : write.request.reply_to,
    hasFailed: !!write.failure || isStuck(write),
  }));
  return unsent.filter(({ conversation, thread }) => conversation.id !== store.shown || (thread && thread !== store.panel?.thread))
    .sort((a, b) => +!a.hasFailed - +!b.hasFailed);
}
