/** The keys that move through the list of conversations. */
import { neighbour } from '../logic/sections.js';
import { go } from '../navigation.js';
import { listOfAddress, UNREADS } from '../route.js';

/** @type {Record<string, 1 | -1 | undefined>} */
const STEPS = { ArrowUp: -1, ArrowDown: 1 };

/**
 * Handles the keys that work anywhere on the page.
 * @param {KeyboardEvent} event @param {import('../logic/client.js').Client} client @param {import('../logic/sections.js').Row[]} rows as they are drawn
 * @returns {void}
 */
export function pressShortcut(event, client, rows) {
  const { key, altKey, shiftKey } = event;
  const step = altKey && STEPS[key];
  // Activity and the list of unread messages have their own ways to mark all, which spare what they do not list. The address does
  // not show that Activity is the start page.
  const marksAll = key === 'Escape' && shiftKey && !altKey && listOfAddress() !== UNREADS && !document.querySelector('papo-activity');
  if ((!step && !marksAll) || event.ctrlKey || event.metaKey || document.querySelector('dialog[open]')) return;
  event.preventDefault();
  event.stopPropagation();
  if (step) {
    const next = neighbour(rows, client.store, step, shiftKey);
    if (next) go(next.id, { thread: next.thread });
    else if (shiftKey) client.notice((t) => t.arranging.nothingElse);
  } else if (!event.repeat) client.markers.markAll();
}

/** Moves the focus from row to row, and through a row's buttons. @param {KeyboardEvent} event @returns {void} */
export function moveFocus(event) {
  const [list, target] = /** @type {HTMLElement[]} */ ([event.currentTarget, event.target]);
  const row = target.closest('li, header');
  if (!row || event.altKey || event.ctrlKey || event.metaKey) return;
  const controlsOf = (/** @type {Element | undefined} */ one) => /** @type {HTMLElement[]} */ ([...one?.querySelectorAll('a, button') ?? []]);
  const [rows, controls] = [[...list.querySelectorAll('li, header')], controlsOf(row)];
  const line = { ArrowUp: rows.indexOf(row) - 1, ArrowDown: rows.indexOf(row) + 1, Home: 0, End: rows.length - 1 }[event.key];
  const sideways = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (line !== undefined) controlsOf(rows[line])[0]?.focus();
  else if (sideways) controls[controls.indexOf(target) + sideways]?.focus();
  else return;
  event.preventDefault();
}
