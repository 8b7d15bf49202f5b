import { h } from '../dom.js';
import { t } from '../settings.js';
import { setText } from './page.js';

/** The height that the label takes at the top of the list, in pixels. */
const ROOM = 28;

/**
 * The label that names the day of the topmost message while that day's own line is out of sight. Screen readers have the line.
 * @param {HTMLElement} log @param {HTMLElement} bar may cover its top @returns {{element: HTMLElement, update: (isAtEnd: boolean) => void}}
 */
export function createDayLabel(log, bar) {
  const element = h('div', { class: 'day-label', 'aria-hidden': 'true' });
  const update = (/** @type {boolean} */ isAtEnd) => {
    const top = log.getBoundingClientRect().top + bar.offsetHeight;
    const line = [...log.querySelectorAll('.day')].findLast((day) => day.getBoundingClientRect().top < top + ROOM);
    const day = line && line.getBoundingClientRect().top < top ? line.textContent : '';
    // In a running conversation it would only cover text.
    setText(element, isAtEnd && day === t.timeline.today ? '' : day);
  };
  return { element, update };
}
