/** A small dialog at the control that has opened it. It dims nothing. On a phone it is a sheet at the bottom. */
import { openDialog } from './dialog.js';

/** The space that a popover keeps from the edges of the window, and from its anchor, in pixels. */
const MARGIN = 8;
const GAP = 4;

/** @param {number} value @param {number} size @param {number} room @returns {number} */
const within = (value, size, room) => Math.max(MARGIN, Math.min(value, room - size - MARGIN));

/** Puts a popover under its anchor, or above it, or else beside it. @param {HTMLElement} popover @param {DOMRect} anchor */
function place(popover, anchor) {
  const width = popover.offsetWidth;
  const height = popover.offsetHeight;
  const opensRightwards = anchor.left + anchor.width / 2 < innerWidth / 2;
  let left = opensRightwards ? anchor.left : anchor.right - width;
  let top = anchor.bottom + GAP;
  if (top + height + MARGIN > innerHeight) top = anchor.top - GAP - height;
  if (top < MARGIN) {
    left = opensRightwards ? anchor.right + GAP : anchor.left - GAP - width;
    top = anchor.top;
  }
  popover.style.setProperty('--left', `${within(left, width, innerWidth)}px`);
  popover.style.setProperty('--top', `${within(top, height, innerHeight)}px`);
}

/**
 * @param {Element} anchor @param {{title: string, width?: number}} options only phones show the title
 * @param {...(import('../dom.js').Child)} content @returns {HTMLDialogElement}
 */
export function openPopover(anchor, { title, width }, ...content) {
  // An anchor such as a message's toolbar is hidden once it loses the pointer.
  const box = anchor.getBoundingClientRect();
  const popover = openDialog({ title, kind: 'popup' }, ...content);
  if (width) popover.style.setProperty('--width', `${width}px`);
  place(popover, box);
  const observer = new ResizeObserver(() => place(popover, box));
  observer.observe(popover);
  popover.addEventListener('close', () => observer.disconnect());
  return popover;
}
