/** What the whole page does with input methods, with files, and with text that misses its field. */
import { fieldOf } from './elements/message-field.js';
import { showNotice } from './parts/notice.js';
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

/** @typedef {import('./elements/composer.js').Composer} Composer */

/** The composer of the pane that an event happened in. From elsewhere, that of the open thread comes first. @param {EventTarget | null} target @returns {Composer | undefined} */
function composerFor(target) {
  const all = /** @type {Composer[]} */ ([...document.querySelectorAll('papo-composer')]).filter((one) => getComputedStyle(one).visibility === 'visible');
  return all.find(({ parentElement: pane }) => target instanceof Node && pane?.contains(target)) ?? all.at(-1);
}

/** The field that an event belongs to. An open editor comes before the composer below it. @param {EventTarget | null} target @returns {ReturnType<typeof fieldOf>} */
function fieldFor(target) {
  const composer = composerFor(target);
  const around = target instanceof Element ? target.closest('.editor, papo-composer') : null;
  const part = [...document.querySelectorAll('dialog[open]')].at(-1) ?? around ?? (composer?.parentElement ?? document).querySelector('.editor') ?? composer;
  return fieldOf(part?.querySelector('.writing textarea'));
}

/** @param {EventTarget | null} target */
const takesText = (target) => target instanceof Element && target.matches('textarea, select, input:not([type=checkbox], [type=radio])');

/** Passes pasted text to its field, and so too what is typed or pasted while no field has the focus. */
export function acceptText() {
  /** Whether the keys for pasting plain text are down. A paste's event does not say so. */
  let isPlain = false;
  addEventListener('keyup', () => (isPlain = false));
  addEventListener('keydown', (event) => {
    const { key, code, target, ctrlKey, metaKey, shiftKey } = event;
    const isPaste = (ctrlKey || metaKey) && (/^[a-z]$/i.test(key) ? /v/i.test(key) : code === 'KeyV');
    isPlain = isPaste && shiftKey;
    const isShortcut = (ctrlKey || metaKey || (event.altKey && /^\w$/.test(key))) && !event.getModifierState('AltGraph');
    // Space presses a button, and the question mark opens the help.
    const isLetter = /^([^ ?]|Dead)$/u.test(key) && !isShortcut;
    if ((isLetter || isPaste) && !event.defaultPrevented && !takesText(target)) fieldFor(target)?.textarea.focus();
  });
  addEventListener('paste', (event) => {
    const { target, clipboardData, defaultPrevented } = event;
    if (defaultPrevented || !clipboardData?.getData('text/plain') || (takesText(target) && !fieldOf(target))) return;
    const field = fieldOf(target) ?? fieldFor(target);
    if (field) field.paste(event, isPlain);
    else if (document.querySelector('papo-chat')) showNotice(t.writing.nowhere);
  });
}

/** Why a composer takes no files now, if so. @param {Composer | undefined} composer @returns {string | undefined} */
const refusalOf = (composer) => (!composer ? t.files.nowhere : composer.whyNoFiles ?? (document.querySelector('dialog[open]') ? t.files.behindDialog : undefined));

/** @param {DataTransfer} data @param {EventTarget | null} target */
function attach(data, target) {
  const composer = composerFor(target);
  const refusal = fieldOf(target)?.isEdit ? t.writing.noFilesInEdit : refusalOf(composer);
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
  return !!data.getData('text/plain').trim() && (html ? !!html.replace(/<[^<>]*>/g, '').trim() : data.types.includes('text/rtf') || data.getData('text/plain').includes('\t'));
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
