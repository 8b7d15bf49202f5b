/** The screens that the links in mails open. Scanners open links too, so only a press does anything. */
import { button, h } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { form } from '../../parts/forms.js';
import { showNotice } from '../../parts/notice.js';
import { HOME } from '../../route.js';
import { askSession, call } from '../../session.js';
import { t } from '../../settings.js';
import { explain } from '../complaint.js';
import { entrance } from '../entrance.js';

const texts = t.mail.links;

/** Whether the address confirms an e-mail address, or stops mails. @returns {boolean} */
export const opensMailLink = () => /^#(email|parar)=./.test(location.hash);

/** @param {string} key @returns {string | null} */
const codeOfAddress = (key) => new URLSearchParams(location.hash.slice(1)).get(key);

/** The back key must not lead to the code again. */
const dropCode = () => history.replaceState(null, '', HOME);

/** Gives a new account the address to which its invitation was mailed before cluster version 5. The account works without it. @returns {Promise<void>} */
export async function confirmInvitedAddress() {
  const invitation = codeOfAddress('convite') && codeOfAddress('email');
  if (!invitation) return;
  // The login has usually saved the address, so only a refusal of the code says that it has not.
  await askSession('confirm_email', { invitation })
    .catch(({ reason }) => ['bad_mail_link', 'address_taken'].includes(reason) && showNotice(texts.notAdopted));
}

/** @param {{user?: string, logIn: () => void, leave: () => void}} visit `user` is who is logged in @returns {HTMLElement} */
export function mailLinkScreen({ user, logIn, leave }) {
  const screen = h('div', { class: 'mail-link' });
  const toChat = async () => {
    dropCode();
    leave();
  };
  /** @param {string} title @param {string} hint @param {string} action @param {() => Promise<unknown>} submit @param {...HTMLElement} others */
  const show = (title, hint, action, submit, ...others) => screen.replaceChildren(entrance(
    form(submit, h('h1', { tabIndex: -1 }, title), h('p', { class: 'hint' }, hint), h('button', { class: 'primary', type: 'submit' }, action)),
    others.length > 0 && h('div', { class: 'others' }, others.map((other) => h('p', null, other)))));
  const finish = (/** @type {string} */ title, /** @type {string} */ hint) => {
    dropCode();
    show(title, hint, texts.toChat, toChat);
    screen.querySelector('h1')?.focus();
  };
  const link = codeOfAddress('parar');
  const invitation = codeOfAddress('email');
  const stop = async () => {
    await call('api/v1/stop_mail', 'POST', { link }).catch(explain({ bad_mail_link: texts.badStop }));
    finish(texts.stopped, texts.stoppedHint);
  };
  const confirm = async () => {
    await askSession('confirm_email', { invitation });
    finish(texts.confirmed, t.accounts.email.own);
  };
  const skip = button(texts.toChat, toChat, 'link', { name: 'skip' });
  if (link) show(texts.stopTitle, texts.stopHint, texts.stop, stop, skip);
  else if (!user) show(texts.confirmTitle, texts.logInHint, t.login.enter, async () => logIn(), skip);
  else show(texts.confirmTitle, texts.confirmHint(isolate(user)), texts.confirm, confirm, button(texts.another, logIn, 'link', { name: 'another' }), skip);
  return screen;
}
