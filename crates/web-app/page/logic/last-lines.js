/** The latest message of each private conversation, for the list that shows them. */
import { isDeletion } from './deleted-accounts.js';
import { isOlder, ofMessage } from './entry.js';
import { PASSING } from './request-error.js';
import { placeOf } from './store.js';
import { throttle } from './throttle.js';

/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./store.js').Conversation} Conversation */

/** How many conversations are read at a time, and the pause after each such round, in milliseconds. */
const FEW = 8;
const PAUSE = 100;
const RETRY = 2000;

export class LastLines {
  /** `heard` is the conversation's newest event when its message was requested. @type {Map<Conversation, {heard: number, entry?: Entry}>} */
  #known = new Map();
  /** @type {Conversation[]} */
  #listed = [];
  #fetchSoon = throttle(() => this.#fetchFew(), PAUSE);
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** @param {Conversation} conversation @returns {Entry | undefined} */
  of(conversation) {
    const known = this.#known.get(conversation);
    return known ? known.entry : this.#client.copy.lastOf(conversation);
  }

  /** Fetches what is missing or outdated for these conversations. @param {Conversation[]} listed */
  show(listed) {
    this.#listed = listed;
    if (this.#outdated().length) this.#fetchSoon();
  }

  /** @param {import('./connection.js').ChatEvent} event */
  hear({ event, before, user }) {
    if (event === 'restored') this.#known.clear();
    for (const known of this.#known.values()) {
      if (event === 'caught_up' || isDeletion({ event, user })) known.heard = -1;
      if (event === 'expired' && known.entry && isOlder(known.entry, Date.parse(before))) known.heard = -1;
    }
  }

  /** @returns {Conversation[]} */
  #outdated() {
    return this.#listed.filter((conversation) => this.#known.get(conversation)?.heard !== conversation.heard);
  }

  /** @returns {Promise<void>} */
  async #fetchFew() {
    await Promise.all(this.#outdated().slice(0, FEW).map((conversation) => this.#fetch(conversation)));
  }

  /** @param {Conversation} conversation @returns {Promise<void>} */
  async #fetch(conversation) {
    const { connection, user } = this.#client;
    const { id, heard } = conversation;
    try {
      const { messages, index } = await connection.ask('messages', { ...placeOf(conversation), limit: 1 });
      const entry = messages.length ? ofMessage(messages.at(-1), { id, reader: user, asOf: index }) : undefined;
      this.#known.set(conversation, { heard, entry });
    } catch (/** @type {any} */ failure) {
      if (!PASSING.has(failure.reason)) return void this.#known.set(conversation, { heard });
      await new Promise((resolve) => setTimeout(resolve, RETRY));
      this.#fetchSoon();
    }
  }
}
