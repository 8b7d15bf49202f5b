import { button, h } from '../../dom.js';
import { t } from '../../settings.js';

/**
 * Buttons that each narrow a list to one kind of item, and count those.
 * @param {{name: string, label: string, count: number}[]} filters @param {string} chosen @param {(name: string) => void} choose
 * @returns {HTMLElement}
 */
export function filterBar(filters, chosen, choose) {
  const buttons = filters.map(({ name, label, count }) => {
    const content = [label, ' ', h('span', { class: 'count' }, count.toLocaleString(t.locale))];
    return button(content, () => choose(name), '', { 'data-filter': name, 'aria-pressed': String(name === chosen) });
  });
  return h('div', { class: 'admin-filters', role: 'group', 'aria-label': t.admin.show }, buttons);
}
