import { button, h } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { pause } from '../../logic/waits.js';
import { section } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { complaint } from '../complaint.js';
import { View } from '../view.js';

/** What the gateway finds in a manifest. @typedef {{name?: string, commands: import('./commands.js').Command[], lacks: {kind: string, name: string}[]}} Manifest */

const MOST_BYTES = 32 * 1024;
/** How long typing must rest before the text is read, in milliseconds. */
const REST = 250;
const texts = t.bots.manifest;

/** Takes the manifest of a Slack app, and says what Papo lacks of it. */
export class ManifestField extends View {
  /** Is called for each new text. @type {(manifest: Manifest | undefined) => void} */
  changed = () => {};
  /** Gives the commands to a bot that exists. @type {((commands: Manifest['commands']) => unknown) | undefined} */
  adopt;
  /** @type {Manifest | undefined} */
  #manifest;
  #problem = '';
  #text = '';
  #reading = Promise.resolve();

  render() {
    const { commands = [], lacks = [] } = this.#manifest ?? {};
    const oninput = (/** @type {Event} */ { target }) => (this.#reading = this.#read(/** @type {HTMLTextAreaElement} */ (target).value));
    return [section({ title: texts.title, hint: texts.hint, level: 'h3' },
      h('textarea', { name: 'manifest', rows: 3, spellcheck: false, autocomplete: 'off', autocapitalize: 'none', 'aria-label': texts.title, oninput }),
      h('p', { class: 'error', role: 'alert' }, this.#problem),
      h('div', { class: 'lacks', role: 'status' },
        this.#manifest && h('p', null, texts.found(commands.length), ' ', lacks.length > 0 && texts.lacks),
        lacks.length > 0 && h('ul', null, drawLacks(lacks)),
        h('p', { class: 'hint' }, texts.noModals)),
      this.adopt && commands.length > 0 && button(texts.adopt, () => this.adopt?.(commands), '', { name: 'adopt' }))];
  }

  /** Waits until the text is read. Throws if it cannot be. @returns {Promise<void>} */
  async settle() {
    // The problem may have been the connection.
    await (this.#problem ? this.#read(this.#text) : this.#reading);
    if (this.#problem) throw complaint(texts.unread);
  }

  /** @param {string} text @returns {Promise<void>} */
  async #read(text) {
    this.#text = text;
    await pause(REST);
    if (text !== this.#text) return;
    let problem = '';
    const manifest = text.trim() ? await this.#ask(text).catch((failure) => void (problem = t.errorText(failure))) : undefined;
    if (text !== this.#text) return;
    [this.#manifest, this.#problem] = [manifest, problem];
    this.changed(manifest);
    this.update();
  }

  /** @param {string} manifest @returns {Promise<Manifest>} */
  async #ask(manifest) {
    if (new TextEncoder().encode(manifest).length > MOST_BYTES) throw complaint(texts.tooLong);
    const { problem, name, commands = [], lacks = [] } = await this.client.connection.askOnce('slack_manifest', { manifest });
    if (problem) throw complaint(t.locale.startsWith('pt') ? problem.pt : problem.en);
    return { name, commands, lacks };
  }
}

/** One line for each kind. A newer gateway may know more kinds. @param {Manifest['lacks']} lacks @returns {HTMLElement[]} */
function drawLacks(lacks) {
  return Object.entries(texts.kinds).flatMap(([kind, words]) => {
    const found = lacks.filter((lack) => (lack.kind in texts.kinds ? lack.kind : 'other') === kind);
    const names = found.flatMap(({ name }) => (name ? isolate(name) : [])).join(', ');
    return found.length ? h('li', { 'data-lack': kind }, words, names && h('span', { class: 'hint' }, ` (${names})`)) : [];
  });
}

customElements.define('papo-manifest', ManifestField);
