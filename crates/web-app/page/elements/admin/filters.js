import { button, h } from '../../dom.js';
import { t } from '../../settings.js';

/**
 * Buttons that each narrow a list to one kind of item, and count those.
 * @param {Map<string, import('../../logic/finder/finder.js').Finder<any>>} finders by the names of the filters
 * @param {Record<string, string>} labels @param {string} chosen @param {(name: string) => void} choose @returns {HTMLElement | false}
 */
export function filterBar(finders, labels, chosen, choose) {
  if (![...finders.values()].every((finder) => finder.canCount)) return false;
  const buttons = [...finders].map(([name, finder]) => {
    const { total, isPartial } = finder.find('');
    const content = [labels[name], ' ', !isPartial && h('span', { class: 'count' }, total.toLocaleString(t.locale))];
    return button(content, () => choose(name), '', { 'data-filter': name, 'aria-pressed': String(name === chosen) });
  });
  return h('div', { class: 'admin-filters', role: 'group', 'aria-label': t.admin.show }, buttons);
}
