import { h } from '../../dom.js';
import { field, form } from '../../parts/forms.js';
import { call } from '../../session.js';
import { t } from '../../settings.js';
import { mailLanguage } from './language.js';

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
    await call('api/v1/forgot_password', 'POST', { account: input.value.trim(), language: mailLanguage });
    result.textContent = texts.sent;
  };
  return form(submit, h('h1', null, hasExpired ? texts.expired : t.login.forgotten), h('p', { class: 'hint' }, hasExpired ? texts.expiredHint : texts.hint),
    field(texts.account, input), h('button', { class: 'primary', type: 'submit' }, texts.send), result);
}
