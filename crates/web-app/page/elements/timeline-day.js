import { button, redraw } from '../dom.js';
import { t } from '../settings.js';

/** The height that the label takes at the top of the list, in pixels. */
const ROOM = 28;

/**
 * The label that names the day of the topmost message while that day's own line is out of sight. It is also the keyboard's way to the
 * menu of dates, since a stop at each line would take the Tab key through the whole history.
 * @param {HTMLElement} log @param {HTMLElement} bar may cover its top @returns {{element: HTMLButtonElement, update: (isAtEnd: boolean) => void}}
 */
export function createDayLabel(log, bar) {
  const { title } = t.messages.dates;
  const element = button('', null, 'day-label', { title, 'aria-label': title, 'aria-haspopup': 'dialog', 'data-date': '' });
  const update = (/** @type {boolean} */ isAtEnd) => {
    const top = log.getBoundingClientRect().top + bar.offsetHeight;
    const line = [...log.querySelectorAll('.day')].findLast((day) => day.getBoundingClientRect().top < top + ROOM);
    const day = line && line.getBoundingClientRect().top < top ? line.textContent : '';
    // In a running conversation it would only cover text.
    const text = isAtEnd && day === t.timeline.today ? '' : day;
    if (text === element.textContent) return;
    redraw(element, text);
    element.ariaLabel = text ? `${text}: ${title}` : title;
    element.dataset.date = (text && line?.querySelector('button')?.dataset.date) || '';
  };
  return { element, update };
}
