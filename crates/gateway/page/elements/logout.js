import { eraseCopy } from '../device-copy.js';
import { eraseKeptFiles } from '../kept-files.js';
import { forgetHistory } from '../navigation.js';
import { forgetDevice } from '../notifications.js';
import { confirm } from '../parts/dialog.js';
import { logOutLater, session } from '../session.js';
import { t } from '../settings.js';

/** How long a logout waits for the browser to erase, in milliseconds. */
const PATIENCE = 5000;

/**
 * Asks before a logout that would discard unsent texts or files.
 * @param {import('../logic/drawer.js').Drawer} drawer @param {{draft?: string}[]} [uploads] @returns {Promise<boolean>}
 */
export async function confirmLogout(drawer, uploads = []) {
  const drafts = new Set([...drawer.keys('draft:'), ...uploads.map(({ draft }) => `draft:${draft}`)]);
  const unsent = drawer.keys('outbox:').length + drafts.size;
  const question = { title: t.settings.logoutTitle, text: t.settings.unsent(unsent), action: t.settings.logout };
  return !unsent || confirm(question);
}

/** Erases what this browser keeps outside the user's drawer. @param {string} user @returns {Promise<unknown>} */
export function eraseDevice(user) {
  const erasing = Promise.all([eraseCopy(), eraseKeptFiles(user), forgetDevice()]);
  // The login form erases again, in case the browser's database does not answer now.
  return Promise.race([erasing, new Promise((resolve) => setTimeout(resolve, PATIENCE))]);
}

/**
 * Logs out, and deletes the user's data in this browser.
 * @param {import('../logic/client.js').Client} client @param {{everywhere?: boolean}} [options] @returns {Promise<void>}
 */
export async function logOut(client, { everywhere = false } = {}) {
  if (!(await confirmLogout(client.drawer, client.uploads.inDraft()))) return;
  const failure = await session('DELETE', undefined, everywhere ? '?all' : '').then(() => undefined, (error) => error);
  // The user must know that the other devices are still logged in.
  if (failure && everywhere) return client.notice((t) => `${t.settings.notLoggedOut} ${t.errorText(failure)}`);
  if (failure) logOutLater();
  client.forget();
  await eraseDevice(client.user);
  await forgetHistory();
  // Without a connection, the page could not be loaded again.
  if (failure) return void client.dispatchEvent(new Event('logged_out'));
  history.replaceState(null, '', location.pathname + location.search);
  location.reload();
}
