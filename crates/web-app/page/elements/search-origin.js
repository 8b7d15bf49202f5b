import { isTouch } from '../dom.js';

/** The lists that scroll. Conversations and threads find their place by themselves. */
const LISTS = '.page, .list-page .log, papo-panel papo-timeline:last-child .log';
/** What narrows a list down. */
const CONTROLS = 'input[name=filter], .tools input[type=radio]';

/** Where the user was before a search, so that closing it leads back there. */
export class SearchOrigin {
  #content;
  #places;
  #controls;
  #top;
  #cursor;

  /** @param {string} hash of the address @param {HTMLElement} content still shows it @param {import('../logic/client.js').Client} client */
  constructor(hash, content, { store, reading }) {
    this.hash = hash;
    this.#content = content;
    reading.lookAway();
    // Opening a hit in the same conversation replaces its place.
    const shown = store.shown ? store.get(store.shown) : undefined;
    this.#places = [shown, shown?.threads.get(store.panel?.thread ?? 0)].flatMap((counter) => (counter ? { counter, place: counter.place } : []));
    this.#controls = this.#inputs().map(({ value, checked }) => ({ value, checked }));
    this.#top = content.querySelector(LISTS)?.scrollTop ?? 0;
    this.#cursor = [...content.querySelectorAll('textarea')].flatMap((field, at) =>
      (field === document.activeElement ? { at, start: field.selectionStart, end: field.selectionEnd } : [])).at(0);
  }

  /** @param {() => void} show draws what the address selects */
  restore(show) {
    for (const { counter, place } of this.#places) counter.place = place;
    show();
    this.#inputs().forEach((input, at) => {
      const { value, checked } = this.#controls[at] ?? input;
      if (checked && !input.checked) input.click();
      if (value !== input.value) Object.assign(input, { value }).dispatchEvent(new Event('input'));
    });
    if (this.#cursor && !isTouch()) {
      const field = this.#content.querySelectorAll('textarea')[this.#cursor.at];
      field?.focus();
      field?.setSelectionRange(this.#cursor.start, this.#cursor.end);
    }
    const list = this.#content.querySelector(LISTS);
    if (list) scrollWhileLoading(list, this.#top);
  }

  /** @returns {HTMLInputElement[]} */
  #inputs() {
    return [...this.#content.querySelectorAll('input')].filter((input) => input.matches(CONTROLS));
  }
}

/** Scrolls a list as its rows arrive, until it is there or the user takes over. @param {Element} list @param {number} top */
function scrollWhileLoading(list, top) {
  const done = new AbortController();
  const scroll = () => {
    list.scrollTop = top;
    if (list.scrollHeight - list.clientHeight >= Math.max(1, top - 1)) done.abort();
  };
  const observer = new MutationObserver(scroll);
  observer.observe(list, { childList: true, subtree: true });
  done.signal.addEventListener('abort', () => observer.disconnect());
  for (const event of ['wheel', 'pointerdown', 'keydown', 'hashchange']) addEventListener(event, () => done.abort(), { signal: done.signal, capture: true });
  scroll();
}
