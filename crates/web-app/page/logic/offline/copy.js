import { isOlder } from '../entry.js';
import { spreadFor } from '../long-lists.js';
import { isListed, isRoom } from '../store.js';
import { throttle } from '../throttle.js';
import { Inbox } from './inbox.js';
import { RecentConversations } from './recent.js';
import { isRefused, Refetcher } from './refetcher.js';
import { bounded, CHAT, FORMAT, INBOX } from './rows.js';
import { HARMLESS } from './single-messages.js';

/** @typedef {import('../connection.js').ChatEvent} ChatEvent */
/** @typedef {import('../entry.js').Entry} Entry */
/** @typedef {import('../feed.js').Feed} Feed */
/** @typedef {import('../store.js').Conversation} Conversation */
/** @typedef {import('./rows.js').ConversationRow} ConversationRow */
/**
 * Where the copy is kept.
 * @typedef {object} Device
 * @property {Pick<import('../../database.js').Table, 'keys' | 'set' | 'delete' | 'clear'>} table
 * @property {() => import('../../session.js').Session | undefined} session  Nothing once the user is no longer logged in here.
 * @property {import('./rows.js').Rows} [rows]  What the table held when the page was opened.
 */

/** The minimum time between two rounds of writing, in milliseconds. Erasing does not wait. */
const PAUSE = 1000;
/** After so long without a connection, everything is fetched again, in milliseconds. Some changes, such as imports, have no record. */
const LONG_GAP = 60_000;
/** How exactly the time of the last contact is stored, in milliseconds. */
const TIME_STEP = 60_000;
/** How often the table is compared with what it should hold, in milliseconds. */
const SWEEP_PAUSE = 30_000;

/**
 * The newest messages of recent conversations, and the user's `Inbox`, kept on the device so that the page opens without a network.
 *
 * The copy has no rules about messages. It mirrors the feeds, which hold what the chat has sent. If a feed cannot say what has become of a
 * stored message, the row is erased. A row is shown only until the chat has answered.
 */
export class DeviceCopy {
  /** When all rows were last known to be current. @type {number | undefined} */
  time;
  inbox;

  /** @type {Map<Conversation, ConversationRow>} */
  #rows = new Map();
  /** The feeds' entries that the rows were made from, to tell whether they have changed. @type {WeakMap<ConversationRow, object[]>} */
  #sources = new WeakMap();
  /** The conversations whose rows are known to be right, although their feeds show an earlier part. @type {Set<Conversation>} */
  #checked = new Set();
  /** The chat's row as it was last written, as JSON. */
  #written = '';
  /** What the inbox's row was made from. Undefined if the table may hold something else. @type {unknown[] | undefined} */
  #inboxSource;
  /** Whether the chat allows copies. Undefined until it has said so. @type {boolean | undefined} */
  #isOn;
  #isCaughtUp = false;
  /** Whether nothing has been fetched for the copy since the page caught up. */
  #isReturning = false;
  /** When the chat was last heard. @type {number | undefined} */
  #heardAt;
  #sweptAt = 0;
  #refetcher = new Refetcher(() => this.#update());
  #updateSoon = throttle(async () => this.#update(), PAUSE);
  #client;
  #device;
  #recent;

  /** @param {import('../client.js').Client} client @param {Device} [device] without one, nothing is kept */
  constructor(client, device) {
    this.#client = client;
    this.#device = device;
    this.#recent = new RecentConversations(client.drawer, client.store);
    this.inbox = new Inbox(client);
    if (!device) return;
    if (device.rows) this.#adopt(device.rows);
    client.addEventListener('heard', (event) => this.#hear(/** @type {CustomEvent} */ (event).detail));
    client.addEventListener('change', () => {
      this.#followPolicy();
      this.#updateSoon();
    });
  }

  /** @param {import('./rows.js').Rows} rows */
  #adopt({ chat, inbox, conversations }) {
    const { store, features, people, team, saved, markers } = this.#client;
    this.time = chat.time;
    features.assume(chat.features);
    people.assume(chat.people);
    team.name = chat.team;
    saved.restore(chat.saved);
    markers.assumeReminders(chat.reminders);
    if (inbox) this.inbox.adopt(inbox);
    for (const [id, row] of conversations) {
      this.#rows.set(store.get(id), row);
      store.get(id).may ??= row.may && { ...row.may, index: 0 };
    }
  }

  /** Whether the screen shows anything from the copy that the chat has not confirmed. @returns {boolean} */
  get isShown() {
    const { store, markers } = this.#client;
    const feeds = store.shown ? store.feedsOf(store.get(store.shown)) : [];
    return (!!this.#device?.rows && !markers.hasAnswer) || feeds.some(({ isOld }) => isOld);
  }

  /** @param {Conversation} conversation @returns {boolean} */
  has(conversation) {
    return conversation.joined && this.#rows.has(conversation);
  }

  /** @param {Conversation} conversation @returns {import('../entry.js').Entry | undefined} its newest message */
  lastOf(conversation) {
    return this.#rows.get(conversation)?.entries.findLast(({ service }) => !service);
  }

  /** Whether the chat is out of reach, so that the page makes do with the copy. @returns {boolean} */
  get standsIn() {
    return !['connecting', 'online'].includes(this.#client.connection.state);
  }

  /** All entries that the device has, some of them twice. @returns {Entry[]} */
  get entries() {
    return [...this.inbox.entries, ...[...this.#rows.values()].flatMap(({ entries }) => entries)];
  }

  /** All messages that the device has, in order. @returns {Entry[]} */
  messages() {
    const oldestFirst = this.entries.filter(({ service }) => !service).sort((a, b) => a.index - b.index || a.asOf - b.asOf);
    return [...new Map(oldestFirst.map((entry) => [entry.index, entry])).values()];
  }

  /** @param {number} index @returns {Entry | undefined} */
  find(index) {
    for (const { entries } of this.#rows.values()) {
      const found = entries.find((entry) => entry.index === index && !entry.service);
      if (found) return found;
    }
    return this.inbox.messages.get(index);
  }

  /** The messages of a conversation, or the replies in one of its threads. @param {Conversation} conversation @param {number} [thread] @returns {Entry[]} */
  entriesOf(conversation, thread) {
    const { store } = this.#client;
    return this.messages().filter(({ id, reply_to, also_to_channel }) => (reply_to === thread || (also_to_channel && !thread)) && store.find(id) === conversation);
  }

  /** @param {string} link @returns {Entry | undefined} the message, if the device or an open feed has it */
  findLink(link) {
    const inFeeds = [...this.#client.store.conversations.values()].flatMap(({ feed }) => feed.entries);
    return [...inFeeds, ...this.messages()].find((entry) => entry.link === link);
  }

  /** The user has opened a conversation. Its row is shown until its feed has a page. @param {Conversation} conversation */
  show(conversation) {
    const row = this.#rows.get(conversation);
    if (this.#isWritable) this.#recent.visit(conversation);
    if (!row || !conversation.joined || conversation.feed.loaded === 'yes') return;
    conversation.feed.aimAt();
    conversation.feed.showOld(row);
  }

  /** Without a connection, gives the shown feeds that are empty what the device has. */
  fillFeeds() {
    const { store, connection } = this.#client;
    const conversation = store.shown ? store.get(store.shown) : undefined;
    if (!conversation?.joined || connection.state === 'online') return;
    for (const feed of store.feedsOf(conversation).filter(({ loaded, pinned }) => !pinned && ['no', 'loading'].includes(loaded))) {
      if (feed.thread) this.#fillThread(conversation, feed, feed.thread);
      else if (this.standsIn) this.#fillConversation(conversation, feed);
    }
  }

  /** @param {Conversation} conversation @param {Feed} feed */
  #fillConversation(conversation, feed) {
    const row = this.#rows.get(conversation);
    if (row && (!feed.found || row.entries.some(({ index }) => index === feed.found))) return feed.showOld(row);
    const entries = this.entriesOf(conversation);
    if (entries.length) feed.showOld({ entries, older: true, through: 0 });
  }

  /** @param {Conversation} conversation @param {Feed} feed @param {number} thread */
  #fillThread(conversation, feed, thread) {
    const root = [...conversation.feed.entries, ...this.entriesOf(conversation)].find(({ index }) => index === thread);
    const replies = this.entriesOf(conversation, thread);
    const entries = root ? [root, ...replies] : replies;
    if (!entries.length) return;
    const isWhole = !!root && replies.length === (root.replies ?? 0) && replies.at(-1)?.index === root.last_reply?.index;
    feed.following = !!this.inbox.threads.get(thread)?.following;
    feed.showOld({ entries, older: !isWhole, through: isWhole ? root.asOf : 0 });
  }

  /**
   * Erases a row with an entry that may be gone, unless its feed is current.
   * @param {Conversation} conversation @param {(entry: import('../entry.js').Entry) => boolean} isDoubtful
   */
  doubt(conversation, isDoubtful) {
    if (this.#rows.get(conversation)?.entries.some(isDoubtful)) this.#renew(conversation);
    this.#doubtInbox(conversation, isDoubtful);
  }

  /** Erases all that has an entry which may be outdated, until it is fetched again. @param {(entry: Entry) => boolean} isDoubtful */
  drop(isDoubtful) {
    for (const [conversation, { entries }] of this.#rows) {
      if (entries.some(isDoubtful)) this.#refetch(conversation);
    }
    this.inbox.messages.doubt(isDoubtful);
    this.#inboxSource = undefined;
    this.#writeInbox();
  }

  /** Writes what has changed now, since the page may be closed next. */
  save() {
    this.#update();
  }

  /** @returns {boolean} */
  get #isWritable() {
    return !!this.#isOn && !!this.#device?.session();
  }

  /** @param {ChatEvent} event */
  #hear(event) {
    const { store, connection, user } = this.#client;
    const id = store.idOf(event);
    const conversation = id ? store.find(id) : undefined;
    if (this.#isOn !== false) this.#tellInbox(conversation, event);
    switch (event.event) {
      case 'offline':
        // What has come in the last moment is needed now.
        this.#update();
        this.#isCaughtUp = false;
        break;
      case 'caught_up':
        this.#resume();
        break;
      case 'restored':
        this.#eraseAll();
        for (const feed of store.shown ? store.feedsOf(store.get(store.shown)) : []) if (feed.isOld) feed.aimAt();
        break;
      case 'left':
        if (conversation) this.#erase(conversation);
        break;
      case 'expired':
        if (conversation) this.#renew(conversation);
        break;
      case 'happened':
        // The channel may be a new one with the name of a deleted one.
        if (conversation && event.missed && event.service === 'invite' && event.user === user) this.#refetch(conversation);
        else if (conversation && this.#mayErase(conversation, event)) this.#renew(conversation);
        break;
      case 'message':
        if (conversation && this.#isWritable && (!isRoom(conversation) || this.#client.handles.callsUser(event.mentions))) this.#recent.call(conversation);
        break;
    }
    if (this.#isCaughtUp && connection.state === 'online') this.#heardAt = Date.now();
  }

  /** @param {Conversation | undefined} conversation @param {ChatEvent} event */
  #tellInbox(conversation, event) {
    const { service, target, missed, user } = event;
    const mayBeNamesake = missed && service === 'invite' && user === this.#client.user;
    const mayErase = ['left', 'expired'].includes(event.event) || (target && !HARMLESS.includes(service));
    // Another tab may have stored a message that this one lacks.
    if (mayErase) this.#inboxSource = undefined;
    if (event.event === 'left' || mayBeNamesake) this.#doubtInbox(conversation, () => true);
    if (event.event === 'expired') this.#doubtInbox(conversation, (entry) => isOlder(entry, Date.parse(event.before)));
    if (event.event !== 'message' && event.event !== 'happened') return;
    const wasKnown = !!this.inbox.messages.get(target);
    this.inbox.messages.apply(event);
    if (mayErase && wasKnown) this.#writeInbox();
  }

  /** @param {Conversation | undefined} conversation @param {(entry: Entry) => boolean} isDoubtful */
  #doubtInbox(conversation, isDoubtful) {
    this.inbox.messages.doubt((entry) => this.#client.store.find(entry.id) === conversation && isDoubtful(entry));
    this.#writeInbox();
  }

  /** The page is in contact again. */
  #resume() {
    if (Date.now() - (this.#heardAt ?? Infinity) > LONG_GAP) {
      for (const { feed } of this.#rows.keys()) feed.isStale = true;
      this.inbox.messages.outdate();
    }
    this.inbox.messages.doubt(({ id }) => !isListed(this.#client.store.get(id)));
    this.#writeInbox();
    this.#isCaughtUp = true;
    this.#isReturning = true;
    this.#heardAt = Date.now();
    this.#checked.clear();
    this.#update();
  }

  /** Whether a record may have taken something away that is stored. @param {Conversation} conversation @param {ChatEvent} record @returns {boolean} */
  #mayErase(conversation, { index, service, target }) {
    if (HARMLESS.includes(service) || (!target && service !== 'subject')) return false;
    const row = this.#rows.get(conversation);
    // Another tab may have written the row.
    if (!row) return true;
    return index > row.through && row.entries.some((entry) => (target ? entry.index === target : entry.subject));
  }

  /** Replaces a row at once, or erases it. @param {Conversation} conversation */
  #renew(conversation) {
    const tail = this.#rows.has(conversation) && this.#isWritable && conversation.feed.tail();
    if (tail) this.#write(conversation, tail);
    else if (this.#rows.has(conversation) || this.#recent.list().includes(conversation)) this.#erase(conversation);
  }

  /** Erases a row whose feed is outdated too. @param {Conversation} conversation */
  #refetch(conversation) {
    conversation.feed.isStale = true;
    this.#erase(conversation);
  }

  #followPolicy() {
    const { features, team } = this.#client;
    // The chat's row holds the list of services, so nothing is written without it.
    if (!features.hasAnswer || !team.hasAnswer) return;
    const isOn = !team.areCopiesOff;
    if (!isOn && this.#isOn !== false) this.#eraseAll();
    this.#isOn = isOn;
  }

  #update() {
    const { store, markers, people } = this.#client;
    if (!this.#isCaughtUp) return;
    const recent = this.#recent.list();
    for (const conversation of this.#rows.keys()) {
      if (!recent.includes(conversation)) this.#erase(conversation);
    }
    if (this.#isOn !== undefined && Math.abs(Date.now() - this.#sweptAt) > SWEEP_PAUSE) this.#sweep();
    // The counts say which conversations there are, and the shown one is fetched right after them.
    if (!this.#isWritable || !markers.hasAnswer || !people.hasAnswer) return;
    if (store.shown && !recent.includes(store.get(store.shown))) this.#recent.visit(store.get(store.shown));
    this.#recent.fill((conversation) => this.#client.isMuted(conversation));
    const hasGrown = this.#recent.list().some((conversation) => !recent.includes(conversation));
    // After an outage, all pages of a large team return together. They also get an announcement together.
    if (this.#isReturning || hasGrown) this.#refetcher.pause(spreadFor(people.size) * Math.random());
    this.#isReturning = false;
    this.#mirrorInbox();
    for (const conversation of this.#recent.list()) this.#mirror(conversation);
    const isCurrent = [...this.#rows.keys()].every((conversation) => conversation.feed.tail() || this.#checked.has(conversation));
    if (isCurrent) this.time = this.#heardAt;
    this.#writeChat();
  }

  /** Erasing and writing can fail, and other tabs use the table too. @returns {Promise<void>} */
  async #sweep() {
    this.#sweptAt = Date.now();
    const stored = await this.#device?.table.keys() ?? [];
    const kept = this.#isOn ? [CHAT, INBOX, ...[...this.#rows.keys()].map(({ id }) => id)] : [];
    for (const key of stored) {
      if (!kept.includes(key)) this.#device?.table.delete(key);
    }
    for (const [{ id }, row] of this.#rows) {
      if (!stored.includes(id)) this.#sources.delete(row);
    }
    if (stored.includes(INBOX) !== this.inbox.entries.length > 0) this.#inboxSource = undefined;
  }

  #mirrorInbox() {
    const { inbox } = this;
    inbox.choose();
    this.#writeInbox();
    const read = this.#refetcher.hasRoomFor(inbox) && inbox.nextRead();
    if (read) this.#refetcher.run(inbox, read);
  }

  /** Until the chat has said that it allows copies, the inbox gains no message, so this only erases. */
  #writeInbox() {
    const { entries, calls, threads } = this.inbox;
    const source = [...entries, ...calls, ...[...threads.values()].map(({ following }) => following)];
    if (!this.#device?.session() || isSameList(this.#inboxSource, source)) return;
    this.#inboxSource = source;
    if (entries.length) this.#put(INBOX, this.inbox.toRow());
    else this.#device.table.delete(INBOX);
  }

  /** Stores a conversation's newest messages, or fetches them. @param {Conversation} conversation */
  #mirror(conversation) {
    const { feed } = conversation;
    const isShown = conversation.id === this.#client.store.shown;
    if (!isShown) feed.rest();
    const tail = feed.tail();
    if (tail) return this.#write(conversation, tail);
    if (isRefused(feed) && this.#rows.has(conversation)) this.#erase(conversation);
    if (isRefused(feed) || !this.#refetcher.hasRoomFor(conversation)) return;
    if (!isShown && ['no', 'failed'].includes(feed.loaded)) this.#refetcher.open(conversation, feed);
    if (isShown && feed.newer && !this.#checked.has(conversation)) this.#check(conversation);
  }

  /** Fetches the newest messages of a conversation in which the user is reading earlier ones. @param {Conversation} conversation */
  #check(conversation) {
    const feed = this.#client.store.newFeed(conversation);
    this.#checked.add(conversation);
    this.#refetcher.open(conversation, feed, () => {
      const tail = feed.tail();
      // An erasure meanwhile may concern this answer too.
      if (tail && this.#checked.has(conversation) && this.#isWritable) this.#write(conversation, tail);
      else this.#checked.delete(conversation);
    });
  }

  /** @param {Conversation} conversation @param {import('../feed.js').Tail} tail */
  #write(conversation, tail) {
    const before = this.#rows.get(conversation);
    const source = before && this.#sources.get(before);
    if (isSameList(source, tail.entries) && (before?.may === conversation.may || !conversation.may)) return;
    const row = { ...bounded(tail), may: conversation.may };
    this.#rows.set(conversation, row);
    this.#sources.set(row, tail.entries);
    this.#put(conversation.id, row);
  }

  #writeChat() {
    const { features, team, people, saved, markers } = this.#client;
    const named = [...this.#rows].flatMap(([{ name, group, isChannel }, { entries }]) => [...(isChannel ? group ?? [] : [name]), ...entries.flatMap(shownIn)]);
    const { time } = this;
    if (!time) return;
    const row = {
      format: FORMAT,
      time: time - (time % TIME_STEP),
      session: this.#device?.session(),
      features: features.offer,
      team: team.name,
      saved: saved.snapshot(),
      reminders: markers.reminders,
      people: people.saveSome([this.#client.user, ...named, ...this.inbox.entries.flatMap(shownIn)]),
    };
    const text = JSON.stringify(row);
    if (text !== this.#written) this.#put(CHAT, row);
    this.#written = text;
  }

  /** @param {string} key @param {object} row @returns {Promise<void>} */
  async #put(key, row) {
    const table = this.#device?.table;
    // A full device would otherwise keep the row before, with what has been deleted since.
    if (!(await table?.set(key, row))) await table?.delete(key);
  }

  /** @param {Conversation} conversation */
  #erase(conversation) {
    this.#rows.delete(conversation);
    this.#checked.delete(conversation);
    this.#device?.table.delete(conversation.id);
  }

  #eraseAll() {
    this.#rows.clear();
    this.#checked.clear();
    this.#written = '';
    this.inbox = new Inbox(this.#client);
    this.#device?.table.clear();
  }
}

/** The people whose display names a message shows. @param {Entry} entry @returns {string[]} */
const shownIn = ({ from, mentions = [] }) => [from, ...mentions];

/** @param {unknown[] | undefined} one @param {unknown[]} other @returns {boolean} */
const isSameList = (one, other) => one?.length === other.length && one.every((item, n) => item === other[n]);
