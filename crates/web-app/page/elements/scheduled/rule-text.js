import { deviceZone } from '../../logic/scheduled/recurrence.js';
import { WEEK } from '../../parts/weekdays.js';
import { t } from '../../settings.js';

const texts = t.repeats;
const SHORTEST_MONTH = 28;

/** @param {import('../../logic/scheduled/recurrence.js').Days} days @returns {string} */
function daysText({ weekdays = [], day_of_month }) {
  if (day_of_month) return (day_of_month > SHORTEST_MONTH ? texts.monthlyOrLast : texts.monthly)(day_of_month);
  if (weekdays.length === WEEK.length) return texts.everyDay;
  if (weekdays.join() === WEEK.slice(0, 5).join()) return texts.everyWeekday;
  return texts.weekly(weekdays.map((day) => texts.days[day - 1]), weekdays[0]);
}

/** Says how something repeats, and in which zone unless that is the device's. @param {import('../../logic/scheduled/recurrence.js').Recurrence} rule @returns {string} */
export function ruleText(rule) {
  const time = new Date(`1970-01-01T${rule.time}Z`).toLocaleTimeString(t.locale, { timeStyle: 'short', timeZone: 'UTC' });
  const text = texts.at(daysText(rule), time);
  return rule.time_zone === deviceZone() ? text : `${text} (${rule.time_zone.replaceAll('_', ' ')})`;
}

/** Adds a rule, if there is one, to a sentence. @param {string} sentence @param {Parameters<typeof ruleText>[0]} [rule] @returns {string} */
export const withRule = (sentence, rule) => (rule ? `${sentence} ${ruleText(rule)}.` : sentence);
