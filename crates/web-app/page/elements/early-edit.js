import { editable } from '../logic/forwards.js';
import { isMessage } from '../logic/pending.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { confirmEdit } from './editor.js';
import { fieldOf } from './message-field.js';

/** Edits a message that is still on its way, in the field for new messages. Once it is stored, the edit moves to its editor. */
export class EarlyEdit {
  /** @type {import('../logic/outbox.js').Write | undefined} */
  write;
  #isSaving = false;
  #timeline;
  #field;

  /** @param {import('./timeline.js').ConversationTimeline} timeline @param {import('./message-field.js').MessageField} field */
  constructor(timeline, field) {
    this.#timeline = timeline;
    this.#field = field;
  }

  /** @returns {boolean} whether the user's last message is on its way */
  begin() {
    const { client, conversation, feed } = this.#timeline;
    const last = client.writes(conversation).findLast((write) => isMessage(write) && write.request.reply_to === feed.thread && !write.failure);
    if (!last || last.index) return false;
    this.write = last;
    this.#field.note = t.writing.correcting;
    this.#field.setText(editable({ text: this.#text }).own);
    return true;
  }

  /** @returns {string | undefined} */
  get #text() {
    return this.write?.correction ?? this.write?.request.message;
  }

  /** Whether the field only repeats the message. As a draft, that would be sent twice. @returns {boolean} */
  get isUntouched() {
    return !!this.write && this.#field.textarea.value === editable({ text: this.#text }).own;
  }

  /** @param {string} [text] stays in the field */
  end(text = '') {
    this.write = undefined;
    this.#field.note = '';
    this.#field.setText(text);
  }

  /** The message, once it is stored. */
  get #entry() {
    const id = this.write?.request.request_id;
    return this.#timeline.feed.entries.findLast(({ own, request_id }) => own && request_id === id);
  }

  update() {
    const { draft, textarea, isComposing } = this.#field;
    const entry = this.write && !this.#isSaving && !isComposing && document.activeElement === textarea && this.#entry;
    if (!entry) return;
    this.#timeline.edit(entry);
    const editor = fieldOf(document.activeElement);
    if (!editor || editor === this.#field) return;
    editor.change(draft);
    this.end();
  }

  /** @param {string} typed @returns {Promise<void>} */
  async save(typed) {
    const { client, conversation, feed } = this.#timeline;
    const before = this.#text;
    const text = editable({ text: before }).complete(typed);
    if (!text && !this.write?.uploads) throw complaint(t.editor.empty);
    this.#isSaving = true;
    const isWanted = await confirmEdit({ client, conversation }, { text: before, reply_to: feed.thread }, text);
    this.#isSaving = false;
    if (!isWanted) return;
    const isKnown = !!this.write && client.actions.correct(this.write, text);
    this.end(isKnown ? '' : text);
    if (!isKnown) throw complaint(t.writing.notCorrected);
  }
}
