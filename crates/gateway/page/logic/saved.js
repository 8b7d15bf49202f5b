/** Which messages the user has saved, and when their reminders are due. */
import { throttle } from './throttle.js';

/** @typedef {import('./client.js').Client} Client */
/** What is known of a saved message. `remindAt` is RFC 3339. @typedef {{remindAt?: string}} Saving */

/** Only whole messages say when they are due, so few are fetched at a time, and only where one is shown. */
const PAGE = 10;
/** The minimum time between two requests, in milliseconds. */
const PAUSE = 300;

class SavedMessages {
  /** @type {Map<number, Saving>} */
  #saved = new Map();
  /** The saved messages whose reminders were fetched since the last change. @type {Set<number>} */
  #current = new Set();
  /** @type {Set<number>} */
  #wanted = new Set();
  #isOutdated = true;
  #load = throttle(() => this.#fetch(), PAUSE);
  #client;

  /** @param {Client} client */
  constructor(client) {
    this.#client = client;
    client.addEventListener('heard', (heard) => {
      const { event } = /** @type {CustomEvent} */ (heard).detail;
      if (event === 'restored') this.#saved.clear();
      // All counts are read again after a gap, in which a signal may have been lost.
      this.#isOutdated ||= ['marks_changed', 'unread', 'restored'].includes(event);
    });
  }

  /** @param {number} index @returns {Saving | undefined} */
  of(index) {
    const saving = this.#saved.get(index);
    if (saving && !this.#current.has(index)) this.#wanted.add(index);
    if (this.#isOutdated || this.#wanted.size) this.#load();
    return saving;
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const { connection, features, markers } = this.#client;
    const isFirstPage = this.#isOutdated;
    // The first counts would outdate the answer at once.
    if (!markers.hasAnswer || !features.hasActivity || !(isFirstPage || this.#wanted.size)) return;
    const newest = Math.max(0, ...this.#wanted);
    this.#isOutdated = false;
    this.#wanted.clear();
    // After a failure, the marks stay as they are until the next counts.
    const page = await connection.ask('saved', { before: isFirstPage ? undefined : newest + 1, limit: PAGE }).catch(() => undefined);
    if (!isFirstPage) this.#current.add(newest);
    if (!page) return;
    if (isFirstPage) this.#adoptAll(page.all ?? []);
    for (const { index, remind_at } of page.messages) {
      this.#saved.set(index, { remindAt: remind_at });
      this.#current.add(index);
      this.#wanted.delete(index);
    }
    this.#client.changed();
  }

  /** @param {number[]} indices */
  #adoptAll(indices) {
    const before = this.#saved;
    this.#saved = new Map(indices.map((index) => [index, before.get(index) ?? {}]));
    this.#current.clear();
  }
}

/** @type {WeakMap<Client, SavedMessages>} */
const byClient = new WeakMap();

/**
 * Returns what is known of a message, and lets the client redraw when it knows more.
 * @param {Client} client @param {number} index @returns {Saving | undefined} nothing unless it is saved
 */
export function savingOf(client, index) {
  const saved = byClient.get(client) ?? new SavedMessages(client);
  byClient.set(client, saved);
  return saved.of(index);
}
