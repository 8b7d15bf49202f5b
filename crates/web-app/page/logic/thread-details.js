import { draftOf } from './files/held.js';
import { draftKeys } from './sections.js';

/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./rows.js').Row} Row */
/**
 * What a message's row shows of its thread. `root` is the first message, if it is known. `repliers` has one name on each line.
 * @typedef {{isInThread?: boolean, hasDraft?: boolean, root?: Entry, repliers?: string}} ThreadDetails
 */

/**
 * Adds the details to the rows of messages, so that a row is drawn again when they change.
 * @param {Row[]} rows @param {import('./client.js').Client} client @param {{entries: Entry[], thread?: number, roots?: {entries: Entry[]}}} feed
 * @returns {(Row & ThreadDetails)[]}
 */
export function withThreadDetails(rows, client, { entries, thread, roots }) {
  const { drawer, uploads, store } = client;
  const drafts = new Set(draftKeys({ drawer, uploads }));
  return rows.map((row) => {
    if (row.type !== 'message') return row;
    if (thread) return { ...row, isInThread: true };
    const { id, index, reply_to, last_reply } = row.entry;
    const root = reply_to ? (roots?.entries ?? entries).find((other) => other.index === reply_to) : undefined;
    const repliers = row.entry.repliers?.join('\n') ?? last_reply?.user;
    return { ...row, root, repliers, hasDraft: index !== store.panel?.thread && drafts.has(draftOf(id, index)) };
  });
}
