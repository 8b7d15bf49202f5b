import { button, h } from '../dom.js';
import { field } from '../parts/forms.js';
import { t } from '../settings.js';

/** @param {string} text @returns {Promise<boolean>} whether it was copied */
export async function copyText(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // Browsers have a clipboard only over TLS, and may refuse it.
    const fill = (/** @type {ClipboardEvent} */ event) => {
      event.clipboardData?.setData('text/plain', text);
      event.preventDefault();
    };
    addEventListener('copy', fill, true);
    const isDone = document.execCommand('copy');
    removeEventListener('copy', fill, true);
    return isDone;
  }
}

/** Copies the text of an input. @param {HTMLInputElement} input @returns {Promise<boolean>} whether that has worked */
function copy(input) {
  input.select();
  return copyText(input.value);
}

/**
 * A text to pass on, with a button that copies it.
 * @param {string} name of the input, which must be unique on the page @param {string} label @param {string} value @returns {HTMLElement}
 */
export function copyField(name, label, value) {
  const input = h('input', { name, value, readOnly: true, onfocus: () => input.select() });
  const result = h('span', { role: 'status' });
  const press = async () => (result.textContent = (await copy(input)) ? t.team.copy.done : t.team.copy.failed);
  const element = field(label, h('span', { class: 'row' }, input, button(t.team.copy.action, press, 'copy')), result);
  element.dataset.identity = `${label}\n${value}`;
  return element;
}
