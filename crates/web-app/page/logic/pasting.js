/** What a paste becomes. The clipboard's plain text is the base, so code is never harmed; its HTML only adds what the plain text lacks. */
import { endsInCode } from './outgoing.js';

/** A link or a list item in the HTML. `at` is its place in the HTML's text. @typedef {{at: number, label: string, href?: string, marker?: string}} Mark */
/** What the HTML says. All texts are without whitespace. @typedef {{text: string, marks: Mark[], cells: string[]}} Outline */

const ADDRESS = /^(?:https?:\/\/|mailto:)\S+$/i;
/** Spreadsheets put quotes around a cell with a line break. */
const QUOTED = /(?<=^|\t)"((?:[^"]|"")*)"(?=\t|$)/gm;

/** HTML and plain text differ in their whitespace. @param {string} text @returns {string} */
export const squeeze = (text) => text.replace(/\s+/g, '');

/** @param {string} label @param {string} address @param {string} before the text before the link @returns {string} */
function linked(label, address, before) {
  const href = address.replace(/[()`<>|]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`);
  const fits = !/[\n\t[\]]/.test(label.replace(/\[[^[\]\n\t]*\](?!\()/g, '')) && !before.endsWith('!');
  return fits ? `[${label}](${href})` : `${label} (${href})`;
}

/** @param {string} plain @param {Outline} outline @returns {string} */
function withMarks(plain, { text, marks }) {
  const [squeezed, places] = [squeeze(plain), [...plain.matchAll(/\S/g)].map(({ index }) => index)];
  const written = new Set(plain.split(/[\s<>()]+/).map((word) => word.replace(/\/$/, '')));
  let [result, done, unplaced] = ['', 0, ''];
  for (const { at, label, href = '', marker } of marks) {
    if (!label || (!marker && (!ADDRESS.test(href) || [label, `${label}/`, `mailto:${label}`].includes(href) || written.has(href.replace(/\/$/, ''))))) continue;
    // The same words may come earlier without a link.
    let found = squeezed.indexOf(label);
    for (let n = text.indexOf(label); n >= 0 && n < at && found >= 0; n = text.indexOf(label, n + 1)) found = squeezed.indexOf(label, found + 1);
    if (found < 0 || places[found] < done) {
      if (!marker) unplaced += `\n${href}`;
      continue;
    }
    const [from, to] = [places[found], marker ? places[found] : places[found + label.length - 1] + 1];
    result += plain.slice(done, from);
    if (!marker) result += linked(plain.slice(from, to), href, result);
    else if (!result || result.endsWith('\n')) result += marker;
    done = to;
  }
  return result + plain.slice(done) + unplaced;
}

/** Returns what takes the place of the selection. @param {import('./formatting.js').Draft} draft @param {string} plain @param {Outline} [outline] @returns {string} */
export function pasted({ text, start, end }, plain, outline) {
  const [before, selected, after] = [text.slice(0, start), text.slice(start, end), text.slice(end)];
  if (endsInCode(before) || /\]\([^\s)]*$/.test(before)) return plain;
  if (ADDRESS.test(plain.trim())) {
    const label = selected.trim();
    // An address that is pasted over another one, or over a part of it, replaces that.
    const replaces = !label || /\n|:\/\/|www\.|mailto:/.test(before.split(/\s/).at(-1) + label);
    return replaces ? plain : selected.replace(label, () => linked(label, plain.trim(), before));
  }
  if (!outline) return plain;
  const cells = new Set(outline.cells);
  const rich = withMarks(plain.replace(QUOTED, (quoted, inner) => {
    const cell = inner.replaceAll('""', '"');
    return cell && cells.has(squeeze(cell)) && !cells.has(squeeze(quoted)) ? cell.replace(/[\n\t]+/g, ' ') : quoted;
  }), outline);
  if (!cells.size || !rich.includes('\t') || !rich.trim().includes('\n')) return rich;
  // Words in the same line would become part of a cell.
  return `${/[^\n]$/.test(before) ? '\n' : ''}${rich}${/^[^\n]/.test(after) && !rich.endsWith('\n') ? '\n' : ''}`;
}

/**
 * The part of a text that is too long which becomes a file: the longest paste in it, or else all of it. `start` and `end` include the
 * fences around a paste, which would stay empty.
 * @param {string} text @param {string[]} pastes @returns {{content: string, start: number, end: number}}
 */
export function partToAttach(text, pastes) {
  for (const paste of [...pastes].sort((a, b) => b.length - a.length)) {
    // It may have been changed in the middle.
    const [head, tail] = text.includes(paste) ? [paste, paste] : [paste.slice(0, 80), paste.slice(-80)];
    const [start, last] = [text.indexOf(head), text.includes(paste) ? text.indexOf(tail) : text.lastIndexOf(tail)];
    if (start < 0 || last < start) continue;
    const end = last + tail.length;
    const opening = endsInCode(text.slice(0, start)) && /`{3,}[\w+#-]*\n?$/.exec(text.slice(0, start));
    const closing = opening && /^\s*(?:`{3,}|$)/.exec(text.slice(end));
    return { content: text.slice(start, end), start: opening && closing ? opening.index : start, end: end + (closing ? closing[0].length : 0) };
  }
  return { content: text, start: 0, end: text.length };
}
