/** @typedef {import('./entry.js').Entry} Entry */

/** All messages on a screen that has not moved for this long are seen, in milliseconds. */
const REST = 100;
/** On a moving screen, a message must stay for this long. */
const DWELL = 500;

/** Tells the messages that the user could read from those that only flew past, as in a burst or under a dragged scrollbar. */
export class Glance {
  /** @type {Entry[]} */
  #entries = [];
  /** When each of them came on the screen, by index. @type {Map<number, number>} */
  #since = new Map();
  /** Runs until the screen is at rest. @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #see;

  /** @param {(entries: Entry[]) => void} see may get a message many times */
  constructor(see) {
    this.#see = see;
  }

  /** @param {Entry[]} entries what is on the screen now */
  show(entries) {
    const [now, before] = [Date.now(), this.#since];
    this.#entries = entries;
    this.#since = new Map(entries.map(({ index }) => [index, before.get(index) ?? now]));
    if (entries.some(({ index }) => !before.has(index))) {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => {
        this.#timer = undefined;
        this.#see(this.#entries);
      }, REST);
    }
    this.#see(this.#timer ? entries.filter(({ index }) => now - (before.get(index) ?? now) >= DWELL) : entries);
  }

  /** The user looks away. The last screen counts as seen. */
  end() {
    const entries = this.#entries;
    clearTimeout(this.#timer);
    [this.#entries, this.#since, this.#timer] = [[], new Map(), undefined];
    if (entries.length) this.#see(entries);
  }
}
