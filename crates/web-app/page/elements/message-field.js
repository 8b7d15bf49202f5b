import { button, h, iconButton, isMac, isTouch, modifier } from '../dom.js';
import { commandIn } from '../logic/commands.js';
import { begunIn, endsInDoubtfulEmoji } from '../logic/completion.js';
import { untilSettled } from '../logic/finder/finder.js';
import { chordOf, formatOf, FORMATS } from '../logic/formatting.js';
import { breakLine, nestItem, withoutEmptyItem } from '../logic/lists.js';
import { endsInBlock, flawOf, tidy, withoutControls } from '../logic/outgoing.js';
import { partToAttach, pasted } from '../logic/pasting.js';
import { reportFailure } from '../parts/submission.js';
import { t } from '../settings.js';
import { outlineOf } from './clipboard.js';
import { pickEmoji } from './emoji-picker.js';
import { createFormatBar } from './format-bar.js';
import { HeldKeys } from './held-keys.js';
import { StyledText } from './styled-text.js';
import { suggesterFor } from './suggestions.js';
import { botTag, guestTag } from './symbol.js';
import { TextPreview } from './text-preview.js';

/** A paste of this many characters can become a file by itself. */
const LONG_PASTE = 1000;
/** An insertion of more lines cannot be undone, because Chromium would take seconds over it. */
const MOST_LINES = 1000;

let fields = 0;
/** @type {WeakMap<EventTarget, MessageField>} */
const byTextarea = new WeakMap();

/** @param {EventTarget | null | undefined} textarea @returns {MessageField | undefined} */
export const fieldOf = (textarea) => (textarea ? byTextarea.get(textarea) : undefined);

/** @typedef {import('./suggestions.js').Suggestion} Suggestion */
/**
 * @typedef {object} Handlers
 * @property {(text: string) => unknown} submit  If it throws, the field shows the error.
 * @property {(event: KeyboardEvent) => boolean} press  Handles other keys, and returns whether it did.
 * @property {() => void} [written]
 * @property {() => void} [chooseFiles]
 * @property {() => void} [reactToLast]
 * @property {() => boolean} [isEdit]  Whether the text is that of a sent message, which takes no more files.
 * @property {(text: string) => Promise<boolean>} [attach]  Makes a file of a text, and returns whether the chat has it.
 */

/** A field for the text of a message, which completes names, channels and emoji. It changes nothing that the user does not choose. */
export class MessageField {
  /** @type {Suggestion[]} */
  #suggestions = [];
  /** The suggestion that Enter takes; -1 if none. */
  #chosen = -1;
  /** The sign of the word that is being completed; empty if none is. */
  #sign = '';
  /** @type {import('./suggestions.js').Suggester | undefined} */
  #suggester;
  /** Whether better suggestions may be on their way. */
  #isPending = false;
  #held = new HeldKeys({
    settle: () => untilSettled(this.#owner.client, () => this.#isPending),
    press: (key) => this.#pressHeld(key),
    type: (text) => this.#type(text),
  });
  /** The text whose command waits for the chat. A second Enter must not repeat it. @type {string | undefined} */
  #submitting;
  /** The long texts that were pasted into this message. @type {string[]} */
  #pastes = [];
  /** Ends when a long text has become a file, or has failed to. @type {Promise<boolean> | undefined} */
  #attaching;
  /** Ends when the text of the latest Enter has left the field, or was refused. @type {Promise<void> | undefined} */
  #sending;
  #isReplacing = false;
  /** Whether an input method is composing a word. */
  isComposing = false;
  /** Is shown above the field from the next change on. */
  note = '';
  #preview;
  #styled;
  #owner;
  #refresh = () => this.#suggest();

  #list = h('div', {
    role: 'listbox', tabIndex: 0, id: `suggestions-${++fields}`, class: 'suggestions', 'aria-label': t.composer.suggestions, hidden: true,
    // Its scroll bar must not take the focus, which would close it.
    onmousedown: (/** @type {Event} */ event) => event.preventDefault(),
  });
  #error = h('p', { class: 'error', role: 'alert' });
  #hint = h('p', { class: 'hint', role: 'status' });
  textarea = h('textarea', {
    rows: 1, dir: 'auto', autocomplete: 'off', 'aria-autocomplete': 'list', 'aria-controls': this.#list.id,
    // What was pasted is complete, so the Enter after it must send it.
    oninput: (/** @type {InputEvent} */ { inputType }) => this.#isReplacing || this.#written(!/^(insertFrom|history)/.test(inputType)),
    onbeforeinput: (/** @type {InputEvent} */ event) => this.#holdInput(event) || this.#breakLine(event),
    oncompositionstart: () => this.#setComposing(true),
    oncompositionend: () => this.#setComposing(false),
    onkeydown: (/** @type {KeyboardEvent} */ event) => this.#holdKey(event) || this.#press(event),
    onmousedown: () => this.#held.release(),
    onblur: () => {
      this.#held.release();
      this.#complete('');
    },
    onclick: () => this.#complete(''),
  });

  /** @param {import('./suggestions.js').Place & Handlers} owner @param {HTMLElement[]} [end] are shown after the text @param {HTMLElement[]} [start] and these before it */
  constructor(owner, end, start) {
    this.#owner = owner;
    const smile = iconButton('smile', t.composer.emoji, () => pickEmoji(owner.client, t.composer.emoji, (emoji) => this.#insert(emoji), smile));
    this.#preview = new TextPreview(owner.client, this.textarea);
    this.#styled = new StyledText(owner.client, this.textarea);
    const bar = createFormatBar(owner.client.drawer, (format) => this.#format(format), this.#preview);
    this.element = h('div', { class: 'writing' }, this.#list, this.#error, this.#hint, this.#preview.element, bar.element,
      h('div', { class: 'field' }, start, smile, this.#styled.element, bar.toggle, end));
    byTextarea.set(this.textarea, this);
  }

  /** @returns {import('../logic/formatting.js').Draft} */
  get draft() {
    const { value: text, selectionStart: start, selectionEnd: end } = this.textarea;
    return { text, start, end };
  }

  /** @returns {boolean} */
  get isEdit() {
    return !!this.#owner.isEdit?.();
  }

  /** Replaces the selection, or another part, as one step that the user can undo. @param {string} text @param {number} [start] @param {number} [end] */
  replace(text, start = this.draft.start, end = this.draft.end) {
    const { textarea } = this;
    textarea.focus();
    if (!text && start === end) return;
    textarea.setSelectionRange(start, end);
    this.#isReplacing = true;
    // This command is deprecated, but nothing else keeps the browser's history.
    const isDone = document.activeElement === textarea && text.split('\n').length <= MOST_LINES && document.execCommand(text ? 'insertText' : 'delete', false, text);
    if (!isDone) textarea.setRangeText(text, start, end, 'end');
    this.#isReplacing = false;
    this.#written(false);
  }

  /** Replaces the part that differs, and sets the selection. @param {import('../logic/formatting.js').Draft} draft */
  change({ text, start, end }) {
    // By whole words, because a browser moves a selection that ends inside an emoji.
    const [old, fresh] = [this.textarea.value, text].map((one) => one.split(/(\s+)/));
    let same = 0;
    while (same < old.length && old[same] === fresh[same]) same++;
    while (Math.min(old.length, fresh.length) > same && old.at(-1) === fresh.at(-1)) for (const words of [old, fresh]) words.pop();
    this.replace(fresh.slice(same).join(''), old.slice(0, same).join('').length, old.join('').length);
    this.textarea.setSelectionRange(start, end);
  }

  /** Takes a pasted text, also if the focus was elsewhere. @param {ClipboardEvent} event @param {boolean} isPlain */
  paste(event, isPlain) {
    const [plain, html] = ['text/plain', 'text/html'].map((type) => event.clipboardData?.getData(type).replace(/\r\n?/g, '\n') ?? '');
    const text = isPlain ? plain : pasted(this.draft, plain, outlineOf(html));
    if (text.length >= LONG_PASTE) this.#pastes.push(text);
    if (text === plain && event.target === this.textarea) return;
    event.preventDefault();
    this.replace(text);
  }

  /** Makes the field as high as its text, up to the limit in the style sheet, and updates its formatting and preview. */
  fit() {
    this.textarea.style.height = 'auto';
    this.textarea.style.height = `${this.textarea.scrollHeight}px`;
    this.#styled.update();
    this.#preview.update();
  }

  clearError() {
    this.#error.textContent = '';
    this.#error.ariaLive = null;
  }

  /** @param {string} text */
  setText(text) {
    this.textarea.value = text;
    this.#setComposing(false);
    this.#pastes = [];
    this.#preview.show(false);
    this.#written(false);
  }

  /** @param {Handlers['submit']} [take] gets the text, unless the chat would refuse it @returns {Promise<void>} */
  async submit(take = this.#owner.submit) {
    if (this.#attaching && !(await this.#attaching)) return;
    const text = tidy(withoutEmptyItem(this.textarea.value));
    if (text === this.#submitting) return;
    this.clearError();
    const flaw = flawOf(text);
    if (flaw && 'excess' in flaw) return this.#showExcess(flaw.excess);
    if (flaw) {
      const remove = () => this.replace(withoutControls(this.textarea.value), 0, this.textarea.value.length);
      return this.#error.replaceChildren(t.composer.control(flaw.code, flaw.line), ' ', button(t.composer.removeControls, remove, 'link'));
    }
    this.#submitting = text;
    try {
      await take(text);
    } catch (/** @type {any} */ error) {
      this.#error.replaceChildren(reportFailure(this.#error, error));
    } finally {
      if (this.#submitting === text) this.#submitting = undefined;
    }
  }

  /** @param {number} excess */
  #showExcess(excess) {
    const { value } = this.textarea;
    const { content } = partToAttach(value, this.#pastes);
    // As a file, a private command would lose its meaning, and reach this conversation.
    const isPrivate = /^(message|secret|buried|stacked)$/.test(commandIn(content)?.kind ?? '');
    if (this.isEdit) return this.#error.replaceChildren(`${t.writing.tooLong(excess)} ${t.writing.noFilesInEdit}`);
    if (!this.#owner.attach || isPrivate) return this.#error.replaceChildren(t.composer.tooLong(excess));
    const attach = () => void (this.#attaching ??= this.#attach(content).finally(() => (this.#attaching = undefined)));
    this.#error.replaceChildren(t.writing.tooLong(excess), ' ', button(content === value ? t.writing.attachAll : t.writing.attachPaste, attach, 'link'));
  }

  /** The text leaves the field only once the chat has the file, so a refusal or a reload loses nothing. @param {string} content @returns {Promise<boolean>} */
  async #attach(content) {
    const { textarea } = this;
    textarea.focus();
    this.clearError();
    const isStored = await this.#owner.attach?.(content).catch((error) => this.#error.replaceChildren(t.errorText(error)));
    if (!isStored || !textarea.isConnected || !textarea.value.includes(content)) return false;
    const { start, end } = partToAttach(textarea.value, [content]);
    const [cursor, focused] = [textarea.selectionEnd, document.activeElement];
    this.replace('', start, end);
    textarea.selectionStart = textarea.selectionEnd = cursor > end ? cursor - (end - start) : Math.min(cursor, start);
    if (focused instanceof HTMLElement) focused.focus();
    return true;
  }

  /** @param {import('../logic/formatting.js').Format} format */
  #format(format) {
    if (!endsInBlock(this.#beforeCursor)) this.change(FORMATS[format].toggle(this.draft));
    else if (format === 'code' || format === 'block') this.change(FORMATS.block.toggle(this.draft));
    else this.#error.replaceChildren(t.writing.inCode);
  }

  /** Continues a list or a quotation. The keyboard of a phone reports a line break, but not always its key. @param {InputEvent} event */
  #breakLine(event) {
    const isBreak = /^insert(LineBreak|Paragraph)$/.test(event.inputType) || (event.inputType === 'insertText' && event.data === '\n');
    if (!isBreak || !event.cancelable || this.isComposing || this.#isReplacing) return;
    const draft = breakLine(this.draft);
    if (!draft) return;
    event.preventDefault();
    const { textarea } = this;
    const below = textarea.scrollHeight - textarea.scrollTop;
    this.change(draft);
    // Chromium does not scroll to a line that the page has inserted.
    textarea.scrollTop = textarea.scrollHeight - below;
  }

  /** @param {boolean} isComposing */
  #setComposing(isComposing) {
    this.isComposing = isComposing;
    this.#styled.element.classList.toggle('composing', isComposing);
  }

  #chooseFiles() {
    if (this.isEdit) this.#error.replaceChildren(t.writing.noFilesInEdit);
    else this.#owner.chooseFiles?.();
  }

  get #beforeCursor() {
    return this.textarea.value.slice(0, this.textarea.selectionStart);
  }

  /** @param {boolean} isTyped */
  #written(isTyped) {
    const hadError = !!this.#error.textContent;
    this.clearError();
    const flaw = !this.#attaching && flawOf(withoutControls(tidy(this.textarea.value)));
    // A screen reader must not repeat the excess with every key.
    this.#error.ariaLive = flaw && hadError ? 'off' : null;
    if (flaw && 'excess' in flaw) this.#showExcess(flaw.excess);
    const hint = endsInBlock(this.textarea.value) && !isTouch() ? t.composer.inBlock(modifier('Enter')) : this.note;
    if (this.#hint.textContent !== hint) this.#hint.textContent = hint;
    this.fit();
    this.#suggestions = [];
    this.#complete(isTyped ? begunIn(this.#beforeCursor)[0] ?? '' : '');
    this.#owner.written?.();
  }

  /** Whether taking a suggestion would change nothing. @param {Suggestion} suggestion @returns {boolean} */
  #isTyped({ text }) {
    return text.trim().toLowerCase() === begunIn(this.#beforeCursor).join('').trim().toLowerCase();
  }

  /**
   * Enter and Tab wait for the suggestions, which could otherwise send half a name.
   * @param {KeyboardEvent} event @returns {boolean} whether it waits
   */
  #holdKey(event) {
    const { key, shiftKey, ctrlKey, metaKey, altKey, repeat, isComposing } = event;
    const takes = (key === 'Enter' || key === 'Tab') && !(shiftKey || ctrlKey || metaKey || altKey || repeat || isComposing);
    if (/^(Arrow.*|Home|End|Escape)$/.test(key) || (key === 'Enter' && !takes && !repeat)) this.#held.release();
    const [first] = this.#suggestions;
    const isDecided = this.#chosen > 0 || (!!first && this.#isTyped(first));
    if (!takes || !(this.#held.isHolding || (this.#isPending && !isDecided))) return false;
    event.preventDefault();
    event.stopPropagation();
    this.#held.hold({ key });
    return true;
  }

  /** @param {InputEvent} event @returns {boolean} whether the input waits behind a key */
  #holdInput(event) {
    if (!this.#held.isHolding || this.#isReplacing) return false;
    const { start, end } = this.draft;
    const waits = event.inputType === 'insertText' && event.cancelable && start === end;
    if (waits) {
      event.preventDefault();
      this.#held.hold({ text: event.data ?? '' });
    } else this.#held.release();
    return waits;
  }

  /** @param {string} key @returns {Promise<void>} */
  async #pressHeld(key) {
    const event = new KeyboardEvent('keydown', { key, cancelable: true });
    this.#press(event);
    // The keys after it belong to the next message.
    await this.#sending;
    if (key !== 'Enter' || event.defaultPrevented) return;
    const draft = breakLine(this.draft);
    if (draft) this.change(draft);
    else this.#type('\n');
  }

  /** Inserts a text as if it were typed now. @param {string} text */
  #type(text) {
    this.textarea.setRangeText(text, this.draft.end, this.draft.end, 'end');
    this.#written(document.activeElement === this.textarea);
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const { key, shiftKey } = event;
    // An Enter that is still held from a button, such as a recording's Stop, must not send.
    if (key === 'Enter' && event.repeat && !shiftKey && !endsInBlock(this.#beforeCursor)) return event.preventDefault();
    const count = this.#suggestions.length;
    const chosen = this.#suggestions[this.#chosen];
    const completes = chosen && !this.#isTyped(chosen);
    if (/^(ArrowLeft|ArrowRight|Home|End)$/.test(key)) this.#complete('');
    const format = formatOf(event, isMac());
    const chord = chordOf(event, isMac()) ?? '';
    const nested = key === 'Tab' && !event.ctrlKey && !event.altKey && nestItem(this.draft, shiftKey);
    if (format) this.#format(format);
    else if (nested) this.change(nested);
    else if (chord === 'U' || chord === 'O') this.#chooseFiles();
    else if (/^Shift (Intl)?Backslash$/.test(chord)) this.#owner.reactToLast?.();
    else if (key === 'Enter' && (event.ctrlKey || event.metaKey)) this.submit();
    else if (count && key === 'ArrowDown') this.#choose((this.#chosen + 1) % count);
    else if (count && key === 'ArrowUp') this.#choose((Math.max(0, this.#chosen) + count - 1) % count);
    else if (count && !shiftKey && ((key === 'Enter' && completes) || key === 'Tab')) this.#take(chosen ?? this.#suggestions[0]);
    else if (count && key === 'Escape') this.#complete('');
    // On a touch screen, Enter begins a new line, as it does in other apps there.
    else if (key === 'Enter' && !shiftKey && !isTouch() && !endsInBlock(this.#beforeCursor)) this.#sending = this.submit();
    else if (!this.#owner.press(event)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** Begins, continues or ends the suggestions. They follow what the client fetches meanwhile. @param {string} sign */
  #complete(sign) {
    const { client } = this.#owner;
    if (sign && sign !== this.#sign) this.#suggester = suggesterFor(this.#owner, sign);
    this.#sign = sign;
    if (sign) client.addEventListener('change', this.#refresh);
    else client.removeEventListener('change', this.#refresh);
    this.#suggest();
  }

  #suggest() {
    const [sign, begun] = begunIn(this.#beforeCursor);
    const { suggestions = [], isPending = false } = (sign === this.#sign && this.#suggester?.(begun)) || {};
    this.#isPending = isPending;
    const before = this.#suggestions;
    const shown = (/** @type {Suggestion[]} */ list) =>
      JSON.stringify(list.map(({ text, label, hint, isVague }) => [text, label, hint, isVague]));
    if (before.length && shown(before) === shown(suggestions)) return;
    const chosen = suggestions.findIndex(({ text }) => this.#chosen > 0 && text && text === before[this.#chosen]?.text);
    this.#suggestions = suggestions;
    this.#list.hidden = !suggestions.length;
    this.#list.replaceChildren(...suggestions.map((suggestion, index) => h('div', {
      role: 'option', id: `${this.#list.id}-${index}`, 'aria-selected': 'false',
      // A click would be too late: the text field would already have lost the focus.
      onmousedown: (/** @type {Event} */ event) => {
        event.preventDefault();
        this.#take(suggestion);
      },
    }, h('span', { class: 'image' }, suggestion.image), h('span', { class: 'name' }, suggestion.label), botTag(suggestion.kind),
    guestTag(suggestion.guest), suggestion.hint && h('span', { class: 'hint' }, suggestion.hint))));
    // Enter must send a text that ends in a lone sign.
    const isMeant = begun && !suggestions[0]?.isVague && !endsInDoubtfulEmoji(this.#beforeCursor);
    this.#choose(Math.max(isMeant ? 0 : -1, chosen));
  }

  /** @param {number} index */
  #choose(index) {
    this.#list.children[this.#chosen]?.setAttribute('aria-selected', 'false');
    this.#chosen = index;
    const option = this.#list.children[index];
    option?.setAttribute('aria-selected', 'true');
    option?.scrollIntoView({ block: 'nearest' });
    if (option) this.textarea.setAttribute('aria-activedescendant', option.id);
    else this.textarea.removeAttribute('aria-activedescendant');
  }

  /** @param {Suggestion} suggestion */
  #take({ text, run }) {
    const end = this.textarea.selectionStart;
    const start = end - begunIn(this.#beforeCursor).join('').length;
    // A name in colons must stand alone.
    const space = text.startsWith(':') && endsInDoubtfulEmoji(this.#beforeCursor) ? ' ' : '';
    this.replace(space + text, start, end);
    run?.();
  }

  /** @param {string} emoji */
  #insert(emoji) {
    // A name in colons must stand alone.
    const text = emoji.startsWith(':') ? `${/\S$/.test(this.#beforeCursor) ? ' ' : ''}${emoji} ` : emoji;
    this.replace(text);
  }
}
