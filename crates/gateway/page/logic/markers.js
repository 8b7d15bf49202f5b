import { Progress } from './progress.js';
import { placeOf } from './store.js';
import { throttle } from './throttle.js';
import { adopt, counterOf, countersOf, isAhead, recount } from './unread.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./store.js').Conversation} Conversation */
/** @typedef {{service: string, keys: object, mark?: number, stored?: (answer: ChatEvent) => void, refused?: () => void}} Request */

/** The minimum time between two requests of a kind, in milliseconds. */
const PAUSE = 1000;
/** How long a request may stay without effect on the counts before it is repeated. */
const REPEAT = 5000;

/** Exchanges with the account what the user has read. */
export class Markers {
  /** Whether the first request for the counts has ended. */
  hasAnswer = false;
  /** The messages whose reminders are due. @type {number[]} */
  reminders = [];

  /** Whether this connection has brought counts. Older ones may lack a `mark_unread`, which a marker would undo. */
  #isCurrent = false;
  /** Whether marks have changed since the last counts. */
  #awaitsMarks = false;
  /** The index that all counts reflect. */
  #index = 0;
  /** The index of this page's last `mark_unread`; infinite until it is stored. */
  #ownMark = 0;
  /** The requests of the last `REPEAT` milliseconds, as JSON. @type {Set<string>} */
  #sent = new Set();
  #refresh = throttle(async () => void this.#client.connection.signal('unread', {}), PAUSE);
  #sendSoon = throttle(async () => this.#sendAll(false), PAUSE);
  #client;

  /** @param {import('./client.js').Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** Whether the user has marked a message as unread, and the counts do not show it yet. Nothing is read meanwhile. @returns {boolean} */
  get isMarking() {
    return this.#ownMark > this.#index;
  }

  /** @param {ChatEvent} event any event of the connection */
  hear(event) {
    if (event.event === 'offline' || event.event === 'lost') [this.#isCurrent, this.#sent] = [false, new Set()];
    if (event.event === 'restored') [this.#ownMark, this.reminders] = [0, []];
    if (event.event === 'marks_changed') this.#awaitsMarks = true;
    if (event.event === 'counts' || event.event === 'unread') this.#adopt(event);
    if (event.event === 'unread' || (event.event === 'answer' && event.service === 'unread')) this.hasAnswer = true;
  }

  /** @param {ChatEvent} counts */
  #adopt(counts) {
    const { store, user } = this.#client;
    store.adoptCounts(counts);
    this.#isCurrent ||= counts.event === 'unread' || counts.conversations.length > 0;
    if (counts.event === 'unread') [this.#index, this.#awaitsMarks, this.reminders] = [counts.index, false, counts.reminders ?? []];
    if (!this.isMarking) this.#ownMark = 0;
    for (const conversation of store.conversations.values()) {
      // What has stopped a marker may be read or deleted by now.
      for (const [root, { seen }] of countersOf(conversation)) if (seen.size) new Progress(user, conversation, root).advance();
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

  /** Notes that one message is read, whatever lies before it. @param {Entry} entry @param {number} [stored] the write that says so, if any */
  clear({ id, index, asOf, reply_to }, stored) {
    const conversation = this.#client.store.get(id);
    conversation.cleared.set(index, { asOf: stored ?? asOf, stored });
    for (const root of new Set([undefined, reply_to])) recount(conversation, root);
  }

  /** Marks a message and the later ones as unread. @param {Entry} entry @returns {Promise<void>} */
  markUnread({ index: target }) {
    return this.#attempt(async (connection) => {
      this.#client.reading.lookAway();
      this.#ownMark = Infinity;
      try {
        this.#ownMark = (await connection.ask('mark_unread', { target })).index;
      } catch (error) {
        this.#ownMark = 0;
        throw error;
      }
    });
  }

  /** Marks one message and its due reminder as read. @param {Entry} entry @returns {Promise<void>} */
  markOne(entry) {
    return this.#attempt(async (connection) => {
      this.clear(entry, (await connection.ask('mark_read', { target: entry.index })).index);
      this.reminders = this.reminders.filter((index) => index !== entry.index);
    });
  }

  /** Marks a conversation and its threads as read. @param {Conversation} conversation @returns {Promise<void>} */
  markConversation(conversation) {
    return this.markPlaces(conversation, countersOf(conversation).filter(([, { unread }]) => unread).map(([root]) => root));
  }

  /** Marks threads as read; `undefined` is the conversation itself. @param {Conversation} conversation @param {(number | undefined)[]} roots */
  markPlaces(conversation, roots) {
    // This index is past all late calls and marks that the user was shown, and before all others.
    const upto = conversation.counted;
    return this.#attempt((connection) => Promise.all(roots.map(async (thread) => {
      await connection.ask('read', { ...placeOf(conversation), thread, upto });
      const counter = counterOf(conversation, thread);
      if (upto >= counter.mark) counter.reached = Math.max(counter.reached, upto);
      recount(conversation, thread);
    })));
  }

  /** Marks everything as read. @returns {Promise<void>} */
  markAll() {
    return this.#attempt(async (connection) => {
      const { index } = await connection.ask('mark_all_read', {});
      if (this.#index < index) this.reminders = [];
      for (const conversation of this.#client.store.conversations.values()) {
        const { counted, last } = conversation;
        if (counted < index) adopt(conversation, { unread: 0, mentions: 0, upto: counted, last }, counted);
      }
    });
  }

  /** @param {(connection: import('./connection.js').Connection) => Promise<unknown>} action @returns {Promise<void>} */
  async #attempt(action) {
    const client = this.#client;
    try {
      client.requireConnection();
      await action(client.connection);
      // The signal may be lost.
      this.refresh();
    } catch (/** @type {any} */ error) {
      client.notice((t) => t.errorText(error));
    }
    client.changed();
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
      this.#client.connection.askOnce(request.service, request.keys)
        .then(request.stored, ({ reason }) => ['no_such_message', 'no_such_channel', 'denied'].includes(reason) && request.refused?.())
        .then(() => setTimeout(() => {
          sent.delete(key);
          this.send();
        }, REPEAT));
    }
  }
}

/** What the account has yet to learn, or has lost in a crash. @param {Conversation} conversation @param {boolean} withUncounted @returns {Request[]} */
function requestsOf(conversation, withUncounted) {
  /** @type {Request[]} */
  const requests = [];
  for (const [thread, counter] of countersOf(conversation)) {
    const { reached, marked, mark } = counter;
    // A marker beyond the counts could pass a `mark_unread` that the page has not heard of.
    const upto = withUncounted ? reached : Math.min(reached, conversation.counted);
    if (upto <= conversation.counted && !isAhead(counter, upto)) continue;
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
