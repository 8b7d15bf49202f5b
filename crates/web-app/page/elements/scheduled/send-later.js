/** The popover behind "Send later". */
import { h } from '../../dom.js';
import { presetsAt } from '../../logic/scheduled/times.js';
import { form } from '../../parts/forms.js';
import { openPopover } from '../../parts/popover.js';
import { row } from '../../parts/row.js';
import { t } from '../../settings.js';
import { repeatField } from './repeat-field.js';
import { presetText, timeField } from './time-choice.js';

/** @typedef {import('../../logic/scheduled/recurrence.js').Timing} Timing */

const WIDTH = 340;
const texts = t.scheduled;

/**
 * @param {import('../../logic/client.js').Client} client @param {Element} anchor @param {boolean} hasFiles
 * @returns {Promise<Timing | undefined>} nothing if the user cancels
 */
export function chooseTime(client, anchor, hasFiles) {
  /** @type {Timing | undefined} */
  let chosen;
  const choose = async (/** @type {Date | undefined} */ at) => {
    chosen = repeat.read(at);
    popover.close();
  };
  const presets = presetsAt(new Date());
  const rows = presets.map(({ name, at }, n) => {
    const end = h('span', { class: 'hint' }, presetText(at));
    return row({ title: texts.presets[name], end, press: () => client.attempt(choose(at)) }, { name, autofocus: n === 0 });
  });
  const time = timeField(presets[1].at);
  const repeat = repeatField(client, time, { at: presets[1].at }, hasFiles);
  const popover = openPopover(anchor, { title: texts.later, width: WIDTH }, h('div', { class: 'menu' }, rows),
    form(() => choose(undefined), time.element, repeat.element, h('div', { class: 'buttons' }, h('button', { class: 'primary' }, texts.schedule))));
  return new Promise((resolve) => popover.addEventListener('close', () => resolve(chosen)));
}
