import { Visit } from './visit.js';

/** Opens the feeds that are shown, and keeps a visit for each one in which messages count as read. */
export class Reading {
  /** By feed. @type {Map<object, Visit>} */
  visits = new Map();
  /** The conversations that were open since the page was loaded. @type {WeakSet<object>} */
  #visited = new WeakSet();
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** Tells the account at once what was on the screen, because the page may be closed next. */
  lookAway() {
    for (const visit of this.visits.values()) visit.lookAway();
    this.#client.markers.flush();
  }

  /** Call this when the store shows something else. @param {number | undefined} found the message to show @param {boolean} isRevisit */
  arrive(found, isRevisit) {
    const { store } = this.#client;
    const before = this.visits;
    this.visits = new Map();
    if (!store.shown) return;
    const conversation = store.get(store.shown);
    if (!before.has(conversation.feed)) this.#client.copy.show(conversation);
    // A reply is shown in its thread, so its conversation stays where the user reads.
    const keepsPlace = !!found && !!store.panel?.thread && this.#hasPlace(conversation);
    this.#visited.add(conversation);
    if (found && !keepsPlace) conversation.feed.aimAt(store.panel?.thread ?? found);
    if (found) store.panel?.aimAt(found);
    for (const feed of store.feedsOf(conversation).filter(({ pinned }) => !pinned)) {
      const running = !found || keepsPlace ? before.get(feed) : undefined;
      this.visits.set(feed, running ?? new Visit(this.#client, conversation, feed, isRevisit || keepsPlace));
    }
  }

  /** Whether the user has a place to lose in a conversation. @param {import('./store.js').Conversation} conversation @returns {boolean} */
  #hasPlace(conversation) {
    return this.#visited.has(conversation) || !!conversation.place || conversation.unread > 0;
  }

  /** Fetches what is shown and missing, and places the lines before new messages. */
  update() {
    const { store: { panel }, markers, copy } = this.#client;
    copy.fillFeeds();
    for (const visit of this.visits.values()) visit.update();
    if (markers.hasAnswer && panel?.pinned && panel.loaded === 'no') panel.open();
  }
}
