import { button, h } from '../dom.js';
import { t } from '../settings.js';
import { field } from './forms.js';

/** Copies the text of an input. @param {HTMLInputElement} input @returns {Promise<boolean>} whether that has worked */
async function copy(input) {
  input.select();
  try {
    await navigator.clipboard.writeText(input.value);
    return true;
  } catch {
    // Browsers have a clipboard only over TLS, and may refuse it.
    return document.execCommand('copy');
  }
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
