/** What administrators do with an account. */
import { button, h, redraw } from '../dom.js';
import { isolate } from '../logic/names.js';
import { fetchSuspensions } from '../logic/suspensions.js';
import { ask } from '../parts/ask.js';
import { confirm, openDialog } from '../parts/dialog.js';
import { holdOpen } from '../parts/hold-open.js';
import { row } from '../parts/row.js';
import { reportFailure } from '../parts/submission.js';
import { askSession } from '../session.js';
import { t } from '../settings.js';
import { openAccessReview } from './access-review.js';
import { deleteAccount } from './account-deletion.js';
import { cleanUp, mayCleanUp } from './clean-up.js';
import { withCode } from './code.js';
import { explain } from './complaint.js';
import { twinWarnings } from './doubles.js';
import { editEmail } from './email.js';
import { editGuest, endText, reactivateGuest } from './guests.js';
import { drawHandover } from './handover.js';
import { whyNoInvitation } from './invitations-page.js';
import { inviteAccount } from './mail/invitations.js';
import { warning } from './page.js';
import { editProfile } from './profile-fields.js';
import { sharedLink } from './sharing.js';
import { botTag, guestTag } from './symbol.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** An action on an account. It resolves to whether it was done, or cancelled. @typedef {(client: Client, user: string) => Promise<boolean>} Action */
/** @typedef {import('../logic/people.js').Person} Person */

/** The marks after an account's name. @param {Person} person @returns {(HTMLElement | false)[]} */
export const accountTags = ({ admin, guest, bot }) =>
  [!!admin && h('span', { class: 'admin-tag' }, t.team.people.adminMark), guestTag(guest), botTag(bot ? 'bot' : undefined)];

/**
 * What is said about an account under its name. A suspension comes first, because a row cuts off the end.
 * @param {Client} client @param {Person} person @param {import('../logic/suspensions.js').Suspension} [suspension] @returns {string[]}
 */
export function accountFacts({ people }, { user, removed, unclaimed, bot, owner, guest_until, email }, { address, login } = {}) {
  const facts = [
    login && t.recovery.suspendedLogin, address && email && t.recovery.suspendedAddress(isolate(email)),
    people.label(user) !== user && isolate(`@${user}`), removed && t.team.people.removed, unclaimed && !bot && !removed && t.accounts.unclaimed,
    owner && t.tokens.botOf(people.inSentence(owner)), endText(guest_until), !address && email && isolate(email),
  ];
  return /** @type {string[]} */ (facts.filter(Boolean));
}

/** Opens a dialog with what the user may do with an account. @param {Client} client @param {string} user @returns {HTMLDialogElement} */
export function openManagement(client, user) {
  const person = client.people.get(user) ?? { user };
  const { admin, by_operator, removed, bot, guest, unclaimed, second_factor } = person;
  const texts = t.team.manage;
  const isSelf = user === client.user;
  const isProtected = !!by_operator && !isSelf;
  const isMember = !admin && !isSelf;
  const isActive = !bot && !removed;
  const actions = /** @type {const} */ ([
    ['appoint', 'shield', isMember && isActive && !guest && !unclaimed, appoint],
    ['dismiss', 'shield', admin && !isProtected, dismiss],
    ['makeGuest', 'person', isMember && isActive && !guest, editGuest],
    ['guestUntil', 'clock', guest && isActive, editGuest],
    ['makeMember', 'people', guest && isActive, makeMember],
    ['editProfile', 'pencil', !bot && client.features.offers('profile_field'), editProfile],
    ['email', 'mail', !bot, editEmail],
    ['reset', 'key', isMember && isActive && !isProtected && !unclaimed, showLink('reset')],
    ['claim', 'link', isMember && isActive && unclaimed, showLink('claim')],
    ['mailInvitation', 'send', isMember && isActive && unclaimed && person.email && client.mail.state.enabled, inviteAccount],
    ['resetFactor', 'lock', isMember && !isProtected && second_factor, resetFactor],
    ['endSessions', 'close', !bot && !unclaimed, endSessions],
    ['review', 'search', !unclaimed, review],
    ['readmit', 'check', removed && !bot, reactivate],
    ['remove', 'leave', isActive && !isSelf, deactivate],
    ['cleanUp', 'trash', mayCleanUp(client, user), cleanUp],
    ['deleteMessages', 'trash', isMember && !isProtected, deleteMessages],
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
      error.textContent = reportFailure(error, failure);
    }
    isBusy = false;
    client.people.refresh();
  };
  const offered = actions.filter(([, , isOffered]) => isOffered);
  const rows = offered.map(([name, symbol, , action]) =>
    row({ symbol, title: texts[name], press: () => run(action), isDangerous: name === 'remove' || symbol === 'trash' }, { name }));
  const firstDangerous = rows.findIndex((one) => one.matches('.is-dangerous'));
  if (firstDangerous > 0) rows.splice(firstDangerous, 0, h('hr'));
  const summary = h('p', { class: 'hint account-facts' });
  /** @param {import('../logic/suspensions.js').Suspension} [suspension] */
  const drawFacts = (suspension) => {
    const facts = accountFacts(client, person, suspension);
    if (second_factor) facts.push(t.accounts.secondFactor);
    // Each fact is a box, so that lines break between them, and not inside an e-mail address.
    redraw(summary, accountTags(person), facts.flatMap((fact, index) => [index > 0 && ' · ', h('span', { class: 'fact' }, fact)]));
  };
  drawFacts();
  client.attempt(fetchSuspensions(client).then((suspensions) => drawFacts(suspensions.get(user))));
  const dialog = openDialog({ title: client.people.label(user), kind: 'small' },
    summary,
    admin && !isSelf && h('p', { class: 'hint' }, isProtected ? texts.byOperator : texts.dismissFirst),
    h('div', { class: 'menu' }, rows),
    error);
  return dialog;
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
function makeMember(client, user) {
  const [name, texts] = [client.people.inFull(user), t.accounts.guest];
  const question = { title: texts.memberTitle(name), text: texts.memberText, action: t.team.manage.makeMember, isSafe: true };
  return askAndSend(client, question, 'guest', { user, remove: true }, texts.isMember(name));
}

/** @type {Action} */
async function endSessions(client, user) {
  const [name, texts] = [client.people.inFull(user), t.logins.sessions];
  const question = { title: texts.title(name), text: `${texts.text} ${t.recovery.suspends}`, action: t.team.manage.endSessions };
  if (!(await askAndSend(client, question, 'end_sessions', { user }, texts.done(name)))) return false;
  // Whoever ends their own sessions is offered the review after their next login.
  if (user !== client.user) await review(client, user);
  return true;
}

/** Takes back an account whose password a thief may know. The link comes second, because ending the sessions would end it too. @type {Action} */
async function recover(client, user) {
  await client.people.learn([user]);
  const [name, texts] = [client.people.inFull(user), t.recovery];
  const { admin, by_operator } = client.people.get(user) ?? {};
  const mayReset = !admin && !by_operator;
  const question = { title: texts.recoverTitle(name), text: `${texts.recoverText} ${mayReset ? texts.thenLink : texts.thenOperator}`, action: texts.recover };
  if (!(await askAndSend(client, question, 'end_sessions', { user }, t.logins.sessions.done(name)))) return false;
  if (mayReset) await showLink('reset')(client, user).catch((failure) => client.notice(() => t.errorText(failure)));
  return review(client, user);
}

/** What an administrator can do from a review. @type {import('./access-review.js').Remedies} */
export const REMEDIES = { manage: openManagement, recover, replace: editEmail };

/** @type {Action} */
async function review(client, user) {
  await openAccessReview(client, user, REMEDIES);
  return true;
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
  const { connection, people } = client;
  const [name, texts] = [people.inFull(user), t.accounts.deactivate];
  client.requireConnection();
  const handover = drawHandover(people, user, await connection.ask('departure', { person: user }));
  const twins = await twinWarnings(client, user);
  return ask({ title: texts.title(name), text: texts.text, action: t.team.manage.remove, isDangerous: true }, [...twins, handover], async () => {
    await connection.ask('deactivate', { user });
    client.notice(() => texts.done(name));
  }).isDone;
}

/** @type {Action} */
async function reactivate(client, user) {
  const [name, texts] = [client.people.inFull(user), t.accounts.reactivate];
  const { sso, by_operator, email, guest_until } = client.people.get(user) ?? {};
  const login = sso ? 'bySso' : by_operator ? 'byOperator' : 'byLink';
  const question = { title: texts.title(name), text: `${texts.text} ${texts[login]}`, action: t.team.manage.readmit, isSafe: true };
  const hasEnded = !!guest_until && Date.parse(guest_until) <= Date.now();
  const isDone = hasEnded ? reactivateGuest(client, user, question)
    : askAndSend(client, question, 'reactivate', { user }, texts.done(name));
  if (!(await isDone)) return false;
  if (login !== 'byLink') return true;
  const canMail = !!email && !!client.mail.state.enabled;
  return (canMail && await inviteAccount(client, user)) || showLink('reset')(client, user);
}

/** @type {Action} */
function deleteMessages(client, user) {
  const [name, texts] = [client.people.inFull(user), t.accounts.deleteMessages];
  const question = { title: texts.title(name), text: texts.text, action: t.team.manage.deleteMessages };
  return askAndSend(client, question, 'delete_messages', { user }, texts.done(name));
}

/** An invitation for an account's name sets a new password. @param {'reset' | 'claim'} purpose @returns {Action} */
const showLink = (purpose) => async (client, user) => {
  const { invitation } = await client.connection.ask('invitation', { for: user }).catch((failure) => Promise.reject(whyNoInvitation(client, failure)));
  const texts = t.team.manage;
  const dialog = openDialog({ title: texts[purpose], kind: 'small' }, h('p', null, texts.linkText(client.people.inFull(user))),
    client.people.get(user)?.sso && warning(t.logins.passwords.disconnects),
    sharedLink('personal-link', texts.link, invitation),
    h('div', { class: 'buttons' }, button(t.tokens.done, () => dialog.close(), 'primary', { name: 'done' })));
  holdOpen(dialog);
  // The dialog below must close last, or the focus would have no place to return to.
  return new Promise((resolve) => dialog.addEventListener('close', () => resolve(true)));
};
