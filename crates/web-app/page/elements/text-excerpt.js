import { button, h } from '../dom.js';
import { fetchStart } from '../files.js';
import { decodeText, EXCERPT_BYTES, excerptOf } from '../logic/files/text.js';
import { t } from '../settings.js';

/** @typedef {import('../logic/files/display.js').FileInfo} FileInfo */

/** The beginnings of the last files by their ids, so that a message that is drawn again has its height at once. @type {Map<string, string | null>} */
const known = new Map();
const MOST_KNOWN = 300;
/** One request runs at a time, which leaves the browser's connections and the gateway's places to pictures and downloads. */
let queue = Promise.resolve();

/** The first lines of a file, fetched once it is in sight. Its `data-state` is `waiting`, `text`, `other` or `failed`. */
export class TextExcerpt extends HTMLElement {
  #file;
  #open;
  #isInSight = false;
  #sight = new IntersectionObserver((changes) => {
    this.#isInSight = changes[changes.length - 1].isIntersecting;
    this.load();
  });

  /** @param {FileInfo} file @param {() => void} open shows the whole text */
  constructor(file, open) {
    super();
    this.#file = file;
    this.#open = open;
  }

  connectedCallback() {
    // It arrives after its row, also under old messages, and is no news.
    this.ariaLive = 'off';
    this.dataset.state = 'waiting';
    if (known.has(this.#file.id)) this.#show();
    else this.#sight.observe(this.parentElement ?? this);
  }

  disconnectedCallback() {
    this.#stopWatching();
  }

  load() {
    const { id, size } = this.#file;
    queue = queue.then(async () => {
      if (!this.#isInSight) return;
      if (!known.has(id)) {
        const bytes = await fetchStart(id, EXCERPT_BYTES);
        if (!bytes) return;
        known.set(id, decodeText(bytes, size > bytes.length));
        if (known.size > MOST_KNOWN) known.delete([...known.keys()][0]);
      }
      this.#show();
    }).catch(() => void (this.dataset.state = 'failed'));
  }

  #stopWatching() {
    this.#sight.disconnect();
    this.#isInSight = false;
  }

  #show() {
    this.#stopWatching();
    const text = known.get(this.#file.id);
    this.dataset.state = text === null ? 'other' : 'text';
    const { excerpt, hasMore } = excerptOf(text ?? '');
    if (!excerpt) return;
    const onclick = () => getSelection()?.isCollapsed && this.#open();
    // Paragraphs need wrapping, but the many lines of a log or of code read better without it.
    this.classList.toggle('unwrapped', excerpt.split(/\n+/).length > 3);
    this.replaceChildren(h('pre', { translate: false, onclick }, excerpt), hasMore ? button(t.viewing.readOn, this.#open, 'link', { tabIndex: -1 }) : '');
  }
}

customElements.define('papo-excerpt', TextExcerpt);
