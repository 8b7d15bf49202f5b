import { isWithDeleted, labelOf } from './store.js';

/** @typedef {import('./store.js').Conversation} Conversation */
/**
 * Why a conversation has ended for the user. `unknown`: a private channel looks the same from outside whether it exists or not.
 * `unseen`: the same for a person, in the eyes of a guest.
 * @typedef {{reason: 'removed', by: string} | {reason: 'deleted' | 'unknown' | 'account' | 'unseen'}} Ending
 */

/** The number of messages among which a removal is looked for, or a message that the page knows. */
const RECENT = 50;

/** Finds out why a conversation has ended, and says so. The chat itself only reports that the user is no longer in it. */
export class Endings {
  /** The channels that the user is leaving or deleting on this page. @type {Set<Conversation>} */
  #intended = new Set();
  /** What signals have said of the user's last departure from a channel: who removed them, or null if they left. @type {Map<Conversation, string | null>} */
  #signalled = new Map();
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** Leaves or deletes a channel, which then needs no explanation. @param {'leave' | 'delete_channel'} service @param {Conversation} channel */
  async end(service, channel) {
    if (channel.joined) this.#intended.add(channel);
    try {
      await this.#client.connection.ask(service, { channel: channel.name });
    } catch (failure) {
      this.#intended.delete(channel);
      throw failure;
    }
  }

  /** @param {import('./connection.js').ChatEvent} event */
  hear({ event, service, missed, from, channel: name, user, by = null }) {
    const { store } = this.#client;
    if (event === 'happened' && service === 'archive' && !missed && from !== this.#client.user) this.#tellArchived(store.get(`#${name}`), from);
    if (event === 'joined') this.#signalled.delete(store.get(`#${name}`));
    if (event !== 'member_left' || user !== this.#client.user) return;
    const channel = store.get(`#${name}`);
    this.#signalled.set(channel, by);
    if (channel.ending?.reason === 'unknown') channel.ending = by ? { reason: 'removed', by } : null;
  }

  /** An archived channel leaves the list of conversations. @param {Conversation} channel @param {string} by */
  #tellArchived(channel, by) {
    const client = this.#client;
    if (channel.id !== client.store.shown) client.notice((t) => t.team.ended.archived(labelOf(channel), client.people.inSentence(by)));
  }

  /** Explains why the user is no longer in a channel. @param {Conversation} channel @returns {Promise<void>} */
  async explain(channel) {
    // Nobody moderates a group, so the user has left it.
    if (this.#intended.delete(channel) || channel.group) return;
    const client = this.#client;
    const ending = await this.#findEnding(channel);
    if (!ending || channel.joined) return;
    channel.ending = ending;
    const by = ending.reason === 'removed' ? client.people.inSentence(ending.by) : '';
    if (channel.id !== client.store.shown) client.notice((t) => t.team.ended[ending.reason](labelOf(channel), by));
    client.changed();
  }

  /** Marks the private conversations whose other account was deleted. */
  checkAccounts() {
    const { store, people } = this.#client;
    for (const conversation of store.conversations.values()) {
      const { isChannel, name, last } = conversation;
      if (isChannel || isWithDeleted(conversation)) continue;
      if (people.get(name)) {
        // The name may be that of a new account.
        if (conversation.ending) conversation.feed.reset();
        conversation.ending = null;
      } else if (last && !conversation.ending && people.lacks(name)) this.#checkAccount(conversation);
    }
  }

  /** The list of people may be older than the conversation, or spell the name differently. So the chat decides. @param {Conversation} conversation */
  async #checkAccount(conversation) {
    try {
      await this.#client.store.fetch(conversation.id, { limit: 1 });
    } catch (/** @type {any} */ failure) {
      if (failure.reason !== 'no_such_user') return;
      Object.assign(conversation, { ending: { reason: this.#client.guest ? 'unseen' : 'account' }, unread: 0, mentions: 0 });
      // The counts name the conversation that has outlived the account.
      this.#client.markers.refresh();
      this.#client.changed();
    }
  }

  /**
   * Moves the user and their drafts to a conversation with a deleted account, from the one under the account's name. The chat has erased
   * that name, so only a common message shows which one it was.
   * @param {Conversation} successor @returns {Promise<void>}
   */
  async succeed(successor) {
    const client = this.#client;
    const { store, drawer } = client;
    const candidates = [...store.conversations.values()].filter((one) => !one.isChannel && !isWithDeleted(one) && one.last)
      .map((conversation) => ({ conversation, known: new Set([conversation.last, ...conversation.feed.entries.map(({ index }) => index)]) }));
    if (!candidates.length) return;
    // After a failure, both stay as they are: the old one says that its account was deleted.
    /** @type {{index: number}[]} */
    const messages = await store.fetch(successor.id, { limit: RECENT }).then((page) => page.messages, () => []);
    const old = candidates.find(({ known }) => messages.some(({ index }) => known.has(index)))?.conversation;
    if (!old) return;
    const prefix = `draft:${old.id}`;
    for (const key of drawer.keys(prefix).filter((key) => key.split('\n')[0] === prefix)) {
      drawer.set(`draft:${successor.id}${key.slice(prefix.length)}`, drawer.get(key));
      drawer.set(key, undefined);
    }
    store.vacate(old);
    // The name may be that of a new account by now.
    client.people.refresh();
    client.markers.refresh();
    if (old.id === store.shown) client.dispatchEvent(new CustomEvent('alias', { detail: successor.id }));
    client.changed();
  }

  /** @param {Conversation} channel @returns {Promise<Ending | undefined>} nothing if the user has left on another device */
  async #findEnding(channel) {
    const { store, user } = this.#client;
    /** @param {Record<string, any>[]} events @returns {Ending | undefined} */
    const removalIn = (events) => {
      const last = events.findLast(({ service, by, user: whom = by }) => whom === user && ['remove', 'invite', 'join'].includes(service));
      return last?.service === 'remove' ? { reason: 'removed', by: last.by } : undefined;
    };
    const { isPrivate } = channel;
    try {
      return removalIn((await store.fetch(channel.id, { limit: RECENT })).events ?? []);
    } catch (/** @type {any} */ failure) {
      if (failure.reason !== 'no_such_channel') return undefined;
      // To a guest, a public channel is as hidden as a private one.
      if (isPrivate === false && !this.#client.guest) return { reason: 'deleted' };
      const by = this.#signalled.get(channel);
      return by ? { reason: 'removed', by } : by === null ? undefined : { reason: 'unknown' };
    }
  }
}
