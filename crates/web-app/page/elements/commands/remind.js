/** `/remind` schedules a message: to the user, for whom it is a reminder, or to somebody else. */
import { h } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { presetsAt } from '../../logic/scheduled/times.js';
import { labelOf } from '../../logic/store.js';
import { reminderIn } from '../../logic/typed/reminder.js';
import { ask } from '../../parts/ask.js';
import { field } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { complaint } from '../complaint.js';
import { confirmCall } from '../confirmations.js';
import { openScheduled } from '../scheduled/list.js';
import { repeatField } from '../scheduled/repeat-field.js';
import { withRule } from '../scheduled/rule-text.js';
import { timeField, whenText } from '../scheduled/time-choice.js';
import { recipientIn } from './arguments.js';

/** @typedef {import('../sending.js').Destination} Destination */
/** @typedef {import('../../logic/store.js').Conversation} Conversation */

const texts = t.everyday.remind;

/**
 * @param {Destination} destination @param {import('../../logic/commands.js').Command} command
 * @returns {Promise<{conversation: Conversation, rest: string}>}
 */
async function recipient(destination, command) {
  const { client } = destination;
  const rest = command.rest.replace(/^(@?me|myself|eu|mim)(\s+|$)/i, '');
  if (rest === command.rest && /^[#@]/.test(rest)) return recipientIn(destination, command);
  return { conversation: client.store.get(`@${client.user}`), rest };
}

/** @type {import('./running.js').Action} */
export async function remind(destination, command) {
  const { client } = destination;
  if (/^list(ar?)?$/i.test(command.rest)) {
    openScheduled(client);
    return true;
  }
  const { conversation, rest } = await recipient(destination, command);
  const now = new Date();
  const { text, at, isRepeated, rule, isUnsure } = reminderIn(rest, now, t.locale);
  if (isRepeated && !client.features.offers('repeat')) throw complaint(texts.once);
  if (isRepeated && !rule) throw complaint(t.repeats.unclear);

  const isOwn = conversation === client.store.get(`@${client.user}`);
  const place = isolate(labelOf(conversation));
  /** @param {string} message @param {import('../../logic/scheduled/recurrence.js').Timing} timing */
  const schedule = (message, { at: time, rule: repeat }) => {
    const outcome = isOwn ? t.activity.saved.willRemind(whenText(time)) : texts.scheduled(place, whenText(time));
    client.actions.add(conversation.id, { service: 'schedule', message, at: time.toISOString() }, { repeat }, () => client.notice(() => withRule(outcome, repeat)));
  };
  const due = at && at > now ? at : undefined;
  if (isOwn && text && due && !isUnsure) {
    schedule(text, { at: due, rule });
    return true;
  }

  if (!isOwn && !(await confirmCall({ client, conversation }, text))) return false;
  const input = h('textarea', { name: 'reminder', class: 'lines-input', value: text, rows: 2, dir: 'auto', required: true, autofocus: true });
  const first = due ?? presetsAt(now)[0].at;
  const time = timeField(first);
  const repeat = repeatField(client, time, { at: first, rule });
  const sentences = [text && !due && texts.needsTime, isOwn ? texts.own : texts.other(place)];
  const question = { title: texts.title, text: sentences.filter(Boolean).join(' '), action: isOwn ? t.activity.saved.set : t.scheduled.schedule };
  return ask(question, [field(texts.text, input), time.element, repeat.element], async () => {
    if (!input.value.trim()) throw complaint(texts.needsText);
    schedule(input.value.trim(), repeat.read());
  }).isDone;
}
