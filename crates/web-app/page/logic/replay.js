/** A record, as far as it is compared. @typedef {{index: number, timestamp: string, channel?: string}} Mark */

/**
 * Notices a restore that happened while the page was not connected, and that its positions are too old to show.
 *
 * A new connection repeats all records since the positions. If the last one that the page had does not come again, it is gone.
 */
export class Replay {
  /** The last record since the positions. @type {Mark | undefined} */
  last;
  /** @type {Mark | undefined} */
  #expected;

  /** @param {Mark} [last] */
  constructor(last) {
    this.last = last;
  }

  /** @param {import('./connection.js').ChatEvent} event @returns {Mark | undefined} a record that has not come again */
  hear({ event, index, timestamp, channel }) {
    const expected = this.#expected;
    if (event === 'login') this.#expected ??= this.last;
    // The first positions of a connection come before the repeated records.
    if (event === 'progress') this.last = expected;
    if (event === 'message' || event === 'happened') {
      this.last = { index, timestamp, channel };
      if (index === expected?.index && timestamp === expected?.timestamp) this.#expected = undefined;
    }
    if (event === 'restored' || (event === 'caught_up' && expected)) this.last = this.#expected = undefined;
    return event === 'caught_up' ? expected : undefined;
  }
}
