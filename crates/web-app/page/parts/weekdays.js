import { h } from '../dom.js';
import { language } from '../settings.js';

/** Monday is day 1. */
export const WEEK = [1, 2, 3, 4, 5, 6, 7];

/** The year 2024 began on a Monday. @param {number} day @param {'short' | 'long'} weekday @returns {string} */
export const dayName = (day, weekday) => new Date(2024, 0, day).toLocaleDateString(language, { weekday }).replace('.', '');

/**
 * A checkbox for each day of the week.
 * @param {string} legend @param {number[]} first @returns {{element: HTMLElement, read: () => number[], set: (days: number[]) => void}}
 */
export function weekdaysField(legend, first) {
  const boxes = WEEK.map((day) => h('input', { type: 'checkbox', name: 'day', value: day, checked: first.includes(day) }));
  const labels = WEEK.map((day, n) => h('label', null, boxes[n], dayName(day, 'short')));
  return {
    element: h('fieldset', { class: 'weekdays' }, h('legend', null, legend), h('div', { class: 'days' }, labels)),
    read: () => WEEK.filter((_, n) => boxes[n].checked),
    set: (days) => WEEK.forEach((day, n) => (boxes[n].checked = days.includes(day))),
  };
}
