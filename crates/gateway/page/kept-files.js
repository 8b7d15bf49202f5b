/** The files that wait in the browser's database: those of drafts and unsent messages, and what another app has shared. */
import { listKind, Table } from './database.js';
import { put } from './files.js';
import { Drawer } from './logic/drawer.js';
import { isFresh, SHARE } from './logic/files/share.js';
import { prepare } from './pictures.js';
import { browserShelf } from './storage.js';

const FILES = 'files';

/** A share arrives before it is known who is logged in. */
export const shares = new Table(SHARE, '');

/** @param {string} user @returns {import('./logic/files/uploads.js').FileTools} */
export const fileToolsOf = (user) => ({ prepare, put, table: new Table(FILES, user), locks: navigator.locks });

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
