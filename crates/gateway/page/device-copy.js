/** Connects the `DeviceCopy` to the browser. Only the account that is logged in has a copy. */
import { clearKind, Table } from './database.js';
import { Drawer } from './logic/drawer.js';
import { readRows } from './logic/offline/rows.js';
import { rememberedUser, rememberUser } from './session.js';
import { browserShelf } from './storage.js';

/** @typedef {import('./logic/offline/rows.js').Rows} Rows */

const KIND = 'copy';
/** How long the page waits for the copy after the gateway has answered, in milliseconds. */
const PATIENCE = 1000;

/** @param {string} user @returns {Promise<Rows | undefined>} */
async function readCopy(user) {
  const stored = await new Table(KIND, user).getAll();
  const rows = readRows(stored, user);
  if (!rows && stored.size) eraseCopy();
  return rows;
}

/**
 * Returns the copy of the account that was logged in at the last visit.
 * @param {Promise<unknown>} asking the question to the gateway who is logged in. Once that is settled, a slow database is not waited for
 * @returns {Promise<Rows | undefined>}
 */
export async function loadCopy(asking) {
  const user = rememberedUser();
  if (!user) return undefined;
  const tooLate = Promise.allSettled([asking]).then(() => new Promise((resolve) => setTimeout(resolve, PATIENCE)));
  const rows = await Promise.race([readCopy(user), tooLate]);
  return rememberedUser() === user ? rows : undefined;
}

/**
 * @param {() => import('./session.js').Session} session the latest that the gateway has described
 * @param {Rows} [rows] @returns {import('./logic/offline/copy.js').Device}
 */
export function deviceOf(session, rows) {
  const { user } = session();
  rememberUser(user);
  return {
    table: new Table(KIND, user),
    session: () => (rememberedUser() === user ? session() : undefined),
    rows,
  };
}

/** Erases the stored messages of every account. @returns {Promise<boolean>} */
export const eraseCopy = () => clearKind(KIND);

/** Erases the sidebar of somebody whose session has ended. Their drafts and waiting actions stay for their next login. @param {string} user */
export function eraseSidebar(user) {
  const drawer = new Drawer(user, browserShelf);
  // Other tabs would take a missing state for a logout, and delete the drafts.
  if (drawer.get('state')) drawer.set('state', { conversations: {} });
  for (const key of ['preferences', 'sidebar', 'recent', 'last']) drawer.set(key, undefined);
}
