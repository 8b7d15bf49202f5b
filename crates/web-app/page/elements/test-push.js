import { button, h } from '../dom.js';
import { section } from '../parts/forms.js';
import { t } from '../settings.js';
import { Saver } from './notification-parts.js';
import { View } from './view.js';

const texts = t.notifications.test;

/** Sends a push to all of the user's browsers, and says what pushes cannot do. */
export class TestPush extends View {
  /** @type {Saver} */
  #saver = new Saver(this);
  #isSent = false;

  /** @returns {Promise<void>} */
  async #send() {
    this.#isSent = false;
    await this.client.connection.ask('test_push');
    this.#isSent = true;
  }

  /** @returns {HTMLElement[]} */
  render() {
    if (!this.client.features.offers('test_push')) return [];
    const send = () => this.#saver.isBusy || this.#saver.save(this.#send());
    return [section({ title: texts.title, hint: texts.hint, level: 'h3' },
      h('div', { class: 'offers' }, button(texts.send, send, '', { name: 'test-push' })),
      h('p', { class: 'hint', role: 'status' }, this.#isSent && texts.sent),
      this.#saver.render())];
  }
}

customElements.define('papo-test-push', TestPush);
