/** Shows only the beginning of a long text, until the reader asks for more. */
import { button, h } from '../dom.js';
import { t } from '../settings.js';

/** A text with more lines is folded. That is twice what stays visible, so unfolding is always worth the press. */
const LONG = 24;
/** Whether a message is unfolded, once that was decided. Its elements are redrawn, and cannot keep this. @type {Map<string, boolean>} */
const choices = new Map();

/** A sought text starts unfolded. One in a card gets a third of the room. @typedef {{isSought?: boolean, isInCard?: boolean}} Folding */

/**
 * @param {HTMLElement} text @param {{id: string, index: number}} entry @param {Folding} [folding]
 * @returns {HTMLElement} the text itself, if it is short
 */
export function foldable(text, { id, index }, { isSought, isInCard = false } = {}) {
  if (linesOf(text, columnsOfWindow()) <= (isInCard ? LONG / 3 : LONG)) return text;
  const key = `${id} ${index} ${isInCard}`;
  if (isSought && !choices.has(key)) choices.set(key, true);
  const choose = (/** @type {Event} */ { target }, /** @type {boolean} */ isOpen) => {
    choices.set(key, isOpen);
    show(/** @type {HTMLElement} */ (/** @type {Element} */ (target).closest('.long')), isOpen);
  };
  const reveal = (/** @type {Event} */ event) => isOutOfSight(event) && choose(event, true);
  // The same message may be shown twice, as in its thread.
  const onclick = (/** @type {Event} */ event) => choose(event, !!(/** @type {Element} */ (event.target).closest('.folded')));
  return show(h('div', { class: 'long' }, h('div', { class: 'clip', onfocusin: reveal, onscroll: reveal }, text),
    button('', null, 'unfold', { onclick, 'aria-live': 'off' })), !!choices.get(key));
}

/** About how many letters fit in a line. Only a wide window has a sidebar beside the text. @returns {number} */
const columnsOfWindow = () => Math.max(Math.min(80, (innerWidth - 70) / 7), (innerWidth - 420) / 7);

/** @param {HTMLElement} element @param {boolean} isOpen @returns {HTMLElement} */
function show(element, isOpen) {
  element.classList.toggle('folded', !isOpen);
  element.lastElementChild?.setAttribute('aria-expanded', String(isOpen));
  element.lastElementChild?.replaceChildren(isOpen ? t.content.fold : t.content.unfold);
  return element;
}

/** Whether the keyboard, a selection or the browser's search has reached the hidden part. @param {Event} event @returns {boolean} */
function isOutOfSight({ currentTarget, target }) {
  const [clip, part] = /** @type {Element[]} */ ([currentTarget, target]);
  return clip.scrollTop > 0 || (part.matches(':focus-visible') && part.getBoundingClientRect().top > clip.getBoundingClientRect().bottom - 48);
}

/**
 * Estimates a height. Measuring it would lay out each row twice, and move the list after it is shown.
 * @param {Element} element @param {number} columns @returns {number}
 */
function linesOf(element, columns) {
  if (element.matches('tr')) return 0.4 + Math.max(...[...element.children].map((cell) => linesOf(cell, columns)));
  if (element.matches('.block-fields')) return [...element.children].reduce((sum, field) => sum + linesOf(field, columns / 2), 0) / 2;
  if (element.matches('.block-context')) return Math.max(...[...element.children].map((part) => linesOf(part, columns)), 0);
  let [lines, text] = [Number(element.matches('hr, pre')), ''];
  for (const child of element.childNodes) {
    if (child instanceof Element && !child.matches('a, span, mark, strong, em, s, code')) lines += linesOf(child, columns);
    else text += child.textContent;
  }
  const wraps = !element.matches('pre, .tabular');
  return text ? text.split('\n').reduce((sum, { length }) => sum + 1 + (wraps ? Math.floor(length / columns) : 0), lines) : lines;
}
