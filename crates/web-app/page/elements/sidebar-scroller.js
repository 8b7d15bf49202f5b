import { button, h, icon } from '../dom.js';
import { t } from '../settings.js';
import { setText } from './page.js';

/** How long rows keep their places after the pointer has left, in milliseconds. A finger leaves before its tap becomes a click. */
const LINGER = 500;

/** The conversations with calls in a row, or in what stands for undrawn rows. @param {HTMLElement} row @returns {number} */
const callsIn = (row) => Number(row.dataset.calls ?? !!row.querySelector('.calls'));
/** The same for unread ones. @param {HTMLElement} row @returns {number} */
const unreadIn = (row) => Number(row.dataset.unread ?? 1);

/** Says that unread conversations lie beyond one edge of the list, and scrolls to the nearest call, or else to the nearest of them. */
class EdgeSign {
  #text = h('span');
  /** @type {Element | undefined} */
  #target;

  /** @param {'up' | 'down'} direction */
  constructor(direction) {
    this.element = button([icon(direction), this.#text], () => {
      this.#target?.scrollIntoView({ block: 'center' });
      this.#target?.querySelector('a')?.focus({ preventScroll: true });
    }, `edge ${direction}`, { hidden: true, title: t.arranging.edges[direction] });
  }

  /** @param {HTMLElement[]} rows the nearest first @returns {void} */
  show(rows) {
    const calling = rows.filter(callsIn);
    const sum = (/** @type {(row: HTMLElement) => number} */ count) => rows.reduce((total, row) => total + count(row), 0);
    this.#target = calling[0] ?? rows[0];
    this.element.toggleAttribute('hidden', !rows.length);
    this.element.classList.toggle('primary', calling.length > 0);
    setText(this.#text, t.arranging.beyond(sum(unreadIn), sum(callsIn)));
  }
}

/** The part of the sidebar that scrolls. It keeps the row under the pointer in its place, and shows what is unread beyond its edges. */
export class SidebarScroller {
  /** Whether the pointer is in the list. */
  isHeld = false;

  /** The row or heading under the pointer. @type {Element | null} */
  #pointed = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #isMeasuring = false;
  #above = new EdgeSign('up');
  #below = new EdgeSign('down');
  #content;
  #scroller;

  /** @param {HTMLElement[]} children @param {() => void} released is called when rows may move again */
  constructor(children, released) {
    const measure = () => this.#measureSoon();
    this.#content = h('div', null, children);
    this.#scroller = h('div', {
      class: 'scroller',
      onscroll: measure,
      onpointerover: (/** @type {PointerEvent} */ { target }) => {
        clearTimeout(this.#timer);
        this.isHeld = true;
        this.#pointed = /** @type {Element} */ (target).closest('li, header');
      },
      onpointerleave: () => {
        clearTimeout(this.#timer);
        this.#timer = setTimeout(() => {
          [this.isHeld, this.#pointed] = [false, null];
          released();
        }, LINGER);
      },
    }, this.#content);
    this.element = h('div', { class: 'list' }, this.#above.element, this.#scroller, this.#below.element);
    new ResizeObserver(measure).observe(this.#scroller);
    new MutationObserver(measure).observe(this.#content, { subtree: true, childList: true, attributeFilter: ['class', 'data-unread', 'data-calls'] });
  }

  /** Runs `draw`, and then scrolls the row that was under the pointer back there. @param {() => void} draw @param {boolean} isHeld @returns {void} */
  redraw(draw, isHeld) {
    const pointed = isHeld ? this.#pointed : null;
    const before = pointed?.getBoundingClientRect().top ?? 0;
    draw();
    if (!isHeld) this.#content.style.removeProperty('min-height');
    const shift = pointed?.isConnected ? pointed.getBoundingClientRect().top - before : 0;
    if (!shift) return;
    const top = this.#scroller.scrollTop + shift;
    // A short list could not scroll that far.
    this.#content.style.minHeight = `${top + this.#scroller.clientHeight}px`;
    this.#scroller.scrollTop = top;
  }

  /** @returns {void} */
  #measureSoon() {
    if (this.#isMeasuring) return;
    this.#isMeasuring = true;
    requestAnimationFrame(() => {
      this.#isMeasuring = false;
      const { top, bottom } = this.#scroller.getBoundingClientRect();
      // A section's heading sticks to the top, and covers a row there.
      const covered = this.#content.querySelector('header')?.offsetHeight ?? 0;
      const unread = [...this.#content.querySelectorAll('li > .unread, .undrawn')].map((it) => /** @type {HTMLElement} */ (it.closest('li') ?? it));
      const middleOf = (/** @type {Element} */ row) => row.getBoundingClientRect().top + row.clientHeight / 2;
      const [above, below] = [unread.filter((row) => middleOf(row) < top + covered), unread.filter((row) => middleOf(row) >= bottom)];
      this.#above.show(above.reverse());
      this.#below.show(below);
    });
  }
}
