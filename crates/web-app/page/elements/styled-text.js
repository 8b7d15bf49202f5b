/**
 * Shows the formatting of a draft in a copy behind its text field, whose own letters are then transparent. The caret and the selection
 * remain those of the field, so no style may change the width of a letter.
 */
import { h } from '../dom.js';
import { styledLines } from '../logic/markup/styled-lines.js';
import { mentionableNames, seekMentioned } from '../logic/mentions.js';

/** @typedef {import('../logic/markup/styled-lines.js').StyledLine} StyledLine */
/** @typedef {import('../logic/markup/styled-lines.js').Piece} Piece */

/** A letter of a script whose lines may break between any two. */
const UNSPACED = String.raw`(?=\p{L})[\u0e00-\u0eff\u2e80-\ud7ff]\p{M}*`;
/** What is slanted as a whole. */
const WORD = new RegExp(String.raw`(${UNSPACED}|(?:(?!${UNSPACED})[\p{L}\p{N}][\p{M}\u200c\u200d]*)+)`, 'u');
/** A text with more parts is shown plain, because drawing them would delay each key. */
const MOST_PARTS = 1500;

export class StyledText {
  #copy = h('div', { class: 'styled-text', dir: 'auto', inert: true, 'aria-hidden': 'true' });
  /** The drawn lines, as JSON. @type {string[]} */
  #drawn = [];
  /** The width and the zoom at which the lines were drawn. */
  #size = '';
  #client;
  #textarea;

  /** @param {import('../logic/client.js').Client} client @param {HTMLTextAreaElement} textarea */
  constructor(client, textarea) {
    this.#client = client;
    this.#textarea = textarea;
    this.element = h('div', { class: 'typed' }, this.#copy, textarea);
    textarea.addEventListener('scroll', () => this.#scroll());
    new ResizeObserver(() => this.update()).observe(textarea);
  }

  update() {
    const { value, clientWidth, scrollHeight } = this.#textarea;
    this.#seek(value);
    const lines = styledLines(value, /[@＠]/.test(value) ? mentionableNames(this.#client) : undefined);
    const size = `${clientWidth} ${devicePixelRatio}`;
    if (size !== this.#size) this.#draw([]);
    this.#size = size;
    this.#draw(lines.flatMap(({ pieces }) => pieces.flatMap(partsOf)).length > MOST_PARTS ? [] : lines);
    // If a browser wraps the copy differently, plain text is better than a misplaced caret.
    const fits = this.#copy.clientWidth === clientWidth && Math.abs(this.#copy.scrollHeight - scrollHeight) < 4;
    this.element.classList.toggle('styled', fits && this.#drawn.length > 0);
    this.#scroll();
  }

  /** The people whom the text mentions may have yet to arrive. @param {string} text */
  async #seek(text) {
    const { people } = this.#client;
    const { version } = people;
    seekMentioned(people, text);
    await people.searched();
    if (people.version !== version && this.#textarea.value === text) this.update();
  }

  #scroll() {
    this.#copy.scrollTo(this.#textarea.scrollLeft, this.#textarea.scrollTop);
  }

  /** Replaces the lines from the first to the last that has changed. @param {StyledLine[]} lines */
  #draw(lines) {
    const old = this.#drawn;
    this.#drawn = lines.map((line) => JSON.stringify(line));
    const most = Math.min(old.length, lines.length);
    let head = 0;
    while (head < most && old[head] === this.#drawn[head]) head++;
    let tail = 0;
    while (head + tail < most && old.at(-1 - tail) === this.#drawn.at(-1 - tail)) tail++;
    for (const row of [...this.#copy.children].slice(head, old.length - tail)) row.remove();
    const changed = lines.slice(head, lines.length - tail);
    const rows = changed.map(({ text, kinds }) => h('div', { 'data-kinds': kinds.join(' ') }, text || h('br')));
    const next = this.#copy.children[head] ?? null;
    for (const row of rows) this.#copy.insertBefore(row, next);
    style(rows, changed);
  }
}

/** Gives plain rows their pieces. Each step is done for all rows, so that the page is laid out once for it. @param {HTMLElement[]} rows @param {StyledLine[]} lines */
function style(rows, lines) {
  const styled = rows.map((row, at) => ({ row, ...lines[at] })).filter(({ pieces }) => pieces.some(({ kinds }) => kinds.length));
  const plainEdges = styled.map(({ row }) => edgesOf(row));
  for (const { row, pieces } of styled) row.replaceChildren(...pieces.map(drawPiece));
  // Browsers round the width of each piece, which can move a word to the next line.
  const moved = styled.filter(({ row }, at) => !isClose(edgesOf(row), plainEdges[at]));
  const broken = rows.flatMap((row) => [...row.querySelectorAll('[data-word]')]).filter((word) => word.getClientRects().length > 1);
  for (const { row, text } of moved) row.replaceChildren(text);
  for (const word of broken) word.removeAttribute('data-word');
}

/** An italic font has other widths, so the style sheet draws each word again, slanted. @param {Piece} piece */
const partsOf = ({ text, kinds }) => (kinds.includes('emphasis') ? text.split(WORD) : [text]);

/** @param {Piece} piece */
function drawPiece(piece) {
  if (!piece.kinds.length) return piece.text;
  const parts = partsOf(piece).map((part, at) => (at % 2 ? h('span', { 'data-word': part }, part) : part));
  return h('span', { 'data-kinds': piece.kinds.join(' ') }, parts);
}

/** Where each line of a wrapped row begins and ends. @param {HTMLElement} row @returns {number[]} */
function edgesOf(row) {
  const range = new Range();
  range.selectNodeContents(row);
  const origin = row.getBoundingClientRect();
  const lineHeight = parseFloat(getComputedStyle(row).lineHeight);
  /** @type {number[][]} */
  const edges = [];
  for (const { left, right, top, width, height } of range.getClientRects()) {
    const line = Math.floor((top + height / 2 - origin.top) / lineHeight);
    const [least, most] = edges[line] ?? [Infinity, -Infinity];
    if (width) edges[line] = [Math.min(least, left - origin.left), Math.max(most, right - origin.left)];
  }
  return edges.flat();
}

/** @param {number[]} edges @param {number[]} others */
const isClose = (edges, others) => edges.length === others.length && edges.every((edge, at) => Math.abs(edge - others[at]) < 2);
