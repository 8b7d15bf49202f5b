import { button, h } from '../../dom.js';
import { t } from '../../settings.js';
import { View } from '../view.js';

/** @typedef {(answer: Record<string, any>, renew: () => Promise<void>) => import('../../dom.js').Child[]} Draw */

/** Shows the chat's present answer to a read. After a failure it offers to ask again. */
class Answer extends View {
  /** @type {Record<string, any> | undefined} */
  #answer;
  /** @type {import('../../logic/outbox.js').Failure | undefined} */
  #failure;
  /** The number of fetches begun, and the one whose answer is shown. Answers may overtake each other. */
  #fetches = 0;
  #adopted = 0;
  #service;
  #draw;

  /** @param {string} service @param {Draw} draw */
  constructor(service, draw) {
    super();
    this.#service = service;
    this.#draw = draw;
  }

  build() {
    this.keepCurrent(() => this.#ask());
  }

  /** A rule with another value gets a new control, which takes over the focus. */
  update() {
    const focused = this.querySelector('input:focus');
    super.update();
    if (!(focused instanceof HTMLInputElement) || focused.isConnected) return;
    const inputs = [...this.querySelectorAll('input')].filter(({ name }) => name === focused.name);
    (inputs.find(({ checked }) => checked) ?? inputs[0])?.focus();
  }

  render() {
    if (this.#answer) return this.#draw(this.#answer, () => this.#ask());
    if (!this.#failure) return [h('p', { class: 'hint' }, t.loading)];
    return [h('p', { class: 'error', role: 'alert' }, t.errorText(this.#failure), ' ', button(t.retry, () => this.#ask(), 'link'))];
  }

  /** @returns {Promise<void>} */
  async #ask() {
    const number = ++this.#fetches;
    try {
      const answer = await this.client.connection.ask(this.#service);
      if (number > this.#adopted) [this.#answer, this.#adopted] = [answer, number];
    } catch (/** @type {any} */ failure) {
      this.#failure = failure;
    }
    this.update();
  }
}

customElements.define('papo-answer', Answer);

/**
 * `draw` is called at each change, as `render` is. It awaits `renew` after a write.
 * @param {import('../../logic/client.js').Client} client @param {string} service @param {Draw} draw @returns {HTMLElement}
 */
export const answerOf = (client, service, draw) => Object.assign(new Answer(service, draw), { client });
