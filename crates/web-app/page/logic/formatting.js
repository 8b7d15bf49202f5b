/** Adds and removes the marks of Markdown around a selection. */

/** A text with its selection. @typedef {{text: string, start: number, end: number}} Draft */
/** Puts `text` in place of `length` characters. A cursor at that place ends up after it, unless it `closes`. @typedef {{at: number, length?: number, text?: string, closes?: boolean}} Splice */
/** @typedef {keyof typeof FORMATS} Format */

const LETTER = String.raw`(?![\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}])[\p{L}\p{M}\p{N}]`;
/** Emphasis neither begins nor ends inside a word, a path, an address or code. */
const WORD = new RegExp(String.raw`\x60[^\x60]+\x60|:[\w+-]{1,64}:|(?:${LETTER}|[@#$%&+=/\\<>^])(?:[-.,:;?!'’_~]{0,3}(?:${LETTER}|[@#$%&+=/\\<>^]))*`, 'gu');
/** What makes a line a quote, an item or a heading, and must stay before the marks. */
const LEAD = /^\s*(?:> )*(?:[-*+] (?:\[[ xX]\] )?|\d+[.)] |#{1,6} )?/;
/** A formatted part of a line. The first group is its opening mark. */
const SPANS = {
  '**': /(\*\*)(?=\S).+?\*\*(?!\*)/g,
  _: /(?<![\p{L}\p{N}])(_|(?<!\*)\*(?!\*))(?=\S).+?\1(?![\p{L}\p{N}])/gu,
  '~~': /(~~)(?=\S).+?~~/g,
  '`': /(?<!`)(`+(?!`)(?:(?<=``) )?)(?:(?<=(`+) ).+? \2|(?<=`).+?\1)/g,
};
const LINK = /\[([^[\]\n]*)\]\((\S*)\)/g;

/** More backticks than any run in a text has. @param {string} text @param {number} least @returns {string} */
export const fenceFor = (text, least) => '`'.repeat([...text.matchAll(/`+/g)].reduce((most, [run]) => Math.max(most, run.length + 1), least));

/** @param {Draft} draft @param {Splice[]} splices in the order of the text @returns {Draft} */
function apply(draft, splices) {
  return splices.reduceRight((/** @type {Draft} */ { text: old, start, end }, { at, length = 0, text = '', closes }) => {
    const move = (/** @type {number} */ place) => (place < at || (place === at && closes) ? place : Math.max(at, place - length) + text.length);
    return { text: old.slice(0, at) + text + old.slice(at + length), start: move(start), end: move(end) };
  }, draft);
}

/** The lines that the selection touches. @param {Draft} draft @returns {{line: string, at: number}[]} */
const linesOf = ({ text, start, end }) => [...text.matchAll(/^.*$/gm)].map(({ 0: line, index: at }) => ({ line, at }))
  .filter(({ line, at }) => at + line.length >= start && (at < end || at <= start));

/** @param {Draft} draft @param {keyof typeof SPANS} mark @returns {Draft} */
function inline(draft, mark) {
  const { text, start, end } = draft;
  const isAtMark = start === end && text.startsWith(mark, end);
  if (isAtMark && text.endsWith(mark, start)) return apply(draft, [{ at: start - mark.length, length: 2 * mark.length }]);
  const parts = linesOf(draft).flatMap(({ line, at }) => partOf(line, at, draft, mark) ?? []);
  if (isAtMark && parts[0]?.around?.to === end + mark.length) {
    // The key was pressed before and after typing. A space before the closing mark would disable it.
    const at = text.slice(0, end).trimEnd().length;
    return apply(draft, [{ at, length: end - at + mark.length, text: mark + text.slice(at, end) }]);
  }
  const unmark = (/** @type {Span} */ { from, to, length }) => [{ at: from, length }, { at: to - length, length }];
  if (parts.every(({ around }) => around)) return apply(draft, parts.flatMap(({ around }) => (around ? unmark(around) : [])));
  return apply(draft, parts.filter(({ around }) => !around).flatMap(({ from, to, spans }) => {
    const fence = mark === '`' && !spans.length ? fenceFor(text.slice(from, to), 1) : mark;
    const space = fence === mark ? '' : ' ';
    return [{ at: from, text: fence + space }, ...spans.flatMap(unmark), { at: to, text: space + fence, closes: start < end || from === to }];
  }));
}

/** A formatted part of the text, and the length of its marks. @typedef {{from: number, to: number, length: number}} Span */

/**
 * What a selection means in one line: whole words without the space around them, and the `spans` among them that have the mark already.
 * @param {string} line @param {number} at @param {Draft} draft @param {keyof typeof SPANS} mark
 * @returns {{from: number, to: number, spans: Span[], around?: Span} | undefined}
 */
function partOf(line, at, { text, start, end }, mark) {
  const isCursor = start === end;
  let from = Math.max(start, at + (LEAD.exec(line)?.[0].length ?? 0));
  const selected = text.slice(from, Math.min(end, at + line.length));
  if (!isCursor && !selected.trim()) return undefined;
  from += selected.length - selected.trimStart().length;
  let to = from + selected.trim().length;
  const touched = (/** @type {RegExp} */ pattern) => [...line.matchAll(pattern)]
    .map(({ 0: all, 1: opening = '', index }) => ({ from: at + index, to: at + index + all.length, length: opening.length }))
    .filter((one) => (isCursor ? one.from <= to && one.to >= from : one.from < to && one.to > from));
  const spans = touched(SPANS[mark]);
  const around = spans.find((one) => /^[*_~]*$/.test(text.slice(from, one.from) + text.slice(one.to, to)));
  for (const one of [...spans, ...(mark !== '`' || isCursor ? touched(WORD) : [])]) [from, to] = [Math.min(from, one.from), Math.max(to, one.to)];
  return { from, to, spans, around };
}

/** @param {Draft} draft @param {RegExp} own finds what stays before the marker, and the marker @param {(n: number) => string} marker @param {RegExp} [replaced] @returns {Draft} */
function prefix(draft, own, marker, replaced = /^(\s*(?:> )*)([-*+] |\d+[.)] |)/) {
  const lines = linesOf(draft).filter(({ line }, _, all) => line.trim() || all.length === 1 || marker(0) === '> ');
  const isOn = lines.every(({ line }) => own.test(line));
  return apply(draft, lines.map(({ line, at }, n) => {
    const [, before, old] = (isOn ? own : replaced).exec(line) ?? [];
    return { at: at + before.length, length: old.length, text: isOn ? '' : marker(n + 1) };
  }));
}

/** @param {Draft} draft @returns {Draft} */
function block(draft) {
  const { text, start, end } = draft;
  for (const { 0: all, 1: opening, 2: fence, index } of text.matchAll(/^((`{3,})[^`\n]*\n)[^]*?\n\2$/gm)) {
    const length = fence.length + 1;
    // What follows the opening fence stays, since it may be more than a language.
    const opened = opening.length > length ? fence.length : length;
    if (index <= start && end <= index + all.length) return apply(draft, [{ at: index, length: opened }, { at: index + all.length - length, length }]);
  }
  const lines = linesOf(draft);
  const [first, last] = [lines[0], lines[lines.length - 1]];
  const from = start < end && text.slice(first.at, start).trim() ? start : first.at;
  const to = Math.min(start < end ? end : Infinity, last.at + last.line.length);
  const fence = fenceFor(text.slice(from, to), 3);
  return apply({ text, start, end: Math.min(end, to) }, [
    { at: from, text: `${from > first.at ? '\n' : ''}${fence}\n` },
    { at: to, text: `\n${fence}${to < last.at + last.line.length ? '\n' : ''}`, closes: true },
  ]);
}

/** Leaves the cursor where the address, or the label, is still missing. An existing link becomes its label and its address. @param {Draft} draft @returns {Draft} */
function link(draft) {
  const { text, start, end } = draft;
  for (const { 0: all, 1: label, 2: address, index } of text.matchAll(LINK)) {
    if (index <= start && end <= index + all.length) return apply(draft, [{ at: index, length: all.length, text: [label, address].filter(Boolean).join(' ') }]);
  }
  const [{ line, at }] = linesOf(draft);
  const { from, to } = partOf(line, at, draft, '`') ?? { from: end, to: end };
  const words = text.slice(from, to);
  const lacksLabel = /^(https?:\/\/\S+)?$/.test(words);
  const cursor = lacksLabel ? from + 1 : to + 3;
  return { text: text.slice(0, from) + (lacksLabel ? `[](${words})` : `[${words}]()`) + text.slice(to), start: cursor, end: cursor };
}

/** Each format with Slack's keys for it, besides Ctrl or Cmd. @satisfies {Record<string, {keys: string, toggle: (draft: Draft) => Draft}>} */
export const FORMATS = {
  bold: { keys: 'B', toggle: (draft) => inline(draft, '**') },
  italic: { keys: 'I', toggle: (draft) => inline(draft, '_') },
  strike: { keys: 'Shift X', toggle: (draft) => inline(draft, '~~') },
  link: { keys: 'Shift U', toggle: link },
  list: { keys: 'Shift 8', toggle: (draft) => prefix(draft, /^(\s*(?:> )*)([-*+] )/, () => '- ') },
  numbers: { keys: 'Shift 7', toggle: (draft) => prefix(draft, /^(\s*(?:> )*)(\d+[.)] )/, (n) => `${n}. `) },
  quote: { keys: 'Shift 9', toggle: (draft) => prefix(draft, /^()(> |>$)/, () => '> ', /^()(> |)/) },
  code: { keys: 'Shift C', toggle: (draft) => (linesOf(draft).length > 1 ? block(draft) : inline(draft, '`')) },
  block: { keys: 'Alt Shift C', toggle: block },
};
export const FORMAT_NAMES = /** @type {Format[]} */ (Object.keys(FORMATS));

/** The keys that are pressed with Ctrl or Cmd, if any. On a Mac, Ctrl B moves the cursor. @param {KeyboardEvent} event @param {boolean} isMac @returns {string | undefined} */
export function chordOf({ key, code, ctrlKey, metaKey, altKey, shiftKey }, isMac) {
  if (isMac ? !metaKey || ctrlKey : !ctrlKey || metaKey) return undefined;
  // Shift and other alphabets change the character, so the key's place counts. But Ctrl Alt is AltGr on Windows, and Ctrl / is the help.
  const name = /^[a-z/]$/i.test(key) || (altKey && !isMac) ? key.toUpperCase() : code.replace(/^(Key|Digit)/, '');
  return `${altKey ? 'Alt ' : ''}${shiftKey ? 'Shift ' : ''}${name}`;
}

/** The format that a key stands for, if any. @param {KeyboardEvent} event @param {boolean} isMac @returns {Format | undefined} */
export const formatOf = (event, isMac) => FORMAT_NAMES.find((format) => FORMATS[format].keys === chordOf(event, isMac));
