import { h } from '../dom.js';
import { openDialog } from './dialog.js';
import { form } from './forms.js';
import { cancelButton } from './submission.js';

/**
 * Opens a dialog with a form, which stays open until `submit` succeeds. With `isDangerous`, Cancel has the focus.
 * @param {{title: string, text: string, action: string, isDangerous?: boolean}} question @param {HTMLElement | (HTMLElement | false)[]} fields
 * @param {() => Promise<unknown>} submit
 * @returns {{accept: HTMLButtonElement, isDone: Promise<boolean>}} the button that submits, and whether the dialog has closed with success
 */
export function ask({ title, text, action, isDangerous }, fields, submit) {
  const accept = h('button', { class: isDangerous ? 'danger' : 'primary' }, action);
  const dialog = openDialog({ title, kind: 'small' }, form(() => submit().then(() => dialog.close('done')), h('p', null, text), ...[fields].flat(),
    h('div', { class: 'buttons' }, cancelButton(() => dialog.close(), { autofocus: isDangerous }), accept)));
  return { accept, isDone: new Promise((resolve) => dialog.addEventListener('close', () => resolve(dialog.returnValue === 'done'))) };
}
