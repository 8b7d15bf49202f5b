import { h } from '../dom.js';
import { isolate, personIn } from '../logic/names.js';
import { addressOfHook, curlForHook } from '../logic/tokens.js';
import { section } from '../parts/forms.js';
import { addressOfPage } from '../route.js';
import { t } from '../settings.js';
import { nameForm, SecretsView, showSecret } from './secrets.js';

/** Creates, lists and revokes the hooks of a channel. */
class Hooks extends SecretsView {
  #list = h('ul', { class: 'secrets' });

  build() {
    const { title, name: label, create: action, hint, taken } = t.tokens.hook;
    this.replaceChildren(section({ title, hint, level: 'h3' }, this.note, this.#list,
      nameForm({ kind: 'hook', label, action, refusals: { user_exists: taken } }, (name) => this.#createHook(personIn(name)))));
  }

  update() {
    this.drawList(this.#list, this.answer?.tokens ?? []);
  }

  /** @param {string} name @returns {Promise<void>} */
  async #createHook(name) {
    const { shownTitle, once, label, usage } = t.tokens.hook;
    const secret = addressOfHook(addressOfPage(), await this.create('hook', { ...this.keys, name }));
    showSecret({ title: shownTitle(isolate(name)), warning: once, label, secret, command: curlForHook(secret, t.tokens.hello), usage });
  }
}

customElements.define('papo-hooks', Hooks);

/** The hooks in a channel's settings. @param {import('../logic/client.js').Client} client @param {string} channel @returns {HTMLElement} */
export const hooksSection = (client, channel) => Object.assign(new Hooks(), { client, keys: { channel } });
