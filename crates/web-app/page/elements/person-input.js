import { h } from '../dom.js';
import { field } from '../parts/forms.js';
import { t } from '../settings.js';
import { Offers } from './offers.js';
import { OptionList } from './option-list.js';

/** A form's field for a person, with the people whom its text finds. Choosing one writes the name of their account into it. */
export class PersonInput {
  #client;
  #offers;
  #list;
  #isFollowing = false;

  /**
   * @param {import('../logic/client.js').Client} client @param {string} name @param {string} label
   * @param {import('../logic/finder/people.js').PeopleScope} scope
   */
  constructor(client, name, label, scope) {
    this.#client = client;
    this.#offers = new Offers(client, { people: scope });
    this.input = h('input', {
      name, required: true,
      onfocus: () => this.#begin(),
      oninput: () => this.#begin(),
      onkeydown: (/** @type {KeyboardEvent} */ event) => this.#press(event),
    });
    const offer = (/** @type {string} */ typed, /** @type {number} */ limit) => this.#offers.find(typed, limit);
    this.#list = new OptionList(this.input, { title: label, nothing: t.people.nothing, offer, take: (item) => this.#take(item) });
    // A click in the list must not take the focus from the field.
    const onmousedown = (/** @type {Event} */ event) => event.preventDefault();
    const found = h('div', { class: 'found', onmousedown }, this.#list.list, this.#list.note);
    this.element = h('div', { class: 'person-input' }, field(label, this.input), found);
    // The caller has put it on the page by then, and may have written a name into it.
    queueMicrotask(() => this.#begin());
  }

  /** The account that the text names. The chat refuses any other text. @returns {Promise<string>} */
  async resolve() {
    const { people } = this.#client;
    const { value } = this.input;
    if (value && !people.has(value)) await this.#offers.settled(() => this.#list.isPending);
    return people.resolve(value);
  }

  #begin() {
    this.#list.restart();
    this.element.classList.toggle('is-complete', this.#client.people.has(this.input.value));
    if (this.#isFollowing || !this.input.isConnected) return;
    this.#isFollowing = true;
    this.#offers.follow(this.input, () => this.#list.update());
  }

  /** Enter also submits the form. @param {KeyboardEvent} event */
  #press(event) {
    if (event.isComposing) return;
    const chosen = this.#list.items[this.#list.chosen];
    if (event.key === 'Enter' && chosen) this.#take(chosen);
    else if (this.#list.press(event)) event.preventDefault();
  }

  /** @param {import('./option-list.js').Item} item */
  #take({ name, alias = name }) {
    this.input.value = alias;
    this.input.focus();
    this.input.dispatchEvent(new Event('input', { bubbles: true }));
  }
}
