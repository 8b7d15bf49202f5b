/** Lets the user choose how a scheduled message or a reminder repeats. */
import { h } from '../../dom.js';
import { timingOf, weekdayOf } from '../../logic/scheduled/recurrence.js';
import { field } from '../../parts/forms.js';
import { weekdaysField } from '../../parts/weekdays.js';
import { t } from '../../settings.js';
import { complaint } from '../complaint.js';
import { ruleText } from './rule-text.js';
import { whenText } from './time-choice.js';

/** @typedef {import('../../logic/scheduled/recurrence.js').Timing} Timing */
/**
 * @typedef {object} RepeatField
 * @property {HTMLElement} element
 * @property {(at?: Date) => Timing} read  For the time in its field, or another one. Throws what the user must correct.
 * @property {() => boolean} isTouched
 */

const texts = t.repeats;

/**
 * @param {import('../../logic/client.js').Client} client @param {{element: HTMLElement, read: () => Date}} time the field above it
 * @param {Timing} before what the two show at first @param {boolean} [hasFiles] a message with files cannot repeat @returns {RepeatField}
 */
export function repeatField({ features }, time, before, hasFiles = false) {
  const { weekdays: firstDays = [], day_of_month: firstDay } = before.rule ?? {};
  const firstKind = before.rule ? (firstDay ? 'monthly' : 'weekly') : 'never';
  const kind = h('select', { name: 'repeat' }, Object.entries(texts.kinds).map(([value, label]) => h('option', { value, selected: value === firstKind }, label)));
  const weekdays = weekdaysField(texts.weekdays, firstDays.length ? firstDays : [weekdayOf(before.at)]);
  const day = h('input', { type: 'number', name: 'day_of_month', value: firstDay ?? before.at.getDate(), min: 1, max: 31, required: true });
  const monthly = field(texts.dayOfMonth, day);
  const summary = h('p', { class: 'hint', role: 'status' });
  let isTouched = false;
  /** Until the user has chosen days, they follow the date. */
  let hasDays = !!before.rule;

  const readDays = () => {
    if (kind.value === 'never') return undefined;
    if (kind.value === 'weekly' && !weekdays.read().length) throw complaint(texts.needsWeekday);
    if (kind.value === 'monthly' && !day.validity.valid) throw complaint(texts.needsDay);
    return kind.value === 'weekly' ? { weekdays: weekdays.read() } : { day_of_month: day.valueAsNumber };
  };
  const read = (at = time.read()) => timingOf(at, readDays(), before);
  const show = () => {
    weekdays.element.hidden = kind.value !== 'weekly';
    monthly.hidden = day.disabled = kind.value !== 'monthly';
    try {
      const chosen = time.read();
      if (!hasDays) {
        day.valueAsNumber = chosen.getDate();
        weekdays.set([weekdayOf(chosen)]);
      }
      const { at, rule } = read(chosen);
      summary.textContent = rule ? `${ruleText(rule)}. ${texts.next(whenText(at))}` : '';
    } catch {
      // The form says what is wrong when it is submitted.
      summary.textContent = '';
    }
  };
  const oninput = (/** @type {Event} */ { target }) => {
    isTouched = true;
    hasDays ||= target !== kind;
    show();
  };
  time.element.addEventListener('input', show);
  show();
  const element = h('div', { class: 'repeat', hidden: hasFiles || !features.offers('repeat'), oninput }, field(texts.label, kind), weekdays.element, monthly, summary);
  return { element, read, isTouched: () => isTouched };
}
