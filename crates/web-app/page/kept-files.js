/** The files that wait in the browser's database: those of drafts and unsent messages, and what another app has shared. */
import { listKind, Table } from './database.js';
import { put } from './files.js';
import { Drawer } from './logic/drawer.js';
import { isFresh, SHARE } from './logic/files/share.js';
import { browserShelf } from './storage.js';

/** @typedef {import('./logic/files/uploads.js').Prepared} Prepared */

const FILES = 'files';
/** How many bytes are copied at a time. */
const PIECE = 8 << 20;

/**
 * Copies the bytes of a blob. In a private window, the database would only note where the chosen file lies, which may be gone later.
 * @param {Blob} blob @returns {Promise<Blob>}
 */
async function copyOf(blob) {
  const pieces = [];
  for (let at = 0; at < blob.size; at += PIECE) pieces.push(new Blob([await blob.slice(at, at + PIECE).arrayBuffer()]));
  return new Blob(pieces, { type: blob.type });
}

/** @param {Prepared} prepared @returns {Promise<Prepared>} one that does not depend on the chosen file */
async function detach(prepared) {
  const { blob, preview } = prepared;
  return { ...prepared, blob: await copyOf(blob), preview: preview && await copyOf(preview) };
}

/** A share arrives before it is known who is logged in. */
export const shares = new Table(SHARE, '');

/** @typedef {import('./logic/files/uploads.js').FileTools} FileTools */

/** @param {string} user @param {FileTools['prepare']} prepare @returns {FileTools} */
export const fileToolsOf = (user, prepare) => ({ prepare, put, detach, table: new Table(FILES, user), locks: navigator.locks });

/** Erases the bytes of all unsent files of a user, and a share that waits. @param {string} user @returns {Promise<void>} */
export async function eraseKeptFiles(user) {
  await Promise.all([new Table(FILES, user).clear(), shares.clear()]);
}

/**
 * Erases a share that has expired, and the bytes that belong to no upload, whoever left them. A crash leaves such bytes, and so does a
 * page of an earlier release that sends a file or logs out.
 * @returns {Promise<void>}
 */
export async function sweepKeptFiles() {
  const share = await shares.get(SHARE);
  if (share && !isFresh(share)) await shares.clear();
  for (const { user, key } of await listKind(FILES)) {
    if (!new Drawer(user, browserShelf).get(`upload:${key}`)) await new Table(FILES, user).delete(key);
  }
}
