import { button, h } from '../dom.js';
import { commandIn } from '../logic/commands.js';
import { callToAll } from '../logic/outgoing.js';
import { holdsToken } from '../logic/tokens.js';
import { t } from '../settings.js';
import { drawAttachments } from './attachments.js';
import { MessageField } from './message-field.js';
import { confirmAsText, confirmCall, confirmToken } from './sending.js';
import { avatar } from './symbol.js';
import { forgetUncalled } from './uncalled.js';

/**
 * Asks the questions that a new message would raise, about what an edit adds.
 * @param {import('../logic/store.js').Conversation} conversation @param {{text?: string | null, reply_to?: number}} before @param {string} text
 * @returns {Promise<boolean>} whether it may be saved
 */
export async function confirmEdit(conversation, before, text) {
  if (text !== before.text && holdsToken(text) && !(await confirmToken())) return false;
  const command = commandIn(text);
  if (command && command.word !== commandIn(before.text ?? '')?.word && !(await confirmAsText({ conversation }, command))) return false;
  return !!callToAll(before.text ?? '') || confirmCall({ conversation }, text, before.reply_to);
}

/**
 * Creates the row in which the user edits a message.
 * @param {import('./timeline.js').Timeline} timeline @param {import('../logic/entry.js').Entry} entry @param {() => void} close
 * @returns {{element: HTMLElement, focus: () => void}}
 */
export function createEditor(timeline, entry, close) {
  const { client } = timeline;
  const conversation = client.store.get(entry.id);
  const edits = timeline.editsOf(entry);
  /** @type {MessageField} */
  const field = new MessageField({
    client,
    conversation,
    thread: entry.reply_to,
    isEdit: () => true,
    written: () => edits.set(entry.index, field.textarea.value === entry.text ? undefined : field.textarea.value),
    async submit(text) {
      if (!text && !entry.files?.length) return client.notice((t) => t.editor.empty);
      if (!(await confirmEdit(conversation, entry, text))) return;
      if (text !== entry.text || entry.write?.failure) {
        forgetUncalled(conversation);
        client.edit(conversation.id, entry, text);
      }
      close();
    },
    press({ key }) {
      if (key === 'Escape') close();
      return key === 'Escape';
    },
  });
  const { textarea } = field;
  textarea.value = edits.texts.get(entry.index) ?? entry.text ?? '';
  textarea.ariaLabel = t.editor.label;
  const author = avatar(client.people.label(entry.from), client.people.pictureOf(entry.from));
  const element = h('div', { class: 'message first editor', 'aria-live': 'off' }, author, h('div', null, drawAttachments(entry.files), field.element,
    h('div', { class: 'buttons' }, h('span', { class: 'hint' }, t.editor.hint), button(t.cancel, close), button(t.save, () => field.submit(), 'primary'))));
  const focus = () => {
    field.fit();
    textarea.focus({ preventScroll: true });
    textarea.setSelectionRange(textarea.value.length, textarea.value.length);
    element.scrollIntoView({ block: 'nearest' });
  };
  return { element, focus };
}
