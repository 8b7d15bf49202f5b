import { batching } from './batching.js';
import { hasLink } from './previews/links.js';
import { PASSING } from './request-error.js';
import { pause } from './waits.js';

/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./entry.js').Details} Details */

/** The most messages in memory. */
const MOST_KEPT = 2000;
/** The time until a failed request is repeated, in milliseconds. */
const RETRY = 1000;

/**
 * Reads the details of messages that came without them, as they do at cluster version 4 and from gateways of 0.4.0.
 * A gateway could not share these reads among its pages, because their replies have no revision.
 */
export class LateDetails {
  /** By the message's index. `asked` is the newest state of the message that has caused a read. @type {Map<number, {asked: number, details: Details}>} */
  #known = new Map();
  #want = batching((/** @type {Map<number, Entry>} */ batch) => this.#fetch([...batch.values()]));
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
    client.addEventListener('restored', () => this.#known.clear());
  }

  /** Returns what is known, and lets the client redraw when it knows more. @param {Entry} entry @returns {Details} */
  of(entry) {
    const mayLack = !entry.repliers && entry.asOf > 0 && (entry.bot || entry.replies || hasLink(entry.tree));
    if (!mayLack || !this.#client.features.offers('previews')) return entry;
    if (this.#known.size > MOST_KEPT) this.#known.clear();
    const known = this.#known.get(entry.index) ?? { asked: 0, details: {} };
    this.#known.set(entry.index, known);
    if (known.asked < entry.asOf) {
      known.asked = entry.asOf;
      this.#want(entry.index, entry);
    }
    return known.details;
  }

  /** @param {Entry[]} entries @returns {Promise<void>} */
  async #fetch(entries) {
    const answers = await Promise.all([
      this.#ask('previews', entries.filter(({ tree }) => hasLink(tree))),
      this.#ask('message_controls', entries.filter(({ bot }) => bot)),
      this.#ask('repliers', entries.filter(({ replies }) => replies)),
    ]);
    const [{ previews = [] }, { messages = [] }, { threads = [] }] = answers;
    for (const { index, asOf } of entries) {
      const known = this.#known.get(index);
      if (known?.asked !== asOf) continue;
      if (answers.some(({ rest }) => rest?.includes(index))) {
        known.asked = 0;
        continue;
      }
      const [preview, set, thread] = [previews, messages, threads].map((list) => list.find((/** @type {Entry} */ item) => item.index === index));
      const details = { preview, controls: set?.controls, caption: set?.message, caption_tree: set?.tree, repliers: thread?.users };
      if (JSON.stringify(details) !== JSON.stringify(known.details)) known.details = details;
    }
    this.#client.changed();
  }

  /** @param {string} service @param {Entry[]} entries @returns {Promise<Record<string, any>>} an answer, whose `rest` must be asked for again */
  async #ask(service, entries) {
    if (!entries.length) return {};
    const targets = entries.map(({ index }) => index);
    try {
      const answer = await this.#client.connection.ask(service, { targets });
      // The servidor that has answered may be behind.
      if (entries.every(({ asOf }) => asOf <= answer.index)) return answer;
    } catch (/** @type {any} */ failure) {
      if (!PASSING.has(failure.reason)) return {};
    }
    await pause(RETRY);
    return { rest: targets };
  }
}
