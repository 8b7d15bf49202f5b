import { h, iconButton, redraw } from '../../dom.js';
import { commandIn, isSecret } from '../../logic/commands.js';
import { firstLinkIn, isComplete } from '../../logic/previews/links.js';
import { t } from '../../settings.js';
import { drawCard } from './card.js';

/** How long a link must stay in the field before it is fetched, in milliseconds. A wrong paste can be undone meanwhile. */
const PAUSE = 500;

/** The card above the field, with the preview that the message will get. The device remembers a dismissal as long as the draft has the link. */
export class DraftPreview {
  element = h('div', { class: 'draft-preview', role: 'status' });
  /** The link whose preview is shown or awaited. @type {string | undefined} */
  #link;
  #text = '';
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #client;
  #key;
  #field;

  /** @param {import('../../logic/client.js').Client} client @param {string} draft @param {import('../message-field.js').MessageField} field */
  constructor(client, draft, field) {
    this.#client = client;
    this.#key = `dismissed:${draft}`;
    this.#field = field;
  }

  /** @returns {boolean} */
  get isDismissed() {
    return !!this.#client.drawer.get(this.#key);
  }

  /** Follows the text. @param {boolean} [isLoaded] whether it is a saved draft, which may end in half a link */
  update(isLoaded = false) {
    const { drawer } = this.#client;
    const { draft, isEdit } = this.#field;
    const { text } = draft;
    const before = isLoaded ? text : this.#text;
    this.#text = text;
    if (this.isDismissed && !text.includes(drawer.get(this.#key))) drawer.set(this.#key, undefined);
    const first = firstLinkIn(text);
    const link = first && !isEdit && !this.isDismissed && !commandIn(text) && !isSecret(text) ? first : undefined;
    if (link === this.#link) return;
    clearTimeout(this.#timer);
    redraw(this.element);
    this.#link = link && isComplete(link, draft, before) ? link : undefined;
    if (link && this.#link) this.#timer = setTimeout(() => this.#show(link), PAUSE);
  }

  /** @param {string} link @returns {Promise<void>} */
  async #show(link) {
    const preview = await this.#client.linkPreviews.ofDraft(link);
    if (!preview || link !== this.#link) return;
    const dismiss = () => {
      this.#client.drawer.set(this.#key, link);
      this.update();
      this.#field.textarea.focus();
    };
    redraw(this.element, drawCard(preview, iconButton('close', t.previews.dismiss, dismiss, { name: 'dismiss-preview' })));
  }
}
