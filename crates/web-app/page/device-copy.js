/** Connects the `DeviceCopy` to the browser. Only the account that is logged in has a copy, and no account sees what another has left. */
import { clearKind, Table } from './database.js';
import { eraseKeptFiles } from './kept-files.js';
import { Drawer } from './logic/drawer.js';
import { BATCHES } from './logic/offline/background.js';
import { readRows } from './logic/offline/rows.js';
import { pause } from './logic/waits.js';
import { rememberedUser, rememberUser } from './session.js';
import { browserShelf } from './storage.js';

/** @typedef {import('./logic/offline/rows.js').Rows} Rows */
/** @typedef {import('./session.js').Session} Session */

const KIND = 'copy';
/** How long the page waits for the copy after the gateway has answered, in milliseconds. */
const PATIENCE = 1000;

/** Who has last used the chat in this browser. */
let lastUser = rememberedUser();

/** @param {string} user @returns {Promise<Map<string, any> | undefined> | undefined} what early.js has read. It is used once */
function takeEarlyRows(user) {
  const { earlyCopy } = /** @type {any} */ (window);
  Reflect.deleteProperty(window, 'earlyCopy');
  return earlyCopy?.user === user ? earlyCopy.rows : undefined;
}

/** @param {string} user @returns {Promise<Rows | undefined>} */
async function readCopy(user) {
  const stored = (await takeEarlyRows(user)) ?? (await new Table(KIND, user).getAll());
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
  const tooLate = Promise.allSettled([asking]).then(() => pause(PATIENCE));
  const rows = await Promise.race([readCopy(user), tooLate]);
  return rememberedUser() === user ? rows : undefined;
}

/**
 * Whether two sessions may be of one account. A name can pass to another person. Pages of release 2a59ace stored no number, and a chat
 * that was filled from a backup has other numbers.
 * @param {Partial<Session>} one @param {Partial<Session>} other @returns {boolean}
 */
export function isSameAccount(one, other) {
  const areComparable = one.account && other.account && one.chat === other.chat;
  return one.user === other.user && (!areComparable || one.account === other.account);
}

/** Erases what other accounts have left where this one could find it. @param {Session} who */
function handOver({ user, chat, account }) {
  const drawer = new Drawer(user, browserShelf);
  const isHeir = !isSameAccount({ user, chat, account }, { ...drawer.get('account'), user });
  if (isHeir) {
    drawer.clear();
    eraseKeptFiles(user);
  }
  if (lastUser && lastUser !== user) eraseSidebar(lastUser);
  if (isHeir || lastUser !== user) eraseCopy();
  if (account) drawer.set('account', { chat, account });
  lastUser = user;
  rememberUser(user);
}

/**
 * Gives the device to an account.
 * @param {() => Session} session the latest that the gateway has described
 * @param {Rows} [rows] @returns {import('./logic/offline/copy.js').Device}
 */
export function deviceOf(session, rows) {
  const { user } = session();
  handOver(session());
  return {
    table: new Table(KIND, user),
    session: () => (rememberedUser() === user ? session() : undefined),
    rows,
  };
}

/** Erases the stored messages of every account, and what the service worker would send. @returns {Promise<unknown>} */
export const eraseCopy = () => Promise.all([clearKind(KIND), clearKind(BATCHES)]);

/** Erases the sidebar of somebody whose session has ended. Their drafts and waiting actions stay for their next login. @param {string} user */
export function eraseSidebar(user) {
  const drawer = new Drawer(user, browserShelf);
  // Other tabs would take a missing state for a logout, and delete the drafts.
  if (drawer.get('state')) drawer.set('state', { conversations: {} });
  for (const key of ['preferences', 'sidebar', 'recent', 'last']) drawer.set(key, undefined);
}
