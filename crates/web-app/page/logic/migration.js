/**
 * Converts what releases before 0.5.0 have left in a user's storage, so that no other file knows their shapes.
 *
 * A tab of 0.5.0 may share the storage, and a rollback brings that page back. So each result is a shape that 0.5.0 writes itself, and an
 * old value is recognized by what it lacks, not by a version number.
 */
import { expecting, fingerprintOf } from './expectations/expectation.js';
import { keyOf } from './names.js';
import { isMessage } from './pending.js';
import { DELETED } from './people.js';

/** @typedef {import('./drawer.js').Drawer} Drawer */
/** @typedef {import('./outbox.js').Write} Write */
/** The saved conversations by their ids. @typedef {Record<string, Record<string, any>>} Conversations */

/** Must run before anything else reads the storage. @param {Drawer} drawer @returns {void} */
export function migrate(drawer) {
  convert(drawer, 'state', (state) => convertConversations(state.conversations ?? {}));
  const conversations = drawer.get('state')?.conversations ?? {};
  for (const key of drawer.keys('outbox:')) convert(drawer, key, (write) => convertWrite(write, conversations));
}

/**
 * Stores a value only if it has changed, because another tab may be changing or removing it at this moment.
 * @param {Drawer} drawer @param {string} key @param {(value: any) => void} change @returns {void}
 */
function convert(drawer, key, change) {
  const value = drawer.get(key);
  if (!value) return;
  const before = JSON.stringify(value);
  change(value);
  if (JSON.stringify(value) !== before) drawer.set(key, value);
}

/** @param {Conversations} conversations @returns {void} */
function convertConversations(conversations) {
  // Release 0.2.0 saved one conversation for all deleted accounts, which cannot be read.
  delete conversations[`@${DELETED}`];
  for (const [id, saved] of Object.entries(conversations)) {
    // Release 2ec15c8 saved no `last`, and `read` was its only marker.
    conversations[id] = { ...saved, last: saved.last ?? saved.heard ?? 0, progress: saved.progress ?? [{ reached: saved.read ?? 0, mark: 0 }] };
  }
}

/** @param {Write} write @param {Conversations} conversations @returns {void} */
function convertWrite(write, conversations) {
  const { request, undo } = write;
  // Release 2a59ace did not note where the search for a receipt may begin.
  if (write.sent) write.after ??= request.target ?? request.reply_to ?? 0;
  if (request.expect) return;
  // Until 0.5.0 an edit named no revision, but it knows the text that it replaces.
  if (undo?.service === 'edit' && typeof undo.message === 'string') write.fingerprint ??= fingerprintOf(undo.message);
  const hasText = isMessage(write) || request.service === 'schedule';
  if (hasText && !write.failure) Object.assign(request, expecting(readersOf(request, conversations)));
}

/**
 * Until 0.5.0 a private text did not say who was to read it, but the saved state shows which conversation its author had.
 * @param {Write['request']} request @param {Conversations} conversations @returns {import('./expectations/expectation.js').Expectation}
 */
function readersOf({ channel, dst }, conversations) {
  const key = keyOf(channel ? `#${channel}` : `@${dst}`);
  const [, { identity, isPrivate, heard = 0, last = 0 }] = Object.entries(conversations).find(([id]) => keyOf(id) === key) ?? [key, {}];
  if (channel && !isPrivate) return {};
  return identity ?? { private: !!isPrivate, as_of: Math.max(heard, last) };
}
