/** Connects `Attendance` to the browser. */
import { Attendance } from './logic/attendance.js';
import { Drawer } from './logic/drawer.js';
import { tabShelf } from './storage.js';

/** The events that only a person causes. Screen readers send `click` alone, and dictation `input`. The page itself causes `scroll`. */
const INPUTS = ['keydown', 'keyup', 'input', 'pointerdown', 'click', 'wheel'];
const EARLY = { capture: true, passive: true };

const changes = new EventTarget();

/** @returns {string | undefined} how the browser has loaded this page */
function kindOfLoad() {
  if (/** @type {any} */ (document).wasDiscarded) return 'back_forward';
  const [load] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  return load?.type;
}

export const attendance = new Attendance({
  steadyNow: () => performance.now(),
  memory: new Drawer('', tabShelf),
  changed: () => changes.dispatchEvent(new Event('change')),
}, kindOfLoad());

/** Whether somebody is looking at this tab. @returns {boolean} */
export const isAttended = () => attendance.isPresent && document.hasFocus();

/** Calls `listener` when the person has come or gone. @param {() => void} listener @param {AbortSignal} signal @returns {void} */
export function watchAttendance(listener, signal) {
  changes.addEventListener('change', listener, { signal });
}

/** Where the pointer was last, on the screen. @type {string | undefined} */
let pointer;

/** Browsers also report a move when the page changes under a pointer that rests. @param {PointerEvent} event */
function noteMove({ isTrusted, screenX, screenY, movementX, movementY }) {
  if (!isTrusted) return;
  const before = pointer;
  pointer = `${screenX} ${screenY}`;
  if (before ? before !== pointer : movementX || movementY) attendance.note();
}

for (const name of INPUTS) addEventListener(name, ({ isTrusted }) => isTrusted && attendance.note(), EARLY);
addEventListener('pointermove', noteMove, EARLY);
// The address bar and the browser's own buttons send the page no input. Not all browsers have this event.
/** @type {any} */ (window).navigation?.addEventListener('navigate', (/** @type {any} */ event) => event.userInitiated && attendance.note());
addEventListener('pagehide', () => attendance.save());
document.addEventListener('visibilitychange', ({ isTrusted }) => {
  if (document.hidden) attendance.save();
  // A phone shows a page only to the person who holds it. A computer's screen also wakes by itself.
  else if (isTrusted && matchMedia('(pointer: coarse)').matches) attendance.note();
});
