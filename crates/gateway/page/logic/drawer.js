/**
 * The browser's storage: `localStorage`, or a fake in tests.
 * @typedef {Pick<Storage, 'getItem'|'setItem'|'removeItem'|'key'|'length'>} Shelf
 */

/**
 * The data that this browser keeps for one user. Every key begins with the user's name, so that people who share a browser do not share
 * drafts.
 */
export class Drawer {
  #prefix;
  #shelf;
  /** The keys whose latest value could not be stored. @type {Set<string>} */
  #unsaved = new Set();

  /** @param {string} user @param {Shelf} shelf */
  constructor(user, shelf) {
    this.#prefix = `papo:${user}:`;
    this.#shelf = shelf;
  }

  /** @param {string} key @returns {any} what was stored; undefined if nothing was, or it cannot be read */
  get(key) {
    try {
      return JSON.parse(this.#shelf.getItem(this.#prefix + key) ?? '') ?? undefined;
    } catch {
      return undefined;
    }
  }

  /**
   * Stores a value. Errors are ignored, since the chat also works without storage.
   * @param {string} key @param {any} value
   */
  set(key, value) {
    try {
      if (value === undefined) this.#shelf.removeItem(this.#prefix + key);
      else this.#shelf.setItem(this.#prefix + key, JSON.stringify(value));
      this.#unsaved.delete(key);
    } catch {
      this.#unsaved.add(key);
    }
  }

  /** Whether everything was stored, and would survive a reload. */
  get isComplete() {
    return !this.#unsaved.size;
  }

  /** The keys that begin with `start`. @param {string} start */
  keys(start = '') {
    const keys = Array.from({ length: this.#shelf.length }, (_, n) => this.#shelf.key(n) ?? '');
    return keys.filter((key) => key.startsWith(this.#prefix + start)).map((key) => key.slice(this.#prefix.length));
  }

  /** Whether `stored`, a key of the browser's storage, is this user's `key`. @param {string | null} stored @param {string} key */
  owns(stored, key) {
    return stored === this.#prefix + key;
  }

  /** Deletes everything of this user. */
  clear() {
    for (const key of this.keys()) this.set(key, undefined);
  }
}
