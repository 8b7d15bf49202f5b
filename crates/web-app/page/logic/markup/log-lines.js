/** Recognizes the lines of logs. `crates/markup/src/log_lines.rs` has the same rules under the same names, and explains them. */
import { indentation, isFormatted, isItem } from './line-marks.js';

const LEVELS = 'TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE|CRITICAL|INF|WRN|ERR';
const OPENINGS = ['[pod/', 'npm ERR! ', 'npm error ', 'panic: ', 'fatal error: ', 'stack backtrace:', 'note: run with `RUST_BACKTRACE',
  'During handling of the above exception', 'The above exception was the direct cause'];
const HEAD_WORDS = 7;
const PANIC = /^(?:thread '.* panicked at |goroutine .*\]:$)/;
const KERNELS = /^\[ *\d+\.\d{6}\]/;
const STARTS_WITH_LEVEL = new RegExp(String.raw`^[ []*(?:${LEVELS})[ \t:[\]]`);
const LEVEL = new RegExp(`(?<![A-Za-z])(?:${LEVELS})(?![A-Za-z])`);
const TIME = /\d:\d\d:\d\d(?:[.,](\d*))?/;
const SPEAKER = /^(?:<|\p{Uppercase}[^[]*:$)/u;
const PAIR = /^[\w.]+=/;

/** @param {string[]} lines the first three are enough @returns {boolean} */
export function beginsLog([first, second, third = '']) {
  if (second === undefined) return false;
  const hasDetails = !!second.trim() && (PANIC.test(first) || (indentation(second) > 0 && !isItem(second.trimStart())));
  return isLog(first) && (hasDetails || isLog(second) || isLog(third));
}

/** @param {string} line @returns {boolean} */
export function isLog(line) {
  const words = line.split(/[ \t]/).filter(Boolean).slice(0, HEAD_WORDS);
  if (!words.length || isFormatted(line) || isItem(line.trimStart())) return false;
  return OPENINGS.some((opening) => line.startsWith(opening))
    || PANIC.test(line)
    || (line.startsWith('{"') && line.trimEnd().endsWith('}'))
    || (line.includes('] "') && line.includes(' HTTP/'))
    || KERNELS.test(line)
    || STARTS_WITH_LEVEL.test(line)
    || hasKnownForm(words)
    || hasTimestamp(words, line.includes('\t'));
}

/** @param {string[]} words */
function hasKnownForm(words) {
  const [first, second = '', third = ''] = words;
  if (second === '|') return /[-_]\d+$/.test(first);
  if (/^(?:GET|HEAD|POST|PUT|PATCH|DELETE)$/.test(first)) return second.startsWith('/') && /^\d{3}$/.test(third);
  const least = /^(?:time|ts|level)=/.test(first) ? 2 : 3;
  return PAIR.test(first) && words.filter((word) => PAIR.test(word)).length >= least;
}

/** @param {string[]} words @param {boolean} hasTabs */
function hasTimestamp(words, hasTabs) {
  const at = words.findIndex((word) => TIME.test(word));
  if (at < 0) return false;
  const [before, after] = [words.slice(0, at), words.slice(at + 1)];
  if (before.some((word) => word.length !== 3 && /^[A-Za-z]+$/.test(word)) && !before.includes('|')) return false;
  if (after.some(isLevel)) return true;
  if (hasTabs || !after.length || after[0] === '-->') return false;
  const [, fraction = ''] = TIME.exec(words[at]) ?? [];
  const [, tag = ''] = after;
  const isSyslog = at === 2 && /^\d+$/.test(before[1]) && tag.endsWith(':') && !SPEAKER.test(tag);
  const isDated = at <= 1 && /^\[*\d{4}[-/]/.test(words[0]) && !after.slice(0, 2).some((word) => SPEAKER.test(word));
  return fraction.length >= 3 || isSyslog || isDated;
}

/** @param {string} word */
const isLevel = (word) => LEVEL.test(/^\[|:$/.test(word) ? word.toUpperCase() : word);
