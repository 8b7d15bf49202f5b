import { button, h, icon, iconButton } from '../dom.js';
import { REFUSALS } from '../logic/diagnosis.js';
import { codeIn, readInvitation } from '../logic/invitation.js';
import { withoutInvisible } from '../logic/mail/addresses.js';
import { isolate } from '../logic/names.js';
import { newId } from '../logic/outbox.js';
import { field } from '../parts/forms.js';
import { showNotice } from '../parts/notice.js';
import { addressOfInvitation, invitationOfAddress, routeTo } from '../route.js';
import { arePasswordsOff, askGreeting, askSession, logIn, probe } from '../session.js';
import { t } from '../settings.js';
import { takeOutcome } from '../sso.js';
import { codeField, isAboutCode } from './code.js';
import { complaint, explain } from './complaint.js';
import { showEndedTokens } from './ended-tokens.js';
import { commandHint, entrance, setupProgress } from './entrance.js';
import { pushesAfterExpiry } from './expired-session.js';
import { forgottenForm } from './mail/forgotten.js';
import { confirmInvitedAddress } from './mail/links.js';
import { beginConnecting, describeFailure, ssoLink } from './sso.js';

/** `named` is an invitation for one name, which may have an account. @typedef {'login' | 'register' | 'invited' | 'named' | 'forgotten' | 'reset' | 'setup' | 'setupLogin'} Mode */
/** @typedef {import('../session.js').Session} Session */

/** The texts of the form in each mode. @type {Record<Mode, {title: string, action: string, hint?: string}>} */
const MODES = {
  login: { title: t.login.welcomeBack, action: t.login.enter },
  register: { title: t.login.newHere, action: t.login.register },
  invited: { title: t.login.invited, action: t.login.register, hint: t.login.invitedHint },
  named: { title: t.login.named, action: t.login.enter, hint: t.login.namedHint },
  forgotten: { title: t.login.forgotten, action: t.login.reset, hint: t.login.resetHint },
  reset: { title: t.mail.forgotten.resetTitle, action: t.login.reset, hint: t.mail.forgotten.resetHint },
  setup: { title: t.setup.account.title, action: t.login.register, hint: t.setup.account.newHint },
  setupLogin: { title: t.setup.account.title, action: t.login.enter, hint: t.setup.account.loginHint },
};
/** What a refusal means for the account of the first administrator. @type {Record<string, string>} */
const SETUP_REFUSALS = { user_exists: t.setup.account.taken, invitation_used: t.setup.account.used };
/** The field that each refusal is about. @type {Record<string, string>} */
const MISTAKEN = { wrong_password: 'password', weak_password: 'password', invitation_used: 'invitation', invitation_required: 'invitation' };

/** Whether the form is for an existing account and its present password. @param {Mode} mode @returns {boolean} */
const isLogin = (mode) => mode === 'login' || mode === 'setupLogin';

/** @param {{reason: string}} failure @param {Mode} mode @returns {{reason?: string, description?: string}} */
function explained(failure, mode) {
  if (mode === 'setup' && SETUP_REFUSALS[failure.reason]) return complaint(SETUP_REFUSALS[failure.reason]);
  // A deactivation erases the password. So nothing tells a former guest from a stranger, who must not learn of the account.
  if (mode === 'login' && failure.reason === 'wrong_password') return complaint(`${t.errorText(failure)} ${t.logins.endedAccess}`);
  return failure;
}

/** For what fails after the login, when the form is gone. @param {{reason?: string}} failure */
const showFailure = (failure) => showNotice(t.errorText(failure));

/** Logs in, creates an account, or resets a forgotten password. */
export class LoginForm extends HTMLElement {
  /** Who may register: everybody (`open`), or people with an invitation (`invite`). */
  registration = 'open';
  /** Whether the chat has no accounts yet. */
  isEmpty = false;
  /** The name that the form begins with. @type {string | undefined} */
  user;
  /** Why the user must log in again. @type {string | undefined} */
  reason;
  /** What has just happened. @type {string | undefined} */
  note;
  /** Who is logged in already, when an invitation is opened. @type {Session | undefined} */
  current;
  /** @type {(session: Session, isNewcomer: boolean) => void} */
  done = () => {};

  /** A repeated attempt keeps its id, so that it creates only one account. */
  #attempt = { text: '', id: '' };
  #code = codeIn(invitationOfAddress());
  #invitation = readInvitation(this.#code);
  /** Whether the invitation in the address is known or likely to be refused. */
  #isSpent = this.#invitation.hasExpired || this.#invitation.isReset;
  /** Whether the chat has said so. */
  #hasEnded = false;
  /** How the visit to the provider that has led here has ended. */
  #outcome = takeOutcome();
  /** The title for an invited person, once the team's name is known. */
  #welcome = '';

  connectedCallback() {
    // Nobody should have to type a password to learn that no login can work.
    probe().then((reason) => REFUSALS.includes(reason) && this.#complain({ reason }));
    this.user ||= this.#invitation.user;
    if (this.#code && !this.#invitation.isSetup) this.#greet();
    if (this.current && !this.#invitation.user && !this.#invitation.isAdmin) return this.#showCurrent(this.current);
    if (this.#invitation.isSetup) this.#show(this.isEmpty ? 'setup' : 'setupLogin');
    else if (this.#invitation.isReset) this.#show('reset');
    else if (this.#code) this.#show(this.#invitedMode);
    else if (arePasswordsOff() && !this.#connects) this.#showSignOn();
    else this.#show(this.isEmpty ? 'register' : 'login');
    if (this.reason) this.#complain({ reason: this.reason });
    const failure = describeFailure(this.#outcome);
    if (failure) this.#complain(complaint(failure));
  }

  /** Whether a login with a password goes on to connect the account to the provider. @returns {boolean} */
  get #connects() {
    return this.#outcome === 'connect_first';
  }

  /** @returns {Mode} */
  get #invitedMode() {
    return this.#invitation.user ? 'named' : 'invited';
  }

  /** @param {...(import('../dom.js').Child)} content */
  #frame(...content) {
    const tagline = h('p', { class: 'tagline' }, t.login.tagline);
    this.replaceChildren(entrance(this.#invitation.isSetup ? setupProgress(1) : tagline, ...content, !this.current && pushesAfterExpiry()));
  }

  /** Names the team, which only the holder of a working invitation is told. @returns {Promise<void>} */
  async #greet() {
    const { team, ended, user } = await askGreeting(this.#code);
    if (ended && this.#invitation.isReset) return this.#showMailForm(true);
    if (!this.current) this.#followInvitation(ended, user);
    else if (ended === 'invitation_used') this.#showEnded();
    if (!team) return;
    this.#welcome = t.setup.join(isolate(team));
    this.querySelector('h1.invited')?.replaceChildren(this.#welcome);
  }

  /**
   * Adapts the form to what has happened since an invitation was made.
   * @param {string} [ended] @param {string} [user] who has an account by now
   */
  #followInvitation(ended, user) {
    if (ended === 'address_taken') {
      this.note = t.mail.invite.hasAccount;
      this.#show('login');
    } else if (ended) {
      this.#showEnded();
      this.#complain({ reason: ended });
    } else if (user) {
      this.user = user;
      this.#invitation.user = user;
      this.#show('named');
    }
  }

  /** Takes back the welcome, and keeps what is typed. */
  #showEnded() {
    this.#hasEnded = this.#isSpent = true;
    const heading = this.querySelector('h1.invited');
    if (!heading) return;
    if (!this.#invitation.hasExpired) heading.replaceChildren(t.logins.invitations.ended);
    const field = this.querySelector('[name=invitation]')?.closest('.field');
    if (!field && this.current) return this.#showCurrent(this.current);
    this.querySelector('h1 + .hint')?.remove();
    field?.removeAttribute('hidden');
    this.querySelector('.others')?.replaceWith(this.#others(this.#invitedMode));
  }

  /** @param {Session} current */
  #showCurrent(current) {
    const onsubmit = async (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      proceed.disabled = true;
      if (!this.#hasEnded) await this.#addChannels(current, this.#code).catch(showFailure);
      this.#finish(current);
    };
    const name = isolate(current.user);
    const { guestHint, join, ended, notForGuest } = t.logins.invitations;
    const [title, hint, action] = !current.guest ? [t.login.alreadyIn, t.login.alreadyInHint(name), t.login.continueAs]
      : this.#hasEnded ? [ended, notForGuest, t.login.continueAs] : [t.login.invited, guestHint(name), join];
    const proceed = h('button', { class: 'primary', type: 'submit' }, action(name));
    const heading = h('h1', { class: current.guest ? 'invited' : null }, title);
    this.#frame(h('form', { onsubmit }, heading, h('p', { class: 'hint' }, hint), proceed,
      button(t.login.anotherAccount, () => this.#show('invited'))));
    proceed.focus();
  }

  /** Offers a mail if the chat sends any, and else asks for an administrator's link. @returns {Promise<void>} */
  async #showForgotten() {
    const shown = this.firstElementChild;
    const { resets } = await askGreeting('');
    if (!shown?.isConnected) return;
    if (resets) this.#showMailForm(false);
    else this.#show('forgotten');
  }

  /** @param {boolean} hasExpired whether the reset link in the address no longer works */
  #showMailForm(hasExpired) {
    if (hasExpired) this.#code = '';
    const others = this.#others('forgotten');
    others.prepend(h('p', null, button(t.mail.forgotten.paste, () => this.#show('forgotten'), 'link')));
    this.#frame(forgottenForm(this.user ?? '', hasExpired), others);
    this.querySelector('input')?.focus();
  }

  /** A password stays within reach, since one from an operator's invitation still works. */
  #showSignOn() {
    const { areOff, use } = t.logins.passwords;
    this.#frame(
      h('form', null, h('h1', null, t.login.welcomeBack), h('p', { class: 'hint' }, this.note ?? areOff), ssoLink(true), h('p', { class: 'error', role: 'alert' })),
      h('div', { class: 'others' }, h('p', null, button(use, () => this.#show('login'), 'link', { name: 'use-password' }))));
  }

  /** @param {Mode} mode */
  #show(mode) {
    const { title, action, hint = this.note } = MODES[mode];
    const isNew = !isLogin(mode);
    const isInvited = mode === 'invited' || mode === 'named';
    const asksInvitation = isInvited || mode === 'forgotten' || (mode === 'register' && this.registration !== 'open');
    const invitation = field(t.login.invitation, h('input', { name: 'invitation', value: this.#code, autocomplete: 'off', spellcheck: false }),
      t.login.invitationHint);
    // The code means nothing to a newcomer, unless it has to be replaced.
    invitation.hidden = isInvited && !this.#isSpent;
    const name = h('input', {
      name: 'user', value: this.user ?? '', required: true, maxLength: 200, autocomplete: 'username', autocapitalize: 'none', spellcheck: false,
      readOnly: mode === 'reset', oninput: () => (this.user = name.value),
    });
    const password = h('input', {
      name: 'password', type: 'password', required: true, maxLength: 1000, autocomplete: isNew ? 'new-password' : 'current-password',
    });
    const reveal = iconButton('eye', t.login.showPassword, () => {
      password.type = password.type === 'password' ? 'text' : 'password';
      reveal.setAttribute('aria-pressed', String(password.type === 'text'));
    }, { 'aria-pressed': 'false' });
    const hasEnded = isInvited && (this.#hasEnded || this.#invitation.hasExpired);
    const endedTitle = this.#invitation.hasExpired ? t.login.expired : t.logins.invitations.ended;
    this.#frame(
      h('form', { noValidate: true, onsubmit: (/** @type {SubmitEvent} */ event) => this.#submit(event, mode) },
        h('h1', { class: isInvited ? 'invited' : null }, hasEnded ? endedTitle : (isInvited && this.#welcome) || title),
        hint && h('p', { class: 'hint' }, hasEnded ? t.login.expiredHint : hint),
        mode === 'register' && this.isEmpty && commandHint(t.setup.emptyChat),
        (!isNew || mode === 'register' || mode === 'setup' || (mode === 'invited' && arePasswordsOff())) && ssoLink(),
        asksInvitation && invitation,
        field(isNew ? t.login.name : t.mail.forgotten.account, name, ['register', 'invited', 'setup'].includes(mode) ? t.login.nameHint : ''),
        field(isNew ? t.login.newPassword : t.login.password, h('span', { class: 'with-button' }, password, reveal), isNew ? t.logins.passwords.hint : ''),
        h('p', { class: 'error', role: 'alert' }),
        h('button', { class: 'primary', type: 'submit' }, !isNew && this.#connects ? t.sso.enterAndConnect : action),
      ),
      this.#others(mode),
    );
    [...this.querySelectorAll('input')].find((input) => !input.value)?.focus();
    if (!navigator.cookieEnabled) this.#complain({ reason: 'cookies_blocked' });
  }

  /** The links to the other modes. @param {Mode} mode */
  #others(mode) {
    const { current } = this;
    /** @param {string} text @param {Mode} to */
    const link = (text, to) => button(text, () => this.#show(to), 'link');
    if (mode === 'setup') return h('div', { class: 'others' }, h('p', null, t.login.toLogin, ' ', link(t.login.enter, 'setupLogin')));
    if (mode === 'setupLogin') {
      return h('div', { class: 'others' }, h('p', null, t.login.toRegister, ' ', link(t.login.register, 'setup')), h('p', null, t.setup.account.imported));
    }
    return h('div', { class: 'others' },
      mode === 'login' ? [
        h('p', null, t.login.toRegister, ' ', link(t.login.register, this.#code && !this.#isSpent ? this.#invitedMode : 'register')),
        h('p', null, button(t.login.forgotten, () => this.#showForgotten(), 'link', { name: 'forgotten' })),
      ] : h('p', null, t.login.toLogin, ' ', link(t.login.enter, 'login')),
      mode === 'invited' && this.#isSpent && this.registration === 'open' && h('p', null, link(t.login.withoutInvitation, 'register')),
      current && h('p', null, button(t.login.continueAs(isolate(current.user)), () => this.#finish(current), 'link')));
  }

  /** @param {SubmitEvent} event @param {Mode} mode */
  async #submit(event, mode) {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    const { user = '', password, invitation = '', code: factor } = /** @type {Record<string, string>} */ (Object.fromEntries(new FormData(form)));
    if (!user.trim() || !password) return this.#complain({ description: t.login.missing, reason: 'missing' });
    const code = mode === 'setup' || mode === 'reset' ? this.#code : codeIn(invitation);
    // Without a code, a mistyped name would become a new account.
    if (mode === 'forgotten' && !code) return this.#complain({ description: t.login.resetHint, reason: 'missing' });
    const account = (user.includes('@') ? withoutInvisible(user) : user).trim();
    const attempt = {
      user: account, password, register: !isLogin(mode), ...(code && { invitation: code }), ...(factor && { code: factor }),
    };
    const text = JSON.stringify(attempt);
    if (this.#attempt.text !== text) this.#attempt = { text, id: newId() };
    const submit = /** @type {HTMLButtonElement} */ (form.querySelector('[type=submit]'));
    submit.disabled = true;
    this.#complain(null);
    try {
      const who = await logIn({ ...attempt, request_id: this.#attempt.id });
      if (this.#invitation.isSetup) return this.done(who, false);
      // A setup link that was pasted as an invitation has yet to make the administrator.
      if (readInvitation(code).isSetup) return location.assign(addressOfInvitation(code));
      // The form for a new account also logs in to an existing one. If it has made the account, the link may be used up.
      await this.#addChannels(who, code || this.#code).catch((failure) => mode === 'login' && showFailure(failure));
      if (mode === 'invited') await confirmInvitedAddress();
      await this.#finish(who, mode === 'register' || mode === 'invited');
      if (mode === 'login' && this.#connects) beginConnecting().catch(showFailure);
    } catch (/** @type {any} */ error) {
      if (mode === 'reset' && error.reason === 'invitation_used') return this.#showMailForm(true);
      // Being asked for a code is no mistake.
      if (error.reason === 'code_required' && factor === undefined) form.querySelector('[role=alert]')?.before(codeField());
      else this.#complain(explained(error, mode));
      submit.disabled = false;
      // After a refusal, the next attempt needs a new id, since the old id would get the same answer.
      if (error.status < 500) this.#attempt.text = '';
      if (error.reason === 'invitation_used') {
        this.#showEnded();
        this.querySelector('.others')?.replaceWith(this.#others(mode));
      }
      const mistaken = /** @type {HTMLInputElement | null} */ (form.elements.namedItem(isAboutCode(error) ? 'code' : MISTAKEN[error.reason] ?? 'user'));
      mistaken?.closest('.field')?.removeAttribute('hidden');
      mistaken?.focus();
      mistaken?.select();
    }
  }

  /** Lets a guest join the channels of a further link. @param {Session} who @param {string} invitation @returns {Promise<void>} */
  async #addChannels({ guest }, invitation) {
    if (!guest || !invitation || readInvitation(invitation).user) return;
    await askSession('accept_invitation', { invitation }).catch(explain({ invitation_used: t.logins.invitations.notForGuest }));
  }

  /** @param {Session} who @param {boolean} [isNewcomer] */
  async #finish(who, isNewcomer = false) {
    // The back key must not lead to the invitation again.
    if (invitationOfAddress()) history.replaceState(null, '', routeTo(null));
    await showEndedTokens(who.ended_tokens);
    this.done(who, isNewcomer);
  }

  /** @param {{reason?: string, description?: string} | null} error */
  #complain(error) {
    this.querySelector('[role=alert]')?.replaceChildren(...(error ? [icon('alert'), t.errorText(error)] : []));
  }
}

customElements.define('papo-login', LoginForm);
