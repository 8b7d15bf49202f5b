import { PASSING } from '../request-error.js';

/** @typedef {import('../store.js').Conversation} Conversation */

/** The most reads at a time. */
const AT_ONCE = 4;
/** A page may make this many reads for its copy in a row, and earns another one after each `EARNING` milliseconds. */
const MOST_IN_A_ROW = 60;
const EARNING = 10_000;
/** The pause after a read that has failed is between this and twice as much, in milliseconds. */
const RETRY = 10_000;

/**
 * Fetches the newest messages of conversations that the user is not looking at. Events then keep them current, without further reads.
 *
 * The reads are rationed: a chat that is too busy to send whole messages with its events must not get more reads because of that.
 */
export class Refetcher {
  /** What is being read. @type {Set<object>} */
  #running = new Set();
  #allowance = MOST_IN_A_ROW;
  #earnedAt = Date.now();
  #pauses = 0;
  #done;

  /** @param {() => void} done is called when a further read may begin */
  constructor(done) {
    this.#done = done;
  }

  /** Lets no read begin for a while. @param {number} milliseconds */
  pause(milliseconds) {
    if (milliseconds <= 0) return;
    this.#pauses += 1;
    setTimeout(() => {
      this.#pauses -= 1;
      this.#done();
    }, milliseconds);
  }

  /** Whether a read may begin now. @param {object} subject a conversation, or the inbox @returns {boolean} */
  hasRoomFor(subject) {
    const earned = Math.max(0, Date.now() - this.#earnedAt) / EARNING;
    this.#allowance = Math.min(MOST_IN_A_ROW, this.#allowance + earned);
    this.#earnedAt = Date.now();
    return !this.#pauses && this.#allowance >= 1 && this.#running.size < AT_ONCE && !this.#running.has(subject);
  }

  /**
   * Opens a feed of a conversation.
   * @param {Conversation} conversation @param {import('../feed.js').Feed} feed @param {() => void} [then] @returns {Promise<void>}
   */
  open(conversation, feed, then) {
    return this.run(conversation, async () => {
      await feed.open();
      then?.();
      if (feed.failure && !isRefused(feed)) throw feed.failure;
    });
  }

  /** Makes a read. @param {object} subject @param {() => Promise<unknown>} read @returns {Promise<void>} */
  async run(subject, read) {
    this.#allowance -= 1;
    this.#running.add(subject);
    await read().catch(() => this.pause(RETRY * (1 + Math.random())));
    this.#running.delete(subject);
    this.#done();
  }
}

/** Whether the chat has said that the user cannot read a feed. @param {import('../feed.js').Feed} feed @returns {boolean} */
export const isRefused = ({ loaded, failure }) => loaded === 'failed' && !PASSING.has(failure?.reason ?? '');
