/** Puts the problems and the figures of the cluster into words. */
import { h } from '../../dom.js';
import { t } from '../../settings.js';
import { timeFormat } from '../../time.js';

const texts = t.health;
const TIME = timeFormat({ timeStyle: 'medium' });
const DAY_AND_TIME = timeFormat({ dateStyle: 'medium', timeStyle: 'short' });
/** Units of time with their milliseconds, the largest first. @type {[string, number][]} */
const UNITS = [['d', 86_400_000], ['h', 3_600_000], ['min', 60_000], ['s', 1000]];

/** Commands in it are between backticks. @param {import('../../logic/health.js').Problem} problem @returns {string} */
export function problemSentence(problem) {
  const isAboutPlace = problem.kind === 'archive';
  /** @type {Record<string, (facts: object) => string>} */
  const sentences = isAboutPlace ? texts.flaws : { ...texts.problems, ...texts.notes };
  const name = (isAboutPlace && problem.flaw) || problem.kind;
  // A later release may know more problems than this page.
  if (!Object.hasOwn(sentences, name)) return problem.text || texts.unknownProblem(name);
  const { entries = [] } = problem;
  return sentences[name]({
    servidor: problem.servidor ?? '',
    other: problem.other ?? '',
    place: problem.place ?? '',
    reason: (problem.reason ?? '').replace(/\.$/, ''),
    silence: durationText(problem.silent_ms ?? 0),
    behind: durationText(problem.behind_ms ?? 0),
    gateway: problem.gateway ?? '',
    count: problem.count ?? 0,
    files: (problem.files ?? []).join(', '),
    indices: `${entries.join(', ')}${entries.length < (problem.count ?? 0) ? ', …' : ''}`,
    occasions: problem.occasions ?? 0,
    ahead: durationText(problem.ahead_ms ?? 0),
    step: durationText(problem.step_ms ?? 0),
    until: problem.until ? DAY_AND_TIME.format(new Date(problem.until)) : '',
  });
}

/** Shows what is between backticks as code. @param {string} sentence @returns {(string | HTMLElement)[]} */
export const withCommands = (sentence) => sentence.split('`').map((part, position) => (position % 2 ? h('code', null, part) : part));

/** In its largest unit. @param {number} milliseconds @returns {string} */
export function durationText(milliseconds) {
  const [unit, length] = UNITS.find(([, one]) => milliseconds >= one) ?? UNITS[UNITS.length - 1];
  return `${Math.floor(milliseconds / length)}\u00a0${unit}`;
}

/** With its day, unless that is today. @param {string | number} moment @returns {string} */
export function secondText(moment) {
  const time = new Date(moment);
  if (Number.isNaN(time.getTime())) return '–';
  return (time.toDateString() === new Date().toDateString() ? TIME : DAY_AND_TIME).format(time);
}

/** A correction of a clock, which is usually far below a second. @param {number} nanoseconds @returns {string} */
export function offsetText(nanoseconds) {
  const milliseconds = Math.abs(nanoseconds) / 1e6;
  if (milliseconds >= 10_000) return durationText(milliseconds);
  if (milliseconds < 1) return `${Math.round(milliseconds * 1000)}\u00a0µs`;
  return `${milliseconds.toLocaleString(t.locale, { maximumFractionDigits: milliseconds < 10 ? 1 : 0 })}\u00a0ms`;
}

/** A correction that is rounded to zero has no sign. @param {number} nanoseconds @returns {string} */
export function signedOffsetText(nanoseconds) {
  const text = offsetText(nanoseconds);
  if (text === offsetText(0)) return text;
  return `${nanoseconds < 0 ? '−' : '+'}${text}`;
}
