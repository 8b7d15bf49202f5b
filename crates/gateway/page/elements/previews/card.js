/** What a linked page says about itself. It is plain text, and loads nothing. */
import { h, iconButton, keep } from '../../dom.js';
import { hasLink, hostOf } from '../../logic/previews/links.js';
import { confirm } from '../../parts/dialog.js';
import { t } from '../../settings.js';
import { View } from '../view.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../../logic/entry.js').Entry} Entry */

const texts = t.previews;

/** @param {import('../../logic/previews/previews.js').LinkPreview} preview @param {HTMLElement | false} close @returns {HTMLElement | false} */
export function drawCard({ address, title, description }, close) {
  const host = hostOf(address);
  return !!host && h('div', { class: 'link-card', role: 'group', 'aria-label': texts.title },
    h('div', null,
      h('p', { class: 'host', dir: 'ltr' }, host),
      h('a', { class: 'name', href: address, title: address, target: '_blank', rel: 'noopener noreferrer nofollow' }, title),
      description && h('p', { class: 'description', dir: 'auto' }, description)),
    close);
}

/** The card under a message. It arrives after its row, and the timeline keeps the reader's place when a row grows by itself. */
class MessageCard extends View {
  #entry;

  /** @param {Client} client @param {Entry} entry */
  constructor(client, entry) {
    super();
    this.client = client;
    this.#entry = entry;
    this.ariaLive = 'off';
  }

  render() {
    const { client } = this;
    const entry = this.#entry;
    const preview = client.linkPreviews.of(entry.index);
    if (!preview) return [];
    const mayRemove = client.may(client.store.get(entry.id), 'delete', entry);
    return [drawCard(preview, mayRemove && iconButton('close', texts.remove, () => this.#remove(), { name: 'remove-preview', tabIndex: -1 }))];
  }

  /** @returns {Promise<void>} */
  async #remove() {
    // The button is gone when the dialog returns the focus.
    this.closest('article')?.focus({ preventScroll: true });
    if (await confirm({ title: `${texts.remove}?`, text: texts.removeText, action: texts.remove })) this.client.linkPreviews.remove(this.#entry);
  }
}

customElements.define('papo-link-card', MessageCard);

/** @param {Entry} entry @param {Client} client @returns {HTMLElement | false} */
export function drawLinkPreview(entry, client) {
  if (!hasLink(entry.tree)) return false;
  client.linkPreviews.note(entry);
  return keep(`preview ${entry.index}`, new MessageCard(client, entry));
}
