/** Understands times as people type them after a command, in English or Portuguese, in the device's zone. */
import { fold } from '../text.js';

/** The hour of a day that is named without a time. */
export const MORNING = 9;
/** "At 3" is in the afternoon, and so is every hour up to this one. */
const LAST_AFTERNOON_HOUR = 6;
/** "Tonight at 1" is after midnight, and so is every hour up to this one. */
const LAST_NIGHT_HOUR = 4;
const LAST_YEAR = 2199;
/** The most words that a time has. */
export const MOST_WORDS = 12;

const NUMBERS = {
  1: 'an?|one|uma?', 2: 'two|dois|duas', 3: 'three|tres', 4: 'four|quatro', 5: 'five|cinco', 6: 'six|seis', 7: 'seven|sete', 8: 'eight|oito',
  9: 'nine|nove', 10: 'ten|dez', 15: 'fifteen|quinze', 20: 'twenty|vinte', 30: 'thirty|trinta', 0.5: 'half an?|meia',
};
/** By their seconds. */
const UNITS = {
  1: 'seconds?|segundos?|se[cg]s?|s', 60: 'minut[eo]s?|mins?|m', 3600: 'hours?|horas?|hrs?|h', 86_400: 'days?|dias?|d', 604_800: 'weeks?|semanas?|w',
};
const HOURS = { [MORNING]: 'morning|manha', 12: 'noon|meio[- ]dia', 15: 'afternoon|tarde', 19: 'evening|night|noite', 24: 'midnight|meia[- ]noite' };
const NEAR_DAYS = ['today|hoje', 'tomorrow|amanha', '(?:the )?day after tomorrow|depois de amanha'];
const WEEKDAYS = ['sunday|domingo', 'mon(?:day)?|segunda', 'tue(?:s|sday)?|terca', 'wed(?:nesday)?|quarta', 'thu(?:rs|rsday)?|quinta',
  'fri(?:day)?|sexta', 'saturday|sabado'];
const MONTHS = ['jan(?:uary|eiro)?', 'feb(?:ruary)?|fev(?:ereiro)?', 'mar(?:ch|co)?', 'a[pb]r(?:il)?', 'may|maio', 'jun(?:e|ho)?', 'jul(?:y|ho)?',
  'aug(?:ust)?|agosto', 'sep(?:t|tember)?|setembro', 'oct(?:ober)?|outubro', 'nov(?:ember|embro)?', 'dec(?:ember)?|dezembro'];

/** @typedef {Record<number, string>} Words */
/** @param {Words} words @returns {string} a pattern */
const anyOf = (words) => Object.values(words).join('|');
/** @param {string} pattern @returns {RegExp} */
const whole = (pattern) => new RegExp(`^(?:${pattern})$`);
/** @param {Words} words @param {string} word @returns {number} what the word stands for, or its digits, or NaN */
const numberOf = (words, word) => Number(Object.entries(words).find(([, pattern]) => whole(pattern).test(word))?.[0] ?? word);

/** "1,000.5" or "1.000,5". Nobody gives a time to three decimal places, so either sign groups thousands in either language. */
const GROUPED = String.raw`[1-9]\d{0,2}(?:(?:,\d{3})+(?:\.\d+)?|(?:\.\d{3})+(?:,\d+)?)`;
const AMOUNT = new RegExp(String.raw`(?:(${GROUPED}|\d{1,6}(?:[.,]\d+)?) ?|(${anyOf(NUMBERS)}) )(${anyOf(UNITS)})(?![a-z])(?:(?: and | e | )(?=.))?`, 'gy');
const FROM_NOW = /^(?:in|em|daqui a|daqui|dentro de) (.+)$/;
const CLOCK = /^(at |as? )?(\d\d?)(?:[:.h]([0-5]\d))? ?(h|horas?)? ?(?:o['’]clock ?)?(.*)$/;
const BEFORE_NOON = /^(a\.?m|in the morning|morning|da manha)$/;
const AFTER_NOON = /^(p\.?m|(in the )?(afternoon|evening)|(at )?night|da tarde|da noite)$/;
const PART_OF_DAY = whole(`(at |in the |this |ao? |de |pela |esta |o )?(${anyOf(HOURS)})`);
const THIS = 'this|n?es[st][ae]';
const WEEKDAY = whole(`(?:(?:next|proxim[ao]|${THIS}) )?(${anyOf(WEEKDAYS)})(?:[- ]feira)?(?: que vem)?`);
const DAY_OF_MONTH = String.raw`(?<day>\d\d?)(?:st|nd|rd|th|º)?`;
const YEAR = String.raw`(?:(?: de | |/)(?<year>\d{4}))?`;
const DATES = [
  whole(`(?<month>${anyOf(MONTHS)}) ${DAY_OF_MONTH}${YEAR}`),
  whole(`(?:the )?${DAY_OF_MONTH} (?:of |de )?(?<month>${anyOf(MONTHS)})${YEAR}`),
  /^(?<year>\d{4})-(?<month>\d\d)-(?<day>\d\d)$/,
];
const DAY_FIRST = whole(String.raw`(?<day>\d\d?)/(?<month>\d\d?)${YEAR}`);
const MONTH_FIRST = whole(String.raw`(?<month>\d\d?)/(?<day>\d\d?)${YEAR}`);
const TIME_WORD = [anyOf(NEAR_DAYS), anyOf(WEEKDAYS), 'week(?:end)?s?|semanas?|months?|mes(?:es)?|years?|anos?|yesterday|ontem|que vem',
  String.raw`(?:${anyOf(MONTHS)}|at|as|dia) \d+|\d+ (?:of |de )?(?:${anyOf(MONTHS)})|\d+(?:st|nd|rd|th|h| ?[ap]m)|\d+[/:-]\d+`].join('|');
const TIME_HINT = new RegExp(`\\b(?:${TIME_WORD})\\b(?!['’])|\\b(?:before|after|last|for|of|by|until|antes|depois|de|para|ate)$`);
const PERIOD = `${anyOf(WEEKDAYS)}|${anyOf(HOURS)}|${anyOf(UNITS)}|week ?day|work(?:ing )?day|weekend|month|mes|meses|year|ano`;
const REPETITION = new RegExp(String.raw`\b(?:every ?|each |tod[ao]s? (?:[ao]s )?|a cada )(?:other |\d+ ?)?(?:${PERIOD})s?\b`);

/** @param {string} text @returns {string} */
export const plain = (text) => fold(text).replace(/[,.!](?!\d|m)/g, ' ').replace(/\s+/g, ' ').trim();
/** @param {Date} day @param {number} days @returns {Date} the start of a later day */
const daysAfter = (day, days) => new Date(day.getFullYear(), day.getMonth(), day.getDate() + days);
/** @param {Date} day @param {number} minutes @returns {Date} */
const timeOn = (day, minutes) => new Date(day.getFullYear(), day.getMonth(), day.getDate(), 0, minutes);

/** @param {string} word @returns {number | undefined} the weekday that it names, from 1 for Monday */
export const weekdayIn = (word) => (whole(anyOf(WEEKDAYS)).test(word) ? numberOf(WEEKDAYS, word) || 7 : undefined);

/** Whether a text seems to name a day or a time. @param {string} text @returns {boolean} */
export const hintsAtTime = (text) => TIME_HINT.test(plain(text));

/** Whether a text has words such as "every Monday". @param {string} text @returns {boolean} */
export const repeats = (text) => REPETITION.test(plain(text));

/** @param {string} digits with the signs of either language @returns {number} */
function amountOf(digits) {
  const ungrouped = whole(GROUPED).test(digits) ? digits.replaceAll(digits.replace(/\d/g, '')[0], '') : digits;
  return Number(ungrouped.replace(',', '.'));
}

/** Reads "30m", "1h30" or "two hours and 5 minutes". @param {string} text @returns {number | undefined} */
function secondsOf(text) {
  const words = plain(text).replace(/(\dh\d\d)$/, '$1m').replace(/(hours?|horas?) (and a half|e meia)$/, 'h 30m');
  const amounts = [...words.matchAll(AMOUNT)];
  if (amounts.map(([amount]) => amount).join('') !== words) return undefined;
  const seconds = amounts.reduce((sum, [, digits, word, unit]) => sum + (digits ? amountOf(digits) : numberOf(NUMBERS, word)) * numberOf(UNITS, unit), 0);
  return Math.round(seconds) || undefined;
}

/** Reads "in 20 minutes". @param {string} text @returns {number | undefined} seconds */
export const delayOf = (text) => secondsOf(FROM_NOW.exec(plain(text))?.[1] ?? '');

/** @param {string} words @param {boolean} followsDay @returns {number[] | undefined} the minutes of the day that may be meant, the likeliest first */
export function minutesOf(words, followsDay) {
  const [, preposition, part] = PART_OF_DAY.exec(words) ?? [];
  if (part) return preposition || followsDay ? [numberOf(HOURS, part) * 60] : undefined;
  const [, at, digits, minute, unit, half] = CLOCK.exec(words) ?? [];
  const hour = Number(digits);
  const minutes = (/** @type {number} */ hours) => hours * 60 + Number(minute ?? 0);
  if (!digits || hour > 23) return undefined;
  const isAfterMidnight = /night|noite/.test(half) && (hour === 12 || hour <= LAST_NIGHT_HOUR);
  if (AFTER_NOON.test(half)) return [minutes((hour % 12) + (isAfterMidnight ? 24 : 12))];
  if (half) return BEFORE_NOON.test(half) && hour <= 12 ? [minutes(hour % 12)] : undefined;
  // "Room 12", "version 1.20" and "walk 2h" name no time.
  if (!at && !/\d[:h]\d/.test(words) && !(unit && followsDay)) return undefined;
  if (hour >= 12 || digits.startsWith('0') || /\dh/.test(words)) return [minutes(hour)];
  return hour <= LAST_AFTERNOON_HOUR ? [minutes(hour + 12)] : [minutes(hour), minutes(hour + 12)];
}

/** @param {string} words @param {Date} now @param {string} locale @returns {Date | undefined} */
function dateOf(words, now, locale) {
  const isDayFirst = words.includes('/') && new Intl.DateTimeFormat(locale).formatToParts(now)[0].type === 'day';
  const found = [...DATES, isDayFirst ? DAY_FIRST : MONTH_FIRST].map((pattern) => pattern.exec(words)?.groups).find(Boolean);
  if (!found) return undefined;
  const month = /\d/.test(found.month) ? Number(found.month) - 1 : numberOf(MONTHS, found.month);
  const years = found.year ? [Number(found.year)] : [now.getFullYear(), now.getFullYear() + 1];
  const dates = years.map((year) => new Date(year, month, Number(found.day)));
  return dates.find((date) => date.getMonth() === month && (found.year || date >= daysAfter(now, 0)));
}

/** @param {string} typed @param {Date} now @param {string} locale @returns {Date | undefined} the start of the day */
function dayOf(typed, now, locale) {
  const days = whole(anyOf(NEAR_DAYS)).test(typed) ? numberOf(NEAR_DAYS, typed) : (delayOf(typed) ?? NaN) / 86_400;
  if (Number.isInteger(days)) return daysAfter(now, days);
  const words = typed.replace(/^(on |n[ao] |em |de )?(dia )?/, '').replace(/^(next week|proxima semana|semana que vem)$/, 'monday');
  const [, weekday] = WEEKDAY.exec(words) ?? [];
  return weekday ? daysAfter(now, (numberOf(WEEKDAYS, weekday) + 7 - now.getDay()) % 7 || 7) : dateOf(words, now, locale);
}

/** @param {string} dayWords @param {number[] | undefined} times minutes of the day @param {Date} now @param {string} locale @returns {Date | undefined} */
function combine(dayWords, times, now, locale) {
  if (!times) return undefined;
  const days = dayWords ? [dayOf(dayWords, now, locale)] : [now, daysAfter(now, 1)];
  const moments = days.flatMap((day) => (day ? times.map((minutes) => timeOn(day, minutes)) : []));
  const today = whole(`(?:(?:on|n[ao]) )?(?:(${THIS}) )?(?:${WEEKDAYS[now.getDay()]})(?:[- ]feira)?`).exec(dayWords);
  // On a Friday at 10:00, "this Friday at 7" is in the evening, while "Friday at 7" is a week ahead.
  if (today) moments.unshift(...(today[1] ? times : times.slice(0, 1)).map((minutes) => timeOn(now, minutes)));
  return moments.find((moment) => moment > now) ?? moments[0];
}

/**
 * Reads a text that is nothing but a moment, such as "in 20 minutes" or "amanhã às 15h". That may be in the past.
 * @param {string} text @param {Date} now @param {string} locale decides what 3/4 means @returns {Date | undefined}
 */
export function momentOf(text, now, locale) {
  const delay = delayOf(text);
  const moments = delay ? [new Date(now.getTime() + delay * 1000)] : [];
  const words = plain(text).replace(/^tonight\b(.*)|(.*) tonight$/, 'today $1 $2 night').split(' ').filter(Boolean);
  if (words.length > MOST_WORDS) return undefined;
  for (let cut = 0; cut < words.length; cut++) {
    const first = words.slice(0, cut).join(' ');
    const second = words.slice(cut).join(' ');
    const moment = combine(first, minutesOf(second, !!first), now, locale)
      ?? combine(second, first ? minutesOf(first, false) : [MORNING * 60], now, locale);
    if (moment) moments.push(moment);
  }
  return moments.find((moment) => moment.getFullYear() <= LAST_YEAR);
}

/** Reads until when something lasts: "30m", "for an hour" or "until 3pm". @param {string} text @param {Date} now @param {string} locale @returns {Date | undefined} */
export function endOf(text, now, locale) {
  const [, until, lasting, rest] = /^(?:(until|till|ate) |(for|por|durante) )?(.*)$/.exec(plain(text)) ?? [];
  if (lasting && !secondsOf(rest)) return undefined;
  const readings = until ? [rest, `at ${rest}`] : [`in ${rest}`, rest];
  // "Until 6" ends when the clock next shows a six.
  if (until && /^(as )?[\d:]+$/.test(rest)) readings.push(`${rest} am`);
  return readings.flatMap((reading) => momentOf(reading, now, locale) ?? []).sort((a, b) => a.getTime() - b.getTime())[0];
}
