import { isMention, Progress } from './progress.js';
import { NO_ROOM, PASSING } from './request-error.js';
import { placeOf } from './store.js';
import { throttle } from './throttle.js';
import { adopt, counterOf, countersOf, isAhead, recount } from './unread.js';
import { detailsOfMark, isReadingMark, isTick, messagesFrom, showMarks, threadOf } from './waiting-marks.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./outbox.js').Write} Write */
/** @typedef {import('./store.js').Conversation} Conversation */
/** @typedef {{service: string, keys: object, mark?: number, stored?: (answer: ChatEvent) => void, refused?: () => void}} Request */
/** The last unread message of a conversation or a thread. @typedef {{conversation: Conversation, thread?: number, target: number}} End */

/** The minimum time between two requests of a kind, in milliseconds. */
const PAUSE = 1000;
/** How long a request may stay without effect on the counts before it is repeated. */
const REPEAT = 5000;
/** The same if the chat has no room for it. */
const LATE_REPEAT = 300_000;

/** Exchanges with the account what the user has read. */
export class Markers {
  /** Whether the first request for the counts has ended. */
  hasAnswer = false;

  /** The messages whose reminders are due, as the account has reported them. @type {number[]} */
  #reminders = [];
  /** Whether this connection has brought counts. Older ones may lack a `mark_unread`, which a marker would undo. */
  #isCurrent = false;
  /** Whether marks have changed since the last counts. */
  #awaitsMarks = false;
  /** The index that all counts reflect. */
  #index = 0;
  /** The id of the last `mark_unread` that the user made on the present connection. @type {string | undefined} */
  #ownMark;
  /** The marks that are stored, but not in the counts yet. @type {Write[]} */
  #stored = [];
  /** The marks that the counts show in advance, each with its conversation. @type {Map<Write, Conversation>} */
  #shown = new Map();
  /** The requests of the last `REPEAT` milliseconds, as JSON. @type {Set<string>} */
  #sent = new Set();
  #refresh = throttle(async () => void this.#client.connection.signal('unread', {}), PAUSE);
  #sendSoon = throttle(async () => this.#sendAll(false), PAUSE);
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** Whether the user has just marked a message as unread, and the account's counts lack it. Nothing is read meanwhile. @returns {boolean} */
  get isMarking() {
    return !!this.#ownMark && this.#marks.some(({ request }) => request.request_id === this.#ownMark);
  }

  /** The messages whose reminders are due. @returns {number[]} */
  get reminders() {
    return this.#reminders.filter((index) => !this.isTicked(index));
  }

  /** Goes by the due reminders of an earlier visit, until there are counts. @param {unknown} reminders */
  assumeReminders(reminders) {
    if (Array.isArray(reminders)) this.#reminders = reminders.filter(Number.isInteger);
  }

  /** The keys of each `read` that waits for a connection. @returns {Record<string, any>[]} */
  get waitingReads() {
    if (this.#isCurrent) return [];
    const requests = [...this.#client.store.conversations.values()].flatMap((conversation) => requestsOf(conversation, false));
    return requests.filter(({ service }) => service === 'read').map(({ keys }) => keys);
  }

  /** Whether the user has marked a message as read, and the account's counts lack it. @param {number} index @returns {boolean} */
  isTicked(index) {
    return [...this.#shown.keys()].some((write) => isTick(write) && write.request.target === index);
  }

  /** Whether a mark that the account's counts lack covers a message. @param {Entry} entry @returns {boolean} */
  willBeRead(entry) {
    const conversation = this.#client.store.get(entry.id);
    const thread = threadOf(entry);
    const { upto = 0 } = (thread ? conversation.threads.get(thread) : conversation)?.wish ?? {};
    return entry.index <= upto || this.isTicked(entry.index);
  }

  /** @returns {Write[]} */
  get #marks() {
    return [...this.#stored, ...this.#client.actions.unanswered.filter(isReadingMark)];
  }

  /** @param {ChatEvent} event any event of the connection */
  hear(event) {
    if (event.event === 'offline' || event.event === 'lost') {
      this.#isCurrent = false;
      this.#sent = new Set();
      this.#ownMark = undefined;
    }
    if (event.event === 'restored') {
      this.#index = 0;
      this.#stored = [];
      this.#reminders = [];
    }
    if (event.write && isReadingMark(event.write)) this.#hearAnswer(event.write, event);
    if (event.event === 'marks_changed') this.#awaitsMarks = true;
    if (event.event === 'counts' || event.event === 'unread') this.#adopt(event);
    if (event.event === 'unread' || (event.event === 'answer' && event.service === 'unread')) this.hasAnswer = true;
  }

  /** @param {Write} write @param {ChatEvent} answer */
  #hearAnswer(write, { outcome, index, reason }) {
    const { actions, connection } = this.#client;
    const { service, target } = write.request;
    const conversation = actions.conversationOf(write);
    if (service === 'mark_read' && reason === 'no_such_message') {
      // A deleted message needs no mark, but those before it do.
      connection.outbox.remove(write);
      const counter = counterOf(conversation, write.thread);
      if (!isTick(write)) counter.reached = Math.max(counter.reached, target);
    }
    if (outcome !== 'stored' || index <= this.#index) return;
    this.#stored.push({ ...write, index });
    if (isTick(write)) conversation.cleared.set(target, { asOf: index, stored: index });
    // The signal may be lost.
    this.refresh();
  }

  /** Lets the counts follow the outbox, which other tabs change too. */
  update() {
    const marks = this.#marks;
    const before = this.#shown;
    if (marks.length === before.size && marks.every((write) => before.has(write))) return;
    const now = new Map(marks.map((write) => [write, this.#client.actions.conversationOf(write)]));
    this.#shown = now;
    for (const conversation of new Set([...before.values(), ...now.values()])) {
      const within = (/** @type {Map<Write, Conversation>} */ all) => [...all.keys()].filter((write) => all.get(write) === conversation);
      showMarks(conversation, within(before), within(now));
    }
  }

  /** @param {ChatEvent} counts */
  #adopt(counts) {
    const { store } = this.#client;
    store.adoptCounts(counts);
    this.#isCurrent ||= counts.event === 'unread' || counts.conversations.length > 0;
    if (counts.event === 'unread') [this.#index, this.#awaitsMarks, this.#reminders] = [counts.index, false, counts.reminders ?? []];
    this.#stored = this.#stored.filter(({ index = 0 }) => index > this.#index);
    this.update();
    for (const conversation of store.conversations.values()) {
      // What has stopped a marker may be read or deleted by now.
      for (const [root, { seen }] of countersOf(conversation)) if (seen.size) new Progress(this.#client, conversation, root).advance();
    }
  }

  /** Has all counts read again. */
  refresh() {
    this.#refresh();
  }

  /** Soon sends what was read. */
  send() {
    if (this.#unsent(false).length) this.#sendSoon();
  }

  /** Sends what was read now, also messages that are not counted yet. */
  flush() {
    this.#sendAll(!this.#awaitsMarks);
  }

  /** Notes that one message is read, whatever lies before it. @param {Entry} entry */
  clear(entry) {
    const { id, index, asOf, reply_to } = entry;
    const conversation = this.#client.store.get(id);
    const thread = threadOf(entry);
    const { unlisted, listed } = counterOf(conversation, thread).report;
    const isUnlisted = unlisted.unread > 0 && index <= unlisted.end && !listed.some((item) => item.index === index);
    const item = { index, thread, mention: isMention(entry, this.#client), counted: conversation.counted };
    conversation.cleared.set(index, { asOf, unlisted: isUnlisted ? item : undefined });
    for (const root of new Set([undefined, reply_to])) recount(conversation, root);
  }

  /** Marks a message and the later ones as unread. @param {Entry} entry */
  markUnread(entry) {
    const { actions, connection, reading, store } = this.#client;
    reading.lookAway();
    const { id, index: target, link } = entry;
    const details = detailsOfMark(store.get(id), threadOf(entry));
    const marked = messagesFrom(this.#client, entry);
    const lastRead = marked.findLast(({ index }) => index <= (details.before?.read ?? 0))?.index;
    const undo = lastRead ? { service: 'mark_read', target: lastRead, earlier: true } : undefined;
    const write = actions.add(id, { service: 'mark_unread', target }, { ...details, marked, link, undo });
    if (connection.state === 'online') this.#ownMark = write?.request.request_id;
  }

  /** Marks one message and its due reminder as read. @param {Entry} entry */
  markOne({ id, index: target, link }) {
    if (!this.isTicked(target)) this.#client.actions.add(id, { service: 'mark_read', target }, { link });
  }

  /** Marks a conversation and its threads as read. @param {Conversation} conversation @returns {Promise<void>} */
  markConversation(conversation) {
    return this.markPlaces(conversation, unreadPlaces(conversation));
  }

  /** Marks threads as read; `undefined` is the conversation itself. @param {Conversation} conversation @param {(number | undefined)[]} roots */
  markPlaces(conversation, roots) {
    // This index is past all late calls and marks that the user was shown, and before all others.
    const upto = conversation.counted;
    return this.#attempt(roots.map((thread) => lastUnread(conversation, thread)), (connection) => Promise.all(roots.map(async (thread) => {
      await connection.askOnce('read', { ...placeOf(conversation), thread, upto });
      const counter = counterOf(conversation, thread);
      if (upto >= counter.mark) counter.reached = Math.max(counter.reached, upto);
      recount(conversation, thread);
    })));
  }

  /** Marks everything as read. @returns {Promise<void>} */
  markAll() {
    const { conversations } = this.#client.store;
    const joined = [...conversations.values()].filter((conversation) => conversation.joined);
    const ends = joined.flatMap((conversation) => unreadPlaces(conversation).map((thread) => lastUnread(conversation, thread)));
    return this.#attempt(ends, async (connection) => {
      const { index } = await connection.askOnce('mark_all_read', {});
      if (this.#index < index) this.#reminders = [];
      for (const conversation of conversations.values()) {
        const { counted, last } = conversation;
        if (counted < index) adopt(conversation, { unread: 0, mentions: 0, upto: counted, last }, counted);
      }
    });
  }

  /**
   * Marks places as read at once. If that must wait, it ends at the messages that the page knows now, so that later ones stay unread.
   * @param {End[]} ends @param {(connection: import('./connection.js').Connection) => Promise<unknown>} action @returns {Promise<void>}
   */
  async #attempt(ends, action) {
    const client = this.#client;
    const { actions, connection } = client;
    // A mark that is still in the outbox would follow the request, and undo it.
    const isBehindMark = actions.unanswered.some(({ request }) => request.service === 'mark_unread');
    const mustWait = connection.state !== 'online' || !this.hasAnswer;
    try {
      if (mustWait || isBehindMark || this.#stored.some((write) => !isTick(write))) this.#putOff(ends);
      else await action(connection);
      // The signal may be lost.
      this.refresh();
    } catch (/** @type {any} */ error) {
      if (['offline', 'withdrawn'].includes(error.reason) || PASSING.has(error.reason)) this.#putOff(ends);
      else client.notice((t) => t.errorText(error));
    }
    client.changed();
  }

  /** @param {End[]} ends */
  #putOff(ends) {
    for (const { conversation, thread, target } of ends) {
      const details = { ...detailsOfMark(conversation, thread), link: this.#client.copy.find(target)?.link };
      if (target) this.#client.actions.add(conversation.id, { service: 'mark_read', target, earlier: true }, details);
    }
  }

  /** @param {boolean} withUncounted @returns {Request[]} */
  #unsent(withUncounted) {
    if (!this.#isCurrent || this.isMarking) return [];
    return [...this.#client.store.conversations.values()].flatMap((conversation) => requestsOf(conversation, withUncounted))
      .filter((request) => !this.#sent.has(JSON.stringify(request)));
  }

  /** @param {boolean} withUncounted */
  #sendAll(withUncounted) {
    for (const request of this.#unsent(withUncounted)) {
      const [sent, key] = [this.#sent, JSON.stringify(request)];
      sent.add(key);
      let pause = REPEAT;
      this.#client.connection.askOnce(request.service, request.keys)
        .then(request.stored, ({ reason }) => {
          if (['no_such_message', 'no_such_channel', 'denied'].includes(reason)) request.refused?.();
          if (NO_ROOM.has(reason)) pause = LATE_REPEAT;
        })
        .then(() => setTimeout(() => {
          sent.delete(key);
          this.send();
        }, pause));
    }
  }
}

/** @param {Conversation} conversation @returns {(number | undefined)[]} */
const unreadPlaces = (conversation) => countersOf(conversation).filter(([, { unread }]) => unread).map(([root]) => root);

/** @param {Conversation} conversation @param {number} [thread] @returns {End} */
function lastUnread(conversation, thread) {
  const { newest, unlisted, last } = counterOf(conversation, thread);
  return { conversation, thread, target: Math.max(newest.at(-1)?.index ?? last, unlisted.unread ? last : 0) };
}

/** What the account has yet to learn, or has lost in a crash. @param {Conversation} conversation @param {boolean} withUncounted @returns {Request[]} */
function requestsOf(conversation, withUncounted) {
  /** @type {Request[]} */
  const requests = [];
  for (const [thread, counter] of countersOf(conversation)) {
    const { reached, mark, wish, report: { marked = 0 } } = counter;
    // A marker beyond the counts could pass a `mark_unread` that the page has not heard of.
    const upto = withUncounted ? reached : Math.min(reached, conversation.counted);
    if (upto <= conversation.counted && !isAhead(counter, upto)) continue;
    // Unlike `read`, the request `mark_read` would undo a waiting mark if it arrived later.
    if (upto < marked && wish?.unread.length) continue;
    const refused = () => {
      Object.assign(counter, { reached: 0, read: counter.report.upto });
      recount(conversation, thread);
    };
    // The same message may be read again after a later mark, which makes it another request.
    if (upto < marked) requests.push({ service: 'mark_read', keys: { target: upto, earlier: true }, mark, refused });
    else requests.push({ service: 'read', keys: { ...placeOf(conversation), thread, upto }, refused });
  }
  for (const [target, state] of conversation.cleared) {
    if (state.stored) continue;
    const stored = (/** @type {ChatEvent} */ { index }) => (state.stored = index);
    requests.push({ service: 'mark_read', keys: { target }, stored, refused: () => (state.stored = Infinity) });
  }
  return requests;
}
