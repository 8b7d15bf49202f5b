import { layoutOfControls } from '../bots/controls.js';
import { currentOf, Form } from './form.js';

/** @typedef {Pick<import('../entry.js').Details, 'layout' | 'controls'>} Content */

/** With more forms than this, those without any entry are forgotten. */
const MOST = 1000;

/** What the user has entered into messages. It outlives their rows, but not the page. */
export class MessageForms {
  /** @type {Map<string, {form: Form, controls?: Content['controls']}>} */
  #known = new Map();
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
    client.addEventListener('restored', () => this.#known.clear());
  }

  /** @param {import('../bots/interactions.js').Source} source @param {Content} content @returns {Form} */
  of({ key, conversation, thread }, { layout, controls = [] }) {
    const place = `${key} ${thread}`;
    const known = this.#known.get(place) ?? { form: new Form([], { current: currentOf(this.#client, conversation.id) }) };
    if (this.#known.size > MOST) this.#known = new Map([...this.#known].filter(([, { form }]) => Object.keys(form.typed).length));
    const { form } = known;
    if (layout?.length) form.update(layout);
    else if (known.controls !== controls) {
      // A press carries no values, so new controls begin afresh.
      form.typed = {};
      form.update(layoutOfControls(controls));
    }
    this.#known.set(place, { form, controls });
    return form;
  }
}
