/** The one style of row: in the sidebar, in menus, and in the lists of people, channels and settings. */
import { h, icon } from '../dom.js';

/** @typedef {import('../dom.js').Child} Child */
/**
 * A row is a link if it has `href`, a button if it has `press`, and otherwise only shows something.
 * @typedef {object} Row
 * @property {Parameters<typeof icon>[0] | Element} [symbol]  An icon's name, or a picture.
 * @property {string} title
 * @property {Child | Child[]} [tags]  What directly follows the title.
 * @property {Child} [detail]  A second line.
 * @property {Child | Child[]} [end]  A count, a time or a mark at the far end.
 * @property {string} [href]
 * @property {(event: MouseEvent) => unknown} [press]
 * @property {boolean} [isCurrent]
 * @property {boolean} [isUnread]
 * @property {boolean} [isDangerous]
 */

/** @param {Row} look @param {Record<string, any>} [options] as for `h` @returns {HTMLElement} */
export function row({ symbol, title, tags, detail, end, href, press, isCurrent, isUnread, isDangerous }, options = {}) {
  const headline = h('span', { class: 'headline' }, h('span', { class: 'name', dir: 'auto' }, title), tags);
  const lines = h('span', { class: 'lines' }, headline, detail && h('span', { class: 'detail name' }, detail));
  const content = [typeof symbol === 'string' ? icon(symbol) : symbol, lines, end].flat();
  const classes = ['list-row', isUnread && 'unread', isDangerous && 'is-dangerous', options.class].filter(Boolean).join(' ');
  const common = { 'aria-current': isCurrent ? 'page' : null, onclick: press, ...options, class: classes };
  if (href) return h('a', { href, ...common }, content);
  if (press) return h('button', { type: 'button', ...common }, content);
  return h('div', common, content);
}

/** A list of rows. A row that has buttons beside it is given as a list with them. @param {(Child | Child[])[]} rows @returns {HTMLElement} */
export const rowList = (rows) => h('ul', { class: 'row-list' }, rows.filter(Boolean).map((one) => h('li', null, one)));

/**
 * A count at the end of a row or beside an icon. Nothing is drawn for zero.
 * @param {number} count @param {boolean} isCall whether it counts what is meant for the user @param {string} label for screen readers
 * @returns {HTMLElement | false}
 */
export function badge(count, isCall, label) {
  if (count <= 0) return false;
  const digits = h('span', { 'aria-hidden': 'true' }, String(Math.min(count, 999)));
  return h('span', { class: isCall ? 'badge calls' : 'badge' }, digits, h('span', { class: 'spoken' }, label));
}
