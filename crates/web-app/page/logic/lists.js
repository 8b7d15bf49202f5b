/** Continues, nests and ends the lists and quotations of a draft. */
import { linesOf } from './markup/blocks.js';
import { mask } from './markup/mask.js';
import { spansOf } from './markup/spans.js';
import { flawOf } from './outgoing.js';

/** @typedef {import('./formatting.js').Draft} Draft */
/** @typedef {import('./markup/blocks.js').Container} Container */
/** @typedef {NonNullable<ReturnType<typeof placeOf>>} Place */

const TASK = /^\[[ xX]\] /;

/** What keeps a line inside containers. @param {Container[]} containers */
const leadOf = (containers) => containers.map(({ marker, width }) => (marker === '>' ? '> ' : ' '.repeat(width))).join('');

/** @param {string} marker */
const nextMarker = (marker) => marker.replace(/\d+/, (number) => String(Number(number) + 1));

/** The line of the cursor, if the cursor is behind the markers of a list or a quotation. @param {Draft} draft */
function placeOf({ text, start, end }) {
  if (flawOf(text)) return undefined;
  // A marker alone is no item yet, so a letter stands in for what comes next.
  const probe = `${text.slice(0, start)}x`;
  const lines = linesOf(mask(probe));
  const line = lines[lines.length - 1];
  const own = line.containers.at(-1);
  const kinds = spansOf(probe).filter(({ to }) => to === probe.length).map(({ kind }) => kind);
  if (!own || !(kinds.includes('item') || kinds.includes('quote'))) return undefined;
  // The cursor may be in the indentation before a marker.
  if (!text.slice(line.from, start).trim() && /^.*\S/.test(text.slice(end))) return undefined;
  const outer = line.containers.slice(0, -1);
  const content = text.slice(line.start, start);
  const task = (own.marker !== '>' && TASK.exec(content)?.[0]) || '';
  return {
    own,
    outer,
    task,
    previous: lines.at(-2)?.containers[outer.length],
    isCode: kinds.includes('block'),
    isAtStart: content === task,
    above: text.slice(0, line.from),
    after: text.slice(end),
  };
}

/** @param {string} before @param {string} after @returns {Draft} */
const draftOf = (before, after) => ({ text: before + after, start: before.length, end: before.length });

/**
 * Makes the following items of a list, which count from `marker`, count from `next`.
 * @param {string} after @param {string} lead @param {string} marker @param {string} next
 */
function renumber(after, lead, marker, next) {
  if (!/\d/.test(marker)) return after;
  const lines = after.split('\n');
  let padding = '';
  for (let at = 1; lines[at]?.startsWith(lead); at++) {
    const rest = lines[at].slice(lead.length);
    if (/^[ \t]/.test(rest)) {
      lines[at] = lead + padding + rest;
      continue;
    }
    // A number that was out of order is meant, as in a list of dates.
    if (!rest.startsWith(`${marker} `)) break;
    lines[at] = lead + next + rest.slice(marker.length);
    padding = ' '.repeat(Math.max(0, next.length - marker.length));
    marker = nextMarker(marker);
    next = nextMarker(next);
  }
  return lines.join('\n');
}

/** Begins the line that follows `own` on its level. @param {Pick<Place, 'above' | 'outer' | 'own' | 'task' | 'after'>} place @returns {Draft} */
function follow({ above, outer, own, task, after }) {
  const lead = leadOf(outer);
  const marker = nextMarker(own.marker);
  return draftOf(`${above}${lead}${marker} ${task}`, renumber(after, lead, marker, nextMarker(marker)));
}

/** The text after an item that leaves its level, without a gap in the numbers. @param {Place} place */
const closeGap = ({ after, outer, own }) => renumber(after, leadOf(outer), nextMarker(own.marker), own.marker);

/** Moves the line one level out. @param {Place} place @returns {Draft} */
function leave(place) {
  const { above, outer, task } = place;
  const after = closeGap(place);
  const parent = outer.at(-1);
  if (!parent) return draftOf(above, after);
  if (parent.marker !== '>') return follow({ above, outer: outer.slice(0, -1), own: parent, task, after });
  // Inside a quotation, only an empty line ends what is above it.
  const lead = leadOf(outer);
  return draftOf(`${above}${lead.trimEnd()}\n${lead}`, after);
}

/** The draft after a line break, unless that is an ordinary one. @param {Draft} draft @returns {Draft | undefined} */
export function breakLine(draft) {
  const place = placeOf(draft);
  if (!place) return undefined;
  const { outer, own, task, after } = place;
  const above = `${draft.text.slice(0, draft.start)}\n`;
  // Code gets no new item, but must stay inside its item or quotation.
  if (place.isCode) return draftOf(above + leadOf([...outer, own]), after);
  if (place.isAtStart && /^ *(\n|$)/.test(after)) return leave(place);
  return follow({ above, outer, own, task: task && '[ ] ', after: after.replace(/^ +/, '') });
}

/** Moves an item one level in or out, if the cursor is at its start and there is such a level. @param {Draft} draft @param {boolean} isOut @returns {Draft | undefined} */
export function nestItem(draft, isOut) {
  const place = draft.start === draft.end && placeOf(draft);
  if (!place || place.isCode || !place.isAtStart) return undefined;
  const { above, outer, own, previous, task } = place;
  const other = isOut ? outer.at(-1) : previous;
  if (!other || own === previous || [own.marker, other.marker].includes('>')) return undefined;
  if (isOut) return leave(place);
  const sibling = linesOf(mask(above)).at(-2)?.containers[outer.length + 1];
  const marker = sibling && sibling.marker !== '>' ? nextMarker(sibling.marker) : own.marker.replace(/\d+/, '1');
  return draftOf(`${above}${leadOf([...outer, other])}${marker} ${task}`, closeGap(place));
}

/** Drops a last line that has only the marker which a line break has added. @param {string} text @returns {string} */
export function withoutEmptyItem(text) {
  const place = placeOf(draftOf(text, ''));
  if (!place?.isAtStart || place.isCode || !place.above) return text;
  const isAdded = place.previous ? place.own.marker === nextMarker(place.previous.marker) : place.outer.length > 0;
  return isAdded ? place.above : text;
}
