import { h, iconButton } from '../dom.js';
import { isolate, personIn } from '../logic/names.js';
import { addressOfHook, curlForHook } from '../logic/tokens.js';
import { section } from '../parts/forms.js';
import { addressOfPage } from '../route.js';
import { t } from '../settings.js';
import { openHookSettings, settingsSummary, silentTag } from './hook-settings.js';
import { pageLanguage } from './mail/language.js';
import { nameForm, SecretsView, showSecret } from './secrets.js';

/** Creates, lists, configures and revokes the hooks of a channel. */
class Hooks extends SecretsView {
  #list = h('ul', { class: 'secrets' });

  build() {
    const { title, name: label, create: action, hint, taken } = t.tokens.hook;
    this.replaceChildren(section({ title, hint, level: 'h3' }, this.note, this.#list,
      nameForm({ kind: 'hook', label, action, refusals: { user_exists: taken } }, (name) => this.#createHook(personIn(name)))));
  }

  update() {
    this.drawList(this.#list, this.answer?.tokens ?? [], (hook) => this.#extrasOf(hook));
  }

  /** @param {import('./secrets.js').Token} hook @returns {import('./secrets.js').Extras} */
  #extrasOf(hook) {
    const { client } = this;
    const open = () => openHookSettings(client, hook, (keys) => this.change('hook_settings', keys));
    const action = client.features.offers('hook_settings')
      && iconButton('gear', t.onCall.hook.settingsOf(isolate(hook.name)), open, { name: 'hook-settings', 'aria-haspopup': 'dialog' });
    return { tag: silentTag(hook), details: settingsSummary(client, hook), action };
  }

  /** @param {string} name @returns {Promise<void>} */
  async #createHook(name) {
    const { shownTitle, once, label } = t.tokens.hook;
    const { token, id } = await this.createWithId('hook', { ...this.keys, name });
    const secret = addressOfHook(addressOfPage(), token);
    const hasSettings = this.client.features.offers('hook_settings');
    // The address is shown only once, so it does not wait for this.
    if (hasSettings && pageLanguage === 'pt') this.client.attempt(this.change('hook_settings', { id, language: 'pt' }));
    const usage = hasSettings ? `${t.tokens.hook.usage} ${t.onCall.hook.formats}` : t.tokens.hook.usage;
    showSecret({ title: shownTitle(isolate(name)), warning: once, label, secret, command: curlForHook(secret, t.tokens.hello), usage });
  }
}

customElements.define('papo-hooks', Hooks);

/** The hooks in a channel's settings. @param {import('../logic/client.js').Client} client @param {string} channel @returns {HTMLElement} */
export const hooksSection = (client, channel) => Object.assign(new Hooks(), { client, keys: { channel } });
