/** Actions that wait in the outbox, as their messages show them. */
import { button, h, icon, isTouch } from '../dom.js';
import { editable, referencesOf } from '../logic/forwards.js';
import { isMessage, withChanges } from '../logic/pending.js';
import { openDialog } from '../parts/dialog.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { confirmEdit } from './editor.js';
import { MessageField } from './message-field.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/entry.js').Entry} Entry */
/** @typedef {import('../logic/outbox.js').Write} Write */

/** Names what a write does. @param {Write} write @returns {string} */
export function kindOfWrite(write) {
  const { kinds } = t.waiting;
  const { service, message, reply_to, emoji, remove, remind_at } = write.withdrawn?.request ?? write.request;
  switch (service) {
    case 'publish':
    case 'message':
      if (referencesOf({ text: message }).forwarded) return kinds.forward;
      return reply_to ? kinds.reply : kinds.message;
    case 'react':
      return remove ? kinds.unreact(emoji) : kinds.react(emoji);
    case 'pin':
      return remove ? kinds.unpin : kinds.pin;
    case 'follow':
      return remove ? kinds.unfollow : kinds.follow;
    case 'save':
      if (remove) return kinds.unsave;
      if (remind_at) return kinds.remind;
      return write.undo?.remind_at ? kinds.unremind : kinds.save;
    case 'mark_unread':
      return kinds.unread;
    case 'mark_read':
      return kinds.read;
    case 'edit':
      return kinds.edit;
    case 'delete':
      return kinds.delete;
    case 'detach':
      return kinds.detach;
    case 'schedule':
      return t.scheduled.schedule;
    case 'unschedule':
      return t.scheduled.withdraw;
    case 'repeat':
      return t.repeats.label;
    case 'remove_preview':
      return t.previews.remove;
    default:
      return service;
  }
}

/** @param {Entry} entry @param {Client} client @returns {Write[]} */
export const waitingOn = ({ changes = [] }, { actions }) => changes.filter((write) => actions.isWaiting(write));

/** What waits for a message outside a timeline, as plain sentences. @param {Client} client @param {Entry} entry @returns {string[]} */
export function waitingTextsOf(client, entry) {
  const [changed] = withChanges([entry], client.writes(client.store.get(entry.id)), client.user);
  return waitingOn(changed, client).map((write) => t.waiting.waits(kindOfWrite(write)));
}

/** @param {string} text one of `waitingTextsOf` @returns {HTMLElement} */
export const drawWaitingText = (text) => h('p', { class: 'waits' }, icon('clock'), h('span', { class: 'name' }, text));

/** One line for each action that waits. `MessageActions` handles the buttons. @param {Entry} entry @param {Client} client @returns {HTMLElement[]} */
export function drawWaiting(entry, client) {
  return waitingOn(entry, client).map((write) => {
    const kind = kindOfWrite(write);
    const keys = { tabIndex: -1, 'data-action': 'withdraw', value: write.request.request_id, 'aria-label': `${t.waiting.withdraw}: ${kind}` };
    return h('p', { class: 'waits', 'aria-live': 'off' },
      icon('clock'), h('span', { class: 'name' }, t.waiting.waits(kind)), button(t.waiting.withdraw, null, 'link', keys));
  });
}

/** The write of a message that the chat has not stored yet. @param {Entry} entry @returns {Write | undefined} */
export const unsentWriteOf = ({ write }) => (write && isMessage(write) && !write.index ? write : undefined);

/** Lets the user edit such a message. Its row has no index yet, and may be replaced at any moment. @param {Client} client @param {Write} write */
export function editUnsent(client, write) {
  const conversation = client.actions.conversationOf(write);
  const { reply_to } = write.request;
  const before = write.correction ?? write.request.message;
  const { own, complete } = editable({ text: before });
  const submit = async (/** @type {string} */ typed) => {
    const text = complete(typed);
    if (!text && !write.uploads) throw complaint(t.editor.empty);
    if (!(await confirmEdit({ client, conversation }, { text: before, reply_to }, text))) return;
    if (!client.actions.correct(write, text)) throw complaint(t.writing.notCorrected);
    dialog.close();
  };
  const field = new MessageField({ client, conversation, thread: reply_to, isEdit: () => true, submit, press: () => false });
  field.textarea.ariaLabel = t.editor.label;
  const dialog = openDialog({ title: t.editor.label }, h('div', { class: 'forward' }, field.element,
    h('div', { class: 'buttons' }, button(t.cancel, () => dialog.close()), button(t.save, () => field.submit(), 'primary'))));
  field.setText(own);
  if (!isTouch()) field.textarea.focus();
}
