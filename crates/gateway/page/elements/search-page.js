import { button, h, icon, iconButton, isTouch, reconcile } from '../dom.js';
import { isolate } from '../logic/names.js';
import { router } from '../navigation.js';
import { awaitHold } from '../parts/hold.js';
import { SEARCH } from '../route.js';
import { t } from '../settings.js';
import { backButton, emptyState, isEqual, setText } from './page.js';
import { openSwitcher } from './pickers.js';
import { filterButtons, filterHelp } from './search-filters.js';
import { openHitSheet } from './search-hit-sheet.js';
import { drawHit, rowOf } from './search-hit.js';
import { begun } from './search-opening.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** The search field and its results. */
export class SearchPage extends View {
  /** Returns to where the user was. */
  leave = () => {};

  #input = h('input', {
    type: 'search', name: 'query', placeholder: t.search.placeholder, 'aria-label': t.search.title, dir: 'auto', maxLength: 1000,
    autocomplete: 'off', autocapitalize: 'none', spellcheck: false, enterKeyHint: 'search',
    oninput: () => this.#input.value || this.client.search.start(''),
  });
  #status = h('p', { class: 'outcome', role: 'status' });
  #retry = button(t.retry, () => this.client.search.loadMore(), '', { name: 'retry' });
  #indexing = h('p', { class: 'warning', role: 'status' });
  #list = h('ul', { class: 'hits', 'aria-label': t.search.results, onpointerdown: (/** @type {PointerEvent} */ event) => this.#touch(event) });
  #more = button('', () => this.#showMore(), '', { name: 'more' });
  #help = filterHelp();
  #blank = emptyState('search', t.frame.searchTitle, t.frame.searchText, button(t.frame.jump, () => openSwitcher(this.client)));
  #helpButton = iconButton('help', t.search.help, () => this.#toggleHelp(), { name: 'help' });
  /** Whether the user has opened or closed the help since the last search. @type {boolean | undefined} */
  #wantsHelp;
  /** The query whose results are drawn. */
  #query = '';
  #listening = new AbortController();

  build() {
    const { client } = this;
    const { search } = client;
    const onsubmit = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      this.#submit();
    };
    this.className = 'pane';
    this.replaceChildren(
      h('header', null, backButton(client, t.search.close, () => this.leave()), h('h1', { class: 'spoken' }, t.search.title),
        h('form', { role: 'search', class: 'with-button', onsubmit }, this.#input, iconButton('search', t.search.submit, null, { type: 'submit' })),
        iconButton('close', t.search.close, () => this.leave(), { class: 'icon-button close' })),
      h('div', { class: 'page' },
        h('div', { class: 'filters' }, filterButtons(client, (filter) => this.#filter(filter)), this.#helpButton),
        h('div', { class: 'outcomes' }, this.#status, this.#retry), this.#indexing, this.#help, this.#blank, this.#list, h('div', { class: 'more' }, this.#more)));
    const { signal } = this.#listening;
    const watch = () => search.watch(document.visibilityState === 'visible');
    document.addEventListener('visibilitychange', watch, { signal });
    document.addEventListener('keydown', (event) => this.#press(event), { signal });
    watch();
  }

  connectedCallback() {
    super.connectedCallback();
    const { client } = this;
    const { search } = client;
    const [filter, opened] = [begun.get(client), search.opened && this.#list.querySelector(`[data-index="${search.opened.index}"]`)];
    begun.delete(client);
    if (filter) this.#input.value = filter;
    if (opened instanceof HTMLElement) {
      opened.scrollIntoView({ block: 'center' });
      opened.focus();
    } else if (filter) this.#input.focus();
    // On a phone, the keyboard would cover the results.
    else if (!isTouch() || !search.query) this.selectField();
    search.opened = undefined;
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#listening.abort();
    this.client.search.watch(false);
  }

  /** Selects what the field holds, so that typing replaces it. */
  selectField() {
    this.#input.focus();
    this.#input.select();
  }

  update() {
    const { client } = this;
    const { query, hits, isLoading, hasMore, failure, indexing } = client.search;
    // The switcher can start a search while this page is open.
    if (query !== this.#query && query !== this.#input.value.trim()) this.#input.value = query;
    this.#query = query;
    setText(this.#status, this.#outcome());
    this.#status.classList.toggle('error', !!failure);
    this.#retry.hidden = !failure;
    setText(this.#indexing, indexing === undefined ? '' : t.search.indexing(indexing));
    this.#help.hidden = !(this.#wantsHelp ?? (!!query && !hits.length && !isLoading && !failure && !hasMore));
    this.#blank.hidden = !!query || !this.#help.hidden;
    this.#helpButton.ariaExpanded = String(!this.#help.hidden);
    this.#list.hidden = !hits.length;
    this.#list.ariaBusy = String(isLoading);
    reconcile(this.#list, hits.map((hit) => rowOf(client, hit)), {
      key: ({ index }) => String(index),
      isSame: isEqual,
      create: (row) => drawHit(row, () => (client.search.opened = { id: row.id, index: row.index })),
    });
    this.#more.hidden = !hasMore;
    setText(this.#more, isLoading ? t.search.searching : hits.length ? t.search.more : t.search.older);
  }

  /** @returns {string} */
  #outcome() {
    const { search: { query, hits, isLoading, hasMore, failure, unknown, badDates, unsupported, indexing }, connection } = this.client;
    if (!query) return '';
    if (failure) return `${t.search.failed} ${t.errorText(failure)}`;
    if (isLoading && connection.state !== 'online') return t.search.offline;
    if (hits.length) return t.search.found(hits.length, hasMore);
    if (isLoading) return t.search.searching;
    if (unsupported.length) return t.search.unsupported(unsupported.map(isolate));
    if (badDates.length) return t.search.badDates(badDates.map(isolate));
    if (unknown.length) return t.search.unknown(unknown.map(isolate));
    return (hasMore || indexing !== undefined ? t.search.nothingYet : t.search.nothing)(isolate(query));
  }

  #submit() {
    this.#wantsHelp = undefined;
    this.client.search.start(this.#input.value);
    this.#list.parentElement?.scrollTo(0, 0);
    if (isTouch() && this.client.search.query) this.#input.blur();
    this.update();
  }

  /** Adds a filter, and searches. @param {string} filter */
  #filter(filter) {
    this.#input.value = `${this.#input.value.trim()} ${filter} `.trimStart();
    this.#input.focus();
    this.#submit();
  }

  #toggleHelp() {
    this.#wantsHelp = !!this.#help.hidden;
    this.update();
  }

  /** The button moves out of sight or disappears, so the focus goes to the first new hit. */
  async #showMore() {
    const { search } = this.client;
    const oldest = search.hits.at(-1)?.index ?? Infinity;
    await search.loadMore();
    const hasFocus = document.activeElement === this.#more;
    this.update();
    if (hasFocus) this.#links()[search.hits.findIndex(({ index }) => index < oldest)]?.focus({ preventScroll: true });
    if (search.failure) this.#retry.focus();
  }

  /** @param {PointerEvent} event */
  #touch(event) {
    const link = /** @type {Element} */ (event.target).closest('a');
    if (link) awaitHold(event, () => openHitSheet(this.client, link));
  }

  #links() {
    return [...this.#list.querySelectorAll('a')];
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const { key, target, altKey, ctrlKey, metaKey, shiftKey } = event;
    if (altKey || ctrlKey || metaKey || shiftKey || document.querySelector('dialog[open]')) return;
    /** @type {HTMLElement[]} */
    const stops = [this.#input, ...this.#links(), ...(this.#more.hidden ? [] : [this.#more])];
    const at = stops.findIndex((stop) => stop === target);
    if (key === 'Escape') this.leave();
    else if (at >= 0 && (key === 'ArrowDown' || key === 'ArrowUp')) stops[at + (key === 'ArrowDown' ? 1 : -1)]?.focus();
    else return;
    event.preventDefault();
  }
}

customElements.define('papo-search', SearchPage);

/** A bar that leads from a hit's conversation back to the results. */
export class ResultsBar extends View {
  #text = h('span', { class: 'name' });

  build() {
    const dismiss = () => {
      this.client.search.opened = undefined;
      this.update();
    };
    const onclick = (/** @type {MouseEvent} */ event) => {
      event.preventDefault();
      router.returnTo(SEARCH);
    };
    this.replaceChildren(h('nav', { 'aria-label': t.search.results },
      h('a', { href: SEARCH, onclick }, icon('back'), this.#text), iconButton('close', t.close, dismiss)));
  }

  update() {
    const { store, search: { opened, query } } = this.client;
    this.hidden = !opened || store.get(opened.id).id !== store.shown;
    setText(this.#text, this.hidden ? '' : t.search.back(isolate(query)));
  }
}

customElements.define('papo-results-bar', ResultsBar);
