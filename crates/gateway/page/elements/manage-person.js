/** What administrators do with an account. */
import { button, h, icon } from '../dom.js';
import { isolate } from '../logic/names.js';
import { ask } from '../parts/ask.js';
import { confirm, openDialog } from '../parts/dialog.js';
import { addressOfInvitation } from '../route.js';
import { askSession } from '../session.js';
import { t } from '../settings.js';
import { withCode } from './code.js';
import { explain } from './complaint.js';
import { copyField } from './copy.js';
import { twinWarnings } from './doubles.js';
import { editEmail } from './email.js';
import { editGuest, endText } from './guests.js';
import { drawHandover } from './handover.js';
import { loopbackWarning, whyNoInvitation } from './invitations-page.js';
import { warning } from './page.js';
import { guestTag } from './symbol.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** An action on an account. It resolves to whether it was done, or cancelled. @typedef {(client: Client, user: string) => Promise<boolean>} Action */

/** What is said about an account under its name. @param {import('../logic/people.js').Person} person @returns {string[]} */
export const accountFacts = ({ admin, removed, unclaimed, guest_until, email }) => [
  admin && t.team.people.admin, removed && t.team.people.removed, unclaimed && t.accounts.unclaimed, endText(guest_until), email && isolate(email),
].flatMap((fact) => fact || []);

/** Opens a dialog with what the user may do with an account. @param {Client} client @param {string} user */
export function openManagement(client, user) {
  const { features } = client;
  const person = client.people.get(user) ?? { user };
  const { admin, by_operator, removed, bot, guest, unclaimed, second_factor } = person;
  const texts = t.team.manage;
  const isSelf = user === client.user;
  const isProtected = !!by_operator && !isSelf;
  const isMember = !admin && !isSelf;
  const isActive = !bot && !removed;
  const actions = /** @type {const} */ ([
    ['appoint', 'star', isMember && isActive && !guest && !unclaimed, appoint],
    ['dismiss', 'star', admin && !isProtected, dismiss],
    ['makeGuest', 'people', isMember && isActive && !guest && features.offers('guest'), editGuest],
    ['guestUntil', 'clock', guest && isActive, editGuest],
    ['makeMember', 'people', guest && isActive, makeMember],
    ['email', 'mail', !bot && features.offers('email'), editEmail],
    ['reset', 'link', isMember && isActive && !isProtected && !unclaimed, showLink('reset')],
    ['claim', 'link', isMember && isActive && unclaimed, showLink('claim')],
    // Administrators may do this since the cluster version that brought `end_sessions`.
    ['resetFactor', 'lock', isMember && !isProtected && second_factor && features.offers('end_sessions'), resetFactor],
    ['endSessions', 'close', isActive && !unclaimed && features.offers('end_sessions'), endSessions],
    ['readmit', 'check', removed && !bot, features.offers('reactivate') ? reactivate : showLink('readmit')],
    ['remove', 'leave', isActive && !isSelf && (!admin || features.offers('deactivate')), deactivate],
    ['deleteMessages', 'trash', isMember && !isProtected && features.offers('delete_messages'), deleteMessages],
    ['delete', 'trash', isMember && !isProtected, deleteAccount],
  ]);
  const error = h('p', { class: 'error', role: 'alert' });
  // Some actions ask the chat before their dialog covers this one.
  let isBusy = false;
  /** @param {Action} action */
  const run = async (action) => {
    if (isBusy) return;
    isBusy = true;
    error.textContent = '';
    try {
      if (await action(client, user)) dialog.close();
    } catch (/** @type {any} */ failure) {
      error.textContent = t.errorText(failure);
    }
    isBusy = false;
    client.people.refresh();
  };
  const facts = [isolate(`@${user}`), ...accountFacts(person), second_factor && t.accounts.secondFactor];
  const dialog = openDialog({ title: client.people.label(user), kind: 'small' },
    h('p', { class: 'hint' }, guestTag(guest), ' ', facts.filter(Boolean).join(' · ')),
    admin && !isSelf && h('p', { class: 'hint' }, isProtected ? texts.byOperator : texts.dismissFirst),
    h('div', { class: 'menu' }, actions.filter(([, , isOffered]) => isOffered).map(([name, symbol, , action]) =>
      button([icon(symbol), texts[name]], () => run(action), name === 'remove' || symbol === 'trash' ? 'danger quiet' : 'quiet', { name }))),
    error);
}

/**
 * Sends a request after a confirmation.
 * @param {Client} client @param {Parameters<typeof confirm>[0]} question @param {string} service @param {object} keys @param {string} done
 * @returns {Promise<boolean>}
 */
async function askAndSend(client, question, service, keys, done) {
  if (!(await confirm(question))) return false;
  client.requireConnection();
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
function makeMember(client, user) {
  const [name, texts] = [client.people.inFull(user), t.accounts.guest];
  const question = { title: texts.memberTitle(name), text: texts.memberText, action: t.team.manage.makeMember, isSafe: true };
  return askAndSend(client, question, 'guest', { user, remove: true }, texts.isMember(name));
}

/** @type {Action} */
function endSessions(client, user) {
  const [name, texts] = [client.people.inFull(user), t.logins.sessions];
  return askAndSend(client, { title: texts.title(name), text: texts.text, action: t.team.manage.endSessions }, 'end_sessions', { user }, texts.done(name));
}

/** @type {Action} */
async function resetFactor(client, user) {
  const [name, texts] = [client.people.inFull(user), t.logins.factor];
  if (!(await confirm({ title: texts.title(name), text: texts.text, action: t.team.manage.resetFactor }))) return false;
  await withCode((code) => askSession('disable_second_factor', { user, code })).catch(explain({ denied: t.logins.onlyOperator }));
  client.notice(() => texts.done(name));
  return true;
}

/** @type {Action} */
async function deactivate(client, user) {
  const { connection, features, people } = client;
  const [name, texts] = [people.inFull(user), t.accounts.deactivate];
  client.requireConnection();
  const handover = features.offers('departure') && drawHandover(people, user, await connection.ask('departure', { person: user }));
  const twins = await twinWarnings(client, user);
  return ask({ title: texts.title(name), text: texts.text, action: t.team.manage.remove, isDangerous: true }, [...twins, handover], async () => {
    client.requireConnection();
    await connection.ask(features.offers('deactivate') ? 'deactivate' : 'remove', { user });
    client.notice(() => texts.done(name));
  }).isDone;
}

/** @type {Action} */
async function reactivate(client, user) {
  const [name, texts] = [client.people.inFull(user), t.accounts.reactivate];
  const { sso, by_operator } = client.people.get(user) ?? {};
  const login = sso ? 'bySso' : by_operator ? 'byOperator' : 'byLink';
  const question = { title: texts.title(name), text: `${texts.text} ${texts[login]}`, action: t.team.manage.readmit, isSafe: true };
  if (!(await askAndSend(client, question, 'reactivate', { user }, texts.done(name)))) return false;
  return login !== 'byLink' || showLink('reset')(client, user);
}

/** @type {Action} */
function deleteMessages(client, user) {
  const [name, texts] = [client.people.inFull(user), t.accounts.deleteMessages];
  const question = { title: texts.title(name), text: texts.text, action: t.team.manage.deleteMessages };
  return askAndSend(client, question, 'delete_messages', { user }, texts.done(name));
}

/** @type {Action} */
function deleteAccount(client, user) {
  const [name, texts] = [client.people.inFull(user), t.team.manage];
  return askAndSend(client, { title: texts.deleteTitle(name), text: texts.deleteText, action: texts.delete }, 'forget', { user }, texts.deleted(name));
}

/** An invitation for an account's name sets a new password, and ends a removal. @param {'reset' | 'readmit' | 'claim'} purpose @returns {Action} */
const showLink = (purpose) => async (client, user) => {
  const { invitation } = await client.connection.ask('invitation', { for: user }).catch((failure) => Promise.reject(whyNoInvitation(client, failure)));
  const texts = t.team.manage;
  const dialog = openDialog({ title: texts[purpose], kind: 'small' }, h('p', null, texts.linkText(client.people.inFull(user))), loopbackWarning(),
    client.people.get(user)?.sso && warning(t.logins.passwords.disconnects),
    copyField('personal-link', texts.link, addressOfInvitation(invitation)));
  // The dialog below must close last, or the focus would have no place to return to.
  return new Promise((resolve) => dialog.addEventListener('close', () => resolve(true)));
};
