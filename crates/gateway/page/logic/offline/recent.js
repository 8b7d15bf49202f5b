import { isListed } from '../store.js';

/** @typedef {import('../store.js').Conversation} Conversation */

/** The most conversations whose messages a device keeps. */
export const MOST_RECENT = 20;
/** So many of the last visited conversations are safe from being displaced by new messages elsewhere. */
const VISITED = 10;
const KEY = 'recent';

/** Chooses the conversations that a device keeps. All tabs share the list, so each of them follows what any of them has stored. */
export class RecentConversations {
  #drawer;
  #store;

  /** @param {import('../drawer.js').Drawer} drawer @param {import('../store.js').Store} store */
  constructor(drawer, store) {
    this.#drawer = drawer;
    this.#store = store;
  }

  /** Without those that the user has lost. @returns {Conversation[]} */
  list() {
    const ids = this.#drawer.get(KEY);
    if (!Array.isArray(ids)) return [];
    const known = ids.flatMap((id) => this.#store.find(String(id)) ?? []);
    return known.filter(isListed).slice(0, MOST_RECENT);
  }

  /** @param {Conversation} conversation one that the user has opened */
  visit(conversation) {
    this.#save([conversation, ...this.list()]);
  }

  /** @param {Conversation} conversation one with a new message that is meant for the user */
  call(conversation) {
    const list = this.list();
    this.#save([...list.slice(0, VISITED), conversation, ...list.slice(VISITED)]);
  }

  /** Gives the free places to the conversations with the latest messages. */
  fill() {
    const list = this.list();
    if (list.length === MOST_RECENT) return;
    const all = [...this.#store.conversations.values()];
    this.#save([...list, ...all.sort((a, b) => b.last - a.last)]);
  }

  /** @param {Conversation[]} conversations */
  #save(conversations) {
    const kept = [...new Set(conversations)].filter(isListed).slice(0, MOST_RECENT);
    const ids = kept.map(({ id }) => id);
    if (JSON.stringify(ids) !== JSON.stringify(this.#drawer.get(KEY))) this.#drawer.set(KEY, ids);
  }
}
