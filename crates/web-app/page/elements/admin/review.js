import { h, reconcile, redraw } from '../../dom.js';
import { badge } from '../../parts/row.js';
import { View } from '../view.js';

/** A box above a list, with items that wait for an administrator's decision. It can be folded, and is hidden while it has nothing to say. */
export class Review extends View {
  #summary = h('summary');
  #list = h('ul', { class: 'row-list ruled' });
  #note = h('p', { class: 'hint list-note' });
  #caption;

  /** @param {{title: string, hint: string, isUrgent?: boolean}} caption an urgent box begins open */
  constructor(caption) {
    super();
    this.#caption = caption;
  }

  build() {
    const { hint, isUrgent } = this.#caption;
    const options = { class: 'review', open: isUrgent, ontoggle: () => this.update() };
    this.replaceChildren(h('details', options, this.#summary, h('p', { class: 'hint' }, hint), this.#list, this.#note));
  }

  /** Whether the items are in sight. @returns {boolean} */
  get isOpen() {
    return !!this.querySelector('details')?.open;
  }

  /**
   * @template Item
   * @param {Item[]} items @param {Parameters<typeof reconcile<Item>>[2]} how @param {{total?: number, note?: string}} [rest]
   */
  show(items, how, { total = items.length, note = '' } = {}) {
    const { title, isUrgent = false } = this.#caption;
    this.hidden = !items.length && !note;
    redraw(this.#summary, title, ' ', badge(total, isUrgent, `(${total})`));
    reconcile(this.#list, items, how);
    redraw(this.#note, note);
  }
}
