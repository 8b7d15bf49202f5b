/**
 * The searches in a list that is too long for the page to hold. Elements ask for a search whenever they are drawn, and it is sent once.
 * @template Result
 */
export class Searches {
  /** Counts the answers, and the times that all may have changed. */
  version = 0;

  /** The searches since the list may have changed, by their keys as JSON. @type {Map<string, Result | undefined>} */
  #current = new Map();
  /** Earlier results, which are shown until they are replaced. @type {Map<string, Result | undefined>} */
  #outdated = new Map();
  /** Why current searches have failed. @type {Map<string, import('./outbox.js').Failure>} */
  #failures = new Map();
  /** @type {Set<Promise<void>>} */
  #running = new Set();
  #fetch;
  #found;

  /**
   * @param {(keys: object) => Promise<Result>} fetch
   * @param {(isNew: boolean) => void} found is called when a search has ended, with whether its result differs from the one before
   */
  constructor(fetch, found) {
    this.#fetch = fetch;
    this.#found = found;
  }

  /** Returns the latest result of a search, and fetches a current one. @param {object} keys @returns {Result | undefined} */
  get(keys) {
    const key = JSON.stringify(keys);
    if (!this.#current.has(key)) {
      this.#current.set(key, this.#outdated.get(key));
      const running = this.#run(keys, this.#current).finally(() => this.#running.delete(running));
      this.#running.add(running);
    }
    return this.#current.get(key);
  }

  /** @param {object} keys @returns {import('./outbox.js').Failure | undefined} */
  failureOf(keys) {
    return this.#failures.get(JSON.stringify(keys));
  }

  /** The list may have changed. A search that nobody has asked for since the last change is forgotten. */
  outdate() {
    this.#outdated = this.#current;
    this.#current = new Map();
    this.#failures = new Map();
    this.version += 1;
  }

  /** Waits for the searches that are on their way. @returns {Promise<unknown>} */
  settled() {
    return Promise.all(this.#running);
  }

  /** @param {object} keys @param {Map<string, Result | undefined>} results @returns {Promise<void>} */
  async #run(keys, results) {
    const [key, failures] = [JSON.stringify(keys), this.#failures];
    // A failed search is repeated when the list is refreshed.
    const result = await this.#fetch(keys).catch((failure) => void failures.set(key, failure));
    const isNew = !!result && JSON.stringify(result) !== JSON.stringify(results.get(key));
    if (isNew) results.set(key, result);
    this.version += 1;
    this.#found(isNew);
  }
}
