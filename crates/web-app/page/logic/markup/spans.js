/**
 * Foresees how `crates/markup` will format a draft. The gateway is not asked, since a draft stays on its device and may be written offline.
 * The story `typing` compares the two on random texts.
 */
import { AT_SIGN, CROWDS, WORD_LETTER } from '../mentions.js';
import { linesOf } from './blocks.js';
import { inlineSpans } from './inline.js';
import { CELL, regionsOf } from './layout.js';
import { addressesIn } from './links.js';
import { mask } from './mask.js';
import { isItem } from './line-marks.js';

/**
 * A part of a draft. The kinds are those of a message's tree. Besides, a `mark` is Markdown's own sign, and a `label` is one that is no link.
 * @typedef {object} Span
 * @property {'strong' | 'emphasis' | 'strike' | 'code' | 'link' | 'mention' | 'block' | 'quote' | 'item' | 'heading' | 'mark' | 'label'} kind
 * @property {number} from
 * @property {number} to
 */
/** What may follow an at sign, in lower case. @typedef {Set<string>} Names */

/** An at sign, and as much after it as the longest name needs. */
const MENTION = new RegExp(`${AT_SIGN}(?=(.{1,66}))`, 'gu');
const NAME_END = new RegExp(String.raw`(?=['’]s\b)|(?![-@/.'’]?${WORD_LETTER}|[_\p{M}])`, 'gu');

/** @param {Span[]} spans @param {number} by @returns {Span[]} */
const shift = (spans, by) => spans.map(({ kind, from, to }) => ({ kind, from: from + by, to: to + by }));

/** @param {string} text @param {Names} [names] @returns {Span[]} */
export function spansOf(text, names = new Set()) {
  const lines = linesOf(mask(text));
  const typed = text.split('\n');
  const isFenced = lines.map(({ kind }, at) => kind === 'fence' || kind === 'fenced' || /```.+```/.test(typed[at]));
  const regions = regionsOf(typed, isFenced);
  const between = (/** @type {number} */ from, /** @type {number} */ to) => {
    const part = text.slice(from, to);
    // A region may have cut a nested list, whose next item would then be indented like code.
    const rest = regions.length && isItem(part.trimStart()) ? part.trimStart() : part;
    return shift(markdown(rest, names), to - rest.length);
  };
  const parts = [];
  let done = 0;
  for (const { kind, first, end } of regions) {
    const { from } = lines[first];
    parts.push(between(done, from));
    done = lines[end - 1].to;
    parts.push(shift(region(text.slice(from, done), kind, names), from));
  }
  return [...parts, between(done, text.length)].flat();
}

/** @param {string} text @param {import('./layout.js').Region['kind']} kind @param {Names} names @returns {Span[]} */
function region(text, kind, names) {
  const parts = text.matchAll({ pipes: CELL, tabs: /[^\t\n]+/g, verbatim: /.+/g }[kind]);
  const spans = [...parts].flatMap(({ 0: part, index }) => {
    const isMarkdown = kind === 'pipes' || (kind === 'tabs' && part.includes(']('));
    if (isMarkdown) return shift(paragraph(part, mask(part), names, false), index);
    const outsideCode = part.replace(/`[^`]*`/g, ({ length }) => '\n'.repeat(length));
    return shift(words(outsideCode, names, /^[ \t]/.test(part)), index);
  });
  return kind === 'verbatim' ? [{ kind: 'block', from: 0, to: text.length }, ...spans] : spans;
}

/** @param {string} text @param {Names} names @returns {Span[]} */
function markdown(text, names) {
  const masked = mask(text);
  const lines = linesOf(masked);
  return lines.flatMap(({ from, start, to, containers, kind }, at) => {
    /** @type {Span[]} */
    const spans = [];
    const isQuoted = containers.some(({ marker }) => marker === '>');
    if (isQuoted) spans.push({ kind: 'quote', from, to });
    if (containers.some(({ marker }) => marker !== '>')) spans.push({ kind: 'item', from, to });
    if (containers.length) spans.push({ kind: 'mark', from, to: start });
    if (kind === 'fence' || kind === 'rule') spans.push({ kind: 'mark', from: start, to });
    if (kind === 'fence' || kind === 'fenced' || kind === 'indented') spans.push({ kind: 'block', from, to });
    if (kind === 'heading') spans.push({ kind, from: start, to });
    if (kind !== 'paragraph' && kind !== 'heading') return spans;
    let content = masked.slice(start, to);
    for (let next = at + 1; lines[next]?.kind === 'continuation'; next++) {
      const line = lines[next];
      content += `\n${masked.slice(line.start, line.to).padStart(line.to - line.from)}`;
    }
    return spans.concat(shift(paragraph(text.slice(start, start + content.length), content, names, isQuoted), start));
  });
}

/** @param {string} text @param {string} masked @param {Names} names @param {boolean} isQuoted @returns {Span[]} */
function paragraph(text, masked, names, isQuoted) {
  const spans = inlineSpans(text, masked);
  const rest = text.split('');
  for (const { kind, from, to } of spans) {
    if (['mark', 'code', 'link', 'label'].includes(kind)) rest.fill('\n', from, to);
  }
  return spans.concat(words(rest.join(''), names, isQuoted));
}

/** The addresses and mentions in a text without Markdown. @param {string} text @param {Names} names @param {boolean} isQuoted @returns {Span[]} */
function words(text, names, isQuoted) {
  /** @type {Span[]} */
  const spans = [];
  const rest = text.split('');
  for (const { from, to, isLink } of addressesIn(text)) {
    if (isLink) spans.push({ kind: 'link', from, to });
    rest.fill('\n', from, to);
  }
  const isKnown = (/** @type {string} */ name) => (CROWDS.includes(name) ? !isQuoted : names.has(name));
  for (const { 1: after, index: from } of rest.join('').matchAll(MENTION)) {
    const end = [...after.split(' @')[0].matchAll(NAME_END)].findLast(({ index }) => isKnown(after.slice(0, index).toLowerCase()));
    const isJoined = rest[from - 1] === '_' || (rest[from - 1] === '/' && spans.at(-1)?.to !== from - 1);
    if (end && !isJoined) spans.push({ kind: 'mention', from, to: from + 1 + end.index });
  }
  return spans;
}
