/** Makes a double click, a double tap and a held Enter act once. The second half would repeat the action, or hit what has taken its place. */

/** A tap belongs to the one before within so many milliseconds and pixels. Safari does not count taps. */
const DOUBLE_TAP = 300;
const SLOP = 24;
/** Where a second click means something, or only leads elsewhere. */
const REPEATABLE = 'a[href], input:not([type=checkbox], [type=radio]), textarea, select, audio, video, [data-repeats]';

/** @type {MouseEvent | undefined} */
let lastClick;
let isSecondTap = false;

/** Whether a click or a `mousedown` continues the click before. Those of the keyboard count no clicks. @param {MouseEvent} event @returns {boolean} */
export const isRepeat = ({ detail }) => detail > 1 || (detail === 1 && isSecondTap);

/** Keeps such presses from all other listeners. */
export function ignoreRepeatedPresses() {
  addEventListener('pointerdown', ({ pointerType, timeStamp, clientX, clientY }) => {
    isSecondTap = pointerType !== 'mouse' && !!lastClick && timeStamp - lastClick.timeStamp < DOUBLE_TAP
      && Math.hypot(clientX - lastClick.clientX, clientY - lastClick.clientY) < SLOP;
  }, { capture: true });
  addEventListener('click', (event) => {
    if (event.detail) lastClick = event;
    if (!isRepeat(event) || (event.target instanceof Element && event.target.closest(REPEATABLE))) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }, { capture: true });
  addEventListener('keydown', (event) => {
    if (event.repeat && event.key === 'Enter' && event.target instanceof HTMLButtonElement && !event.target.matches(REPEATABLE)) event.preventDefault();
  }, { capture: true });
}
