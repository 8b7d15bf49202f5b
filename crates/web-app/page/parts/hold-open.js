import { BY_BACK_KEY } from '../logic/router.js';
import { router } from '../navigation.js';

/**
 * Keeps a dialog with a secret that is shown only once from being dismissed by Esc, the back key or a click outside.
 * Its content must have a button that closes it.
 * @param {HTMLDialogElement} dialog
 */
export function holdOpen(dialog) {
  /** @type {HTMLElement} */ (dialog.querySelector('header button')).style.visibility = 'hidden';
  dialog.setAttribute('closedby', 'none');
  // Some browsers lack `closedby`, and close the dialog at a second Esc whatever `cancel` says.
  dialog.addEventListener('cancel', (event) => event.preventDefault());
  dialog.addEventListener('keydown', (event) => event.key === 'Escape' && event.preventDefault());
  dialog.addEventListener('mousedown', (event) => event.target === dialog && event.stopImmediatePropagation(), { capture: true });
  const close = dialog.close.bind(dialog);
  // The back key has taken the dialog's entry out of the history, so it gets a new one.
  dialog.close = (why) => (why === BY_BACK_KEY ? queueMicrotask(() => router.noteDialog(dialog)) : close(why));
}
