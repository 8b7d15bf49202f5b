/** The hours outside which nothing notifies. */
import { button, h } from '../dom.js';
import { openDialog } from '../parts/dialog.js';
import { field, form, section } from '../parts/forms.js';
import { dayName, WEEK, weekdaysField } from '../parts/weekdays.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { View } from './view.js';

/** @param {string} zone @returns {string} */
const zoneName = (zone) => zone.replaceAll('_', ' ');

/** @param {import('../logic/client.js').Client} client @returns {void} */
export function openWorkingHours(client) {
  const { preferences } = client;
  const texts = t.arranging.hours;
  const local = Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC';
  const hours = preferences.workingHours ?? { time_zone: local, days: WEEK.slice(0, 5), start: '09:00', end: '18:00' };
  const weekdays = weekdaysField(texts.days, hours.days);
  const start = h('input', { type: 'time', name: 'start', value: hours.start, required: true });
  const end = h('input', { type: 'time', name: 'end', value: hours.end, required: true });
  const zone = h('select', { name: 'zone' }, [...new Set([hours.time_zone, local, 'UTC', ...Intl.supportedValuesOf('timeZone')])]
    .map((value) => h('option', { value }, value === local ? texts.local(zoneName(value)) : zoneName(value))));

  /** @param {import('../logic/preferences.js').WorkingHours} [chosen] */
  async function save(chosen) {
    await preferences.setWorkingHours(chosen);
    dialog.close();
  }

  async function submit() {
    const days = weekdays.read();
    if (!days.length) throw complaint(texts.needsDay);
    await save({ time_zone: zone.value, days, start: start.value, end: end.value });
  }

  const dialog = openDialog({ title: texts.title, kind: 'small' }, h('div', { class: 'away' }, form(submit,
    h('p', { class: 'hint' }, texts.hint),
    weekdays.element,
    h('div', { class: 'row' }, field(texts.start, start), field(texts.end, end)),
    field(texts.zone, zone),
    h('div', { class: 'buttons' }, preferences.workingHours && button(texts.clear, () => client.attempt(save())), h('button', { class: 'primary' }, t.save)))));
}

/** Shows the working hours in the settings. */
export class WorkingHoursControl extends View {
  render() {
    const { preferences } = this.client;
    const { title, open, always, only, change } = t.arranging.hours;
    const hours = preferences.workingHours;
    const hint = hours ? only(`${hours.days.map((day) => dayName(day, 'short')).join(', ')}, ${hours.start}–${hours.end} (${zoneName(hours.time_zone)})`) : always;
    const action = button(change, () => openWorkingHours(this.client), '', { name: 'working-hours', title: open });
    return [section({ title, hint, action, level: 'h3' })];
  }
}

customElements.define('papo-hours', WorkingHoursControl);
