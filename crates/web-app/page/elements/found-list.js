import { button, h, redraw } from '../dom.js';
import { PAGE } from '../logic/finder/finder.js';
import { t } from '../settings.js';
import { View } from './view.js';

/**
 * What a list says about the items that it does not show.
 * @param {Pick<import('../logic/finder/finder.js').Found<unknown>, 'state' | 'failure'>} found
 * @param {number} left how many follow the shown ones @returns {string}
 */
export function noteOn({ state, failure }, left) {
  if (state === 'pending') return t.loading;
  if (failure) return t.errorText(failure);
  const notes = [left > 0 && t.about.more(left), state === 'offline' && t.search.listOffline];
  return notes.filter(Boolean).join(' · ');
}

/** A list of rows that shows what a `Finder` finds, and leads on to its end. */
export class FoundList extends View {
  typed = '';
  /** How many rows are shown at first. */
  limit = PAGE;
  list = h('ul', { class: 'row-list ruled' });

  /** How many rows the user has asked for beyond the limit, and for which text. */
  #added = { typed: '', count: 0 };
  /** The position of the row that gets the focus when it has arrived. @type {number | undefined} */
  #awaited;
  #note = h('p', { class: 'hint list-note', role: 'status' });
  #more = button(t.details.showMore, () => this.#showMore(), '', { name: 'more' });
  end = h('div', { class: 'list-end' }, this.#note, this.#more);

  /** How many rows to show. @returns {number} */
  get wanted() {
    if (this.#added.typed !== this.typed) this.#added = { typed: this.typed, count: 0 };
    return this.limit + this.#added.count;
  }

  /** Call this after drawing the rows. @param {import('../logic/finder/finder.js').Found<unknown>} found @param {string} ifNone */
  drawEnd(found, ifNone) {
    const left = found.isPartial && found.state === 'pending' ? 0 : found.total - found.items.length;
    redraw(this.#note, noteOn(found, left) || (!found.total && ifNone));
    this.list.ariaBusy = String(found.state === 'pending');
    if (this.#awaited !== undefined && found.state !== 'pending') {
      // The button moves out of sight or disappears.
      const row = /** @type {HTMLElement | undefined} */ (this.list.querySelectorAll('.list-row')[this.#awaited]);
      if (document.activeElement === this.#more) row?.focus();
      this.#awaited = undefined;
    }
    this.#more.hidden = !left;
  }

  #showMore() {
    if (this.#awaited !== undefined) return;
    this.#awaited = this.list.children.length;
    this.#added.count += PAGE;
    this.update();
  }
}
