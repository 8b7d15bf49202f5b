/** Splits the arguments of `/remind` into what and when. */
import { repetitionOf } from './repetition.js';
import { delayOf, hintsAtTime, momentOf, MOST_WORDS, repeats } from './times.js';

/**
 * Without `at`, the time was not understood, and the text is whole. It `isUnsure` if its text may hold a part of its rule.
 * @typedef {{text: string, at?: Date, isRepeated?: boolean, rule?: import('../scheduled/recurrence.js').Recurrence, isUnsure?: boolean}} Reminder
 */

const LEAD = /^(?:to|that|about|de|que|para|sobre)(?:\s+|$)/i;
const QUOTED = /^([^"“”]*)["“]([^"“”]+)["”]([^"“”]*)$/;

/** The ways to divide what was typed into a time and a text, the longest time first. @param {string} typed */
function* divisions(typed) {
  const words = typed.match(/\S+\s*/g) ?? [];
  for (let count = Math.min(MOST_WORDS, words.length); count > 0; count--) {
    for (let start = 0; start <= count; start++) {
      const end = words.length - count + start;
      const ending = words.slice(end).join('');
      yield { time: words.slice(0, start).join('') + ending, ending, text: words.slice(start, end).join('').trim().replace(LEAD, '') };
    }
  }
}

/** @param {string} typed @param {Date} now @param {string} locale @returns {Reminder | undefined} */
function repeatingIn(typed, now, locale) {
  for (const { time, ending, text } of divisions(typed)) {
    const timing = repetitionOf(time, now);
    if (!timing || (ending && !repetitionOf(ending, now) && !momentOf(ending, now, locale))) continue;
    return { text, ...timing, isUnsure: hintsAtTime(text) || repeats(text) };
  }
  return undefined;
}

/** The time may stand before the text, after it, or around it. @param {string} typed @param {Date} now @param {string} locale @returns {Reminder} */
export function reminderIn(typed, now, locale) {
  const [, before, quoted, after] = QUOTED.exec(typed) ?? [];
  const around = quoted && `${before} ${after}`.trim().split(/\s+/).filter((word) => !LEAD.test(word));
  const quotedAt = around && momentOf(around.join(' '), now, locale);
  if (quotedAt) return { text: quoted.trim(), at: quotedAt };
  const quotedTiming = around && repetitionOf(around.join(' '), now);
  if (quotedTiming) return { text: quoted.trim(), ...quotedTiming, isRepeated: true };
  const unread = { text: typed.trim().replace(LEAD, '') };
  if (repeats(typed)) return { ...(repeatingIn(typed, now, locale) ?? unread), isRepeated: true };

  for (const { time, ending, text } of divisions(typed)) {
    const at = momentOf(time, now, locale);
    // The end of "tomorrow to plan movie night" is no time by itself.
    if (!at || (ending && !momentOf(ending, now, locale))) continue;
    // Half of a time, as in "on the 5th at 3pm", would remind on the wrong day.
    return !delayOf(time) && hintsAtTime(text) ? unread : { text, at };
  }
  return unread;
}
