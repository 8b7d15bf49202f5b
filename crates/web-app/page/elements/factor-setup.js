/** Turns the second factor on: in a dialog, or on a screen of its own where the chat requires it. */
import { button, h, icon } from '../dom.js';
import { Drawer } from '../logic/drawer.js';
import { PendingProposal } from '../logic/factor-proposal.js';
import { isolate } from '../logic/names.js';
import { openDialog } from '../parts/dialog.js';
import { field, form } from '../parts/forms.js';
import { holdOpen } from '../parts/hold-open.js';
import { passwordInput } from '../parts/inputs.js';
import { askSession } from '../session.js';
import { t } from '../settings.js';
import { browserShelf } from '../storage.js';
import { codeInput } from './code.js';
import { complaint } from './complaint.js';
import { copyField } from './copy.js';
import { downloadLink } from './download.js';

/** @typedef {import('../logic/factor-proposal.js').Proposal} Proposal */

const texts = t.tokens.factor;

/** Browsers save what fields hold, to restore a closed tab. @param {string} name @param {string} label @param {string} value @returns {HTMLElement} */
function secretField(name, label, value) {
  const element = copyField(name, label, value);
  element.querySelector('input')?.setAttribute('autocomplete', 'off');
  return element;
}

/**
 * Shows the secret, and takes the first code.
 * @param {string} user @param {Proposal} fresh @param {(codes: string[]) => void} enabled gets the recovery codes @returns {HTMLElement}
 */
function factorForm(user, fresh, enabled) {
  const pending = new PendingProposal(new Drawer(user, browserShelf), fresh, Date.now());
  const { secret, uri, qr } = pending.proposal;
  const code = codeInput();
  const password = passwordInput();
  const send = () => askSession('enable_second_factor', { secret, password: password.value, code: code.value });
  const enable = async () => {
    const { recovery_codes } = await pending.use(send).catch((error) => {
      const isPassword = error.reason === 'wrong_password';
      (isPassword ? password : code).select();
      throw isPassword ? complaint(t.settings.wrongPassword) : error;
    });
    if (!recovery_codes?.length) throw complaint(texts.lost);
    enabled(recovery_codes);
  };
  return form(enable,
    h('p', null, texts.scan),
    qr && h('a', { class: 'qr', href: uri }, h('img', { src: `data:image/svg+xml,${encodeURIComponent(qr)}`, alt: texts.qr })),
    secretField('secret', texts.secret, secret),
    // Password managers need the user name that belongs to the password.
    h('input', { autocomplete: 'username', value: user, hidden: true }),
    h('div', { class: 'pair' }, field(t.settings.currentPassword, password), field(texts.firstCode, code)),
    h('button', { class: 'primary' }, texts.enable));
}

/** @param {string} user @param {string[]} codes @param {() => void} done @returns {HTMLElement} */
function recoveryCodes(user, codes, done) {
  const text = [texts.fileTitle(user, location.host), '', ...codes, ''].join('\n');
  // A `data:` address would leave the codes in the browser's list of downloads.
  const link = downloadLink(new File([text], texts.fileName, { type: 'text/plain;charset=utf-8' }));
  const element = form(async () => done(),
    h('p', null, texts.enabled),
    h('p', { class: 'warning' }, icon('lock'), h('span', null, texts.keep)),
    h('ul', { class: 'recovery', 'aria-label': texts.recovery }, codes.map((code) => h('li', null, code))),
    h('a', { class: 'save', ...link }, icon('download'), texts.download),
    secretField('recovery', texts.recovery, codes.join(' ')),
    h('button', { class: 'primary', name: 'done' }, texts.kept));
  addEventListener('beforeunload', (event) => element.isConnected && event.preventDefault());
  return element;
}

/** @param {HTMLElement} place @param {HTMLElement} codes */
function showCodes(place, codes) {
  place.replaceChildren(codes);
  place.querySelector('a')?.focus();
}

/** @param {string} user @param {Proposal} proposal @returns {Promise<void>} once the dialog has closed */
export function openFactorSetup(user, proposal) {
  const place = h('div', { class: 'factor' }, factorForm(user, proposal, (codes) => {
    // The dialog may have been closed while the request was on its way.
    if (!dialog.open) dialog = openDialog({ title: texts.title }, place);
    holdOpen(dialog);
    showCodes(place, recoveryCodes(user, codes, () => dialog.close()));
  }));
  let dialog = openDialog({ title: texts.title }, place);
  return new Promise((resolve) => dialog.addEventListener('close', () => resolve()));
}

/**
 * What is shown instead of the chat to somebody who must turn it on.
 * @param {string} user @param {Proposal} proposal @param {{done: () => void, logOut: () => void}} actions @returns {HTMLElement}
 */
export function requiredSetup(user, proposal, { done, logOut }) {
  /** @type {HTMLElement} */
  const place = h('div', { class: 'factor' }, factorForm(user, proposal, (codes) => showCodes(place, recoveryCodes(user, codes, done))));
  return h('div', { class: 'unreachable' }, h('main', { class: 'login factor-required' },
    h('header', null, h('h1', null, texts.title), h('p', { class: 'hint' }, texts.requiredOf(isolate(user)))),
    place,
    h('p', { class: 'others' }, button(t.settings.logout, logOut, 'link', { name: 'logout' }))));
}
