/** Asks for a code of the second factor. */
import { button, h } from '../dom.js';
import { openDialog } from '../parts/dialog.js';
import { field, form } from '../parts/forms.js';
import { cancelButton } from '../parts/submission.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';

/** Whether a request was refused only for its code. @param {{reason?: string}} error @returns {boolean} */
export const isAboutCode = ({ reason = '' }) => ['code_required', 'wrong_code', 'code_used', 'too_many_codes'].includes(reason);

/** @returns {HTMLInputElement} */
export const codeInput = () => h('input', {
  name: 'code', required: true, maxLength: 64, inputMode: 'numeric', autocomplete: 'one-time-code', autocapitalize: 'none', spellcheck: false,
});

/** A field that takes either kind of code. Its link is for phones, whose keypad has no letters. @param {HTMLInputElement} [input] @returns {HTMLElement} */
export function codeField(input = codeInput()) {
  const texts = t.tokens.factor;
  const recover = () => {
    input.inputMode = 'text';
    hint.replaceChildren(texts.recoveryHint);
    input.focus();
  };
  const hint = h('span', null, texts.codeHint, ' ', button(texts.useRecovery, recover, 'link', { name: 'recover' }));
  return field(texts.code, input, hint);
}

/**
 * Asks for codes until a request accepts one. Fails if the request is refused for another reason, or the user gives up.
 * @template Answer @param {(code: string) => Promise<Answer>} request @param {string} [title] @returns {Promise<Answer>}
 */
export function askCode(request, title = t.tokens.factor.confirmTitle) {
  const input = codeInput();
  /** @type {Promise<Answer> | undefined} */
  let answer;
  const submit = async () => {
    answer = request(input.value);
    await answer.catch((error) => {
      if (!isAboutCode(error)) return;
      answer = undefined;
      input.select();
      throw error;
    });
    dialog.close();
  };
  const dialog = openDialog({ title, kind: 'small' }, form(submit, codeField(input),
    h('div', { class: 'buttons' }, cancelButton(() => dialog.close()), h('button', { class: 'primary' }, t.tokens.factor.confirm))));
  input.focus();
  // Closing the dialog does not stop a request that is under way.
  return new Promise((resolve, reject) => {
    dialog.addEventListener('close', () => (answer ? resolve(answer) : reject(complaint(t.tokens.factor.cancelled))));
  });
}

/**
 * Makes a request, and repeats it with a code if the chat asks for one.
 * @template Answer @param {(code?: string) => Promise<Answer>} request @returns {Promise<Answer>}
 */
export const withCode = (request) => request().catch((error) => (error.reason === 'code_required' ? askCode(request) : Promise.reject(error)));
