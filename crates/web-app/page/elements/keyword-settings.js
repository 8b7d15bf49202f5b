/** The user's keywords, in the settings of notifications. */
import { button, h, icon, keep } from '../dom.js';
import { flawOfKeyword, LONGEST_KEYWORD, MOST_KEYWORDS, splitKeywords } from '../logic/keywords.js';
import { form, section } from '../parts/forms.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { Saver } from './notification-parts.js';
import { View } from './view.js';

const texts = t.notifications.keywords;

export class KeywordSettings extends View {
  /** @type {Saver} */
  #saver = new Saver(this);
  #input = h('input', {
    name: 'keyword', placeholder: texts.example, 'aria-label': texts.label, autocomplete: 'off', autocapitalize: 'off', dir: 'auto',
    // The other settings need no button, so people type and leave.
    onchange: () => this.#addButton.click(),
  });
  #addButton = h('button', { name: 'add-keyword' }, texts.add);
  #form = keep('form', form(() => this.#add(), h('div', { class: 'row' }, this.#input, this.#addButton)));

  /** @returns {HTMLElement[]} */
  render() {
    const { preferences } = this.client;
    const chips = preferences.keywords.all.map((keyword) =>
      button([h('bdi', null, keyword), icon('close')], () => this.#remove(keyword), '', { 'aria-label': texts.remove(keyword) }));
    return [section({ title: texts.title, hint: texts.hint, level: 'h3' },
      this.#form,
      h('div', { class: 'chips', role: 'group', 'aria-label': texts.title, hidden: !chips.length }, chips),
      this.#saver.render())];
  }

  /** @returns {Promise<void>} */
  async #add() {
    const typed = this.#input.value;
    const added = splitKeywords(typed);
    if (!added.length) return;
    for (const keyword of added) {
      const flaw = flawOfKeyword(keyword);
      if (flaw) throw complaint(texts[flaw](keyword, LONGEST_KEYWORD));
    }
    await this.client.preferences.changeKeywords((present) => {
      const all = [...new Set([...present, ...added])];
      if (all.length > MOST_KEYWORDS) throw complaint(texts.tooMany(MOST_KEYWORDS));
      return all;
    });
    // The user may have begun the next one meanwhile.
    if (this.#input.value.startsWith(typed)) this.#input.value = this.#input.value.slice(typed.length);
  }

  /** @param {string} keyword @returns {void} */
  #remove(keyword) {
    // The chip is about to go, and the field would open a phone's keyboard.
    this.#addButton.focus({ preventScroll: true });
    this.#saver.save(this.client.preferences.changeKeywords((present) => present.filter((other) => other !== keyword)));
  }
}

customElements.define('papo-keywords', KeywordSettings);
