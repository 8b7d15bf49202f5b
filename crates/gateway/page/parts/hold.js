/** A long press, a right click and the menu key mean the same. Safari on a phone sends no `contextmenu` for the first. */

/** How long a finger must rest, in milliseconds. */
const HOLD = 450;

/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;
let hasOpened = false;

const cancel = () => clearTimeout(timer);

/** @param {(element: HTMLElement) => void} show @returns {Record<string, (event: any) => unknown>} listeners, as options for `h` */
export function onHold(show) {
  const open = (/** @type {EventTarget | null} */ element) => {
    cancel();
    hasOpened = true;
    show(/** @type {HTMLElement} */ (element));
  };
  return {
    onpointerdown: (/** @type {PointerEvent} */ { pointerType, currentTarget }) => {
      cancel();
      hasOpened = false;
      if (pointerType !== 'mouse') timer = setTimeout(() => open(currentTarget), HOLD);
    },
    onpointerup: cancel,
    // Scrolling ends with this event too.
    onpointerleave: cancel,
    // Lifting the finger would otherwise press what has opened under it.
    ontouchend: (/** @type {Event} */ event) => hasOpened && event.cancelable && event.preventDefault(),
    oncontextmenu: (/** @type {Event} */ event) => {
      event.preventDefault();
      // Chrome on a phone sends this event after the timer has opened a dialog.
      if (!document.querySelector('dialog[open]')) open(event.currentTarget);
    },
  };
}
