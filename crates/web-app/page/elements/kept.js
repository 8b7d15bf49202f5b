import { button, h } from '../dom.js';
import { t } from '../settings.js';

/** Keeps a text in sight that has no field any more. @param {string} label @param {string} text @param {() => void} discard @returns {HTMLElement} */
export const keptText = (label, text, discard) => h('div', { class: 'outside kept' },
  h('div', null, h('p', { class: 'hint' }, label), h('p', { class: 'kept-text', dir: 'auto', tabIndex: 0 }, text)), button(t.timeline.discard, discard));
