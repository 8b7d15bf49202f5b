import { newId } from '../outbox.js';

/** @typedef {{request: (name: string, use: () => unknown) => Promise<unknown>}} Locks */

/** @param {string} tab @returns {string} */
const lockOf = (tab) => `papo-tab:${tab}`;

/**
 * Tells when a tab that uploads has been closed or has crashed. Each such tab holds a Web Lock, which the browser then gives to the
 * others. Over plain HTTP there are no locks, and no tab is ever known to be closed.
 *
 * Any tab can continue an upload from IndexedDB. Two that upload the same file do no harm, because its message has one request id.
 */
export class Tabs {
  /** The id of this tab. */
  own = newId();
  /** Whether this tab holds its lock. Before that, another tab would get the lock, and take this one for closed. */
  hasLock = false;

  /** Whether each watched tab is closed. @type {Map<string, boolean>} */
  #closed = new Map();
  /** @type {Promise<void> | undefined} */
  #holding;
  #release = () => {};
  #locks;
  #changed;

  /** @param {Locks | undefined} locks @param {() => void} changed is called when this tab gets its lock, or another one closes */
  constructor(locks, changed) {
    this.#locks = locks;
    this.#changed = changed;
  }

  /** Takes this tab's lock, and holds it until `end`. */
  hold() {
    if (this.#holding) return;
    this.#holding = new Promise((resolve) => (this.#release = resolve));
    this.#request(this.own, () => {
      this.hasLock = true;
      this.#changed();
      return this.#holding;
    });
  }

  end() {
    this.#release();
  }

  /** Also begins to watch the tab. @param {string} tab one that has got its lock @returns {boolean} */
  isClosed(tab) {
    if (!this.#closed.has(tab)) {
      this.#closed.set(tab, false);
      this.#request(tab, () => {
        this.#closed.set(tab, true);
        this.#changed();
      });
    }
    return !!this.#closed.get(tab);
  }

  /** @param {string} tab @param {() => unknown} use */
  #request(tab, use) {
    // Browsers refuse locks where they forbid storage.
    this.#locks?.request(lockOf(tab), use).catch(() => {});
  }
}
