/** The line that says that a message is saved, or when its reminder is due. */
import { h, icon, keep } from '../dom.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { ruleText } from './scheduled/rule-text.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** What a message shows. All its values are plain, so that rows can be compared. @typedef {{isSaved?: boolean, remindAt?: string, isDue?: boolean, rule?: string}} SavedState */

const clock = timeFormat({ timeStyle: 'short' });
const thisYear = timeFormat({ weekday: 'short', day: 'numeric', month: 'short' });
const otherYear = timeFormat({ dateStyle: 'medium' });

/** @param {Client} client @param {number} index @returns {SavedState} */
export function savedStateOf(client, index) {
  const saving = client.saved.of(index);
  const rule = saving?.repeats && ruleText(saving.repeats);
  return { isSaved: !!saving, remindAt: saving?.remindAt, rule, isDue: !!saving && client.markers.reminders.includes(index) };
}

/** @param {Date} date @returns {string} */
function dayText(date) {
  const today = new Date();
  const tomorrow = new Date(today.getFullYear(), today.getMonth(), today.getDate() + 1);
  if (date.toDateString() === today.toDateString()) return t.messages.saved.today;
  if (date.toDateString() === tomorrow.toDateString()) return t.messages.saved.tomorrow;
  return (date.getFullYear() === today.getFullYear() ? thisYear : otherYear).format(date);
}

/** @param {SavedState} state @returns {string} empty for a message that is not saved */
export function savedText({ isSaved, remindAt, isDue, rule }) {
  const texts = t.messages.saved;
  if (!remindAt) return isSaved ? texts.mark : '';
  const date = new Date(remindAt);
  // One that has appeared has its next time already.
  if (rule && date.getTime() > Date.now()) return `${t.repeats.reminder(dayText(date), clock.format(date))} · ${rule}`;
  const sentence = isDue || date.getTime() <= Date.now() ? texts.wasDue : texts.due;
  return sentence(dayText(date), clock.format(date));
}

/** @param {SavedState} state @returns {HTMLElement | false} */
export const drawSavedMark = (state) => !!state.isSaved
  && h('p', { class: state.isDue ? 'saved-mark is-due' : 'saved-mark', 'aria-live': 'off' }, icon(state.remindAt ? 'clock' : 'bookmark'), savedText(state));

class SavedMark extends View {
  index = 0;

  render() {
    return [drawSavedMark(savedStateOf(this.client, this.index))];
  }
}

customElements.define('papo-saved-mark', SavedMark);

/** The same line for a message outside a timeline. It keeps itself current. @param {Client} client @param {number} index @returns {HTMLElement} */
export const savedMark = (client, index) => keep(`saved ${index}`, Object.assign(new SavedMark(), { client, index }));
