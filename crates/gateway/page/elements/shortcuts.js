import { h, modifier } from '../dom.js';
import { FORMAT_NAMES, FORMATS } from '../logic/formatting.js';
import { openDialog } from '../parts/dialog.js';
import { t } from '../settings.js';

/** Lists the keyboard shortcuts. @returns {void} */
export function openShortcuts() {
  const named = (/** @type {string} */ keys) => keys.replace(/mod (.)/, (_, key) => modifier(key));
  const formats = FORMAT_NAMES.map((name) => [`mod ${FORMATS[name].keys}`, t.writing.formats[name]]);
  openDialog({ title: t.help.title }, h('dl', { class: 'keys' },
    [...t.help.keys, ...t.writing.keys, ...formats].map(([keys, what]) => h('div', null, h('dt', null, named(keys)), h('dd', null, what)))));
}
