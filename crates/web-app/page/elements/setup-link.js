import { button, h } from '../dom.js';
import { Drawer } from '../logic/drawer.js';
import { codeIn, readInvitation } from '../logic/invitation.js';
import { isolate } from '../logic/names.js';
import { form } from '../parts/forms.js';
import { addressOfInvitation, invitationOfAddress, routeTo, SETUP } from '../route.js';
import { askGreeting, askSession, session } from '../session.js';
import { t } from '../settings.js';
import { tabShelf } from '../storage.js';
import { commandHint, entrance, setupProgress } from './entrance.js';
import { LoginForm } from './login-form.js';

/** @typedef {import('../session.js').Session} Session */

/** Keeps the link during a visit to the provider of single sign-on, who must not see it. */
const memory = new Drawer('', tabShelf);

/** Whether the address has a setup link. One that was put aside for single sign-on is put back. @returns {boolean} */
export function opensSetupLink() {
  const kept = memory.get('setup_link');
  memory.set('setup_link', undefined);
  if (kept && !invitationOfAddress()) history.replaceState(null, '', addressOfInvitation(kept));
  return readInvitation(codeIn(invitationOfAddress())).isSetup;
}

/** The first step of the setup, which makes the administrator. The link stays in the address until then, so a reload continues it. */
export class SetupLink extends HTMLElement {
  registration = 'open';
  /** Who is logged in already. @type {Session | undefined} */
  current;
  /** Shows the chat, or the login form if nobody is logged in. @type {(session?: Session) => void} */
  done = () => {};

  #code = codeIn(invitationOfAddress());

  async connectedCallback() {
    this.addEventListener('click', ({ target }) => {
      if (target instanceof Element && target.closest('.sso a')) memory.set('setup_link', this.#code);
    });
    // The link may have taken effect just before a reload.
    if (this.current?.admin) return this.#leave(SETUP, this.current);
    const { ended, empty } = await askGreeting(this.#code);
    if (ended) this.#showEnded(ended);
    else if (this.current) this.#showAccount(this.current);
    else this.#showLogin(!!empty);
  }

  /** @param {boolean} isEmpty whether the chat has no accounts */
  #showLogin(isEmpty) {
    const done = (/** @type {Session} */ who) => this.#showAccount(who).requestSubmit();
    this.replaceChildren(Object.assign(new LoginForm(), { registration: this.registration, isEmpty, done }));
  }

  /** @param {Session} who @returns {HTMLFormElement} */
  #showAccount(who) {
    const texts = t.setup.account;
    this.current = who;
    const submit = h('button', { class: 'primary', type: 'submit', name: 'become-admin' }, texts.become);
    const element = form(() => this.#appoint(who), h('h1', null, texts.title), h('p', { class: 'hint' }, texts.loggedIn(isolate(who.user))), submit);
    const other = button(texts.another, () => this.#showLogin(false), 'link');
    this.replaceChildren(entrance(setupProgress(1), element, h('div', { class: 'others' }, h('p', null, other))));
    submit.focus();
    return element;
  }

  /** @param {Session} who @returns {Promise<void>} */
  async #appoint(who) {
    try {
      await askSession('setup', { invitation: this.#code });
    } catch (/** @type {any} */ failure) {
      if (failure.reason === 'invalid_session') return this.#showLogin(false);
      if (!['setup_ended', 'invitation_used'].includes(failure.reason)) throw failure;
      // Another tab, or an attempt whose answer was lost, may have appointed this very account.
      const { admin } = await session('GET');
      if (!admin) return this.#showEnded(failure.reason);
    }
    this.#leave(SETUP, { ...who, admin: true, guest: false });
  }

  /** @param {string} reason */
  #showEnded(reason) {
    const { title, hint } = reason === 'setup_ended' ? t.setup.ended : t.setup.expired;
    const label = this.current ? t.login.continueAs(isolate(this.current.user)) : t.login.enter;
    const proceed = h('button', { class: 'primary', type: 'submit', name: 'leave-setup' }, label);
    const leave = async () => this.#leave(routeTo(null), this.current);
    this.replaceChildren(entrance(form(leave, h('h1', null, title), commandHint(hint), proceed)));
    proceed.focus();
  }

  /** The back key must not lead to the link again. @param {string} hash @param {Session} [who] */
  #leave(hash, who) {
    history.replaceState(null, '', hash);
    this.done(who);
  }
}

customElements.define('papo-setup-link', SetupLink);
