import { button, h, icon, iconButton, isTouch, reconcile } from '../dom.js';
import { isolate } from '../logic/names.js';
import { redirect, router } from '../navigation.js';
import { awaitHold } from '../parts/hold.js';
import { segments } from '../parts/inputs.js';
import { addressOfSearch } from '../route.js';
import { t } from '../settings.js';
import { backButton, emptyState, isEqual, setText } from './page.js';
import { openSwitcher } from './pickers.js';
import { filterButtons, filterHelp } from './search-filters.js';
import { openHitSheet } from './search-hit-sheet.js';
import { drawHit, rowOf } from './search-hit.js';
import { begun } from './search-opening.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** More than a query can have, so that the servidor refuses whatever the field has cut. */
const LONGEST_INPUT = 10_000;

/** The search field and its results. */
export class SearchPage extends View {
  /** Returns to where the user was. */
  leave = () => {};

  #input = h('input', {
    type: 'search', name: 'query', placeholder: t.search.placeholder, 'aria-label': t.search.title, dir: 'auto', maxLength: LONGEST_INPUT,
    autocomplete: 'off', autocapitalize: 'none', spellcheck: false, enterKeyHint: 'search',
    oninput: () => this.#input.value || this.client.search.start(''),
  });
  #status = h('p', { class: 'outcome', role: 'status' });
  #retry = button(t.retry, () => this.client.search.loadMore(), '', { name: 'retry' });
  #caveats = h('p', { class: 'warning', role: 'status' });
  #order = segments({ name: 'order', label: t.search.order, options: Object.entries(t.search.orders), chosen: 'date', hidesLabel: true },
    (order) => redirect(addressOfSearch(/** @type {import('../logic/search.js').Order} */ (order))));
  #list = h('ul', { class: 'hits', 'aria-label': t.search.results });
  #nearList = h('ul', { class: 'hits', 'aria-label': t.search.near });
  #near = h('section', { class: 'near' }, h('h2', null, t.search.near), h('p', { class: 'hint' }, t.search.nearHint), this.#nearList);
  #results = h('div', { onpointerdown: (/** @type {PointerEvent} */ event) => this.#touch(event) }, this.#list, this.#near);
  #more = button('', () => this.#showMore(), '', { name: 'more' });
  #helpText = h('p', { class: 'hint' });
  #help = filterHelp(this.#helpText);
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
        h('div', { class: 'outcomes' }, this.#status, this.#retry, this.#order),
        this.#caveats, this.#help, this.#blank, this.#results, h('div', { class: 'more' }, this.#more)));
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
    const [filter, opened] = [begun.get(client), search.opened && this.#results.querySelector(`[data-index="${search.opened.index}"]`)];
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
    const { query, hits, isLoading, hasMore, failure, indexing, isCutShort, isByRelevance } = client.search;
    // The switcher can start a search while this page is open.
    if (query !== this.#query && query !== this.#input.value.trim()) this.#input.value = query;
    this.#query = query;
    setText(this.#status, this.#outcome());
    this.#status.classList.toggle('error', !!failure);
    this.#retry.hidden = !failure || failure.reason === 'query_too_long';
    this.#order.hidden = !query;
    for (const radio of this.#order.querySelectorAll('input')) radio.checked = radio.value === (isByRelevance ? 'relevance' : 'date');
    const caveats = [indexing !== undefined && t.search.indexing(indexing), isCutShort && (isByRelevance ? t.search.cutShort : t.search.nearCutShort)];
    setText(this.#caveats, caveats.filter(Boolean).join(' '));
    setText(this.#helpText, `${t.search.helpText} ${t.search.rankingHelp}`);
    this.#help.hidden = !(this.#wantsHelp ?? (!!query && !hits.length && !isLoading && !failure && !hasMore));
    this.#blank.hidden = !!query || !this.#help.hidden;
    this.#helpButton.ariaExpanded = String(!this.#help.hidden);
    this.#results.ariaBusy = String(isLoading);
    this.#drawHits(this.#list, hits.filter(({ isNear }) => !isNear));
    this.#drawHits(this.#nearList, hits.filter(({ isNear }) => isNear));
    this.#near.hidden = this.#nearList.hidden;
    this.#more.hidden = !hasMore;
    setText(this.#more, isLoading ? t.search.searching : hits.length ? t.search.more : t.search.older);
  }

  /** @param {HTMLElement} list @param {import('../logic/search.js').Hit[]} hits */
  #drawHits(list, hits) {
    const { client } = this;
    list.hidden = !hits.length;
    reconcile(list, hits.map((hit) => rowOf(client, hit)), {
      key: ({ index }) => String(index),
      isSame: isEqual,
      create: (row) => drawHit(row, () => (client.search.opened = { id: row.id, index: row.index })),
    });
  }

  /** @returns {string} */
  #count() {
    const { hits, hasMore, isByRelevance, isFull } = this.client.search;
    if (isByRelevance) return (isFull ? t.search.foundBest : t.search.foundRanked)(hits.length);
    const near = hits.filter(({ isNear }) => isNear).length;
    if (near === hits.length) return t.search.foundOnlyNear(near);
    return t.search.found(hits.length - near, hasMore) + (near ? t.search.andNear(near) : '');
  }

  /** @returns {string} */
  #outcome() {
    const { search: { query, hits, isLoading, hasMore, failure, unknown, badDates, unsupported, indexing, isCutShort }, connection } = this.client;
    if (!query) return '';
    if (failure) return `${hits.length && !hasMore ? t.search.nearFailed : t.search.failed} ${t.errorText(failure)}`;
    if (isLoading && connection.state !== 'online') return t.search.offline;
    if (hits.length) return this.#count();
    if (isLoading) return t.search.searching;
    if (unsupported.length) return t.search.unsupported(unsupported.map(t.quoted));
    if (badDates.length) return t.search.badDates(badDates.map(t.quoted));
    if (unknown.length) return t.search.unknown(unknown.map(t.quoted));
    return (hasMore || isCutShort || indexing !== undefined ? t.search.nothingYet : t.search.nothing)(isolate(query));
  }

  #submit() {
    this.#wantsHelp = undefined;
    this.client.search.start(this.#input.value);
    this.#results.parentElement?.scrollTo(0, 0);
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
    const known = new Set(search.hits.map(({ index }) => index));
    const hadFocus = document.activeElement === this.#more;
    await search.loadMore();
    // The button is already gone while the near hits are awaited.
    const hasFocus = hadFocus && [this.#more, document.body].some((element) => element === document.activeElement);
    this.update();
    const firstNew = search.hits.findIndex(({ index }) => !known.has(index));
    if (hasFocus && (firstNew >= 0 || !search.hasMore)) this.#links().at(firstNew)?.focus({ preventScroll: true });
    if (search.failure) this.#retry.focus();
  }

  /** @param {PointerEvent} event */
  #touch(event) {
    const link = /** @type {Element} */ (event.target).closest('a');
    if (link) awaitHold(event, () => openHitSheet(this.client, link));
  }

  #links() {
    return [...this.#results.querySelectorAll('a')];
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
  #link = h('a', null, icon('back'), this.#text);

  build() {
    const dismiss = () => {
      this.client.search.opened = undefined;
      this.update();
    };
    this.#link.onclick = (event) => {
      event.preventDefault();
      router.returnTo(this.#link.hash);
    };
    this.replaceChildren(h('nav', { 'aria-label': t.search.results }, this.#link, iconButton('close', t.close, dismiss)));
  }

  update() {
    const { store, search: { opened, query, order } } = this.client;
    this.#link.href = addressOfSearch(order);
    this.hidden = !opened || store.get(opened.id).id !== store.shown;
    setText(this.#text, this.hidden ? '' : t.search.back(isolate(query)));
  }
}

customElements.define('papo-results-bar', ResultsBar);
