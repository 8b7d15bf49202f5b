/** Cuts a draft into the lines and pieces that its field draws. */
import { flawOf, tidy } from '../outgoing.js';
import { spansOf } from './spans.js';

/** @typedef {import('./spans.js').Span['kind']} Kind */
/** @typedef {{text: string, kinds: Kind[]}} Piece */
/** @typedef {Piece & {pieces: Piece[]}} StyledLine */

/** @type {Kind[]} */
const OF_LINES = ['quote', 'block', 'item'];
/** @type {Kind[]} */
const OF_PIECES = ['strong', 'emphasis', 'strike', 'code', 'link', 'mention', 'heading', 'mark'];
const KINDS = [...OF_LINES, ...OF_PIECES];
/** More lines would delay each key. */
const MOST_LINES = 500;

/** @param {Kind} kind */
const bitOf = (kind) => 1 << KINDS.indexOf(kind);

/**
 * Returns no lines for a text that has no formatting or too many lines, or that cannot be sent as it is.
 * @param {string} typed @param {import('./spans.js').Names} [names] @returns {StyledLine[]}
 */
export function styledLines(typed, names) {
  if (flawOf(typed) || typed.split('\n').length > MOST_LINES) return [];
  const sent = tidy(typed);
  const offset = typed.indexOf(sent);
  // The marker of an item that is still empty is drawn as if its text had begun.
  const ending = /(?:^|\n)[ >]*(?:[-*]|\d+[.)]) $/.test(typed) ? ' x' : '';
  const spans = spansOf(sent + ending, names).filter(({ kind }) => KINDS.includes(kind));
  if (!spans.length) return [];
  const bits = new Uint16Array(typed.length + 1);
  for (const { kind, from, to } of spans) {
    const bit = bitOf(kind);
    const end = OF_LINES.includes(kind) ? to + 1 : to;
    for (let at = from; at < end; at++) bits[offset + at] |= bit;
  }
  const kindsAt = (/** @type {number} */ at, /** @type {Kind[]} */ kinds) => kinds.filter((kind) => bits[at] & bitOf(kind));
  return [...typed.matchAll(/(?<=^|\n)[^\n]*/g)].map(({ 0: text, index }) => {
    /** @type {Piece[]} */
    const pieces = [];
    for (let at = index; at < index + text.length; at++) {
      if (at === index || bits[at] !== bits[at - 1]) pieces.push({ text: '', kinds: kindsAt(at, OF_PIECES) });
      pieces[pieces.length - 1].text += typed[at];
    }
    return { text, kinds: kindsAt(index + text.trimEnd().length, OF_LINES), pieces };
  });
}
