/** The first time of something that repeats. The page must name that one, and the chat works out all later ones. */

/** The days on which something repeats. Monday is weekday 1. @typedef {{weekdays?: number[], day_of_month?: number | null}} Days */
/** As the service `repeat` takes it. @typedef {Days & {time: string, time_zone: string}} Recurrence */
/** When something happens next, and how it repeats. @typedef {{at: Date, rule?: Recurrence}} Timing */

const DAY = 86_400_000;

/** @returns {string} */
export const deviceZone = () => new Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC';

/** @param {Date} day @returns {number} */
export const weekdayOf = (day) => day.getDay() || 7;

/** A rule in the device's zone. @param {Days} days @param {Date} clock gives the time of day @returns {Recurrence} */
export const ruleOf = (days, clock) => ({ ...days, time: clock.toTimeString().slice(0, 5), time_zone: deviceZone() });

/** @param {string} timeZone @returns {(time: number) => number} what the zone's clocks show at a time, as if that were UTC */
function clockOf(timeZone) {
  try {
    const format = new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short', timeStyle: 'medium' });
    return (time) => Date.parse(`${format.format(time).replace(' ', 'T')}Z`);
  } catch {
    // An old browser may lack a zone that another device has chosen.
    return (time) => time - new Date(time).getTimezoneOffset() * 60_000;
  }
}

/** A shorter month takes its last day. @param {Days} days @param {Date} day in UTC @returns {boolean} */
function fallsOn({ weekdays = [], day_of_month }, day) {
  if (!day_of_month) return weekdays.includes(day.getUTCDay() || 7);
  const last = new Date(Date.UTC(day.getUTCFullYear(), day.getUTCMonth() + 1, 0)).getUTCDate();
  return day.getUTCDate() === Math.min(day_of_month, last);
}

/**
 * The first time of a rule after another time. As in the chat, a time that the clocks skip comes an hour later, and one that they repeat
 * comes once.
 * @param {Recurrence} rule which has at least one day @param {number} after @returns {Date}
 */
export function nextTime(rule, after) {
  const clock = clockOf(rule.time_zone);
  const today = Math.floor(clock(after) / DAY) * DAY;
  const times = Array.from({ length: 33 }, (_, n) => today + n * DAY).filter((day) => fallsOn(rule, new Date(day))).map((day) => {
    const shown = day + Date.parse(`1970-01-01T${rule.time}Z`);
    const moments = [shown - DAY, shown + DAY].map((near) => shown - (clock(near) - near));
    return moments.find((moment) => clock(moment) === shown) ?? moments[0];
  });
  return new Date(times.find((time) => time > after) ?? NaN);
}

/** @param {Days} one @param {Days} other @returns {boolean} */
const haveSameDays = (one, other) => (one.day_of_month || String(one.weekdays)) === (other.day_of_month || String(other.weekdays));

/**
 * What follows from the time and the days in a form. A rule that stays the same is the same object.
 * @param {Date} at @param {Days | undefined} days @param {Timing} before what the form showed at first @returns {Timing}
 */
export function timingOf(at, days, { at: first, rule: old }) {
  if (!days) return { at };
  if (!old || at.getTime() !== first.getTime()) {
    const rule = ruleOf(days, at);
    return { at: nextTime(rule, Math.max(at.getTime() - 60_000, Date.now())), rule };
  }
  // The untouched time may be that of a snoozed reminder, or of another zone.
  if (haveSameDays(days, old)) return { at, rule: old };
  const rule = { ...days, time: old.time, time_zone: old.time_zone };
  const startsLater = at > nextTime(old, Date.now());
  return { at: nextTime(rule, startsLater ? at.getTime() - 1 : Date.now()), rule };
}

/** What `repeat` must be sent: a rule, null to stop, or nothing. @param {Recurrence | undefined} before @param {Recurrence | undefined} rule */
export const changeOfRule = (before, rule) => (rule === before ? undefined : rule ?? null);
