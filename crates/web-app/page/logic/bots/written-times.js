/** Puts the times in the texts of apps into words, in the device's zone. The tokens are Slack's, as in `crates/markup/src/time.rs`. */

/** @type {Intl.DateTimeFormatOptions} */
const LONG = { year: 'numeric', month: 'long', day: 'numeric' };
/** @type {Record<string, Intl.DateTimeFormatOptions>} */
const FORMATS = {
  date: LONG,
  date_long_full: LONG,
  date_long: { ...LONG, weekday: 'long' },
  day_divider: { ...LONG, weekday: 'long' },
  date_short: { ...LONG, month: 'short' },
  date_slash: { year: 'numeric', month: '2-digit', day: '2-digit' },
  time: { timeStyle: 'short' },
  time_secs: { timeStyle: 'medium' },
};
const DAY = 86_400;
/** With their seconds. @type {[Intl.RelativeTimeFormatUnit, number][]} */
const UNITS = [['year', 365 * DAY], ['month', 30 * DAY], ['day', DAY], ['hour', 3600], ['minute', 60]];

/** The date that the device's calendar shows, as a time in UTC. @param {Date} time @returns {Date} */
const dayOf = (time) => new Date(Date.UTC(time.getFullYear(), time.getMonth(), time.getDate()));

/** @param {Date} time @param {string} format @param {string} locale @param {Date} [now] @returns {string} */
export function wordsForTime(time, format, locale, now = new Date()) {
  return format.replace(/\{(\w+?)(_pretty)?\}/g, (_, token, isPretty) => {
    if (token === 'ago') return distance((time.getTime() - now.getTime()) / 1000, locale);
    if (token === 'date_num') return dayOf(time).toISOString().slice(0, 10);
    const days = (dayOf(time).getTime() - dayOf(now).getTime()) / 1000 / DAY;
    if (isPretty && Math.abs(days) <= 1) return new Intl.RelativeTimeFormat(locale, { numeric: 'auto' }).format(days, 'day');
    const omitsYear = ['date', 'day_divider'].includes(token) && time.getFullYear() === now.getFullYear();
    return time.toLocaleString(locale, { ...FORMATS[token], ...omitsYear && { year: undefined } });
  });
}

/** @param {number} seconds from now @param {string} locale @returns {string} */
function distance(seconds, locale) {
  const [unit, length] = UNITS.find(([, least]) => Math.abs(seconds) >= least) ?? [];
  if (!unit || !length) return new Intl.RelativeTimeFormat(locale, { numeric: 'auto' }).format(0, 'second');
  return new Intl.RelativeTimeFormat(locale).format(Math.sign(seconds) * Math.round(Math.abs(seconds) / length), unit);
}
