/** What a linked page says about itself. It is plain text, and loads nothing. */
import { h, iconButton } from '../../dom.js';
import { hostOf } from '../../logic/previews/links.js';
import { confirm } from '../../parts/dialog.js';
import { t } from '../../settings.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../../logic/entry.js').Entry} Entry */
/** What a row shows of a preview. @typedef {{preview?: Entry['preview'], mayRemovePreview?: boolean}} PreviewDetails */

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

/** @param {Client} client @param {Entry} entry @returns {PreviewDetails} */
export function previewOf(client, entry) {
  const isLeaving = entry.changes?.some(({ request }) => request.service === 'remove_preview' || request.service === 'edit');
  const preview = isLeaving ? undefined : entry.preview;
  return { preview, mayRemovePreview: !!preview && client.may(client.store.get(entry.id), 'delete', entry) };
}

/** The card under a message. @param {{entry: Entry} & PreviewDetails} row @param {Client} client @returns {HTMLElement | false} */
export function drawLinkPreview({ entry, preview, mayRemovePreview }, client) {
  if (!preview) return false;
  const remove = async (/** @type {Event} */ { currentTarget }) => {
    // The button is gone when the dialog returns the focus.
    /** @type {Element} */ (currentTarget).closest('article')?.focus({ preventScroll: true });
    if (await confirm({ title: `${texts.remove}?`, text: texts.removeText, action: texts.remove })) client.linkPreviews.remove(entry);
  };
  const close = !!mayRemovePreview && iconButton('close', texts.remove, null, { name: 'remove-preview', tabIndex: -1, onclick: remove });
  return h('div', { class: 'message-preview', 'aria-live': 'off' }, drawCard(preview, close));
}
