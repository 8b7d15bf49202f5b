/** Finds the lists, quotations, headings and blocks of code in a draft, as `crates/markup/src/tree.rs` does in a message. */

/** A quotation, or an item whose text is `width` columns further in. Its lines share this object. @typedef {{marker: string, width: number}} Container */
/**
 * @typedef {object} Line
 * @property {number} from
 * @property {number} start  Where the text begins, after the markers and the indentation.
 * @property {number} to
 * @property {Container[]} containers  The outermost comes first.
 * @property {'blank' | 'paragraph' | 'continuation' | 'heading' | 'rule' | 'fence' | 'fenced' | 'indented'} kind
 */

const QUOTE = /^ {0,3}(>) ?/;
const ITEM = /^ {0,3}([-*]|\d{1,9}[.)])(?: {1,4}(?=[^ ])| |$)/;
const FENCE = /^ {0,3}(`{3,})[^`]*$/;
const RULE = /^ {0,3}([-*_])(?: *\1){2,} *$/;
/** Deeper nesting is taken for text, which limits the work for each line. */
const MOST_CONTAINERS = 16;

/** @param {string} masked @returns {Line[]} */
export function linesOf(masked) {
  /** @type {Line[]} */
  const lines = [];
  let fence = '';
  for (const line of masked.split('\n')) {
    const previous = lines.at(-1);
    const open = previous?.containers ?? [];
    const isInParagraph = previous?.kind === 'paragraph' || previous?.kind === 'continuation';
    const [kept, inner] = keepContainers(expandTabs(line), open);
    const keepsAll = kept.length === open.length;
    if (!keepsAll) fence = '';
    const [opened, rest] = fence ? [[], inner] : openContainers(inner, MOST_CONTAINERS - kept.length, isInParagraph && keepsAll);
    let containers = [...kept, ...opened];
    let kind = kindOf(rest);
    if (fence) {
      const closes = kind === 'fence' && /^ *`+ *$/.test(rest) && rest.includes(fence);
      kind = closes ? 'fence' : 'fenced';
      if (closes || (fence === '```' && /^ *[^` ][^`]*``` *$/.test(rest))) fence = '';
    } else if (kind === 'fence') {
      fence = FENCE.exec(rest)?.[1] ?? '';
    } else if (isInParagraph && !opened.length && ['paragraph', 'indented'].includes(kind) && (keepsAll || /^[ \t>]/.test(line))) {
      kind = 'continuation';
      containers = open;
    }
    const from = previous ? previous.to + 1 : 0;
    lines.push({ from, start: from + startOf(line, rest), to: from + line.length, containers, kind });
  }
  return lines;
}

/** @param {string} line */
const expandTabs = (line) => line.split('\t').reduce((before, part) => before + ' '.repeat(4 - (before.length % 4)) + part);

/** Where the rest of a line begins in the original, which may have tabs. @param {string} line @param {string} rest */
function startOf(line, rest) {
  let start = line.length;
  for (let left = rest.replaceAll(' ', '').length; left > 0; start--) {
    if (!' \t'.includes(line[start - 1])) left--;
  }
  return start;
}

/** @param {string} rest @param {Container[]} open @returns {[Container[], string]} those that a line stays in, and its rest */
function keepContainers(rest, open) {
  const kept = [];
  for (const container of open) {
    const isQuote = container.marker === '>';
    const width = isQuote ? QUOTE.exec(rest)?.[0].length : container.width;
    if (!width || (!isQuote && /[^ ]/.test(rest.slice(0, width)))) break;
    kept.push(container);
    rest = rest.slice(width);
  }
  return [kept, rest];
}

/** @param {string} rest @param {number} most @param {boolean} isInParagraph @returns {[Container[], string]} those that a line begins, and its rest */
function openContainers(rest, most, isInParagraph) {
  const opened = [];
  while (opened.length < most && !RULE.test(rest)) {
    const [found, marker = ''] = QUOTE.exec(rest) ?? ITEM.exec(rest) ?? [];
    // A number other than 1 does not interrupt a paragraph.
    if (!found || (isInParagraph && !opened.length && !/^(\D|1\D)$/.test(marker))) break;
    opened.push({ marker, width: found.length });
    rest = rest.slice(found.length);
  }
  return [opened, rest];
}

/** @param {string} rest @returns {Line['kind']} */
function kindOf(rest) {
  if (/^ *$/.test(rest)) return 'blank';
  if (rest.startsWith('    ')) return 'indented';
  if (FENCE.test(rest)) return 'fence';
  if (RULE.test(rest)) return 'rule';
  return /^ *#{1,6}( |$)/.test(rest) ? 'heading' : 'paragraph';
}
