import { avatar, h, iconButton, isTouch } from '../dom.js';
import { findEmoji, inTone } from '../logic/emoji.js';
import { search } from '../logic/text.js';
import { t } from '../settings.js';
import { catalog, loadEmoji, nameOf, pickEmoji } from './emoji-picker.js';

/** The maximum size of a message. */
const MOST_BYTES = 8192;
/** The beginning of a name or an emoji right before the cursor. */
const BEGUN = /(?:^|[\s(])([@:])([\p{L}\d_.+-]{1,30})$/u;
const SUGGESTED = 6;
let fields = 0;

/** @typedef {{text: string, label: string, image: Node | string}} Suggestion */
/**
 * @typedef {object} Owner
 * @property {import('../logic/client.js').Client} client
 * @property {import('../logic/store.js').Conversation} conversation
 * @property {(text: string) => void} submit
 * @property {(event: KeyboardEvent) => boolean} press  Handles other keys, and returns whether it did.
 * @property {() => void} [written]
 */

/** A field for the text of a message, which completes names and emoji. It changes nothing that the user does not choose. */
export class MessageField {
  /** @type {Suggestion[]} */
  #suggestions = [];
  #chosen = 0;
  #owner;

  #list = h('div', { role: 'listbox', id: `suggestions-${++fields}`, class: 'suggestions', 'aria-label': t.composer.suggestions, hidden: true });
  #error = h('p', { class: 'error', role: 'alert' });
  textarea = h('textarea', {
    rows: 1, dir: 'auto', autocomplete: 'off', 'aria-autocomplete': 'list', 'aria-controls': this.#list.id,
    oninput: () => this.#written(),
    onkeydown: (/** @type {KeyboardEvent} */ event) => this.#press(event),
    onblur: () => this.#suggest([]),
  });

  /** @param {Owner} owner @param {HTMLElement} [end] is shown after the text */
  constructor(owner, end) {
    this.#owner = owner;
    const smile = iconButton('smile', t.composer.emoji, () => pickEmoji(owner.client, t.composer.emoji, (emoji) => this.#insert(emoji)));
    this.element = h('div', { class: 'writing' }, this.#list, this.#error, h('div', { class: 'field' }, smile, this.textarea, end));
  }

  /** Makes the field as high as its text, up to the limit in the style sheet. */
  fit() {
    this.textarea.style.height = 'auto';
    this.textarea.style.height = `${this.textarea.scrollHeight}px`;
  }

  clear() {
    this.textarea.value = '';
    this.#written();
  }

  submit() {
    const text = this.textarea.value.trim();
    if (new TextEncoder().encode(text).length > MOST_BYTES) this.#error.textContent = t.composer.tooLong;
    else this.#owner.submit(text);
  }

  #written() {
    this.#error.textContent = '';
    this.fit();
    this.#suggest(this.#find());
    this.#owner.written?.();
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    // Safari ends a composition before the Enter that confirms it, which then has this code.
    if (event.isComposing || event.keyCode === 229) return;
    const { key, shiftKey } = event;
    const count = this.#suggestions.length;
    const isComplete = count > 0 && this.#suggestions[this.#chosen].text.trim() === this.#begun().join('');
    if (count && key === 'ArrowDown') this.#choose((this.#chosen + 1) % count);
    else if (count && key === 'ArrowUp') this.#choose((this.#chosen + count - 1) % count);
    else if (count && ((key === 'Enter' && !isComplete) || key === 'Tab')) this.#take(this.#suggestions[this.#chosen]);
    else if (count && key === 'Escape') this.#suggest([]);
    // On a touch screen, Enter begins a new line, as it does in other apps there.
    else if (key === 'Enter' && !shiftKey && !isTouch()) this.submit();
    else if (!this.#owner.press(event)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** @returns {string[]} the sign and the word before the cursor, if they can be completed */
  #begun() {
    return BEGUN.exec(this.textarea.value.slice(0, this.textarea.selectionStart))?.slice(1) ?? [];
  }

  /** @returns {Suggestion[]} */
  #find() {
    const { client, conversation } = this.#owner;
    const [sign, begun] = this.#begun();
    if (sign === '@') {
      const users = conversation.about?.users ?? (conversation.isChannel ? [] : [conversation.name]);
      return search(users, begun, (name) => name).slice(0, SUGGESTED).map((name) => ({ text: `@${name} `, label: name, image: avatar(name) }));
    }
    if (sign !== ':') return [];
    const known = catalog;
    loadEmoji().then(() => catalog !== known && document.activeElement === this.textarea && this.#suggest(this.#find()));
    // Enter must send a text that ends in ":D", ":-D" or ":80".
    if (!/^(\p{L}.|[+-]1)/u.test(begun)) return [];
    return findEmoji(catalog, begun).slice(0, SUGGESTED).map((item) => {
      const emoji = inTone(item, client.drawer.get('tone'));
      return { text: `${emoji} `, label: nameOf(item), image: emoji };
    });
  }

  /** @param {Suggestion[]} suggestions */
  #suggest(suggestions) {
    this.#suggestions = suggestions;
    this.#list.hidden = !suggestions.length;
    this.#list.replaceChildren(...suggestions.map((suggestion, index) => h('div', {
      role: 'option', id: `${this.#list.id}-${index}`, 'aria-selected': 'false',
      // A click would be too late: the text field would already have lost the focus.
      onpointerdown: (/** @type {Event} */ event) => {
        event.preventDefault();
        this.#take(suggestion);
      },
    }, h('span', { class: 'image' }, suggestion.image), suggestion.label)));
    this.#choose(0);
  }

  /** @param {number} index */
  #choose(index) {
    this.#list.children[this.#chosen]?.setAttribute('aria-selected', 'false');
    this.#chosen = index;
    const option = this.#list.children[index];
    option?.setAttribute('aria-selected', 'true');
    if (option) this.textarea.setAttribute('aria-activedescendant', option.id);
    else this.textarea.removeAttribute('aria-activedescendant');
  }

  /** @param {Suggestion} suggestion */
  #take({ text }) {
    const end = this.textarea.selectionStart;
    this.textarea.setRangeText(text, end - this.#begun().join('').length, end, 'end');
    this.#written();
  }

  /** @param {string} emoji */
  #insert(emoji) {
    this.textarea.setRangeText(emoji, this.textarea.selectionStart, this.textarea.selectionEnd, 'end');
    this.#written();
    if (!isTouch()) this.textarea.focus();
  }
}
