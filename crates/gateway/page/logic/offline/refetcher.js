import { PASSING } from '../connection.js';

/** @typedef {import('../store.js').Conversation} Conversation */

/** The most reads at a time. */
const AT_ONCE = 4;
/** A page may make this many reads for its copy in a row, and earns another one after each `EARNING` milliseconds. */
const MOST_IN_A_ROW = 60;
const EARNING = 10_000;

/**
 * Fetches the newest messages of conversations that the user is not looking at. Events then keep them current, without further reads.
 *
 * The reads are rationed: a chat that is too busy to send whole messages with its events must not get more reads because of that.
 */
export class Refetcher {
  /** @type {Set<Conversation>} */
  #running = new Set();
  #allowance = MOST_IN_A_ROW;
  #earnedAt = Date.now();
  #done;

  /** @param {() => void} done is called after each read */
  constructor(done) {
    this.#done = done;
  }

  /** Whether a read of this conversation may begin now. @param {Conversation} conversation @returns {boolean} */
  hasRoomFor(conversation) {
    const earned = Math.max(0, Date.now() - this.#earnedAt) / EARNING;
    this.#allowance = Math.min(MOST_IN_A_ROW, this.#allowance + earned);
    this.#earnedAt = Date.now();
    return this.#allowance >= 1 && this.#running.size < AT_ONCE && !this.#running.has(conversation);
  }

  /** @param {Conversation} conversation @param {() => Promise<void>} read @returns {Promise<void>} */
  async run(conversation, read) {
    this.#allowance -= 1;
    this.#running.add(conversation);
    await read();
    this.#running.delete(conversation);
    this.#done();
  }
}

/** Whether the chat has said that the user cannot read a feed. @param {import('../feed.js').Feed} feed @returns {boolean} */
export const isRefused = ({ loaded, failure }) => loaded === 'failed' && !PASSING.has(failure?.reason ?? '');
