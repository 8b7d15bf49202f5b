import { BATCH, Collection } from './collection.js';

/** @typedef {import('./entry.js').Entry} Entry */

/** How often the chat is asked about what no event reports, and again after a failure, in milliseconds. */
const PAUSE = 3000;

/** The messages that the links on the screen lead to, as they are now for this reader. Nothing of them is saved in the browser. */
export class LinkedMessages {
  /** The elements that show one. @type {Set<{link: string}>} */
  viewers = new Set();

  /** Null for a link that has led nowhere. @type {Map<string, number | null>} */
  #indexes = new Map();
  /** The links that need not be asked for again. @type {Set<string>} */
  #settled = new Set();
  #isAsking = false;
  #isPollDue = false;
  #client;
  #messages;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
    this.#messages = new Collection(client);
  }

  /** @param {string} link @returns {Entry | null | undefined} null if it is deleted or may not be read, undefined until that is known */
  get(link) {
    if (!this.#indexes.has(link)) return undefined;
    return this.#messages.entries.find((entry) => entry.link === link && !entry.deleted) ?? null;
  }

  /** @param {import('./connection.js').ChatEvent} event any event of the connection */
  hear(event) {
    this.#messages.hear(event);
    if (event.event === 'restored') this.#indexes.clear();
    // The user may now read what they could not.
    if (['restored', 'joined', 'caught_up'].includes(event.event)) this.#settled.clear();
  }

  /** Fetches what the viewers lack, and forgets what none of them shows. */
  update() {
    const links = new Set([...this.viewers].map(({ link }) => link));
    for (const [link, index] of this.#indexes) {
      if (links.has(link)) continue;
      this.#indexes.delete(link);
      this.#settled.delete(link);
      if (index) this.#messages.forget(index);
    }
    this.#messages.show([...this.#indexes.values()].flatMap((index) => (index ? { index, at: index } : [])));
    const missing = [...links].filter((link) => !this.#settled.has(link));
    if (missing.length && !this.#isAsking && !this.#messages.failure) this.#resolve(missing.slice(-BATCH));
    if (this.#isPollDue || (!this.#messages.failure && !this.#unreported().length)) return;
    this.#isPollDue = true;
    setTimeout(() => this.#poll(), PAUSE);
  }

  /** Only members get a channel's events. @returns {Entry[]} */
  #unreported() {
    const { store, renewals } = this.#client;
    return renewals.isPaused ? [] : this.#messages.entries.filter(({ id }) => !store.get(id).joined);
  }

  #poll() {
    this.#isPollDue = false;
    this.#messages.failure = undefined;
    for (const { index } of this.#unreported()) this.#messages.refresh(index);
    this.update();
  }

  /** @param {string[]} links @returns {Promise<void>} */
  async #resolve(links) {
    // Settled first, so that a join which overtakes the answer has them asked for again.
    for (const link of links) this.#settled.add(link);
    this.#isAsking = true;
    const answer = await this.#messages.fetch('lookup', { links });
    this.#isAsking = false;
    for (const link of links) {
      const index = answer?.messages.find((/** @type {{link: string}} */ message) => message.link === link)?.index;
      if (index || (answer && !answer.rest?.length)) this.#indexes.set(link, index ?? null);
      else this.#settled.delete(link);
    }
    this.update();
  }
}
