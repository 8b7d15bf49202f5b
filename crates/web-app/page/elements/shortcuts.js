import { h, isMac, modifier } from '../dom.js';
import { callService } from '../logic/calls/service.js';
import { FORMAT_NAMES, FORMATS } from '../logic/formatting.js';
import { SHIFTED_KEYS } from '../logic/keys.js';
import { openDialog } from '../parts/dialog.js';
import { t } from '../settings.js';

/** No browser passes these letters to a page if they come with Shift and its own command key. */
const RESERVED = ['T', 'N'];

/** @param {string} keys @returns {string} */
const named = (keys) => keys.replace(/mod (.)/g, (_, key) => modifier(key));

/** @param {string} title @param {string[][]} lines each has the keys, and what they do @param {string} [note] @returns {HTMLElement} */
function drawSection(title, lines, note) {
  const rows = lines.map(([keys, what]) => h('div', null, h('dt', null, named(keys)), h('dd', null, what)));
  return h('section', { class: 'shortcuts' }, h('h3', null, title), note && h('p', { class: 'hint' }, note), h('dl', { class: 'keys' }, rows));
}

/** Lists the keyboard shortcuts, the formatting and the commands. The manual has no such lists. @returns {void} */
export function openShortcuts() {
  const texts = t.keys;
  const spare = isMac() ? 'Ctrl' : 'Alt';
  const places = Object.entries(SHIFTED_KEYS).map(([key, name]) => [`${RESERVED.includes(key) ? spare : 'mod'} Shift ${key}`, texts.places[name]]);
  const formats = FORMAT_NAMES.map((name) => [`mod ${FORMATS[name].keys}`, t.writing.formats[name]]);
  const commands = [...Object.values({ ...t.writing.commands, ...t.everyday.commands }), texts.close];
  openDialog({ title: t.help.title },
    drawSection(texts.titles.moving, Object.values(texts.moving)),
    drawSection(texts.titles.places, places, texts.spare(`${spare} Shift`)),
    drawSection(texts.titles.lists, Object.values(texts.lists)),
    callService.settings && drawSection(t.calls.section, [[t.calls.muteKey, t.calls.muteHint]]),
    drawSection(texts.titles.messages, [...Object.values(t.help.keys), ...Object.values(t.writing.keys), ...formats]),
    drawSection(texts.titles.formatting, Object.values(texts.formatting), texts.formattingHint),
    drawSection(texts.titles.mentions, Object.values(texts.mentions)),
    drawSection(texts.titles.commands, commands, texts.commandsHint),
    drawSection(texts.titles.examples, Object.values(texts.examples)),
    drawSection(texts.titles.times, Object.values(texts.times), texts.timesHint));
}
