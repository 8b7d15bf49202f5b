/** What administrators do with an account. */
import { button, h, icon } from '../dom.js';
import { addressOfInvitation } from '../route.js';
import { t } from '../settings.js';
import { copyField } from './copy.js';
import { confirm, openDialog } from './dialog.js';
import { loopbackWarning, whyNoInvitation } from './invitations-page.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** An action on an account. It resolves to whether it was done, or cancelled. @typedef {(client: Client, user: string) => Promise<boolean>} Action */

/** Opens a dialog with what the user may do with an account. @param {Client} client @param {string} user */
export function openManagement(client, user) {
  const { admin, by_operator, removed, bot } = client.people.get(user) ?? {};
  const texts = t.team.manage;
  const isSelf = user === client.user;
  const isProtected = !!by_operator && !isSelf;
  const isMember = !admin && !isSelf;
  const actions = /** @type {const} */ ([
    ['appoint', 'star', isMember && !bot && !removed, appoint],
    ['dismiss', 'star', admin && !isProtected, dismiss],
    ['reset', 'link', isMember && !bot && !removed, showLink('reset')],
    ['readmit', 'link', removed && !bot, showLink('readmit')],
    ['remove', 'leave', isMember && !bot && !removed, removeFromChat],
    ['delete', 'trash', isMember, deleteAccount],
  ]);
  const error = h('p', { class: 'error', role: 'alert' });
  /** @param {Action} action */
  const run = async (action) => {
    error.textContent = '';
    try {
      if (await action(client, user)) dialog.close();
    } catch (/** @type {any} */ failure) {
      error.textContent = t.errorText(failure);
    }
    client.people.refresh();
  };
  const dialog = openDialog({ title: client.people.label(user), kind: 'small' },
    admin && !isSelf && h('p', { class: 'hint' }, isProtected ? texts.byOperator : texts.dismissFirst),
    h('div', { class: 'menu' }, actions.filter(([, , isOffered]) => isOffered).map(([name, symbol, , action]) =>
      button([icon(symbol), texts[name]], () => run(action), name === 'remove' || name === 'delete' ? 'danger quiet' : 'quiet', { name }))),
    error);
}

/**
 * Sends a request after a confirmation.
 * @param {Client} client @param {Parameters<typeof confirm>[0]} question @param {string} service @param {object} keys @param {string} done
 * @returns {Promise<boolean>}
 */
async function askAndSend(client, question, service, keys, done) {
  if (!(await confirm(question))) return false;
  await client.connection.ask(service, keys);
  client.people.refresh();
  client.notice(() => done);
  return true;
}

/** @type {Action} */
function appoint(client, user) {
  const [name, texts] = [client.people.inFull(user), t.team.manage];
  const question = { title: texts.appointTitle(name), text: texts.appointText, action: texts.appoint, isSafe: true };
  return askAndSend(client, question, 'role', { user, admin: true }, texts.appointed(name));
}

/** @type {Action} */
function dismiss(client, user) {
  const [name, texts] = [client.people.inFull(user), t.team.manage];
  const question = { title: texts.dismissTitle(name), text: user === client.user ? texts.dismissSelf : texts.dismissText, action: texts.dismiss };
  return askAndSend(client, question, 'role', { user, admin: false }, texts.dismissed(name));
}

/** @type {Action} */
function removeFromChat(client, user) {
  const name = client.people.inFull(user);
  return askAndSend(client, { title: t.removal.title(name), text: t.team.manage.removeText, action: t.removal.action }, 'remove', { user }, t.removal.done(name));
}

/** @type {Action} */
function deleteAccount(client, user) {
  const [name, texts] = [client.people.inFull(user), t.team.manage];
  return askAndSend(client, { title: texts.deleteTitle(name), text: texts.deleteText, action: texts.delete }, 'forget', { user }, texts.deleted(name));
}

/** An invitation for an account's name sets a new password, and ends a removal. @param {'reset' | 'readmit'} purpose @returns {Action} */
const showLink = (purpose) => async (client, user) => {
  const { invitation } = await client.connection.ask('invitation', { for: user }).catch((failure) => Promise.reject(whyNoInvitation(client, failure)));
  const texts = t.team.manage;
  const dialog = openDialog({ title: texts[purpose], kind: 'small' }, h('p', null, texts.linkText(client.people.inFull(user))), loopbackWarning(),
    copyField('personal-link', texts.link, addressOfInvitation(invitation)));
  // The dialog below must close last, or the focus would have no place to return to.
  return new Promise((resolve) => dialog.addEventListener('close', () => resolve(true)));
};
