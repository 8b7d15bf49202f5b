/** The files of a conversation, in its details. They are found by a search of its own, which also follows new files and deletions. */
import { button, h, icon, reconcile, redraw } from '../dom.js';
import { extensionOf, inlineId, isViewable } from '../logic/files/display.js';
import { mayBeText } from '../logic/files/text.js';
import { isolate } from '../logic/names.js';
import { Search } from '../logic/search.js';
import { row } from '../parts/row.js';
import { addressOfMessage } from '../route.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { downloadLink } from './download.js';
import { Gallery } from './gallery.js';
import { emptyState } from './page.js';
import { picture } from './picture.js';
import { filterFor } from './search-filters.js';
import { openTextViewer } from './text-viewer.js';
import { View } from './view.js';
import { openViewer } from './viewer.js';

/** @typedef {import('../logic/files/display.js').FileInfo} FileInfo */
/** @typedef {import('../logic/entry.js').Entry} Entry */

const day = timeFormat({ dateStyle: 'short' });
const texts = t.details;

/** A message that the page has missed does not say whether it has files. @param {import('../logic/connection.js').ChatEvent} event @returns {boolean} */
function mayBringFiles({ event, index, changed }) {
  if (event !== 'message') return false;
  const message = changed?.find((/** @type {{index: number}} */ one) => one.index === index);
  return !message || !!message.files?.length;
}

export class FileList extends View {
  #conversation;
  /** @type {Search} */
  // @ts-ignore: set when the element is built.
  #search;
  #list = h('ul', { class: 'row-list' });
  #end = h('div', { class: 'end' });
  #hear = (/** @type {Event} */ heard) => {
    const event = /** @type {CustomEvent} */ (heard).detail;
    const { store } = this.client;
    this.#search.hear(event);
    if (mayBringFiles(event) && store.find(store.idOf(event) ?? '') === this.#conversation) this.#search.include(event.index);
    if (event.event === 'expired') this.#search.expire(store.get(store.idOf(event) ?? ''), Date.parse(event.before));
  };

  /** @param {import('../logic/store.js').Conversation} conversation */
  constructor(conversation) {
    super();
    this.#conversation = conversation;
  }

  /** The messages with files, newest first. A name in a filter may also fit other conversations. @returns {Entry[]} */
  get entries() {
    return this.#search.hits.filter(({ id }) => this.client.store.get(id) === this.#conversation);
  }

  build() {
    this.className = 'sections';
    this.replaceChildren(this.#list, this.#end);
    this.client.addEventListener('heard', this.#hear);
    this.#search = new Search(this.client, { isExact: true });
    this.#search.watch(true);
    this.#search.start(`${filterFor(this.#conversation)} has:file`);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.client.removeEventListener('heard', this.#hear);
    this.#search.forget();
  }

  update() {
    const items = this.entries.flatMap((entry) => (entry.files ?? []).map((file) => ({ entry, file })));
    reconcile(this.#list, items, { key: ({ entry, file }) => `${entry.index} ${file.id}`, create: ({ entry, file }) => this.#drawFile(entry, file) });
    const { failure, hasMore } = this.#search;
    const state = this.#describe();
    redraw(this.#end,
      h('p', { class: 'hint', role: 'status' }, state),
      !state && !items.length && !hasMore && emptyState('file', texts.noFiles, texts.noFilesText),
      (hasMore || !!failure) && button(failure ? t.retry : texts.showMore, () => this.#showMore(), '', { name: 'more' }));
  }

  /** @returns {string} */
  #describe() {
    const { isLoading, failure, indexing } = this.#search;
    if (failure) return t.errorText(failure);
    if (isLoading) return t.loading;
    return indexing === undefined ? '' : texts.indexing;
  }

  /** @returns {Promise<void>} */
  async #showMore() {
    const firstNew = this.#list.children.length;
    await this.#search.loadMore();
    this.update();
    /** @type {HTMLElement | undefined} */ (this.querySelectorAll('.list-row')[firstNew])?.focus();
  }

  /** @param {Entry} entry @param {FileInfo} file @returns {HTMLElement} */
  #drawFile(entry, file) {
    const thumbnail = inlineId(file);
    const symbol = h('span', { class: 'thumbnail' }, icon(isViewable(file) ? 'picture' : 'file'), thumbnail && picture(thumbnail, ''));
    // The extension is said apart, since a long name could hide it.
    const kind = extensionOf(file.name).slice(1).toUpperCase();
    const facts = [kind, t.files.size(file.size), day.format(new Date(entry.timestamp)), isolate(this.client.people.markedAuthor(entry))];
    const isLost = entry.lost_files?.includes(file.id);
    const look = { symbol, title: file.name, detail: isLost ? t.files.lost : facts.filter(Boolean).join(' · ') };
    const view = () => (isViewable(file) ? openViewer : openTextViewer)(new Gallery(this, [], file));
    const canView = isViewable(file) || mayBeText(file);
    const show = texts.showMessage(isolate(file.name));
    return h('li', null,
      canView ? row({ ...look, press: view }, { title: file.name })
        : row({ ...look, href: downloadLink(file).href }, { ...downloadLink(file), title: t.files.downloadNamed(file.name) }),
      h('a', {
        class: 'icon-button', href: addressOfMessage(entry.link ?? ''), title: t.actions.show, 'aria-label': show, 'data-action': 'show',
      }, icon('chat')));
  }
}

customElements.define('papo-files', FileList);
