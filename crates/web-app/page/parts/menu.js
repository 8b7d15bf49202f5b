/** A popover with a list of actions. */
import { h } from '../dom.js';
import { openPopover } from './popover.js';
import { row } from './row.js';

/** @typedef {import('../dom.js').Child} Child */

/** A line between two groups of items. One at an end, or after another one, is left out. */
export const SEPARATOR = 'separator';

/**
 * @param {string} action @param {import('./row.js').Row['symbol']} symbol @param {string} label
 * @param {string | (() => unknown)} target an address, or what to do @param {Child} [end] @returns {HTMLElement}
 */
export function menuItem(action, symbol, label, target, end) {
  const leads = typeof target === 'string' ? { href: target } : { press: () => target() };
  return row({ symbol, title: label, end, isDangerous: action === 'delete', ...leads }, { 'data-action': action });
}

/** @param {HTMLElement[]} items @param {KeyboardEvent} event */
function moveFocus(items, event) {
  const position = items.findIndex((item) => item === event.target);
  const next = { ArrowUp: position - 1, ArrowDown: position + 1, Home: 0, End: -1 }[event.key];
  if (next === undefined) return;
  event.preventDefault();
  items.at(next % items.length)?.focus();
}

/**
 * @param {Element} anchor @param {(HTMLElement | typeof SEPARATOR | false | undefined)[]} entries @param {string} title
 * @param {Child} [above] what stands over the items @returns {HTMLDialogElement}
 */
export function openMenu(anchor, entries, title, above) {
  const offered = entries.filter(Boolean);
  const items = offered.filter((entry) => entry instanceof HTMLElement);
  const children = offered.map((entry, n) => {
    if (entry !== SEPARATOR) return entry;
    return n > 0 && offered[n + 1] instanceof HTMLElement && offered[n + 1] !== items[0] && h('hr');
  });
  const menu = h('div', { class: 'menu', onkeydown: (/** @type {KeyboardEvent} */ event) => moveFocus(items, event) }, children);
  const popover = openPopover(anchor, { title }, above, menu);
  // The menu closes first, so that the focus has returned when an action opens another dialog.
  menu.addEventListener('click', ({ target }) => target !== menu && popover.close(), { capture: true });
  items[0]?.focus();
  return popover;
}
