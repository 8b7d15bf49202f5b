import { callsOf, isListed } from '../store.js';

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

  /**
   * Gives the other places to conversations that call the user, then to unread ones, and then to those with the latest messages. Among
   * equals, a conversation keeps its place, since each change costs a read.
   * @param {(conversation: Conversation) => boolean} isMuted
   */
  fill(isMuted) {
    const list = this.list();
    const all = [...this.#store.conversations.values()].sort((a, b) => b.last - a.last);
    const others = [...list.slice(VISITED), ...all];
    const unread = others.filter((conversation) => conversation.unread && !isMuted(conversation));
    this.#save([...list.slice(0, VISITED), ...unread.filter(callsOf), ...unread, ...others]);
  }

  /** @param {Conversation[]} conversations */
  #save(conversations) {
    const kept = [...new Set(conversations)].filter(isListed).slice(0, MOST_RECENT);
    const ids = kept.map(({ id }) => id);
    if (JSON.stringify(ids) !== JSON.stringify(this.#drawer.get(KEY))) this.#drawer.set(KEY, ids);
  }
}
