/** @typedef {import('./connection.js').ChatEvent} ChatEvent */

/** A journal keeps at least this many events, and at most twice as many. */
const KEPT = 100;

/** The latest events of one conversation. An answer may arrive after events that it does not reflect; they are then applied to it. */
export class Journal {
  /** The latest joins. They arrive as signals, so in no order with the events. @type {ChatEvent[]} */
  joins = [];
  /** Counts the signals of joins and leaves. */
  memberChanges = 0;
  /** @type {ChatEvent[]} */
  #events = [];
  /** Events up to this index were dropped. */
  #dropped = 0;

  /** The index of the latest event. @returns {number} */
  get last() {
    return this.#events.at(-1)?.index ?? 0;
  }

  /** @param {ChatEvent} event @returns {boolean} false if the event came before, as after a reconnection */
  add(event) {
    if (event.index <= this.last) return false;
    this.#events.push(event);
    if (this.#events.length > 2 * KEPT) this.#dropped = this.#events.splice(0, KEPT)[KEPT - 1].index;
    return true;
  }

  /** @param {ChatEvent} join */
  addJoin(join) {
    this.joins = [...this.joins.slice(1 - KEPT), join];
  }

  /** Whether all events after an index are still here. @param {number} index @returns {boolean} */
  reaches(index) {
    return index >= this.#dropped;
  }

  /** @param {number} index @returns {ChatEvent[]} */
  after(index) {
    return this.#events.filter((event) => event.index > index);
  }

  /** Whether a request of a user has arrived as an event. @param {string} user @param {string} id @returns {boolean} */
  has(user, id) {
    return this.#events.some(({ from, request_id }) => request_id === id && from === user);
  }

  clear() {
    this.joins = [];
    this.#events = [];
    this.#dropped = 0;
  }
}
