import { h, keep } from '../../dom.js';
import { isolate } from '../../logic/names.js';
import { pause } from '../../logic/waits.js';
import { form, section } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { complaint } from '../complaint.js';
import { View } from '../view.js';
import { drawRelay } from './variables.js';

/**
 * What the gateway finds in a manifest.
 * @typedef {{name?: string, commands: import('./commands.js').Command[], settings?: import('../../logic/bots/apps.js').Settings,
 *   wants_addresses?: boolean, relay?: string, lacks: {kind: string, name: string}[]}} Manifest
 */

const MOST_BYTES = 32 * 1024;
/** How long typing must rest before the text is read, in milliseconds. */
const REST = 250;
const texts = t.bots.manifest;

/** Takes the manifest of a Slack app, and says what Papo takes of it and what it ignores. */
export class ManifestField extends View {
  /** Is called for each new text. @type {(manifest: Manifest | undefined) => void} */
  changed = () => {};
  /** Applies it to a bot that exists, and says whether all commands were taken. @type {((manifest: Manifest) => Promise<boolean>) | undefined} */
  adopt;
  /** @type {Manifest | undefined} */
  #manifest;
  #problem = '';
  #text = '';
  #reading = Promise.resolve();
  #readings = 0;

  render() {
    const manifest = this.#manifest;
    const { lacks = [], relay, wants_addresses } = manifest ?? {};
    const oninput = (/** @type {Event} */ { target }) => (this.#reading = this.#read(/** @type {HTMLTextAreaElement} */ (target).value));
    return [section({ title: texts.title, hint: texts.hint, level: 'h3' },
      h('textarea', { name: 'manifest', rows: 3, spellcheck: false, autocomplete: 'off', autocapitalize: 'none', 'aria-label': texts.title, oninput }),
      h('p', { class: 'error', role: 'alert' }, this.#problem),
      h('div', { class: 'lacks', role: 'status' },
        manifest && h('p', null, texts.found(summarize(manifest)), ' ', lacks.length ? texts.lacks : texts.whole),
        lacks.length > 0 && h('ul', null, drawLacks(lacks)),
        wants_addresses && h('p', null, texts.wantsAddresses)),
      relay && keep(relay, drawRelay(relay)),
      this.adopt && manifest && keep(`adopt ${this.#readings}`, this.#drawAdoption()))];
  }

  /** @returns {HTMLFormElement} */
  #drawAdoption() {
    const result = h('span', { class: 'hint', role: 'status' }, texts.adoptHint);
    const submit = async () => {
      const manifest = await this.settle();
      if (manifest) result.textContent = (await this.adopt?.(manifest)) ? texts.adopted : texts.partlyAdopted;
    };
    return form(submit, h('div', { class: 'row' }, h('button', { name: 'adopt' }, texts.adopt), result));
  }

  /** Waits until the text is read. Throws if it cannot be. @returns {Promise<Manifest | undefined>} */
  async settle() {
    // The problem may have been the connection.
    await (this.#problem ? this.#read(this.#text) : this.#reading);
    if (this.#problem) throw complaint(texts.unread);
    return this.#manifest;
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
    this.#readings += 1;
    this.changed(manifest);
    this.update();
  }

  /** @param {string} manifest @returns {Promise<Manifest>} */
  async #ask(manifest) {
    if (new TextEncoder().encode(manifest).length > MOST_BYTES) throw complaint(texts.tooLong);
    const { problem, commands = [], lacks = [], ...rest } = await this.client.connection.askOnce('slack_manifest', { manifest });
    if (problem) throw complaint(t.locale.startsWith('pt') ? problem.pt : problem.en);
    return { ...rest, commands, lacks };
  }
}

/** @param {Manifest} manifest @returns {string} */
function summarize({ commands, settings }) {
  const { events, shortcuts = [], home, assistant } = settings ?? {};
  const parts = [texts.commands(commands.length)];
  if (events) parts.push(texts.events(events.length));
  if (shortcuts.length) parts.push(texts.shortcuts(shortcuts.length));
  if (home) parts.push(texts.home);
  if (assistant) parts.push(texts.assistant);
  return t.list(parts);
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
