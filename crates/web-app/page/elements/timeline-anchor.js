/** Remembers what the user looks at in a list whose rows change their height by themselves. Safari has no scroll anchoring of its own. */
export class Anchor {
  #log;
  #rows;
  /** An edge of a row, and its distance from the beginning of the list. @type {{row: Element, edge: 'top' | 'bottom', depth: number} | undefined} */
  #place;
  #height = 0;
  #top = 0;

  /** @param {HTMLElement} log scrolls @param {HTMLElement} rows */
  constructor(log, rows) {
    this.#log = log;
    this.#rows = rows;
  }

  /** Takes the present place. The row that the user works with, or was led to, goes before the first one in sight. */
  note() {
    const { top, bottom } = this.#log.getBoundingClientRect();
    const isInSight = (/** @type {number} */ edge) => edge >= top && edge < bottom;
    const row = [...this.#rows.querySelectorAll(':scope > :is(:focus-within, .found, .line)')].find((one) => isInSight(one.getBoundingClientRect().top))
      ?? [...this.#rows.children].find((one) => one.getBoundingClientRect().bottom > top);
    const box = row?.getBoundingClientRect();
    const edge = box && box.top < top && isInSight(box.bottom) ? 'bottom' : 'top';
    this.#place = row && { row, edge, depth: this.#depthOf(row, edge) };
    [this.#height, this.#top] = [this.#rows.offsetHeight, this.#log.scrollTop];
  }

  /**
   * Undoes what changes of height have moved since, but not the user's scrolling.
   * @param {boolean} wasAtEnd @returns {boolean} whether there were any
   */
  restore(wasAtEnd) {
    if (this.#height === this.#rows.offsetHeight) return false;
    const [log, place] = [this.#log, this.#place];
    // The browser has already scrolled a list that became too short for its position.
    const top = log.scrollHeight - log.clientHeight - log.scrollTop < 1 ? Math.max(this.#top, log.scrollTop) : log.scrollTop;
    const moved = place?.row.isConnected ? this.#depthOf(place.row, place.edge) - place.depth : 0;
    if (wasAtEnd && top >= this.#top) log.scrollTop = log.scrollHeight;
    else if (moved) log.scrollTop = top + moved;
    this.note();
    return true;
  }

  /**
   * Keeps a row's beginning in place when a button unfolds it, and its end when the button folds it.
   * @param {() => void} folded is called afterwards @param {AbortSignal} signal
   */
  watchFolds(folded, signal) {
    this.#log.addEventListener('click', ({ target }) => {
      const control = /** @type {Element} */ (target).closest('button[aria-expanded]');
      const row = control?.closest('.message');
      if (!control || !row) return;
      const edge = control.ariaExpanded === 'true' ? 'bottom' : 'top';
      const before = row.getBoundingClientRect()[edge];
      // The same click reaches this listener after the button's own.
      this.#log.addEventListener('click', () => {
        if (row.isConnected) this.#log.scrollTop += row.getBoundingClientRect()[edge] - before;
        this.note();
        folded();
      }, { once: true, signal });
    }, { capture: true, signal });
  }

  /** @param {Element} row @param {'top' | 'bottom'} edge @returns {number} */
  #depthOf(row, edge) {
    return row.getBoundingClientRect()[edge] - this.#rows.getBoundingClientRect().top;
  }
}
