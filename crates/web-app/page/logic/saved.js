/** Which messages the user has saved, and when their reminders are due. */
import { throttle } from './throttle.js';

/** @typedef {import('./client.js').Client} Client */
/** @typedef {import('./scheduled/recurrence.js').Recurrence} Recurrence */
/** What is known of a saved message. `remindAt` is RFC 3339. @typedef {{remindAt?: string, repeats?: Recurrence}} Saving */

/** Only whole messages say when they are due, so few are fetched at a time, and only where one is shown. */
const PAGE = 10;
/** The minimum time between two requests, in milliseconds. */
const PAUSE = 300;

export class SavedMessages {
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
  }

  /** @param {import('./connection.js').ChatEvent} event any event of the connection */
  hear({ event, write, outcome }) {
    if (event === 'restored') this.#saved.clear();
    // All counts are read again after a gap, in which a signal may have been lost.
    this.#isOutdated ||= ['marks_changed', 'unread', 'restored'].includes(event);
    // Only the chat knows whether the rule was accepted.
    this.#isOutdated ||= write?.request.service === 'repeat';
    if (write?.request.service !== 'save' || outcome !== 'stored') return;
    const saving = savingAfter(write, this.#saved.get(write.request.target));
    if (saving) this.#saved.set(write.request.target, saving);
    else this.#saved.delete(write.request.target);
    // The signal that updates the lists may be lost.
    this.#client.markers.refresh();
  }

  /**
   * Returns what is known of a message, with the user's waiting actions, and lets the client redraw when it knows more.
   * @param {number} index @returns {Saving | undefined} nothing unless it is saved
   */
  of(index) {
    const saving = this.#saved.get(index);
    if (saving && !this.#current.has(index)) this.#wanted.add(index);
    if (this.#isOutdated || this.#wanted.size) this.#load();
    const waiting = this.#client.connection.outbox.writes.findLast(({ request, failure }) => request.target === index && request.service === 'save' && !failure);
    return waiting ? savingAfter(waiting, saving) : saving;
  }

  /**
   * Saves a message, sets or removes its reminder, or takes it out of the list.
   * @param {import('./entry.js').Entry} entry @param {{remove?: boolean, remind_at?: string, repeat?: Recurrence | null}} keys
   * @param {() => void} confirm
   */
  change({ id, index: target, link, listing }, { repeat, ...keys }, confirm) {
    const known = this.of(target);
    const remind_at = known?.remindAt ?? listing?.remind_at;
    const isSaved = !!(known || remind_at || keys.remove);
    const undo = isSaved ? { service: 'save', target, remind_at } : { service: 'save', target, remove: true };
    const isUnlessSaved = !isSaved && !keys.remind_at;
    this.#client.actions.add(id, { service: 'save', target, ...keys }, { link, undo, isUnlessSaved, repeat }, confirm);
  }

  /** What the account has reported, for the device's copy. @returns {[number, Saving][]} */
  snapshot() {
    return [...this.#saved];
  }

  /** Shows the marks of an earlier visit until the account reports its own. @param {unknown} snapshot */
  restore(snapshot) {
    if (this.#client.markers.hasAnswer || !Array.isArray(snapshot)) return;
    this.#saved = new Map(snapshot.filter((item) => Number.isInteger(item?.[0]) && item[1]));
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const { connection, markers } = this.#client;
    const isFirstPage = this.#isOutdated;
    // The first counts would outdate the answer at once.
    if (!markers.hasAnswer || !(isFirstPage || this.#wanted.size)) return;
    const newest = Math.max(0, ...this.#wanted);
    this.#isOutdated = false;
    this.#wanted.clear();
    // After a failure, the marks stay as they are until the next counts.
    const page = await connection.ask('saved', { before: isFirstPage ? undefined : newest + 1, limit: PAGE }).catch(() => undefined);
    if (!isFirstPage) this.#current.add(newest);
    if (!page) return;
    if (isFirstPage) this.#adoptAll(page.all ?? []);
    for (const { index, remind_at, repeats } of page.messages) {
      this.#saved.set(index, { remindAt: remind_at, ...(repeats && { repeats }) });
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

/** Another time keeps the rule. @param {import('./outbox.js').Write} write @param {Saving} [before] @returns {Saving | undefined} */
function savingAfter({ request: { remove, remind_at }, repeat }, before) {
  const repeats = remind_at && (repeat === undefined ? before?.repeats : repeat);
  return remove ? undefined : { remindAt: remind_at, ...(repeats && { repeats }) };
}
