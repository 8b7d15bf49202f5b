/** Hides the characters that mean something in CommonMark but not in a chat, as `crates/markup/src/mask.rs` does. */
import { WORD_LETTER } from '../mentions.js';
import { addressesIn, destinationsIn } from './links.js';

/** Punctuation that means nothing in Markdown. */
const INERT = ',';
const BEFORE_OPENING = '([{"\'*_~';
const AFTER_CLOSING = '.,;:!?)]}"\'*_~-';
const IN_WORD = new RegExp(`[!-~]|${WORD_LETTER}`, 'u');
/** Lines that only look like a list or a heading: a date, a crontab, a banner, a lone number and a drawing. */
const LOOKALIKE = /^(?:0\d|\* \*[ /]|#.* #+$|\d+[.)]$|[-=*_# \t]+$)/;

/** @param {string | undefined} character @param {string} marks */
const isEdge = (character, marks) => !character || marks.includes(character) || !IN_WORD.test(character);

/** @param {string} text @returns {string} a text of the same length */
export function mask(text) {
  const units = text.split('');
  const destinations = destinationsIn(text);
  for (const { from, to } of [...addressesIn(text), ...destinations]) units.fill('x', from, to);
  for (const at of lookalikesIn(text)) units[at] = INERT;
  let strikeEnd = -1;
  return units.join('').replace(/>(?=\S)|(?<=\])\(|\*+|_+|~+/g, (run, at) => {
    if (run === '(') return destinations.some(({ from }) => from === at + 1) ? run : INERT;
    if (run !== '~') return isDelimiter(text, run, at) ? run : INERT.repeat(run.length);
    if (at !== strikeEnd) strikeEnd = endOfStrike(text, at);
    return strikeEnd < 0 ? INERT : run;
  });
}

/** @param {string} text @returns {number[]} the places of their first characters */
function lookalikesIn(text) {
  const places = [];
  let at = 0;
  let isAfterBlank = true;
  for (const paragraph of text.split(/\n(?=\n|```)/)) {
    const isDiff = /^\+[^\d\n]/m.test(paragraph);
    for (const line of paragraph.split('\n')) {
      const start = line.search(/[^ \t>]|$/);
      const content = line.slice(start).trimEnd();
      const isRule = isAfterBlank && /^-{3,}$/.test(content);
      const isPasted = (isDiff && content[0] === '-') || (content[0] === '#' && /^[ \t]/.test(line));
      if (isPasted || (LOOKALIKE.test(content) && !isRule)) places.push(at + start);
      isAfterBlank = !content;
      at += line.length + 1;
    }
  }
  return places;
}

/** Finds the partner of a single tilde. @param {string} text @param {number} start @returns {number} -1 if it has none */
function endOfStrike(text, start) {
  const end = text.indexOf('~', start + 1);
  if (end < 0) return -1;
  const inner = text.slice(start + 1, end);
  const opens = /[\s(*_"“]/.test(text[start - 1] ?? ' ') && /^(?:[\p{Alphabetic}*_@][^ /]*(?: |$)|[\d$€£][^ ]*$)/u.test(inner);
  const closes = !/\n|[ \t/=(]$/.test(inner) && isEdge(text[end + 1], '.,;:!?)*_"');
  return opens && closes ? end : -1;
}

/** @param {string} text @param {string} run @param {number} at */
function isDelimiter(text, run, at) {
  const before = text[at - 1] ?? ' ';
  const after = text[at + run.length] ?? ' ';
  if (!['*', '**', '***', '_', '~~'].includes(run) || ['()', '[]', '""', "''"].includes(before + after)) return false;
  if (run.length === 1 && before === "'" && ' =('.includes(text[at - 2])) return false;
  return (isEdge(before, BEFORE_OPENING) && !'/.'.includes(after)) || (isEdge(after, AFTER_CLOSING) && before + after !== '/.');
}

/**
 * Whether an emphasis is a pattern or a face, whose marks stay text.
 * @param {string} text @param {number} from @param {number} to @param {number} length of its marks @returns {boolean}
 */
export function isPattern(text, from, to, length) {
  if (length === 1 && !isEdge(text[from - 1], BEFORE_OPENING)) return true;
  return to - from <= 256 && /^[\s\p{P}$+<=>^|~]*$/u.test(text.slice(from, to));
}
