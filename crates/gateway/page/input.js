/** What the whole page does with input methods and with files. */
import { showNotice } from './elements/notice.js';
import { t } from './settings.js';

/** Keeps the keys that compose a word from all other listeners, which would take them for commands. */
export function ignoreComposingKeys() {
  addEventListener('keydown', (event) => {
    // Safari ends a composition before the key that confirms or cancels it, which then has this code.
    if (!event.isComposing && event.keyCode !== 229) return;
    event.stopImmediatePropagation();
    if (!event.isComposing && (event.key === 'Enter' || event.key === 'Escape')) event.preventDefault();
  }, { capture: true });
}

/** Says that files cannot be sent. A browser would ignore a pasted file, and leave the page for a dropped one. */
export function refuseFiles() {
  const hasFiles = (/** @type {DataTransfer | null} */ data) => !!data?.types.includes('Files');
  addEventListener('paste', ({ clipboardData: data }) => {
    // Office programs add a picture to the text that they copy.
    if (hasFiles(data) && !(data?.types.includes('text/html') && data.getData('text/plain'))) showNotice(t.composer.noFiles);
  });
  addEventListener('dragover', (event) => hasFiles(event.dataTransfer) && event.preventDefault());
  addEventListener('drop', (event) => {
    if (!hasFiles(event.dataTransfer)) return;
    event.preventDefault();
    showNotice(t.composer.noFiles);
  });
}
