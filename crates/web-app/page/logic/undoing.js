/** Which writes are about the same thing, and which request takes a write's effect back. */
import { isMessage } from './pending.js';

/** @typedef {import('./outbox.js').Write} Write */
/** A request without its id and its conversation. @typedef {{service: string, [key: string]: any}} Action */

const SWITCHES = ['react', 'pin', 'follow'];
/** The keys in which two actions on one conversation can differ. */
const KEYS = ['service', 'target', 'emoji', 'file', 'message', 'remind_at', 'remove', 'earlier'];

/**
 * @param {Write} write @param {number} [index] where it was stored
 * @returns {Action | undefined} nothing if it cannot be undone
 */
export function undoOf(write, index) {
  const { service, target, emoji, remove } = write.request;
  if (isMessage(write)) return { service: 'delete', target: index };
  if (service === 'schedule') return { service: 'unschedule', target: index };
  return target && SWITCHES.includes(service) ? { service, target, emoji, remove: !remove } : write.undo;
}

/** @param {Action | undefined} one @param {Action} other @returns {boolean} */
export const isSameAction = (one, other) => !!one && KEYS.every((key) => (one[key] || undefined) === (other[key] || undefined));

/** What a write decides. Of two writes with the same matter, the later one counts. @param {Pick<Write, 'thread'> & {request: Action}} write @returns {string} */
export function matterOf({ request: { service, target, emoji, file, earlier }, thread }) {
  if (service === 'mark_unread' || earlier) return `reading ${thread}`;
  return service === 'follow' ? `follow ${thread}` : `${service} ${target} ${emoji ?? file}`;
}
