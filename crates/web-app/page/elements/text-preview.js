import { h, iconButton } from '../dom.js';
import { isSecret } from '../logic/commands.js';
import { flawOf, tidy } from '../logic/outgoing.js';
import { treeOf } from '../logic/rendered.js';
import { t } from '../settings.js';
import { drawTree } from './formatted.js';

/** How long the preview waits for the next key, in milliseconds. */
const PAUSE = 250;

/** Shows a field's text as its readers will see it. The text leaves the browser only while this is on. */
export class TextPreview {
  element = h('div', { class: 'text-preview', role: 'group', tabIndex: 0, 'aria-label': t.writing.preview, hidden: true });
  button = iconButton('eye', t.writing.preview, () => this.show(!!this.element.hidden), { name: 'preview', 'aria-pressed': 'false' });
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #client;
  #textarea;

  /** @param {import('../logic/client.js').Client} client @param {HTMLTextAreaElement} textarea */
  constructor(client, textarea) {
    this.#client = client;
    this.#textarea = textarea;
  }

  /** @param {boolean} isShown */
  show(isShown) {
    this.element.hidden = !isShown;
    this.button.ariaPressed = String(isShown);
    this.element.replaceChildren();
    this.update(0);
  }

  /** @param {number} [pause] */
  update(pause = this.#textarea.value ? PAUSE : 0) {
    clearTimeout(this.#timer);
    if (this.element.hidden) return;
    const timer = (this.#timer = setTimeout(async () => {
      const content = await this.#draw(tidy(this.#textarea.value));
      if (timer === this.#timer) this.element.replaceChildren(content);
    }, pause));
  }

  /** @param {string} text @returns {Promise<HTMLElement>} */
  async #draw(text) {
    const client = this.#client;
    const note = (/** @type {string} */ words) => h('p', { class: 'hint' }, words);
    if (!text) return note(t.writing.emptyPreview);
    if (flawOf(text) || isSecret(text)) return note(t.writing.noPreview);
    if (client.connection.state !== 'online') return note(t.writing.previewFailed);
    return treeOf(client, text).then((tree) => h('div', { class: 'text' }, drawTree(tree, client)), () => note(t.writing.previewFailed));
  }
}
