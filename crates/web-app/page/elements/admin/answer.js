import { button, h } from '../../dom.js';
import { t } from '../../settings.js';
import { View } from '../view.js';

/** @typedef {(answer: Record<string, any>) => import('../../dom.js').Child[]} Draw */

/** Asks the chat once, and shows the answer. After a failure it offers to ask again. */
class Answer extends View {
  /** @type {Record<string, any> | undefined} */
  #answer;
  /** @type {import('../../logic/outbox.js').Failure | undefined} */
  #failure;
  #service;
  #draw;

  /** @param {string} service @param {Draw} draw */
  constructor(service, draw) {
    super();
    this.#service = service;
    this.#draw = draw;
  }

  build() {
    this.#ask();
  }

  render() {
    if (this.#answer) return this.#draw(this.#answer);
    if (!this.#failure) return [h('p', { class: 'hint' }, t.loading)];
    return [h('p', { class: 'error', role: 'alert' }, t.errorText(this.#failure), ' ', button(t.retry, () => this.#ask(), 'link'))];
  }

  /** @returns {Promise<void>} */
  async #ask() {
    try {
      this.#answer = await this.client.connection.ask(this.#service);
    } catch (/** @type {any} */ failure) {
      this.#failure = failure;
    }
    this.update();
  }
}

customElements.define('papo-answer', Answer);

/**
 * `draw` is called at each change, as `render` is.
 * @param {import('../../logic/client.js').Client} client @param {string} service @param {Draw} draw @returns {HTMLElement}
 */
export const answerOf = (client, service, draw) => Object.assign(new Answer(service, draw), { client });
