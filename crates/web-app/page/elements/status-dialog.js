import { button, h } from '../dom.js';
import { openDialog } from '../parts/dialog.js';
import { field, form, localValue } from '../parts/forms.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';

/** The most characters in a status. */
export const LONGEST_STATUS = 100;

/** @param {Date} now @param {number} days @returns {Date} */
const midnightAfter = (now, days) => new Date(now.getFullYear(), now.getMonth(), now.getDate() + days);

/** @type {Record<string, ((now: Date) => Date) | undefined>} */
const ENDS = {
  hour: (now) => new Date(now.getTime() + 3_600_000),
  tomorrow: (now) => midnightAfter(now, 1),
  monday: (now) => midnightAfter(now, 8 - (now.getDay() || 7)),
};
const PRESETS = /** @type {const} */ ([['meeting', 'hour'], ['lunch', 'hour'], ['sick', 'tomorrow'], ['holiday', 'monday']]);

/** @param {import('../logic/client.js').Client} client @param {{text?: string, until?: string}} keys @returns {Promise<void>} */
export async function saveStatus(client, keys) {
  await client.connection.ask('set_status', keys);
  await client.people.fetch();
}

/** Opens the dialog in which the user sets or clears their status. @param {import('../logic/client.js').Client} client @returns {void} */
export function openStatus(client) {
  const texts = t.arranging.status;
  const status = client.people.statusOf(client.user);
  const text = h('input', { name: 'status', value: status?.text ?? '', dir: 'auto', maxLength: LONGEST_STATUS, autocomplete: 'off', autofocus: true });
  const time = h('input', { type: 'datetime-local', name: 'until', value: localValue(status?.until ? new Date(status.until) : midnightAfter(new Date(), 1)) });
  const timeField = field(texts.time, time);
  const end = h('select', { name: 'end', onchange: () => chooseEnd(end.value) }, Object.entries(texts.ends).map(([value, label]) => h('option', { value }, label)));
  const presets = PRESETS.map(([preset, usualEnd]) => button(texts.presets[preset], () => {
    text.value = texts.presets[preset];
    chooseEnd(usualEnd);
  }));

  /** @param {string} value */
  function chooseEnd(value) {
    end.value = value;
    timeField.hidden = time.disabled = value !== 'chosen';
  }

  /** @param {{text?: string, until?: string}} keys */
  async function save(keys) {
    await saveStatus(client, keys);
    dialog.close();
  }

  async function submit() {
    if (!text.value.trim()) throw complaint(texts.needsText);
    const until = end.value === 'chosen' ? new Date(time.value) : ENDS[end.value]?.(new Date());
    if (until && !(until.getTime() > Date.now())) throw complaint(texts.needsFuture);
    await save({ text: text.value.trim(), until: until?.toISOString() });
  }

  chooseEnd(!status ? 'tomorrow' : status.until ? 'chosen' : 'never');
  const dialog = openDialog({ title: texts.title, kind: 'small' }, h('div', { class: 'away' }, form(submit,
    field(texts.text, text, texts.hint), h('div', { class: 'presets' }, presets), field(texts.end, end), timeField,
    h('div', { class: 'buttons' }, status && button(texts.clear, () => client.attempt(save({}))), h('button', { class: 'primary' }, t.save)))));
}
