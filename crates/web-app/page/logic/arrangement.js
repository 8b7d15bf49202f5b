import { placeOf } from './store.js';
import { throttle } from './throttle.js';

/** @typedef {import('./store.js').Conversation} Conversation */
/** Where the user has put a conversation. `closed` is the index of closing it. @typedef {{favourite?: boolean, section?: number, closed?: number}} Placement */
/** @typedef {{sections: {id: number, name: string}[], conversations: ({channel?: string, with?: string} & Placement)[]}} Known */

/** The minimum time between two requests, in milliseconds. */
const PAUSE = 300;
/** The time until a failed request is repeated, in milliseconds. */
const RETRY = 10_000;

/**
 * Indexes an answer's items, since the list asks about every conversation at every update.
 * @template {{channel?: string, with?: string}} Item
 * @param {import('./store.js').Store} store @param {Item[]} items @returns {Map<Conversation, Item>}
 */
export const byConversation = (store, items) => new Map(items.map((item) => [store.get(store.idOf(item) ?? ''), item]));

/** The account's favourites, sections and closed conversations, and the sections that are folded on this device. */
export class Arrangement {
  /** Counts the changes. */
  version = 0;
  /** Fetches the arrangement soon. */
  refresh = throttle(() => this.#fetch(), PAUSE);

  /** @type {Known} */
  #known;
  /** @type {Map<Conversation, Placement>} */
  #placements;
  /** @type {string[]} */
  #folded;
  /** The number of fetches begun, and the one whose answer is shown. Answers may overtake each other. */
  #fetches = 0;
  #adopted = 0;
  #client;

  /** @param {import('./client.js').Client} client which has its `drawer` and `store` already */
  constructor(client) {
    this.#client = client;
    this.#known = client.drawer.get('sidebar') ?? { sections: [], conversations: [] };
    this.#placements = byConversation(client.store, this.#known.conversations);
    this.#folded = client.drawer.get('folded') ?? [];
  }

  /** @returns {Known['sections']} */
  get sections() {
    return this.#known.sections;
  }

  /** @param {Conversation} conversation @returns {Placement} */
  of(conversation) {
    return this.#placements.get(conversation) ?? {};
  }

  /** Whether a conversation has had no message since it was closed. @param {Conversation} conversation @returns {boolean} */
  isClosed(conversation) {
    return (this.of(conversation).closed ?? -1) >= conversation.last;
  }

  /** @param {string} key of a section @returns {boolean} */
  isFolded(key) {
    return this.#folded.includes(key);
  }

  /** @param {string} key of a section @returns {void} */
  toggleFold(key) {
    this.#folded = this.isFolded(key) ? this.#folded.filter((other) => other !== key) : [...this.#folded, key];
    this.#client.drawer.set('folded', this.#folded);
    this.version += 1;
    this.#client.changed();
  }

  /** @param {Conversation} conversation @param {{favourite?: boolean, section?: number, closed?: boolean}} keys @returns {Promise<number>} */
  arrange(conversation, keys) {
    return this.#change('arrange', { ...placeOf(conversation), ...keys });
  }

  /** A favourite is listed only as such, so it stops being one. @param {Conversation} conversation @param {number} section 0 for none @returns {Promise<number>} */
  move(conversation, section) {
    return this.arrange(conversation, { section, favourite: false });
  }

  /** @param {{section?: number, name?: string, position?: number, remove?: boolean}} keys @returns {Promise<number>} the id, if the section is new */
  changeSection(keys) {
    return this.#change('section', keys);
  }

  /** @param {string} service @param {object} keys @returns {Promise<number>} the write's index */
  async #change(service, keys) {
    const { index } = await this.#client.connection.ask(service, keys);
    await this.#fetch();
    return index;
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    const client = this.#client;
    const number = ++this.#fetches;
    const answer = await client.connection.ask('sidebar').catch(() => void setTimeout(this.refresh, RETRY));
    if (!answer || number < this.#adopted) return;
    this.#adopted = number;
    const known = { sections: answer.sections ?? [], conversations: answer.conversations ?? [] };
    if (JSON.stringify(known) === JSON.stringify(this.#known)) return;
    this.#known = known;
    this.#placements = byConversation(client.store, this.#known.conversations);
    this.version += 1;
    client.drawer.set('sidebar', known);
    client.changed();
  }
}
