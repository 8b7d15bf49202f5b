import { mentions } from './text.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/**
 * A message, or another operation in a conversation, which `service` names.
 * @typedef {{index: number, from: string, timestamp: string, own: boolean, channel?: string, to?: string, text?: string | null,
 *   request_id?: string, service?: string, user?: string, subject?: string, target?: number}} Entry
 */
/**
 * A channel or a private conversation. Its `id` is `#` or `@` and the name, in the spelling in which the page first received it.
 * @typedef {object} Conversation
 * @property {string} id
 * @property {string} name
 * @property {boolean} isChannel
 * @property {boolean} joined  Whether the user is in the channel. Always true of private conversations.
 * @property {Entry[]} entries  In order, without gaps, up to the newest.
 * @property {'no'|'loading'|'yes'|'failed'} loaded  Whether the newest entries were fetched. Before that, `entries` is of no use.
 * @property {import('./outbox.js').Failure} [failure]  Why they could not be fetched.
 * @property {boolean} more  Whether there are older ones.
 * @property {number} heard  The newest index. What is not newer was counted before.
 * @property {number} read  The newest index that the user has seen.
 * @property {number | null} line  Entries after this index were new when the user came.
 * @property {number} unread
 * @property {number} mentions
 * @property {boolean | null} isPrivate  Whether only its members see the channel; null until the chat has said so.
 * @property {{subject: string | null, owner: string | null, users: string[]} | null} about
 */

/** The properties that are saved between visits. */
const KEPT = /** @type {const} */ (['joined', 'isPrivate', 'heard', 'read', 'line', 'unread', 'mentions']);
const byName = new Intl.Collator(undefined, { numeric: true, sensitivity: 'base' });
/** The number of entries that a conversation keeps in memory while it is not shown. */
const AT_REST = 200;

/** The page's copy of the chat: conversations and their messages. Independent of the connection and of the display. */
export class Store {
  /** By id in lower case, since the chat ignores case in names. @type {Map<string, Conversation>} */
  conversations = new Map();
  /** The id of the conversation that is shown. @type {string | null} */
  shown = null;
  /** Whether the user sees the newest message of the shown conversation, so that new messages count as read. */
  attentive = false;
  #told = new Set();
  /** The newest index since the connection was lost. */
  #newest = 0;

  /** @param {{user: string, saved?: Record<string, Partial<Conversation>>}} options */
  constructor({ user, saved = {} }) {
    this.user = user;
    for (const [id, kept] of Object.entries(saved)) Object.assign(this.get(id), kept);
  }

  /** Returns the conversation with this id, and creates it if necessary. @param {string} id @returns {Conversation} */
  get(id) {
    const key = id.normalize().toLowerCase();
    let conversation = this.conversations.get(key);
    if (!conversation) {
      const isChannel = id.startsWith('#');
      conversation = {
        id, name: id.slice(1), isChannel, joined: !isChannel, entries: [], loaded: 'no', more: true,
        heard: 0, read: 0, line: null, unread: 0, mentions: 0, isPrivate: null, about: null,
      };
      this.conversations.set(key, conversation);
    }
    return conversation;
  }

  /** The id of the entry's conversation, or undefined if it has none. @param {Entry} entry */
  idOf({ channel, from, to }) {
    if (channel) return `#${channel}`;
    return to ? `@${from === this.user ? to : from}` : undefined;
  }

  /** The user's channels by name, and the private conversations by their latest message. */
  list() {
    const all = [...this.conversations.values()];
    return {
      channels: all.filter((c) => c.isChannel && c.joined).sort((a, b) => byName.compare(a.name, b.name)),
      people: all.filter((c) => !c.isChannel && c.heard).sort((a, b) => b.heard - a.heard),
    };
  }

  /**
   * Applies an event of the connection.
   * @param {ChatEvent} event @returns {Entry | undefined} a message that the user has not seen
   */
  apply(event) {
    switch (event.event) {
      case 'login':
        this.#told.clear();
        this.#newest = 0;
        return;
      case 'lost':
        this.#newest = 0;
        return;
      case 'joined':
        if (!this.get(`#${event.channel}`).joined) this.forgetEntries(`#${event.channel}`);
        Object.assign(this.get(`#${event.channel}`), { name: event.channel, joined: true });
        this.#told.add(this.get(`#${event.channel}`));
        return;
      case 'left':
        this.get(`#${event.channel}`).joined = false;
        return;
      case 'caught_up':
        // All joined channels were listed since the login. The user has left the others on another device.
        for (const conversation of this.conversations.values()) {
          if (conversation.isChannel && !this.#told.has(conversation)) conversation.joined = false;
          // The chat was restored from a backup, and its indexes began again at a lower one.
          const newest = Math.max(this.#newest, event.index);
          if (conversation.heard > newest) {
            this.forgetEntries(conversation.id);
            Object.assign(conversation, { heard: newest, read: newest, line: null, unread: 0, mentions: 0 });
          }
        }
        return;
      case 'restored':
        this.#newest = 0;
        for (const conversation of this.conversations.values()) {
          // Even older entries may differ: a deletion can be undone.
          this.forgetEntries(conversation.id);
          if (conversation.heard <= event.index) continue;
          Object.assign(conversation, { heard: event.index, read: event.index, line: null, unread: 0, mentions: 0 });
        }
        return;
      case 'message':
      case 'happened':
        return this.#hear(/** @type {any} */ (event));
    }
  }

  /** What was fetched of a channel before the user joined has a gap: nothing was delivered. @param {string} id */
  forgetEntries(id) {
    Object.assign(this.get(id), { entries: [], loaded: 'no', more: true });
  }

  /** @param {Entry} entry */
  #hear(entry) {
    entry.own = entry.from === this.user;
    this.#newest = Math.max(this.#newest, entry.index);
    const id = this.idOf(entry);
    if (!id) return;
    const conversation = this.get(id);
    this.#change(conversation, entry);
    if (conversation.loaded !== 'no' && entry.service !== 'delete') insert(conversation.entries, entry);
    const isShown = conversation.id === this.shown;
    if (!isShown) rest(conversation);
    if (entry.index <= conversation.heard) return;
    conversation.heard = entry.index;
    if (this.attentive && isShown) {
      conversation.read = entry.index;
      return;
    }
    if (entry.own) {
      // The user has answered, perhaps on another device, and so has read the conversation.
      if (!entry.service) this.markRead(id);
    } else if (!entry.service && entry.text) {
      conversation.unread += 1;
      if (mentions(entry.text, this.user)) conversation.mentions += 1;
      return entry;
    }
  }

  /** Applies the effects of an operation, such as a deletion. @param {Conversation} conversation @param {Entry} entry */
  #change({ entries, about }, { service, target, from, user = from, subject }) {
    if (service === 'delete') {
      const at = entries.findIndex((entry) => entry.index === target);
      if (at >= 0) entries[at] = { ...entries[at], text: null };
    }
    if (!about) return;
    if (service === 'subject') about.subject = subject ?? null;
    // Joining and leaving are not announced, but a user who writes is a member.
    if (service === 'remove') about.users = about.users.filter((other) => other !== user);
    else if (!about.users.includes(user)) about.users = [...about.users, user];
  }

  /** Adds older entries. @param {string} id @param {{messages: Entry[], more: boolean}} page */
  addHistory(id, { messages, more }) {
    const conversation = this.get(id);
    for (const entry of messages) {
      if (entry.service !== 'delete') insert(conversation.entries, { ...entry, own: entry.from === this.user });
    }
    conversation.loaded = 'yes';
    conversation.more = more;
    // Joined channels are counted as messages are delivered, even if that happens after this.
    if (conversation.heard && conversation.joined) return;
    conversation.heard = conversation.read = conversation.entries.at(-1)?.index ?? 0;
  }

  /** Finds the private conversations in the given messages, newest first. @param {Entry[]} messages */
  discover(messages) {
    for (const entry of messages) {
      const conversation = this.get(this.idOf(entry) ?? `@${this.user}`);
      conversation.heard = conversation.read = Math.max(conversation.heard, entry.index);
    }
  }

  /** Marks everything in the conversation as read. @param {string} id */
  markRead(id) {
    const conversation = this.get(id);
    if (conversation.unread) conversation.line = conversation.read;
    conversation.read = conversation.heard;
    conversation.unread = conversation.mentions = 0;
  }

  /** Switches to another conversation, or to none. @param {string | null} id */
  show(id) {
    if (this.shown) {
      const left = this.get(this.shown);
      left.line = null;
      rest(left);
    }
    this.shown = id && this.get(id).id;
    this.attentive = false;
  }

  /** The index after which everything is new to the user, or null. @param {Conversation} conversation */
  lineOf({ unread, read, line }) {
    return unread ? read : line;
  }

  /** The number of messages for the user: all private ones, and mentions in channels. */
  waiting() {
    let waiting = 0;
    for (const { isChannel, joined, unread, mentions } of this.conversations.values()) {
      if (joined) waiting += isChannel ? mentions : unread;
    }
    return waiting;
  }

  /** The state to save between visits. */
  save() {
    const kept = [...this.conversations.values()].filter(({ isChannel, joined, heard }) => (isChannel ? joined : heard));
    const save = (/** @type {Conversation} */ conversation) => Object.fromEntries(KEPT.map((key) => [key, conversation[key]]));
    return Object.fromEntries(kept.map((conversation) => [conversation.id, save(conversation)]));
  }

  /**
   * Adopts what the user has read in another tab.
   * @param {Record<string, Partial<Conversation>>} saved
   */
  merge(saved) {
    for (const [id, { read = 0, unread }] of Object.entries(saved)) {
      const conversation = this.get(id);
      if (!unread && read >= conversation.heard && conversation.unread) this.markRead(id);
    }
  }
}

/**
 * Inserts an entry in order. Replaces an existing entry with the same index.
 * @param {Entry[]} entries @param {Entry} entry
 */
function insert(entries, entry) {
  let at = entries.length;
  while (at > 0 && entries[at - 1].index >= entry.index) at -= 1;
  entries.splice(at, entries[at]?.index === entry.index ? 1 : 0, entry);
}

/** Keeps only the newest entries of a conversation that is not shown. @param {Conversation} conversation */
function rest(conversation) {
  if (conversation.entries.length <= 2 * AT_REST) return;
  conversation.entries = conversation.entries.slice(-AT_REST);
  conversation.more = true;
}
