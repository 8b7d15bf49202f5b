/** What the whole page does with input methods and with files. */
import { h } from './dom.js';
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

/** Lets the user pick files. It never resolves if they cancel. @param {{multiple?: boolean, accept?: string}} [options] @returns {Promise<File[]>} */
export const chooseFiles = (options) => new Promise((resolve) => {
  // Safari forgets an input that is not on the page.
  document.querySelector('body > [type=file]')?.remove();
  const input = h('input', { type: 'file', hidden: true, ...options });
  input.addEventListener('change', () => {
    resolve([...input.files ?? []]);
    input.remove();
  });
  document.body.append(input);
  input.click();
});

/** @typedef {import('./elements/composer.js').Composer} Composer */

/** The composer of the pane that an event happened in. From elsewhere, that of the open thread comes first. @param {EventTarget | null} target @returns {Composer | undefined} */
function composerFor(target) {
  const all = /** @type {Composer[]} */ ([...document.querySelectorAll('papo-composer')]).filter((one) => getComputedStyle(one).visibility === 'visible');
  return all.find(({ parentElement: pane }) => target instanceof Node && pane?.contains(target)) ?? all.at(-1);
}

/** Why a composer takes no files now, if so. @param {Composer | undefined} composer @returns {string | undefined} */
const refusalOf = (composer) => (!composer ? t.files.nowhere : composer.whyNoFiles ?? (document.querySelector('dialog[open]') ? t.files.behindDialog : undefined));

/** @param {DataTransfer} data @param {EventTarget | null} target */
function attach(data, target) {
  const composer = composerFor(target);
  const refusal = refusalOf(composer);
  if (refusal) return showNotice(refusal);
  const files = [...data.items].flatMap((item) => {
    const [file, entry] = [item.getAsFile(), item.webkitGetAsEntry?.()];
    if (entry?.isDirectory) showNotice(t.files.folder(entry.name));
    return file && !entry?.isDirectory ? file : [];
  });
  composer?.attach(files);
}

/** Office programs add a picture to the text that they copy. Browsers add an address to a picture, and file managers a name. @param {DataTransfer} data */
function isText(data) {
  const html = data.getData('text/html');
  return !!data.getData('text/plain').trim() && (html ? !!html.replace(/<[^<>]*>/g, '').trim() : data.types.includes('text/rtf'));
}

/** Attaches what is pasted or dropped anywhere on the page, or says why not. A browser would ignore a pasted file, and leave the page for a dropped one. */
export function acceptFiles() {
  /** @param {DataTransfer | null} data @returns {data is DataTransfer} */
  const hasFiles = (data) => !!data?.types.includes('Files');
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  /** Shows where a drop would go. @param {HTMLElement | null} [pane] */
  const mark = (pane) => {
    clearTimeout(timer);
    for (const other of document.querySelectorAll('[data-drop]')) if (other !== pane) other.removeAttribute('data-drop');
    pane?.setAttribute('data-drop', t.files.drop);
    // No event says reliably that a drag has left the window, but `dragover` is repeated while it lasts.
    if (pane) timer = setTimeout(mark, 700);
  };
  addEventListener('paste', (event) => {
    if (!hasFiles(event.clipboardData) || isText(event.clipboardData)) return;
    event.preventDefault();
    attach(event.clipboardData, event.target);
  });
  addEventListener('dragover', (event) => {
    if (!hasFiles(event.dataTransfer)) return;
    event.preventDefault();
    const composer = composerFor(event.target);
    mark(refusalOf(composer) ? undefined : composer?.parentElement);
  });
  addEventListener('drop', (event) => {
    if (!hasFiles(event.dataTransfer)) return;
    event.preventDefault();
    mark();
    attach(event.dataTransfer, event.target);
  });
}
