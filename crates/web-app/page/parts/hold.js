/** A finger that rests on something. Safari on a phone sends no `contextmenu` for it. */
import { isTouch, isTyping } from '../dom.js';

/** How long a finger must rest, in milliseconds, and how far it may slip meanwhile, in pixels. */
const HOLD = 450;
const SLIP = 10;

/** Ends the touch that may become a hold. */
let touch = new AbortController();

/** Whether the user has last pointed with a finger or a pen. A tablet may have a mouse and a keyboard too. @returns {boolean} */
export const isByFinger = () => document.documentElement.classList.contains('by-finger');

/** @param {boolean} isFinger */
const noteFinger = (isFinger) => document.documentElement.classList.toggle('by-finger', isFinger);

noteFinger(isTouch());
addEventListener('pointerdown', ({ pointerType }) => {
  // A second finger begins a pinch.
  touch.abort();
  noteFinger(pointerType !== 'mouse');
}, { capture: true });
addEventListener('pointermove', ({ pointerType }) => pointerType === 'mouse' && noteFinger(false), { capture: true });
addEventListener('keydown', ({ target }) => {
  touch.abort();
  if (!isTyping(target)) noteFinger(false);
}, { capture: true });

/** Calls `show` if the finger that has just come down stays where it is. @param {PointerEvent} down @param {() => void} show */
export function awaitHold(down, show) {
  if (down.pointerType === 'mouse' || !down.isPrimary) return;
  touch.abort();
  touch = new AbortController();
  const { signal } = touch;
  const options = { signal, capture: true };
  let hasOpened = false;
  const open = () => {
    if (hasOpened) return;
    hasOpened = true;
    show();
  };
  const timer = setTimeout(open, HOLD);
  signal.addEventListener('abort', () => clearTimeout(timer));
  const cancel = () => hasOpened || touch.abort();
  addEventListener('pointerup', cancel, options);
  // Scrolling begins with this event.
  addEventListener('pointercancel', cancel, options);
  addEventListener('pointermove', ({ clientX, clientY }) => Math.hypot(clientX - down.clientX, clientY - down.clientY) > SLIP && cancel(), options);
  // Android reports a hold by itself, before or after the timer, and would then show its own menu or drag a picture.
  for (const type of ['contextmenu', 'dragstart']) {
    addEventListener(type, (event) => {
      event.preventDefault();
      event.stopPropagation();
      open();
    }, options);
  }
  // Lifting the finger would press what has opened under it. The event goes to the touched element, even if that was replaced.
  down.target?.addEventListener('touchend', (event) => {
    if (hasOpened && event.cancelable) event.preventDefault();
    touch.abort();
  }, { signal });
}

/**
 * Gives a hold, a right click and the menu key the same meaning.
 * @param {(element: HTMLElement) => void} show @returns {Record<string, (event: any) => unknown>} listeners, as options for `h`
 */
export function onHold(show) {
  return {
    onpointerdown: (/** @type {PointerEvent} */ event) => {
      const element = /** @type {HTMLElement} */ (event.currentTarget);
      awaitHold(event, () => show(element));
    },
    oncontextmenu: (/** @type {Event} */ event) => {
      event.preventDefault();
      show(/** @type {HTMLElement} */ (event.currentTarget));
    },
  };
}
