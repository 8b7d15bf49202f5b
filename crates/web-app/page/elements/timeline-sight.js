/** Measures what the user sees of a timeline. */
import { attendance, watchAttendance } from '../attendance.js';

/** @typedef {import('../logic/entry.js').Entry} Entry */

/** The height of an author's name and one line of text, in pixels. */
const FIRST_LINE = 48;
/** The pixels of a row that are only padding. */
const PADDING = 4;

/**
 * @param {HTMLElement} log @param {HTMLElement} bar may cover its top @param {(key: string | undefined) => Entry | undefined} entryOf
 * @returns {Omit<import('../logic/visit.js').Sight, 'isAtEnd'>}
 */
export function measure(log, bar, entryOf) {
  const frame = log.getBoundingClientRect();
  // A phone's keyboard, or zooming, hides a part of the page.
  const { offsetTop = 0, height = innerHeight } = visualViewport ?? {};
  const [top, bottom] = [Math.max(frame.top, offsetTop), Math.min(frame.bottom, offsetTop + height)];
  const belowBar = Math.max(top, bar.getBoundingClientRect().bottom);
  const entries = [];
  let anchor;
  for (const row of log.querySelectorAll('article')) {
    const box = row.getBoundingClientRect();
    if (box.top >= bottom) break;
    const needed = Math.min(box.height - PADDING, Math.max(box.height / 2, FIRST_LINE), (bottom - top) / 2);
    const showsBelow = (/** @type {number} */ edge) => Math.min(box.bottom, bottom) - Math.max(box.top, edge) >= needed;
    const entry = showsBelow(top) && entryOf(row.dataset.key);
    if (!entry || entry.index === Infinity) continue;
    // The anchor ignores the bar, which would otherwise stay for a message that only it hides.
    anchor ??= { index: entry.index, offset: box.bottom - frame.top };
    if (showsBelow(belowBar)) entries.push(entry);
  }
  const isAttended = attendance.isPresent && document.hasFocus() && document.visibilityState === 'visible'
    && getComputedStyle(log).visibility === 'visible' && !document.querySelector('dialog[open]');
  return { entries, anchor, isAttended };
}

/**
 * Calls `look` when the user may have turned to the list or away from it.
 * @param {import('../logic/client.js').Client} client @param {() => void} look @param {AbortSignal} signal
 */
export function watchAttention(client, look, signal) {
  const leave = () => {
    client.reading.lookAway();
    client.save();
  };
  // Capturing also brings the events of dialogs. Removing a focused row causes one in the middle of drawing, so the look is put off.
  const lookSoon = () => queueMicrotask(() => signal.aborted || look());
  for (const event of ['focus', 'blur', 'close']) addEventListener(event, lookSoon, { signal, capture: true });
  watchAttendance(lookSoon, signal);
  for (const event of ['resize', 'scroll']) visualViewport?.addEventListener(event, look, { signal });
  addEventListener('pagehide', leave, { signal });
  document.addEventListener('visibilitychange', () => {
    look();
    // Phones end a hidden page without another event.
    if (document.hidden) leave();
  }, { signal });
}
