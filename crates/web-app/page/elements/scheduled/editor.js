import { button, h, isTouch } from '../../dom.js';
import { changeOfRule, nextTime } from '../../logic/scheduled/recurrence.js';
import { openDialog } from '../../parts/dialog.js';
import { cancelButton, submitFrom } from '../../parts/submission.js';
import { t } from '../../settings.js';
import { complaint, explain } from '../complaint.js';
import { confirmEdit } from '../editor.js';
import { MessageField } from '../message-field.js';
import { repeatField } from './repeat-field.js';
import { timeField } from './time-choice.js';

/** @typedef {import('../../logic/scheduled/messages.js').Scheduled} Scheduled */

const texts = t.scheduled;

/** A handler for `catch` of a change. The chat has one reason for a lost thread and for a message that no longer waits. @param {Scheduled} scheduled */
export const explainChange = ({ reply_to }) => explain({ ...texts.reasons, no_such_message: reply_to ? texts.goneOrNoThread : texts.gone });

/**
 * Changes the text, the time and how it repeats. After a refusal, the dialog stays open with the text.
 * @param {import('../../logic/client.js').Client} client @param {Scheduled} scheduled
 */
export function editScheduled(client, scheduled) {
  const { message: before, reply_to, files, repeats } = scheduled;
  const conversation = client.scheduled.conversationOf(scheduled);
  const first = repeats && Date.parse(scheduled.at) <= Date.now() ? nextTime(repeats, Date.now()) : new Date(scheduled.at);
  const time = timeField(first);
  const repeat = repeatField(client, time, { at: first, rule: repeats }, !!files?.length);
  const submit = async (/** @type {string} */ message) => {
    if (!message && !files?.length) throw complaint(texts.empty);
    const { at, rule } = repeat.read();
    if (!(await confirmEdit({ client, conversation }, { text: before, reply_to }, message))) return;
    const change = () => client.scheduled.change(scheduled, { message, at: at.toISOString() }, changeOfRule(repeats, rule));
    await submitFrom(dialog, () => change().catch(explainChange(scheduled)));
    dialog.close();
  };
  const field = new MessageField({ client, conversation, thread: reply_to, isEdit: () => true, submit, press: () => false });
  field.textarea.ariaLabel = t.editor.label;
  const dialog = openDialog({ title: texts.changeTitle }, h('div', { class: 'forward' }, field.element, time.element, repeat.element,
    h('div', { class: 'buttons' }, cancelButton(() => dialog.close()), button(texts.schedule, () => field.submit(), 'primary'))));
  field.setText(before);
  if (!isTouch()) field.textarea.focus();
}
