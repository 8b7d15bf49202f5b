import { placeOf } from './store.js';
import { throttle } from './throttle.js';

/** @typedef {import('./unread.js').Counter} Counter */

/** The minimum time between two requests of a kind, in milliseconds. */
const PAUSE = 1000;
/** The time until counts that could not be fetched are requested again, in milliseconds. */
const RETRY = 10_000;

/** Exchanges with the account what the user has read. */
export class Markers {
  /** Whether the first request for the counts has ended. */
  hasAnswer = false;

  #refresh = throttle(() => this.#fetch(), PAUSE);
  #flush = throttle(() => this.#sendAll(), PAUSE);
  /** The marker that the account has last confirmed. @type {WeakMap<Counter, number>} */
  #confirmed = new WeakMap();
  #store;
  #ask;
  #changed;

  /**
   * @param {import('./store.js').Store} store @param {import('./connection.js').Connection['ask']} ask @param {() => void} changed
   */
  constructor(store, ask, changed) {
    this.#store = store;
    this.#ask = ask;
    this.#changed = changed;
  }

  /** Fetches the counts. */
  refresh() {
    this.#refresh();
  }

  /** Sends the markers that have moved. */
  send() {
    if (this.hasAnswer && this.#unsent().length) this.#flush();
  }

  /** @returns {{counter: Counter, place: object}[]} */
  #unsent() {
    const unsent = [];
    for (const conversation of this.#store.conversations.values()) {
      if (conversation.isUnsent) unsent.push({ counter: conversation, place: placeOf(conversation) });
      for (const [thread, counter] of conversation.threads) {
        if (counter.isUnsent) unsent.push({ counter, place: { ...placeOf(conversation), thread } });
      }
    }
    return unsent;
  }

  /** @returns {Promise<void>} */
  async #sendAll() {
    for (const { counter, place } of this.#unsent()) {
      const upto = counter.read;
      counter.isUnsent = false;
      try {
        await this.#ask('read', { ...place, upto });
      } catch {
        // The next counts show that the marker is missing, and it is sent again then.
        continue;
      }
      if (counter.unread && this.#confirmed.get(counter) !== upto) this.refresh();
      this.#confirmed.set(counter, upto);
    }
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    try {
      this.#store.adoptCounts(await this.#ask('unread'));
    } catch {
      setTimeout(() => this.refresh(), RETRY);
    }
    this.hasAnswer = true;
    this.#changed();
  }
}
