import { button, h, iconButton } from '../dom.js';
import { t } from '../settings.js';

/**
 * Opens a dialog above the page. Closing it removes it.
 * @param {{title: string, kind?: 'sheet' | 'small'}} options @param {...(import('../dom.js').Child)} content
 */
export function openDialog({ title, kind }, ...content) {
  const heading = h('h2', { id: `dialog-${document.querySelectorAll('dialog').length}` }, title);
  const dialog = h('dialog', {
    class: kind ?? '',
    'aria-labelledby': heading.id,
    onclose: () => dialog.remove(),
    // The event's target is the dialog itself only if the click was outside its content.
    onmousedown: (/** @type {MouseEvent} */ event) => event.target === dialog && dialog.close(),
  }, h('div', { class: 'dialog' }, h('header', null, heading, iconButton('close', t.close, () => dialog.close())), ...content));
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/**
 * Asks for confirmation of an action that cannot be undone.
 * Cancel has the focus, so that a stray Enter does nothing.
 * @param {{title: string, text?: string, action: string}} question @param {HTMLElement} [subject] what it is about @returns {Promise<boolean>}
 */
export function confirm({ title, text, action }, subject) {
  return new Promise((resolve) => {
    const answer = (/** @type {boolean} */ yes) => () => {
      resolve(yes);
      dialog.close();
    };
    const dialog = openDialog({ title, kind: 'small' }, subject, text && h('p', null, text), h('div', { class: 'buttons' },
      button(t.cancel, answer(false), '', { autofocus: true }),
      button(action, answer(true), 'danger'),
    ));
    dialog.addEventListener('close', () => resolve(false));
  });
}
