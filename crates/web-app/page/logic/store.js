import { hasContent, ofMessage } from './entry.js';
import { Feed } from './feed.js';
import { Journal } from './journal.js';
import { addMember, removeMember } from './members.js';
import { isolate, keyOf } from './names.js';
import { loadCounts, mergeCounts, saveCounts } from './offline/kept-counts.js';
import { DELETED, isDeleted } from './people.js';
import { adopt, adoptMarker, counterOf, loadProgress, mergeProgress, newCounters, saveProgress } from './unread.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./unread.js').Counter} Counter */
/**
 * @typedef {object} ConversationState
 * @property {string} id  `#` or `@` and the name, in the spelling in which the page first received it.
 * @property {string} name  The other person, or the channel's first name, which identifies it for ever.
 * @property {string | null} title  The present name of a channel that was renamed.
 * @property {string[] | null} group  The other members, if the channel is a private conversation of several people.
 * @property {boolean} isChannel
 * @property {boolean} joined  Whether the user is in the channel. Always true of private conversations.
 * @property {boolean | null} isPrivate  Whether only its members see the channel; null until the chat has said so.
 * @property {import('./expectations/expectation.js').Identity} [identity]
 * @property {boolean} isArchived
 * @property {import('./endings.js').Ending | null} ending
 * @property {(user: string) => string} nameOf  What to call a person.
 * @property {{subject: string | null, owner: string | null, users: string[], unlisted?: number, isDefault: boolean, posters?: string[],
 *   declared?: string[]} | null} about
 *   Only a channel for announcements has `posters`. `unlisted` counts the members that `users` lacks.
 * @property {{own: string[], others: string[], departed: string[], here: string[], is_last_member?: boolean, index: number} | null} may
 *   What the user may do, as of `index`.
 * @property {Journal} journal
 * @property {Feed} feed
 * @property {Map<number, Counter>} threads  By the index of their first message.
 * @property {number} heard  The index of the newest event. What is not newer is no news.
 * @property {number} counted  The account's counts include the messages up to this index.
 * @property {{index: number, thread?: number, at: number}[]} late  The unread mentions that the edit `at` has added.
 * @property {Map<number, import('./unread.js').Cleared>} cleared  The messages that were read one by one.
 */
/** A channel or a private conversation. @typedef {ConversationState & Counter} Conversation */

/** The properties that are saved between visits. */
const KEPT = /** @type {const} */ ([
  'joined', 'isPrivate', 'title', 'group', 'isArchived', 'ending', 'heard', 'last', 'read', 'unread', 'mentions', 'identity',
]);
const byName = new Intl.Collator(undefined, { numeric: true, sensitivity: 'base' });

/** The keys that name a conversation in a read. @param {Conversation} conversation */
export const placeOf = ({ isChannel, name }) => (isChannel ? { channel: name } : { with: name });

/** The conversation's name for people. @param {Conversation} conversation */
export const titleOf = ({ group, title, name, isChannel, nameOf }) =>
  group?.map((user) => isolate(nameOf(user))).join(', ') || (isChannel ? title ?? name : nameOf(name));

/** Whether people know the conversation as a channel, and not as a private conversation. @param {Conversation} conversation */
export const isRoom = ({ isChannel, group }) => isChannel && !group;

/** Whether it is a private conversation whose other account was deleted. @param {Conversation} conversation */
export const isWithDeleted = ({ isChannel, name }) => !isChannel && isDeleted(name);

/** Whether the user may write there, if only in threads. @param {Conversation} conversation @returns {boolean} */
export const takesPart = ({ may }) => !!may && (may.here.includes('post') || may.others.includes('reply'));

/** The conversation's name within a sentence. @param {Conversation} conversation */
export const labelOf = (conversation) => (isRoom(conversation) ? '#' : '') + isolate(titleOf(conversation));

/** The number of unread messages that are meant for the user. @param {Conversation} conversation */
export const callsOf = (conversation) => (isRoom(conversation) ? conversation.mentions : conversation.unread);

/**
 * Whether a message of the user calls them: it is in their own notes and mentions them, as a scheduled one does.
 * @param {Conversation} conversation @param {string} user @param {string[]} [mentions] @returns {boolean}
 */
export const isReminder = ({ isChannel, name }, user, mentions) => !isChannel && name === user && !!mentions?.includes(user);

/** The page's copy of the chat: conversations and their messages. Independent of the connection and of the display. */
export class Store {
  /** By id in lower case, since the chat ignores case in names. @type {Map<string, Conversation>} */
  conversations = new Map();
  /** The id of the conversation that is shown. @type {string | null} */
  shown = null;
  /** What is open beside the shown conversation. @type {Feed | null} */
  panel = null;
  /** Whether the user sees the newest message of the shown conversation, so that new messages are no news. */
  attentive = false;
  #told = new Set();
  /** Before that, `joined` only lists the channels that the user was in already. */
  #hasCaughtUp = false;
  /** The channels as they were last listed. @type {Conversation[]} */
  #sorted = [];
  /** The newest index since the connection was lost. */
  #newest = 0;
  #ask;
  #recount;
  #left;
  #outlived;
  #nameOf;

  /**
   * `ask` sends the request `messages`. `recount` is called when the account's counts must be fetched again, and `left` when the user
   * is no longer in a channel. `outlived` gets each conversation with a deleted account that is new to the page.
   * @param {{user: string, saved?: Record<string, Record<string, any>>, ask: (keys: object) => Promise<ChatEvent>, recount?: () => void,
   *   left?: (channel: Conversation) => void, outlived?: (conversation: Conversation) => void, nameOf?: Conversation['nameOf']}} options
   */
  constructor({ user, saved = {}, ask, recount = () => {}, left = () => {}, outlived = () => {}, nameOf = (user) => user }) {
    this.user = user;
    this.#ask = ask;
    this.#recount = recount;
    this.#left = left;
    this.#outlived = outlived;
    this.#nameOf = nameOf;
    for (const [id, kept] of Object.entries(saved)) {
      const known = Object.fromEntries(KEPT.filter((key) => key in kept).map((key) => [key, kept[key]]));
      loadProgress(Object.assign(this.get(id), known), kept.progress);
      loadCounts(this.get(id), kept.counts);
    }
  }

  /** @param {string} id @returns {Conversation | undefined} */
  find(id) {
    return this.conversations.get(keyOf(id));
  }

  /** Returns the conversation with this id, and creates it if necessary. @param {string} id @returns {Conversation} */
  get(id) {
    let conversation = this.find(id);
    if (!conversation) {
      const [isChannel, journal] = [id.startsWith('#'), new Journal()];
      conversation = {
        id, name: id.slice(1), title: null, group: null, isChannel, joined: !isChannel, isPrivate: null, isArchived: false, about: null,
        ending: null, nameOf: this.#nameOf,
        may: null, journal, feed: this.#newFeed(id, journal), heard: 0, counted: 0, ...newCounters(),
      };
      this.conversations.set(keyOf(id), conversation);
    }
    return conversation;
  }

  /** @param {string} id @param {Journal} journal @param {import('./feed.js').Selection} [selection] */
  #newFeed(id, journal, selection) {
    return new Feed({ id, user: this.user, journal, fetch: (keys) => this.fetch(id, keys) }, selection);
  }

  /** A further feed of a conversation. It follows no events after its first page. @param {Conversation} conversation @returns {Feed} */
  newFeed({ id, journal }) {
    return this.#newFeed(id, journal);
  }

  /** Fetches messages of a conversation, and notes what the user may do there. @param {string} id @param {object} keys */
  async fetch(id, keys) {
    const conversation = this.get(id);
    const page = await this.#ask({ ...placeOf(conversation), ...keys });
    if (page.index >= (conversation.may?.index ?? 0)) {
      conversation.may = { own: [], others: [], departed: [], here: [], ...page.may, index: page.index };
    }
    // A new channel has the name of one that the user was removed from.
    if (conversation.isChannel && conversation.may?.index === page.index && takesPart(conversation)) conversation.ending = null;
    const newest = page.messages.at(-1);
    if (conversation.joined && newest && (!newest.reply_to || newest.also_to_channel)) conversation.last = Math.max(conversation.last, newest.index);
    return page;
  }

  /** The id of the conversation of an event, an answer or a write, or undefined if it has none. @param {Record<string, any>} keys */
  idOf({ channel, with: other, from = this.user, dst, to = dst }) {
    if (channel) return `#${channel}`;
    return other || to ? `@${other ?? (from === this.user ? to : from)}` : undefined;
  }

  /** The user's channels by name, and the private conversations by their latest message. */
  list() {
    const all = [...this.conversations.values()].filter(isListed);
    const rooms = new Set(all.filter(isRoom));
    // Comparing names is slow, and a list that is nearly in order needs few comparisons.
    const nearlySorted = new Set([...this.#sorted.filter((room) => rooms.has(room)), ...rooms]);
    this.#sorted = [...nearlySorted].sort((a, b) => byName.compare(titleOf(a), titleOf(b)));
    return {
      channels: [...this.#sorted],
      people: all.filter((conversation) => !isRoom(conversation)).sort((a, b) => b.last - a.last),
    };
  }

  /** The feeds that follow a conversation's events. @param {Conversation} conversation @returns {Feed[]} */
  feedsOf({ id, feed }) {
    return id === this.shown && this.panel ? [feed, this.panel] : [feed];
  }

  /**
   * Applies an event of the connection.
   * @param {ChatEvent} event @returns {ChatEvent | undefined} a message that the user has not seen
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
      case 'joined': {
        const conversation = this.get(`#${event.channel}`);
        // What was fetched before has a gap, and the name may be that of a new channel by now.
        if (!conversation.joined) this.#forget(Object.assign(conversation, { isPrivate: null }), { keepsPrefetched: !this.#hasCaughtUp });
        Object.assign(conversation, { name: event.channel, joined: true, ending: null });
        this.#told.add(conversation);
        this.#readmit(conversation);
        return;
      }
      case 'left':
        this.#leave(this.get(`#${event.channel}`));
        return;
      case 'caught_up':
        this.#hasCaughtUp = true;
        for (const conversation of this.conversations.values()) {
          // All joined channels were listed since the login. The user has left the others on another device.
          if (conversation.isChannel && conversation.joined && !this.#told.has(conversation)) this.#leave(conversation);
          // The chat was restored from a backup, and its indexes began again at a lower one.
          const newest = Math.max(this.#newest, event.index);
          if (conversation.heard > newest) this.#rewind(conversation, newest);
        }
        return;
      case 'restored':
        this.#newest = 0;
        // Even older entries may differ: a deletion can be undone.
        for (const conversation of this.conversations.values()) this.#rewind(conversation, event.index);
        return;
      case 'read':
        if (!event.request_id) adoptMarker(counterOf(this.get(this.idOf(event) ?? ''), event.thread), event.upto);
        return;
      case 'member_joined':
      case 'member_left':
        this.#hearMember(event);
        return;
      case 'message':
      case 'happened':
        return this.#hear(event);
    }
  }

  /** Forgets a conversation's entries, so that they are fetched again. @param {Conversation} conversation @param {{keepsPrefetched?: boolean}} [options] */
  #forget(conversation, options) {
    for (const feed of this.feedsOf(conversation)) feed.reset(options);
  }

  /** A page that has missed its user's removal may have been refused until they were let in again. @param {Conversation} conversation */
  #readmit(conversation) {
    for (const feed of this.feedsOf(conversation)) if (feed.failure?.reason === 'no_such_channel') feed.reset();
  }

  /** @param {Conversation} conversation */
  #leave(conversation) {
    const { joined } = conversation;
    Object.assign(conversation, { joined: false, about: null, ...newCounters() });
    this.#forget(conversation);
    if (joined) this.#left(conversation);
  }

  /** Somebody has joined or left a channel. @param {ChatEvent} signal */
  #hearMember({ event, channel, user, at }) {
    const conversation = this.get(`#${channel}`);
    const { journal, feed } = conversation;
    journal.memberChanges += 1;
    if (event === 'member_left') return change(conversation, { event, service: 'leave', user });
    const join = { event, service: 'join', from: user, index: at, timestamp: new Date(Date.now()).toISOString() };
    change(conversation, join);
    journal.addJoin(join);
    feed.announce(join);
  }

  /** Applies a record of a channel that the user is not in. It counts as nothing unread. @param {Conversation} channel @param {ChatEvent} record */
  preview(channel, record) {
    if (!channel.journal.add(record)) return;
    for (const feed of this.feedsOf(channel)) feed.apply(record);
    if (record.service) change(channel, record);
  }

  /** Forgets all that happened after an index. @param {Conversation} conversation @param {number} index */
  #rewind(conversation, index) {
    for (const feed of this.feedsOf(conversation)) feed.aimAt();
    conversation.journal.clear();
    this.#recount();
    // A deleted account may be back, or have another number.
    const last = isWithDeleted(conversation) ? 0 : Math.min(conversation.last, index);
    Object.assign(conversation, newCounters(), { may: null, counted: 0, last, heard: Math.min(conversation.heard, index) });
    if (conversation.isChannel) conversation.isPrivate = null;
  }

  /** @param {ChatEvent} event */
  #hear(event) {
    this.#newest = Math.max(this.#newest, event.index);
    const id = this.idOf(event);
    if (id !== `@${DELETED}`) return id ? this.#hearIn(this.get(id), event) : undefined;
    // Without its message, the event does not say which deleted account it means. So all of them become stale.
    if (event.target) for (const conversation of [...this.conversations.values()].filter(isWithDeleted)) this.#hearIn(conversation, event);
  }

  /** @param {Conversation} conversation @param {ChatEvent} event @returns {ChatEvent | undefined} a message that the user has not seen */
  #hearIn(conversation, event) {
    if (!conversation.journal.add(event)) return;
    if (event.service === 'invite') this.#readmit(conversation);
    for (const feed of this.feedsOf(conversation)) feed.apply(event);
    if (conversation.id !== this.shown) conversation.feed.rest();
    if (event.index <= conversation.heard) return;
    conversation.heard = event.index;
    change(conversation, event);
    if (event.service) return;
    const whole = event.changed?.find((/** @type {{index: number}} */ { index }) => index === event.index);
    const message = { ...event, ...(whole && ofMessage(whole, { id: conversation.id, reader: this.user, asOf: event.index })) };
    return this.#hearMessage(conversation, event) && hasContent(message) ? message : undefined;
  }

  /** @param {Conversation} conversation @param {ChatEvent} message @returns {boolean} whether the user has not seen it */
  #hearMessage(conversation, { index, from, reply_to, also_to_channel, mentions, quiet }) {
    const isOwn = from === this.user && !isReminder(conversation, this.user, mentions);
    const [isInFeed, counter] = [!reply_to || also_to_channel, counterOf(conversation, reply_to)];
    if (isInFeed) conversation.last = Math.max(conversation.last, index);
    if (quiet) return false;
    if (!isOwn) counter.last = Math.max(counter.last, index);
    return !isOwn && index > counter.read && !(isInFeed && this.attentive && conversation.id === this.shown);
  }

  /** Adopts the answer to `unread`, or the part of it that has changed. @param {ChatEvent} answer */
  adoptCounts({ event, conversations, index }) {
    for (const reported of conversations) {
      const conversation = this.get(this.idOf(reported) ?? '');
      if (isWithDeleted(conversation) && !conversation.last && reported.last) this.#outlived(conversation);
    }
    for (const reported of conversations) {
      const conversation = this.get(this.idOf(reported) ?? '');
      adopt(conversation, reported, reported.index ?? index);
      if (event === 'unread' && index >= conversation.heard) conversation.title = reported.title ?? null;
    }
  }

  /** Adopts the answer to `about`. @param {Conversation} conversation @param {ChatEvent} answer */
  adoptDetails(conversation, answer) {
    const { subject, owner, private: isPrivate, users, title = null, archived = false, group, default: isDefault = false, announcements, posters = [] } = answer;
    const { declared } = answer;
    const unlisted = (answer.members ?? 0) - users.length;
    const others = group ? users.filter((/** @type {string} */ user) => user !== this.user).sort(byName.compare) : null;
    const members = others?.length === 0 ? [this.user] : others;
    const about = { subject, owner, users, isDefault, ...(unlisted > 0 && { unlisted }), ...(announcements && { posters }), ...(declared && { declared }) };
    // A join has no record, so an unknown member means that its signal was lost.
    const known = conversation.about;
    conversation.feed.isStale ||= !!known && !known.unlisted && users.some((/** @type {string} */ user) => !known.users.includes(user));
    Object.assign(conversation, { isPrivate, title, isArchived: archived, group: members, about });
    // A new channel has the name of one that is gone.
    if (conversation.ending?.reason !== 'removed') conversation.ending = null;
  }

  /** Takes people out of all channels. No event names an account that was deleted. @param {string[]} users */
  dropMembers(users) {
    if (!users.length) return;
    for (const { about } of this.conversations.values()) if (about) about.users = about.users.filter((user) => !users.includes(user));
  }

  /** Empties a private conversation whose messages are now in one with a deleted account. @param {Conversation} conversation */
  vacate(conversation) {
    Object.assign(conversation, { ending: { reason: 'account' }, may: null, ...newCounters() });
    this.#forget(conversation);
  }

  /** Switches to another conversation, or to none. @param {string | null} id @param {import('./feed.js').Selection} [panel] what opens beside it */
  show(id, panel) {
    const next = id ? this.get(id) : null;
    if (next?.id !== this.shown) {
      if (this.shown) this.get(this.shown).feed.rest();
      // No events arrive from a channel that the user is not in.
      if (next && (!next.joined || next.feed.loaded === 'failed')) next.feed.reset();
      this.attentive = false;
    }
    this.shown = next?.id ?? null;
    this.panel = next && panel ? this.#newFeed(next.id, next.journal, panel) : null;
  }

  /** The threads with unread replies, the newest first. @returns {{conversation: Conversation, root: number, counter: Counter}[]} */
  unreadThreads() {
    const unread = [];
    for (const conversation of this.conversations.values()) {
      // Counts that were read before the user left may arrive afterwards.
      if (!conversation.joined) continue;
      for (const [root, counter] of conversation.threads) if (counter.unread) unread.push({ conversation, root, counter });
    }
    return unread.sort((a, b) => b.root - a.root);
  }

  /** The number of messages for the user: private ones, mentions, and replies in their threads. @param {(conversation: Conversation) => boolean} [isLeftOut] */
  waiting(isLeftOut = () => false) {
    let waiting = 0;
    for (const conversation of this.conversations.values()) if (conversation.joined && callsOf(conversation) && !isLeftOut(conversation)) waiting += callsOf(conversation);
    for (const { conversation, counter } of this.unreadThreads()) if (!isLeftOut(conversation)) waiting += counter.unread;
    return waiting;
  }

  /**
   * The state to save between visits. A conversation that has ended leaves no name behind, unless the page still has to explain that.
   * @param {(conversation: Conversation) => boolean} [hasUnsent] whether a draft or a write is for a conversation
   */
  save(hasUnsent = () => false) {
    const needsExplaining = (/** @type {Conversation} */ conversation) => conversation.id === this.shown || hasUnsent(conversation);
    const save = (/** @type {Conversation} */ conversation) => Object.fromEntries(KEPT.map((key) => [key, conversation[key]]));
    const kept = [...this.conversations.values()].filter((conversation) => isListed(conversation) || (conversation.ending && needsExplaining(conversation)));
    return Object.fromEntries(kept.map((conversation) => [conversation.id, { ...save(conversation), progress: saveProgress(conversation), counts: saveCounts(conversation) }]));
  }

  /**
   * Adopts what the user has read in another tab.
   * @param {Record<string, Record<string, any>>} saved
   */
  merge(saved) {
    for (const [id, { progress, counts }] of Object.entries(saved)) {
      mergeProgress(this.get(id), progress);
      mergeCounts(this.get(id), counts);
    }
  }
}

/** @param {Conversation} conversation */
export const isListed = ({ isChannel, joined, last, ending }) => (isChannel ? joined : last > 0 && !ending);

/** Applies what an event changes about a channel. @param {Conversation} conversation @param {ChatEvent} event */
function change(conversation, { service, from, user = from, subject, title, bot }) {
  if (service === 'rename') conversation.title = title;
  if (service === 'archive' || service === 'unarchive') conversation.isArchived = service === 'archive';
  if (service === 'make_public') conversation.isPrivate = false;
  const { about } = conversation;
  if (!about) return;
  if (service === 'subject') about.subject = subject ?? null;
  if (service === 'transfer') about.owner = user;
  // The signal of a join may be lost, but a user who writes is a member. A hook writes without being one.
  if (service === 'remove' || service === 'leave') removeMember(about, user);
  else if (service ? ['invite', 'transfer', 'join'].includes(service) : !bot) addMember(about, user, service === 'invite' || service === 'join');
}
