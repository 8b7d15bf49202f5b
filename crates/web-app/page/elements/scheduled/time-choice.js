/** Lets the user choose when a message is sent. */
import { h } from '../../dom.js';
import { momentsAt, needsDate } from '../../logic/scheduled/times.js';
import { field, localValue } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { timeFormat } from '../../time.js';
import { complaint } from '../complaint.js';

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
    if (!at || at.getTime() <= Date.now()) throw complaint(t.errors.time_has_passed);
    return at;
  };
  input.addEventListener('input', describe);
  describe();
  return { element: field(texts.time, input, hint), read };
}
