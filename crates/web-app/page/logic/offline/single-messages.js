import { afterEvent, isIncomplete, ofMessage } from '../entry.js';

/** @typedef {import('../connection.js').ChatEvent} ChatEvent */
/** @typedef {import('../entry.js').Entry} Entry */

/** The records that change a message, but take nothing away that must be erased. */
export const HARMLESS = ['react', 'pin', 'add_preview', 'thread_context'];
/** So many new messages stay in memory although nothing wants them yet. The counts say a moment later which of them call the user. */
const SPARE = 100;

/** Messages from any conversations, as they are now. Unlike a `Collection`, it drops a message as soon as it cannot say what has become of it. */
export class SingleMessages {
  /** Null for a message that is gone, or may be. @type {Map<number, Entry | null>} */
  #known = new Map();
  /** The messages that must be fetched again. @type {Set<number>} */
  #stale = new Set();
  /** Counts the doubts, each of which may also concern an answer that is on its way. */
  #doubts = 0;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** @param {number} index @returns {Entry | undefined} */
  get(index) {
    return this.#known.get(index) ?? undefined;
  }

  /** @returns {Entry[]} in order */
  all() {
    return [...this.#known.values()].flatMap((entry) => entry ?? []).sort((a, b) => a.index - b.index);
  }

  /** @param {number} index @returns {boolean} whether the message must be fetched */
  lacks(index) {
    return !this.#known.has(index) || this.#stale.has(index);
  }

  /** Takes those entries of which nothing is known yet. @param {Entry[]} entries */
  add(entries) {
    for (const entry of entries) {
      if (!this.#known.has(entry.index)) this.#known.set(entry.index, entry);
    }
  }

  /** Has all messages fetched again. They stay meanwhile. */
  outdate() {
    this.#stale = new Set(this.#known.keys());
  }

  /** Drops some messages until they are fetched again. @param {(entry: Entry) => boolean} isDoubtful */
  doubt(isDoubtful) {
    this.#doubts += 1;
    for (const { index } of this.all().filter(isDoubtful)) {
      this.#known.set(index, null);
      this.#stale.add(index);
    }
  }

  /** @param {Set<number>} wanted */
  keepOnly(wanted) {
    const others = [...this.#known.keys()].filter((index) => !wanted.has(index));
    for (const index of others.slice(0, -SPARE)) {
      this.#known.delete(index);
      this.#stale.delete(index);
    }
  }

  /** @param {ChatEvent} record */
  apply(record) {
    const { index, target, reply_to, thread, service, changed = [], removed = [] } = record;
    const brought = changed.map((/** @type {any} */ message) => this.#entryOf(message, record, index));
    for (const concerned of [target, reply_to, thread, ...removed, ...brought.map((/** @type {Entry} */ entry) => entry.index)]) {
      const entry = this.get(concerned);
      if (!entry || index <= entry.asOf) continue;
      const mayBeErased = isIncomplete(record) && concerned === target && !HARMLESS.includes(service);
      this.#known.set(concerned, mayBeErased ? null : afterEvent(entry, record, this.#client.user));
      if (isIncomplete(record)) this.#stale.add(concerned);
    }
    if (!service && !isIncomplete(record)) this.add(brought);
  }

  /**
   * Keeps the messages of an answer.
   * @param {Promise<ChatEvent>} asking @param {number[]} [targets] those that were asked for
   * @returns {Promise<ChatEvent | undefined>} nothing if the answer is outdated
   */
  async receive(asking, targets = []) {
    const doubts = this.#doubts;
    const answer = await asking;
    const { messages, root, rest = [], index: asOf } = answer;
    const entries = [...messages, ...root ? [root] : []].map((message) => this.#entryOf(message, answer, asOf));
    const journals = [...new Set(entries.map(({ id }) => this.#client.store.get(id).journal))];
    if (doubts !== this.#doubts || !journals.every((journal) => journal.reaches(asOf))) return undefined;
    const found = new Map(entries.map((entry) => [entry.index, entry]));
    for (const index of [...targets.filter((target) => !rest.includes(target)), ...found.keys()]) {
      this.#known.set(index, found.get(index) ?? null);
      this.#stale.delete(index);
    }
    for (const record of journals.flatMap((journal) => journal.after(asOf))) this.apply(record);
    return answer;
  }

  /** @param {any} message @param {ChatEvent} source names the conversation if the message does not @param {number} asOf @returns {Entry} */
  #entryOf(message, source, asOf) {
    const { store, user: reader } = this.#client;
    const { id } = store.get(store.idOf(message) ?? store.idOf(source) ?? '');
    return ofMessage(message, { id, reader, asOf });
  }
}
