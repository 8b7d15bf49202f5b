/** Lets the user choose when a message is sent. */
import { h } from '../../dom.js';
import { momentsAt, needsDate, presetsAt } from '../../logic/scheduled/times.js';
import { field, form, localValue } from '../../parts/forms.js';
import { openPopover } from '../../parts/popover.js';
import { row } from '../../parts/row.js';
import { t } from '../../settings.js';
import { timeFormat } from '../../time.js';
import { complaint } from '../complaint.js';

const WIDTH = 340;
const texts = t.scheduled;

const CLOCK = /** @type {const} */ ({ weekday: 'short', hour: 'numeric', minute: '2-digit' });
const inWeek = timeFormat(CLOCK);
const withDate = timeFormat({ ...CLOCK, day: 'numeric', month: 'short' });
const inYear = timeFormat({ ...CLOCK, day: 'numeric', month: 'short', timeZoneName: 'short' });
const withYear = timeFormat({ ...CLOCK, day: 'numeric', month: 'short', year: 'numeric', timeZoneName: 'short' });

/** A time that is offered in a menu. @param {Date} at @returns {string} */
export const presetText = (at) => (needsDate(at, new Date()) ? withDate : inWeek).format(at);

/** A time with its day and its zone. @param {Date | string} at @returns {string} */
export function whenText(at) {
  const time = new Date(at);
  return (time.getFullYear() === new Date().getFullYear() ? inYear : withYear).format(time);
}

/** A field for any time. `read` throws what the user must correct. @param {Date} first @returns {{element: HTMLElement, read: () => Date}} */
export function timeField(first) {
  const hint = h('span', { role: 'status' });
  const input = h('input', { type: 'datetime-local', name: 'at', required: true, defaultValue: localValue(first), max: '2199-12-31T23:59' });
  // The field shows neither seconds nor which of two equal times is meant, so an untouched one keeps its moment.
  const chosen = () => (input.value === input.defaultValue ? first : momentsAt(input.value).find((one) => one.getTime() > Date.now()));
  const describe = () => {
    const zone = texts.zone((new Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC').replaceAll('_', ' '));
    const at = chosen();
    hint.textContent = at && momentsAt(input.value).length > 1 ? `${zone} ${texts.twice(whenText(at))}` : zone;
  };
  const read = () => {
    if (!input.validity.valid) throw complaint(texts.needsTime);
    if (!momentsAt(input.value).length) throw complaint(texts.skipped);
    const at = chosen();
    if (!at || at.getTime() <= Date.now()) throw complaint(texts.refusals.time_has_passed);
    return at;
  };
  input.addEventListener('input', describe);
  describe();
  return { element: field(texts.time, input, hint), read };
}

/** @param {Element} anchor @returns {Promise<Date | undefined>} nothing if the user cancels */
export function chooseTime(anchor) {
  /** @type {Date | undefined} */
  let chosen;
  const choose = (/** @type {Date} */ at) => {
    chosen = at;
    popover.close();
  };
  const presets = presetsAt(new Date());
  const rows = presets.map(({ name, at }, n) => {
    const end = h('span', { class: 'hint' }, presetText(at));
    return row({ title: texts.presets[name], end, press: () => choose(at) }, { name, autofocus: n === 0 });
  });
  const time = timeField(presets[1].at);
  const popover = openPopover(anchor, { title: texts.later, width: WIDTH }, h('div', { class: 'menu' }, rows),
    form(async () => choose(time.read()), time.element, h('div', { class: 'buttons' }, h('button', { class: 'primary' }, texts.schedule))));
  return new Promise((resolve) => popover.addEventListener('close', () => resolve(chosen)));
}
