/** Ties the writes that a dialog makes to that dialog, so that closing it cancels them. */
import { button } from '../dom.js';
import { runSubmission, slowWrites } from '../logic/direct-writes.js';
import { t } from '../settings.js';
import { showNotice } from './notice.js';

/** The Cancel of a dialog that writes. It is disabled while a write has left. @param {() => void} close @param {object} [options] @returns {HTMLButtonElement} */
export const cancelButton = (close, options) => button(t.cancel, close, '', { 'data-cancels': '', ...options });

/**
 * Runs what the user has confirmed in an element. Closing its dialog in any way cancels that, or says that it is too late. The settings
 * and a conversation's details ask no question, so closing those cancels nothing.
 * @param {HTMLElement} element @param {() => Promise<unknown>} submit @returns {Promise<void>}
 */
export async function submitFrom(element, submit) {
  const dialog = element.closest('dialog:not(.large, .sheet)');
  if (!dialog) return void (await submit());
  const [closing, listening] = [new AbortController(), new AbortController()];
  let isStored = false;
  const admitIfLate = () => isStored && closing.signal.aborted && showNotice(t.waiting.direct.tooLate);
  const stored = () => {
    isStored = true;
    admitIfLate();
  };
  const submission = { signal: closing.signal, stored };
  const cancel = () => {
    closing.abort();
    admitIfLate();
  };
  const offerCancel = () => {
    const hasLeft = slowWrites.all.some((write) => write.submission === submission && write.stage !== 'preparing');
    dialog.querySelector('[data-cancels]')?.toggleAttribute('disabled', hasLeft);
  };
  dialog.addEventListener('close', cancel, { signal: listening.signal });
  slowWrites.addEventListener('change', offerCancel, { signal: listening.signal });
  await runSubmission(submission, submit).finally(() => listening.abort());
}

/**
 * Shows a failure as a notice if the element that would show it has gone.
 * @param {HTMLElement} element @param {{reason?: string}} failure @param {string} [text] @returns {string} the text, for the element
 */
export function reportFailure(element, failure, text = t.errorText(failure)) {
  if (!element.isConnected && failure.reason !== 'cancelled') showNotice(text);
  return text;
}
