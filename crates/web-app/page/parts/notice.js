import { button, h, redraw } from '../dom.js';
import { slowWrites } from '../logic/direct-writes.js';
import { t } from '../settings.js';

/** How long a notice is shown, in milliseconds. */
const SHOWN = 6000;

const notice = h('div', { class: 'notice', role: 'status' });
/** Stays for as long as a direct write waits. */
const waiting = h('div', { class: 'slow-write', role: 'status' });
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/** @returns {Element | undefined} */
export const topDialog = () => [...document.querySelectorAll('dialog[open]')].at(-1);

/** Moves the notices into the topmost dialog, since everything outside it is covered, also for screen readers. */
export function raiseNotice() {
  const parent = topDialog() ?? document.body;
  if (notice.parentElement !== parent) parent.append(waiting, notice);
}

/** Shows a text above everything for a few seconds. @param {string} text */
export function showNotice(text) {
  raiseNotice();
  notice.replaceChildren(text);
  clearTimeout(timer);
  timer = setTimeout(() => notice.replaceChildren(), SHOWN);
}

/** Says that direct writes wait, and offers to cancel those that have not left. */
export function showSlowWrites() {
  slowWrites.addEventListener('change', () => {
    const { all } = slowWrites;
    const unsent = all.filter(({ stage }) => stage === 'preparing');
    const write = unsent.at(-1) ?? all.at(-1);
    const cancel = () => unsent.forEach((one) => one.cancel());
    raiseNotice();
    redraw(waiting, write && h('span', { 'data-stage': write.stage }, t.waiting.direct[write.stage]),
      unsent.length > 0 && button(t.cancel, cancel, '', { name: 'cancel-write' }));
  });
  addEventListener('beforeunload', (event) => slowWrites.all.length > 0 && event.preventDefault());
}
