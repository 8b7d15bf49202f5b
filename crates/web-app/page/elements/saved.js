/** Messages that the user keeps for later, and their reminders. */
import { button, h, redraw } from '../dom.js';
import { changeOfRule } from '../logic/scheduled/recurrence.js';
import { openDialog } from '../parts/dialog.js';
import { field, form, localValue } from '../parts/forms.js';
import { menuItem } from '../parts/menu.js';
import { row } from '../parts/row.js';
import { t } from '../settings.js';
import { timeText } from './away-note.js';
import { complaint } from './complaint.js';
import { repeatField } from './scheduled/repeat-field.js';
import { withRule } from './scheduled/rule-text.js';
import { presetText } from './scheduled/time-choice.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/entry.js').Entry} Entry */

const MINUTE = 60_000;
/** The hour of a reminder on another day. */
const MORNING = 9;
const texts = t.activity.saved;

/** The items of a message's menu. @param {Client} client @param {Entry} entry @returns {HTMLElement[]} */
export function savingItems(client, entry) {
  if (!entry.link || entry.deleted) return [];
  const saving = client.saved.of(entry.index);
  const toggle = saving
    ? menuItem('unsave', 'bookmark', texts.unsave, () => save(client, entry, { remove: true }, texts.removed))
    : menuItem('save', 'bookmark', texts.save, () => save(client, entry, {}, texts.done));
  return [toggle, menuItem('remind', 'clock', saving?.remindAt ? texts.change : texts.remind, () => openReminder(client, entry))];
}

/** @param {Client} client @param {Entry} entry @param {Parameters<Client['saved']['change']>[1]} keys @param {string} outcome */
export function save(client, entry, keys, outcome) {
  client.saved.change(entry, keys, () => client.notice(() => outcome));
}

/** @param {number} days from today */
function morningIn(days) {
  const now = new Date();
  return new Date(now.getFullYear(), now.getMonth(), now.getDate() + days, MORNING);
}

/** @type {[string, () => Date][]} */
const PRESETS = [
  [texts.inMinutes(20), () => new Date(Date.now() + 20 * MINUTE)],
  [texts.inHours(1), () => new Date(Date.now() + 60 * MINUTE)],
  [texts.inHours(3), () => new Date(Date.now() + 180 * MINUTE)],
  [texts.tomorrow, () => morningIn(1)],
  [texts.nextWeek, () => morningIn((8 - new Date().getDay()) % 7 || 7)],
];

/** @param {Client} client @param {Entry} entry */
export function openReminder(client, entry) {
  const current = client.saved.of(entry.index)?.remindAt ?? entry.listing?.remind_at;
  const before = client.saved.of(entry.index)?.repeats;
  /** @param {import('../logic/scheduled/recurrence.js').Timing} [timing] without one, the message stays saved */
  const set = async (timing) => {
    const keys = timing && { remind_at: timing.at.toISOString(), repeat: changeOfRule(before, timing.rule) };
    save(client, entry, keys ?? {}, timing ? withRule(texts.willRemind(timeText(timing.at)), timing.rule) : texts.cancelled);
    dialog.close();
  };
  const first = current && Date.parse(current) > Date.now() ? new Date(current) : morningIn(1);
  const input = h('input', { type: 'datetime-local', name: 'remind_at', required: true, value: localValue(first), max: '9998-12-31T23:59' });
  const read = () => {
    const at = input.value === localValue(first) ? first : new Date(input.value);
    if (!(at.getTime() > Date.now())) throw complaint(texts.past);
    return at;
  };
  const element = field(texts.chosen, input);
  const repeat = repeatField(client, { element, read }, { at: first, rule: before });
  /** A preset only snoozes a repeating reminder. @param {Date} at */
  const setPreset = async (at) => set(repeat.isTouched() ? repeat.read(at) : { at, rule: before });
  const presets = h('div', { class: 'menu' });
  // The device may change its time zone while the dialog is open.
  const drawPresets = () => redraw(presets, PRESETS.map(([title, time], n) => {
    const end = h('span', { class: 'hint' }, presetText(time()));
    return row({ title, end, press: () => client.attempt(setPreset(time())) }, { autofocus: n === 0 });
  }));
  drawPresets();
  const dialog = openDialog({ title: texts.remind, kind: 'small' }, presets,
    form(async () => set(repeat.read()), element, repeat.element, h('div', { class: 'buttons' },
      current && button(texts.cancel, () => client.attempt(set()), '', { name: 'no-reminder' }),
      h('button', { type: 'submit', class: 'primary' }, texts.set))));
  client.addEventListener('change', drawPresets);
  dialog.addEventListener('close', () => client.removeEventListener('change', drawPresets));
}
