/** Messages that the user keeps for later, and their reminders. */
import { button, h } from '../dom.js';
import { openDialog } from '../parts/dialog.js';
import { field, form, localValue } from '../parts/forms.js';
import { menuItem } from '../parts/menu.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { timeText } from './away-note.js';
import { complaint } from './complaint.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/entry.js').Entry} Entry */

const MINUTE = 60_000;
/** The hour of a reminder on another day. */
const MORNING = 9;
const texts = t.activity.saved;
const weekday = timeFormat({ weekday: 'short', hour: 'numeric', minute: '2-digit' });

/** The items of a message's menu. @param {Client} client @param {Entry} entry @returns {HTMLElement[]} */
export function savingItems(client, entry) {
  if (!client.features.hasActivity || !entry.link || entry.deleted) return [];
  const isSaved = client.connection.ask('saved', { limit: 1 }).then(({ all = [] }) => all.includes(entry.index));
  const toggle = async () => {
    client.requireConnection();
    if (item.dataset.action === 'unsave') return save(client, entry, { remove: true }, texts.removed);
    // The user may be faster than the answer, and saving again would remove a reminder.
    return (await isSaved) ? client.notice(() => texts.done) : save(client, entry, {}, texts.done);
  };
  const item = menuItem('save', 'bookmark', texts.save, () => client.attempt(toggle()));
  isSaved.then((isListed) => {
    if (!isListed) return;
    item.dataset.action = 'unsave';
    item.lastElementChild?.replaceChildren(texts.unsave);
  }, () => {});
  return [item, menuItem('remind', 'clock', texts.remind, () => openReminder(client, entry))];
}

/** @param {Client} client @param {Entry} entry @param {{remove?: boolean, remind_at?: string}} keys @param {string} outcome @returns {Promise<void>} */
export async function save(client, { index: target }, keys, outcome) {
  client.requireConnection();
  await client.connection.ask('save', { target, ...keys });
  // The signal that updates the lists may be lost.
  client.markers.refresh();
  client.notice(() => outcome);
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
  const current = entry.listing?.remind_at;
  /** @param {Date} [time] without one, the message stays saved */
  const set = async (time) => {
    if (time && !(time.getTime() > Date.now())) throw complaint(texts.past);
    await save(client, entry, { remind_at: time?.toISOString() }, time ? texts.willRemind(timeText(time)) : texts.cancelled);
    dialog.close();
  };
  const value = localValue(current && Date.parse(current) > Date.now() ? new Date(current) : morningIn(1));
  const input = h('input', { type: 'datetime-local', name: 'remind_at', required: true, value, max: '9998-12-31T23:59' });
  const presets = PRESETS.map(([label, time], n) =>
    button([label, h('span', { class: 'hint' }, weekday.format(time()))], () => client.attempt(set(time())), 'quiet', { autofocus: n === 0 }));
  const dialog = openDialog({ title: texts.remind, kind: 'small' }, h('div', { class: 'menu' }, presets),
    form(() => set(new Date(input.value)), field(texts.chosen, input), h('div', { class: 'buttons' },
      current && button(texts.cancel, () => client.attempt(set()), '', { name: 'no-reminder' }),
      h('button', { type: 'submit', class: 'primary' }, texts.set))));
}
