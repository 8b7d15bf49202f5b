/** Finds the code, labelled links and emphasis in a paragraph, by the rules of CommonMark. */
import { isMisleading } from './links.js';
import { isPattern } from './mask.js';

/** @typedef {import('./spans.js').Span} Span */
/** A run of `length` marks, of which those between `from` and `to` are unused. @typedef {{sign: string, length: number, from: number, to: number, opens: boolean, closes: boolean}} Run */

const TOKEN = /(?<!`)(`+)(?!`)[^]*?(?<!`)\1(?!`)|\[|\](?:\(x+\))?|\*+|_+|~+/g;

/** @param {Span['kind']} kind @param {number} from @param {number} to @param {number} opening @param {number} [closing] @returns {Span[]} */
const between = (kind, from, to, opening, closing = opening) => [
  { kind: 'mark', from, to: from + opening },
  { kind, from: from + opening, to: to - closing },
  { kind: 'mark', from: to - closing, to },
];

/** @param {string} text @param {string} masked @returns {Span[]} */
export function inlineSpans(text, masked) {
  /** @type {Span[]} */
  const spans = [];
  /** @type {Run[]} */
  const runs = [];
  let brackets = [];
  for (const { 0: token, 1: ticks, index: from } of masked.matchAll(TOKEN)) {
    const to = from + token.length;
    if (ticks) {
      spans.push(...between('code', from, to, ticks.length));
    } else if (token === '[') {
      brackets.push({ from, runs: runs.length });
    } else if (token.startsWith(']')) {
      const bracket = brackets.pop();
      if (!bracket || token === ']') continue;
      const label = text.slice(bracket.from + 1, from);
      const showsAddress = !label.trim() || isMisleading(label, text.slice(from + 2, to - 1));
      spans.push(...between(showsAddress ? 'label' : 'link', bracket.from, to, 1, token.length), ...pair(text, runs.splice(bracket.runs)));
      if (showsAddress) spans.push({ kind: 'link', from: from + 2, to: to - 1 });
      // A link holds no other link.
      brackets = [];
    } else {
      runs.push(runAt(masked, from, to));
    }
  }
  return [...spans, ...pair(text, runs)];
}

/** 0 for a space, 1 for punctuation, 2 for a letter. @param {string} [character] */
function weightOf(character = ' ') {
  if (/\s/.test(character)) return 0;
  return /[\p{P}\p{S}]/u.test(character) ? 1 : 2;
}

/** @param {string} masked @param {number} from @param {number} to @returns {Run} */
function runAt(masked, from, to) {
  const sign = masked[from];
  const length = to - from;
  const before = weightOf([...masked.slice(Math.max(0, from - 2), from)].at(-1));
  const after = weightOf([...masked.slice(to, to + 2)][0]);
  const worksInWords = sign === '*' || length > 1;
  const flanks = (/** @type {number} */ inside, /** @type {number} */ outside) => inside > 0 && (outside < 2 || (inside === 2 && worksInWords));
  return { sign, length, from, to, opens: sign === '~' && length > 1 ? after > 0 : flanks(after, before), closes: flanks(before, after) };
}

/** @param {Run} opener @param {Run} closer */
function fits(opener, closer) {
  if (opener.sign !== closer.sign) return false;
  if (opener.sign === '~') return opener.length === closer.length;
  return !(opener.closes || closer.opens) || opener.length + closer.length !== 3;
}

/** @param {string} text @param {Run[]} runs @returns {Span[]} */
function pair(text, runs) {
  const spans = [];
  /** @type {Run[]} */
  const openers = [];
  for (const run of runs) {
    while (run.closes && run.from < run.to) {
      const at = openers.findLastIndex((opener) => fits(opener, run));
      if (at < 0) break;
      const [opener] = openers.splice(at);
      const length = Math.min(2, opener.to - opener.from, run.to - run.from);
      opener.to -= length;
      run.from += length;
      if (opener.from < opener.to) openers.push(opener);
      const emphasis = length === 2 ? 'strong' : 'emphasis';
      if (!isPattern(text, opener.to, run.from, length)) spans.push(...between(run.sign === '~' ? 'strike' : emphasis, opener.to, run.from, length));
    }
    if (run.opens && run.from < run.to) openers.push(run);
  }
  return spans;
}
