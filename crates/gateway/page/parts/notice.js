import { h } from '../dom.js';

/** How long a notice is shown, in milliseconds. */
const SHOWN = 6000;

const notice = h('div', { class: 'notice', role: 'status' });
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/** Moves the notice into the topmost dialog, since everything outside it is covered, also for screen readers. */
export function raiseNotice() {
  const parent = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body;
  if (notice.parentElement !== parent) parent.append(notice);
}

/** Shows a text above everything for a few seconds. @param {string} text */
export function showNotice(text) {
  raiseNotice();
  notice.replaceChildren(text);
  clearTimeout(timer);
  timer = setTimeout(() => notice.replaceChildren(), SHOWN);
}
