import { placeOf } from './store.js';
import { throttle } from './throttle.js';

/** @typedef {import('./unread.js').Counter} Counter */

/** The minimum time between two requests of a kind, in milliseconds. */
const PAUSE = 1000;
/** The events after which the counts may have changed. */
const COUNTED = ['login', 'joined', 'caught_up', 'message', 'happened', 'read'];

/** Exchanges with the account what the user has read. */
export class Markers {
  /** Whether the first request for the counts has ended. */
  hasAnswer = false;

  /** Whether the gateway reports the counts by itself. One of an earlier release must be asked. */
  #isReported = false;
  #refresh = throttle(async () => void this.#connection.signal('unread', {}), PAUSE);
  #flush = throttle(() => this.#sendAll(), PAUSE);
  #store;
  #connection;

  /** @param {import('./store.js').Store} store @param {import('./connection.js').Connection} connection */
  constructor(store, connection) {
    this.#store = store;
    this.#connection = connection;
  }

  /** @param {import('./connection.js').ChatEvent} event any event of the connection */
  hear(event) {
    if (event.event === 'counts' || event.event === 'offline') this.#isReported = event.event === 'counts';
    if (event.event === 'counts' || event.event === 'unread') this.#store.adoptCounts(event);
    if (event.event === 'unread' || (event.event === 'answer' && event.service === 'unread')) this.hasAnswer = true;
    if (!this.#isReported && COUNTED.includes(event.event)) this.refresh();
  }

  /** Has all counts read again. */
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
      counter.isUnsent = false;
      // After a failure, the next counts show that the marker is missing, and it is sent again then.
      await this.#connection.ask('read', { ...place, upto: counter.read }).catch(() => {});
    }
  }
}
