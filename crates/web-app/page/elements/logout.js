import { FORM } from '../logic/bots/modal.js';
import { Drawer } from '../logic/drawer.js';
import { within } from '../logic/waits.js';
import { eraseCopy } from '../device-copy.js';
import { eraseKeptFiles } from '../kept-files.js';
import { forgetHistory } from '../navigation.js';
import { forgetDevice } from '../notifications.js';
import { confirm } from '../parts/dialog.js';
import { finishLogout, logOutLater, session } from '../session.js';
import { t } from '../settings.js';
import { browserShelf } from '../storage.js';
import { tokenChoice } from './ended-tokens.js';

/** How long a logout waits for the browser to erase, and for the gateway to answer, in milliseconds. */
const PATIENCE = 5000;

/**
 * Asks before a logout that would discard unsent texts or files.
 * @param {import('../logic/drawer.js').Drawer} drawer @param {{draft?: string}[]} [uploads] @returns {Promise<boolean>}
 */
async function confirmLogout(drawer, uploads = []) {
  const drafts = new Set([...drawer.keys('draft:'), ...uploads.map(({ draft }) => `draft:${draft}`)]);
  const forms = drawer.keys(FORM).filter((key) => drawer.get(key)?.typed);
  const unsent = drawer.keys('outbox:').length + drafts.size + forms.length;
  const question = { title: t.settings.logoutTitle, text: t.settings.unsent(unsent), action: t.settings.logout };
  return !unsent || confirm(question);
}

/**
 * Erases what this browser keeps outside the user's drawer, and ends the session. Erasing does not wait for the network, since the user may
 * close the page and leave. The login form erases again, and the session is ended at a later visit, if need be.
 * @param {string} user @returns {Promise<boolean>} whether the gateway has ended the session
 */
async function leaveDevice(user) {
  logOutLater();
  const ending = finishLogout().then(() => true, () => false);
  await within(Promise.all([eraseCopy(), eraseKeptFiles(user), forgetDevice()]), PATIENCE);
  return !!(await within(ending, PATIENCE));
}

/** Logs out from a screen that has no connection to the chat. @param {string} user @returns {Promise<boolean>} false if cancelled */
export async function logOutWithoutChat(user) {
  const drawer = new Drawer(user, browserShelf);
  if (!(await confirmLogout(drawer))) return false;
  drawer.clear();
  await leaveDevice(user);
  return true;
}

/** Asks first if tokens would end too. @param {import('../logic/client.js').Client} client @returns {Promise<boolean>} false if cancelled */
async function endAllSessions(client) {
  const tokens = await tokenChoice(client);
  const { label, action } = t.preferences.devices;
  if (tokens && !(await confirm({ title: `${label}?`, action }, tokens.element))) return false;
  await session('DELETE', undefined, tokens?.keep.checked ? '?all&keep_tokens' : '?all');
  return true;
}

/**
 * Logs out, and deletes the user's data in this browser.
 * @param {import('../logic/client.js').Client} client @param {{everywhere?: boolean}} [options] @returns {Promise<void>}
 */
export async function logOut(client, { everywhere = false } = {}) {
  if (!(await confirmLogout(client.drawer, client.uploads.inDraft()))) return;
  try {
    if (everywhere && !(await endAllSessions(client))) return;
  } catch (/** @type {any} */ failure) {
    // The user must know that the other devices are still logged in.
    return client.notice((t) => `${t.settings.notLoggedOut} ${t.errorText(failure)}`);
  }
  client.forget();
  const isEnded = await leaveDevice(client.user);
  await forgetHistory();
  // Without a connection, the page might not load again.
  if (!isEnded) return void client.dispatchEvent(new Event('logged_out'));
  history.replaceState(null, '', location.pathname + location.search);
  location.reload();
}
