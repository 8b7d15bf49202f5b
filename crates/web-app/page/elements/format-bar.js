import { h, iconButton, modifier } from '../dom.js';
import { FORMAT_NAMES, FORMATS } from '../logic/formatting.js';
import { t } from '../settings.js';

/** Keeps the selection in sight, and a phone's keyboard open. @param {Event} event */
const keepFocus = (event) => event.preventDefault();

/**
 * Creates the buttons that format a field, and the one that shows them. The browser remembers whether they are shown.
 * @param {import('../logic/drawer.js').Drawer} drawer @param {(format: import('../logic/formatting.js').Format) => void} use
 * @param {import('./text-preview.js').TextPreview} preview @returns {{element: HTMLElement, toggle: HTMLElement}}
 */
export function createFormatBar(drawer, use, preview) {
  const buttons = [...FORMAT_NAMES.map((name) => {
    const label = t.writing.formats[name];
    return iconButton(name, label, () => use(name), { 'data-format': name, title: `${label} (${modifier(FORMATS[name].keys)})` });
  }), preview.button];
  const onkeydown = (/** @type {KeyboardEvent} */ { key, target }) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
    if (step) buttons.at((buttons.findIndex((one) => one === target) + step) % buttons.length)?.focus();
  };
  for (const one of buttons.slice(1)) one.tabIndex = -1;
  const element = h('div', { class: 'format-bar', role: 'toolbar', 'aria-label': t.writing.formatting, onkeydown, onmousedown: keepFocus }, buttons);
  const show = (/** @type {boolean} */ isShown) => {
    element.hidden = !isShown;
    toggle.ariaExpanded = String(isShown);
  };
  const toggle = iconButton('format', t.writing.toggle, () => {
    show(!!element.hidden);
    drawer.set('formatting', !element.hidden || undefined);
    if (element.hidden) preview.show(false);
  }, { name: 'formatting', onmousedown: keepFocus });
  show(!!drawer.get('formatting'));
  return { element, toggle };
}
