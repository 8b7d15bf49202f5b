/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./notifier.js').Subject} Subject */

/** The unread calls that come after their message, as the account reports them: due reminders, and mentions that edits have added. */
export class LateCalls {
  /** The index that the last complete counts reflect; 0 before the first. */
  #counted = 0;
  /** The messages whose reminders are due. @type {number[]} */
  #reminders = [];
  /** The edits that call the user, by conversation. @type {Map<string | undefined, number[]>} */
  #edits = new Map();
  /** The edits after `#counted` that were reported. @type {Set<number>} */
  #reported = new Set();
  #store;

  /** @param {import('./store.js').Store} store */
  constructor(store) {
    this.#store = store;
  }

  /** @returns {number} */
  get counted() {
    return this.#counted;
  }

  /**
   * Adopts `unread` or `counts`. What was due before the page opened is not new.
   * @param {ChatEvent} counts @returns {number[]} the messages that have a new call
   */
  adopt({ event, index, conversations, reminders = [] }) {
    const [since, fresh] = [this.#counted, /** @type {number[]} */ ([])];
    if (event === 'unread') this.#edits.clear();
    for (const conversation of conversations) {
      /** @type {{index: number, at: number}[]} */
      const late = conversation.late ?? [];
      this.#edits.set(this.#store.idOf(conversation), late.map(({ at }) => at));
      for (const call of late.filter(({ at }) => at > since && !this.#reported.has(at))) {
        this.#reported.add(call.at);
        fresh.push(call.index);
      }
    }
    if (event === 'unread') {
      fresh.push(...reminders.filter((/** @type {number} */ message) => !this.#reminders.includes(message)));
      [this.#counted, this.#reminders] = [index, reminders];
      this.#reported.clear();
    }
    return since ? fresh : [];
  }

  /** Whether a call was read or is gone. A push may be ahead of the counts. @param {Subject} subject @returns {boolean} */
  isOver({ index, reminder }) {
    const isUnread = reminder ? this.#reminders.includes(reminder) : [...this.#edits.values()].some((edits) => edits.includes(index));
    return !isUnread && (index <= this.#counted || this.#reported.has(index));
  }
}
