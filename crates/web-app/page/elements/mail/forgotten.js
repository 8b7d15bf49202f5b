import { h } from '../../dom.js';
import { field, form } from '../../parts/forms.js';
import { call } from '../../session.js';
import { t } from '../../settings.js';
import { pageLanguage } from './language.js';

const texts = t.mail.forgotten;

/**
 * The form that asks for a mail with a reset link. Its answer does not say whether the account exists.
 * @param {string} user what it begins with @param {boolean} hasExpired whether a link that no longer works has led here @returns {HTMLElement}
 */
export function forgottenForm(user, hasExpired) {
  const input = h('input', { name: 'account', value: user, required: true, maxLength: 254, autocomplete: 'username', autocapitalize: 'none', spellcheck: false });
  const result = h('p', { class: 'mail-result', role: 'status' });
  const submit = async () => {
    result.textContent = '';
    const request = (/** @type {string} */ language) => call('api/v1/forgot_password', 'POST', { account: input.value.trim(), language });
    // During a rolling upgrade, a gateway or a servidor may not know the language.
    await request(pageLanguage).catch((failure) => (failure.reason === 'bad_request' ? request('en') : Promise.reject(failure)));
    result.textContent = texts.sent;
  };
  return form(submit, h('h1', null, hasExpired ? texts.expired : t.login.forgotten), h('p', { class: 'hint' }, hasExpired ? texts.expiredHint : texts.hint),
    field(texts.account, input), h('button', { class: 'primary', type: 'submit' }, texts.send), result);
}
