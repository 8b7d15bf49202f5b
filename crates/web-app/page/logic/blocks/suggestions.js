import { pause } from '../waits.js';

/** @typedef {import('./layout.js').Choice} Choice */

/** The bot is asked after this pause in typing, in milliseconds. Each question is an entry of the log. */
const PAUSE = 300;

/** The options that a bot suggests for what the user has typed last. */
export class Suggestions {
  /** @type {Choice[]} */
  options = [];
  /** @type {'short' | 'waiting' | 'answered' | 'failed'} */
  state = 'short';

  #searches = 0;
  #least;
  #ask;
  #changed;

  /** @param {number} least the fewest characters of a query @param {(query: string) => Promise<Choice[]>} ask @param {() => void} changed */
  constructor(least, ask, changed) {
    this.#least = least;
    this.#ask = ask;
    this.#changed = changed;
  }

  /** @param {string} query @returns {Promise<void>} */
  async search(query) {
    const search = ++this.#searches;
    if ([...query].length < this.#least) return this.#show('short');
    // Enter must not take an option of the earlier query.
    this.#show('waiting');
    if (search > 1) await pause(PAUSE);
    if (search !== this.#searches) return;
    const options = await this.#ask(query).catch(() => undefined);
    if (search === this.#searches) this.#show(options ? 'answered' : 'failed', options);
  }

  stop() {
    this.#searches += 1;
  }

  /** @param {Suggestions['state']} state @param {Choice[]} [options] */
  #show(state, options = []) {
    this.state = state;
    this.options = options;
    this.#changed();
  }
}
