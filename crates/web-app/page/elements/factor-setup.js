/** Turns the second factor on: in a dialog, or on a screen of its own where the chat requires it. */
import { button, h, icon } from '../dom.js';
import { isolate } from '../logic/names.js';
import { field, form } from '../parts/forms.js';
import { passwordInput } from '../parts/inputs.js';
import { askSession } from '../session.js';
import { t } from '../settings.js';
import { codeInput } from './code.js';
import { complaint } from './complaint.js';
import { copyField } from './copy.js';
import { downloadLink } from './download.js';

/** A secret that the chat proposes, with the SVG of its QR code. @typedef {{secret: string, uri: string, qr?: string}} Proposal */

const texts = t.tokens.factor;

/** Browsers save what fields hold, to restore a closed tab. @param {string} name @param {string} label @param {string} value @returns {HTMLElement} */
function secretField(name, label, value) {
  const element = copyField(name, label, value);
  element.querySelector('input')?.setAttribute('autocomplete', 'off');
  return element;
}

/** Shows the secret, takes the first code, and shows the recovery codes. @param {string} user @param {Proposal} proposal @param {() => void} done @returns {HTMLElement} */
export function factorSetup(user, { secret, uri, qr }, done) {
  const code = codeInput();
  const password = passwordInput();
  const enable = async () => {
    const { recovery_codes } = await askSession('enable_second_factor', { secret, password: password.value, code: code.value }).catch((error) => {
      const isPassword = error.reason === 'wrong_password';
      (isPassword ? password : code).select();
      throw isPassword ? complaint(t.settings.wrongPassword) : error;
    });
    if (!recovery_codes?.length) throw complaint(texts.lost);
    element.replaceChildren(recoveryCodes(user, recovery_codes, done));
    element.querySelector('a')?.focus();
  };
  const element = h('div', { class: 'factor' }, form(enable,
    h('p', null, texts.scan),
    qr && h('a', { class: 'qr', href: uri }, h('img', { src: `data:image/svg+xml,${encodeURIComponent(qr)}`, alt: texts.qr })),
    secretField('secret', texts.secret, secret),
    // Password managers need the user name that belongs to the password.
    h('input', { autocomplete: 'username', value: user, hidden: true }),
    h('div', { class: 'pair' }, field(t.settings.currentPassword, password), field(texts.firstCode, code)),
    h('button', { class: 'primary' }, texts.enable)));
  return element;
}

/** @param {string} user @param {string[]} codes @param {() => void} done @returns {HTMLElement} */
function recoveryCodes(user, codes, done) {
  const text = [texts.fileTitle(user, location.host), '', ...codes, ''].join('\n');
  // A `data:` address would leave the codes in the browser's list of downloads.
  const link = downloadLink(new File([text], texts.fileName, { type: 'text/plain;charset=utf-8' }));
  return form(async () => done(),
    h('p', null, texts.enabled),
    h('p', { class: 'warning' }, icon('lock'), h('span', null, texts.keep)),
    h('ul', { class: 'recovery', 'aria-label': texts.recovery }, codes.map((code) => h('li', null, code))),
    h('a', { class: 'save', ...link }, icon('download'), texts.download),
    secretField('recovery', texts.recovery, codes.join(' ')),
    h('button', { class: 'primary', name: 'done' }, texts.kept));
}

/**
 * What is shown instead of the chat to somebody who must turn it on.
 * @param {string} user @param {Proposal} proposal @param {{done: () => void, logOut: () => void}} actions @returns {HTMLElement}
 */
export const requiredSetup = (user, proposal, { done, logOut }) => h('div', { class: 'unreachable' }, h('main', { class: 'login factor-required' },
  h('header', null, h('h1', null, texts.title), h('p', { class: 'hint' }, texts.requiredOf(isolate(user)))),
  factorSetup(user, proposal, done),
  h('p', { class: 'others' }, button(t.settings.logout, logOut, 'link', { name: 'logout' }))));
