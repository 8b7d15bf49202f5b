/** Understands repetitions as people type them after `/remind`, in English or Portuguese. */
import { nextTime, ruleOf } from '../scheduled/recurrence.js';
import { minutesOf, MORNING, plain, weekdayIn } from './times.js';

/** @typedef {import('../scheduled/recurrence.js').Days} Days */

const MINUTES_OF_DAY = 24 * 60;
const EVERY = /^(?:every ?|each |tod[ao]s? (?:[ao]s )?|a cada )(.+)$/;
/** @type {[RegExp, number[]][]} */
const SETS = [
  [/^(day|dias?)$/, [1, 2, 3, 4, 5, 6, 7]],
  [/^(week ?day|work(ing )?day|dias? (util|uteis|de semana))$/, [1, 2, 3, 4, 5]],
];
const MONTHLY = /^(?:(?:month|mes|meses) (?:on the|on day|on|no dia|dia)|dia) (\d\d?)(?:st|nd|rd|th|º|o)?(?: do mes)?$/;

/** Reads "every Monday and Thursday" or "todo mês no dia 1". @param {string} words @returns {Days | undefined} */
function daysOf(words) {
  const [, period] = EVERY.exec(words) ?? [];
  if (!period) return undefined;
  const [, set] = SETS.find(([pattern]) => pattern.test(period)) ?? [];
  if (set) return { weekdays: set };
  const day = Number(MONTHLY.exec(period)?.[1]);
  if (day) return day <= 31 ? { day_of_month: day } : undefined;
  const names = period.replace(/s?[- ]feiras?/g, '').split(/ (?:and |e )?/);
  const weekdays = names.map((name) => weekdayIn(name) ?? weekdayIn(name.replace(/s$/, '')) ?? 0);
  return weekdays.includes(0) ? undefined : { weekdays: [...new Set(weekdays)].sort() };
}

/** Midnight ends its day, so it falls on the next one. @param {Days} days @param {number} minutes @returns {Days} */
const afterMidnight = (days, minutes) =>
  (days.weekdays && minutes >= MINUTES_OF_DAY ? { weekdays: days.weekdays.map((day) => (day % 7) + 1).sort() } : days);

/**
 * Reads a text that is nothing but a repetition, with or without a time of day.
 * @param {string} text @param {Date} now @returns {Required<import('../scheduled/recurrence.js').Timing> | undefined}
 */
export function repetitionOf(text, now) {
  const words = plain(text).split(' ');
  for (let cut = 0; cut < words.length; cut++) {
    const [first, second] = [words.slice(0, cut).join(' '), words.slice(cut).join(' ')];
    const days = daysOf(first) ?? daysOf(second);
    const clock = daysOf(first) ? second : first;
    const [minutes] = (clock ? minutesOf(clock, clock === second) : [MORNING * 60]) ?? [];
    if (!days || minutes === undefined) continue;
    // The clocks of no zone changed on this day.
    const rule = ruleOf(afterMidnight(days, minutes), new Date(2024, 0, 10, 0, minutes));
    return { at: nextTime(rule, now.getTime()), rule };
  }
  return undefined;
}
