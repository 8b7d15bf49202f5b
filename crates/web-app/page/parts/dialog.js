import { button, h, iconButton, isTouch } from '../dom.js';
import { narrowScreen, router } from '../navigation.js';
import { t } from '../settings.js';
import { raiseNotice } from './notice.js';
import { isRepeat } from './repeats.js';

let dialogs = 0;

/** Dispatches `change` when a dialog has opened, and before a closed one is removed. */
export const dialogStack = new EventTarget();

/** Chromium gives a field its focus back after a dialog, but not its caret. The field then swallows all typing. */
function restoreCaret() {
  const field = document.activeElement;
  if (!(field instanceof HTMLTextAreaElement || field instanceof HTMLInputElement)) return;
  field.blur();
  field.focus({ preventScroll: true });
}

/**
 * Opens a dialog above the page. Closing it removes it. A click outside closes it, unless it is a bot's `modal`.
 * @param {{title: string, kind?: 'large' | 'modal' | 'popup' | 'sheet' | 'small' | 'viewer'}} options @param {...(import('../dom.js').Child)} content
 */
export function openDialog({ title, kind }, ...content) {
  const heading = h('h2', { id: `dialog-${++dialogs}` }, title);
  const dialog = h('dialog', {
    class: kind ?? '',
    'aria-labelledby': heading.id,
    onclose: () => {
      dialogStack.dispatchEvent(new Event('change'));
      dialog.remove();
      restoreCaret();
      router.noteDialog();
      raiseNotice();
    },
    // The event's target is the dialog itself only if the click was outside its content.
    onmousedown: (/** @type {MouseEvent} */ event) => event.target === dialog && (kind === 'modal' || isRepeat(event) ? event.preventDefault() : dialog.close()),
  }, h('div', { class: 'dialog' }, h('header', null, heading, iconButton('close', t.close, () => dialog.close())), ...content));
  document.body.append(dialog);
  dialog.showModal();
  dialogStack.dispatchEvent(new Event('change'));
  raiseNotice();
  if (kind === 'popup' && !isTouch() && !narrowScreen.matches) router.notePopover(dialog);
  else router.noteDialog(dialog);
  return dialog;
}

/**
 * Asks the user to choose an action, each of which is a label and a class. Cancel has the focus, so that a stray Enter does nothing.
 * @param {{title: string, text?: string, cancel?: string, actions: [string, string][]}} question @param {HTMLElement} [subject] what it is about
 * @returns {Promise<number | undefined>} the position of the chosen action
 */
export function choose({ title, text, cancel = t.cancel, actions }, subject) {
  return new Promise((resolve) => {
    const answer = (/** @type {number | undefined} */ choice) => () => {
      resolve(choice);
      dialog.close();
    };
    const dialog = openDialog({ title, kind: 'small' }, subject, text && h('p', null, text), h('div', { class: 'buttons' },
      button(cancel, answer(undefined), '', { autofocus: true }),
      actions.map(([label, className], choice) => button(label, answer(choice), className)),
    ));
    dialog.addEventListener('close', () => resolve(undefined));
  });
}

/**
 * Asks for confirmation of an action. Unless it `isSafe`, its button warns that it cannot be undone.
 * @param {{title: string, text?: string, action: string, isSafe?: boolean}} question @param {HTMLElement} [subject] @returns {Promise<boolean>}
 */
export const confirm = async ({ title, text, action, isSafe }, subject) =>
  (await choose({ title, text, actions: [[action, isSafe ? 'primary' : 'danger']] }, subject)) === 0;
