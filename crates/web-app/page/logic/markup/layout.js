/** Finds the tables and the verbatim lines in a draft, as `layout.rs` and `table.rs` in `crates/markup/src` do in a message. */
import { indentation, isFormatted } from './line-marks.js';
import { beginsLog } from './log-lines.js';
import { continues, isEvident, isProse } from './verbatim.js';

/** The lines from `first` to before `end`. @typedef {{kind: 'verbatim' | 'pipes' | 'tabs', first: number, end: number}} Region */

/** A cell between pipes. */
export const CELL = /(?:(?<!`)(`+)(?!`).*?\1|\\\||[^|\n])+/g;
const RULE = /^(?=.*\|)\|?(?:\s*:?-+:?\s*(?:\||$))+$/;
/** Diffs, and lists from a word processor, also have a tab after their first mark. */
const NO_CELL = /^(?:[-+*•·]?$|(?:.|\d+)[.)]$|- |--- |\+\+\+ )/;

/** @param {string[]} typed the lines @param {boolean[]} isFenced for each of them @returns {Region[]} */
export function regionsOf(typed, isFenced) {
  const lines = typed.map((line, at) => (isFenced[at] || line.startsWith('> ') ? '' : line));
  /** @type {Region[]} */
  const regions = [];
  let done = 0;
  for (let at = 0; at < lines.length; at = Math.max(done, at + 1)) {
    if (!lines[at].trim()) continue;
    const last = regions.at(-1);
    const adjoins = (/** @type {number} */ line) => last?.kind === 'verbatim' && lastWritten(typed, line) < last.end;
    const isLog = beginsLog(lines.slice(at, at + 3));
    const table = !(isLog && lines[at].includes('\t')) && tableAt(lines, at);
    if (table) {
      regions.push(table);
      done = table.end;
    } else if (isLog || isEvident(lines[at], lines[at + 1] ?? '') || (adjoins(at) && continues(paragraphAt(lines, at)))) {
      let first = at;
      while (first > done && lines[first - 1] && !isProse(lines[first - 1])) first--;
      done = at + 1 + Math.max(0, paragraphAt(lines, at).findLastIndex((line) => !isProse(line)));
      if (last && adjoins(first)) last.end = done;
      else if (lines.slice(first, done).some((line) => indentation(line) < 4)) regions.push({ kind: 'verbatim', first, end: done });
    }
  }
  return regions;
}

/** The last line before `at` that is not blank. @param {string[]} lines @param {number} at */
function lastWritten(lines, at) {
  while (at > 0 && !lines[at - 1].trim()) at--;
  return at - 1;
}

/** The first line from `at` on that does not belong. @param {string[]} lines @param {number} at @param {(line: string) => boolean} belongs */
function endOf(lines, at, belongs) {
  while (at < lines.length && belongs(lines[at])) at++;
  return at;
}

/** @param {string[]} lines @param {number} at */
function paragraphAt(lines, at) {
  const isDiff = /^(diff|---|@@) /.test(lines[at]);
  return lines.slice(at, endOf(lines, at, (line) => !!line && (isDiff || !isFormatted(line))));
}

/** @param {string[]} lines @param {number} first @returns {Region | undefined} */
function tableAt(lines, first) {
  const [head, second = ''] = lines.slice(first, first + 2);
  if (head.includes('|') && !head.startsWith('    ') && RULE.test(second.trim())) {
    const cells = (/** @type {string} */ line) => line.trim().match(CELL)?.length ?? 0;
    const least = Math.max(2, cells(second));
    return { kind: 'pipes', first, end: endOf(lines, first + 2, (line) => /^\s*\|/.test(line) || cells(line) >= least) };
  }
  const width = head.split('\t').length;
  const isRow = (/** @type {string} */ line) => (line.startsWith('\t') ? line.split('\t').length === width : line.includes('\t'));
  if (!head.trim().includes('\t') || !isRow(second) || [head, second].every((line) => NO_CELL.test(line.split('\t')[0].trim()))) return undefined;
  return { kind: 'tabs', first, end: endOf(lines, first, isRow) };
}
