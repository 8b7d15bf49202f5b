import { batching } from '../batching.js';
import { PASSING } from '../connection.js';
import { pause } from '../waits.js';

/** @typedef {import('../entry.js').Entry} Entry */
/** @typedef {{address: string, title: string, description?: string}} LinkPreview */
/**
 * @typedef {object} Known
 * @property {LinkPreview} [preview]
 * @property {number} asOf  The preview reflects all events up to this index.
 * @property {number} needed  The preview may have changed up to this index.
 * @property {number} [harmless]  The index of the latest event that has changed the message, but not its preview.
 * @property {boolean} [isAsked]
 */

/** The most messages in memory. */
const MOST_KEPT = 2000;
/** The time until a failed request is repeated, in milliseconds. */
const RETRY = 3000;
const ERASING = ['remove_preview', 'edit', 'delete'];

/** The previews of the links in the messages that are shown. Messages come without them. */
export class LinkPreviews {
  /** By the message's index. @type {Map<number, Known>} */
  #known = new Map();
  #want = batching((/** @type {Map<number, Known>} */ batch) => this.#fetch(batch));
  /** Whether the gateway of this connection has said that it fetches none. */
  #isOff = false;
  #client;

  /** @param {import('../client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** Notes a message that is drawn. One that was fetched again may have changed without an event. @param {Entry} entry */
  note({ index, asOf }) {
    const known = this.#use(index);
    if (asOf !== known.harmless) known.needed = Math.max(known.needed, asOf);
  }

  /** Returns what is known, and lets the client redraw when it knows more. @param {number} index of a message @returns {LinkPreview | undefined} */
  of(index) {
    const { features, actions } = this.#client;
    if (!features.hasAnswer || !features.offers('previews')) return undefined;
    const known = this.#use(index);
    if (known.asOf < known.needed && !known.isAsked) {
      known.isAsked = true;
      this.#want(index, known);
    }
    const isLeaving = actions.unanswered.some(({ request }) => request.service === 'remove_preview' && request.target === index);
    return isLeaving ? undefined : known.preview;
  }

  /** @param {Entry} entry */
  remove({ id, index: target, link }) {
    this.#client.actions.add(id, { service: 'remove_preview', target }, { link });
  }

  /** Asks the gateway about a link that is not sent. @param {string} link @returns {Promise<LinkPreview | undefined>} */
  async ofDraft(link) {
    const { connection, features } = this.#client;
    if (this.#isOff || !features.offers('previews')) return undefined;
    const answer = await connection.askOnce('link_preview', { text: link }).catch(() => undefined);
    this.#isOff = answer?.enabled === false;
    return answer?.preview;
  }

  /** @param {import('../connection.js').ChatEvent} event */
  hear({ event, service, index, target, write, outcome, changed = [] }) {
    if (event === 'login') this.#isOff = false;
    if (event === 'restored') this.#known.clear();
    if (write?.request.service === 'remove_preview' && outcome === 'stored') this.#erase(write.request.target, index);
    if (event !== 'message' && event !== 'happened') return;
    // A preview comes with a record of its own, so a new message costs no read.
    if (!service && !this.#known.has(index)) this.#use(index).asOf = index;
    if (ERASING.includes(service)) this.#erase(target, index);
    const known = this.#known.get(target);
    if (known && service === 'add_preview') known.needed = Math.max(known.needed, index);
    for (const message of changed) Object.assign(this.#known.get(message.index) ?? {}, { harmless: index });
  }

  /** @param {number} message @param {number} asOf */
  #erase(message, asOf) {
    const known = this.#known.get(message);
    if (known && known.asOf < asOf) Object.assign(known, { asOf, preview: undefined });
  }

  /** Makes a message the last to be forgotten. @param {number} index @returns {Known} */
  #use(index) {
    const known = this.#known.get(index) ?? { asOf: 0, needed: index };
    this.#known.delete(index);
    this.#known.set(index, known);
    const [oldest] = this.#known.keys();
    if (this.#known.size > MOST_KEPT) this.#known.delete(oldest);
    return known;
  }

  /** What this leaves outdated, the next redraw asks for again. @param {Map<number, Known>} batch @returns {Promise<void>} */
  async #fetch(batch) {
    const needed = Math.max(...[...batch.values()].map((known) => known.needed));
    try {
      const { index: asOf, previews } = await this.#client.connection.ask('previews', { targets: [...batch.keys()] });
      for (const [target, known] of batch) {
        if (known.asOf < asOf) Object.assign(known, { asOf, preview: previews.find((/** @type {{index: number}} */ { index }) => index === target) });
      }
      // The servidor that has answered is behind.
      if (asOf < needed) await pause(RETRY);
    } catch (/** @type {any} */ failure) {
      if (PASSING.has(failure.reason)) await pause(RETRY);
      else for (const known of batch.values()) Object.assign(known, { asOf: known.needed, preview: undefined });
    }
    for (const known of batch.values()) known.isAsked = false;
    this.#client.changed();
  }
}
