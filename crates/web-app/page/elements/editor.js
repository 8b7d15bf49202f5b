import { button, h, redraw } from '../dom.js';
import { commandIn } from '../logic/commands.js';
import { fingerprintOf, isOvertaken } from '../logic/expectations/expectation.js';
import { editable } from '../logic/forwards.js';
import { flawOf } from '../logic/outgoing.js';
import { withEarlierNumbers } from '../logic/polls/poll.js';
import { keyOf } from '../logic/rows.js';
import { holdsToken } from '../logic/tokens.js';
import { t } from '../settings.js';
import { drawAttachments } from './attachments.js';
import { complaint } from './complaint.js';
import { confirmAsText, confirmCall, confirmToken } from './confirmations.js';
import { drawLinkedMessage } from './linked-message.js';
import { MessageField } from './message-field.js';
import { confirmPollEdit } from './polls/writing.js';
import { confirmDraft, drawVersion } from './returned.js';
import { avatar } from './symbol.js';
import { forgetUncalled } from './uncalled.js';

/**
 * Asks the questions that a new message would raise, about what an edit adds. Throws if a forward's address makes it too long.
 * @param {Pick<import('./sending.js').Destination, 'client' | 'conversation'>} place @param {{text?: string | null, reply_to?: number}} before
 * @param {string} text @returns {Promise<boolean>} whether it may be saved
 */
export async function confirmEdit(place, before, text) {
  const flaw = flawOf(text);
  if (flaw && 'excess' in flaw) throw complaint(t.writing.tooLong(flaw.excess));
  if (text !== before.text && holdsToken(text) && !(await confirmToken())) return false;
  const command = commandIn(text);
  if (command && command.word !== commandIn(before.text ?? '')?.word && !(await confirmAsText(place, command))) return false;
  return confirmCall(place, text, before.reply_to, before.text ?? '');
}

/**
 * Creates the row in which the user edits a message. If the message gets another text meanwhile, the user chooses between the two.
 * @param {import('./timeline.js').Timeline} timeline @param {import('../logic/entry.js').Entry} entry @param {() => void} close
 * @returns {{element: HTMLElement, focus: () => void, update: () => void}}
 */
export function createEditor(timeline, entry, close) {
  const { client } = timeline;
  const { identities } = client;
  const conversation = client.store.get(entry.id);
  const edits = timeline.editsOf(entry);
  const draft = edits.draftOf(entry.index);
  if (!edits.texts.has(entry.index)) identities.setOrigin(draft);
  let present = entry;
  const returned = isOvertaken(entry.write) ? entry.write : undefined;
  /** The fingerprint of the text that the user means to replace. */
  let seen = identities.originOf(draft)?.fingerprint ?? fingerprintOf(returned ? returned.undo?.message : entry.text);
  const hasChanged = () => seen !== fingerprintOf(present.text);

  const written = () => {
    const isUntouched = textarea.value === editable(present).own;
    edits.set(entry.index, isUntouched ? undefined : textarea.value);
    identities.setOrigin(draft, isUntouched ? undefined : { ...identities.originOf(draft), fingerprint: seen });
  };
  const submit = async (/** @type {string} */ typed) => {
    if (hasChanged()) throw complaint(t.waiting.changed.choose);
    // The message may change again while a question is open.
    const before = present;
    const text = withEarlierNumbers(before, editable(before).complete(typed));
    if (!text && !before.files?.length) return client.notice((t) => t.editor.empty);
    if (!(await confirmDraft(client, conversation, draft))) return;
    if (!(await confirmEdit({ client, conversation }, before, text))) return;
    if (!(await confirmPollEdit(before, text))) return;
    if (text !== before.text || before.write?.failure) {
      forgetUncalled(conversation);
      client.edit(conversation.id, before, text);
    }
    close();
  };
  const press = (/** @type {KeyboardEvent} */ { key }) => {
    if (key === 'Escape') close();
    return key === 'Escape';
  };
  /** @type {MessageField} */
  const field = new MessageField({ client, conversation, thread: entry.reply_to, isEdit: () => true, written, submit, press });
  const { textarea } = field;

  const conflict = h('div', { role: 'alert' });
  const goOnWith = (/** @type {string} */ text) => {
    seen = fingerprintOf(present.text);
    field.clearError();
    field.replace(text, 0, textarea.value.length);
    update();
  };
  const update = () => {
    present = timeline.entryOf(keyOf(entry)) ?? present;
    redraw(conflict, hasChanged() && drawConflict(present.text, () => goOnWith(editable(present).own), () => goOnWith(textarea.value)));
  };

  const { own, forwarded } = editable(returned ? { text: returned.request.message } : entry);
  textarea.value = edits.texts.get(entry.index) ?? own;
  textarea.ariaLabel = t.editor.label;
  const author = avatar(client.people.label(entry.from), client.people.pictureOf(entry.from));
  const element = h('div', { class: 'message first editor', 'aria-live': 'off' }, author, h('div', null,
    forwarded && drawLinkedMessage(client, forwarded, true), drawAttachments(entry.files, { lost: entry.lost_files }), conflict, field.element,
    h('div', { class: 'buttons' }, h('span', { class: 'hint' }, t.editor.hint), button(t.cancel, close), button(t.save, () => field.submit(), 'primary'))));
  const focus = () => {
    field.fit();
    textarea.focus({ preventScroll: true });
    textarea.setSelectionRange(textarea.value.length, textarea.value.length);
    element.scrollIntoView({ block: 'nearest' });
  };
  return { element, focus, update };
}

/** @param {string | null | undefined} text the new one @param {() => void} takeNew @param {() => void} keepMine @returns {HTMLElement} */
function drawConflict(text, takeNew, keepMine) {
  const texts = t.waiting.changed;
  return h('div', { class: 'warning conflict' }, h('p', null, texts.whileEditing), drawVersion(text),
    h('div', { class: 'buttons' }, button(texts.takeNew, takeNew, '', { name: 'take-new' }), button(texts.keepMine, keepMine, '', { name: 'keep-mine' })));
}
