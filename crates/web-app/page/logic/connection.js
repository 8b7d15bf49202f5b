import { DirectSender } from './direct-sender.js';
import { writeDirectly } from './direct-writes.js';
import { HAPPENINGS } from './entry.js';
import { Link } from './link.js';
import { newId, Outbox } from './outbox.js';
import { RequestError, UNDECIDED } from './request-error.js';
import { deliveryOf } from './services.js';

/** An event of the gateway. @typedef {{event: string, [key: string]: any}} ChatEvent */
/** @typedef {Pick<WebSocket, 'readyState'|'send'|'close'|'onopen'|'onmessage'|'onclose'>} Socket */
/** @typedef {import('./outbox.js').Write} Write */
/** @typedef {Promise<import('./inquiry.js').Verdict | undefined>} Inquiry */

/** A write is sent again if there is no answer after this time. Its request id makes that harmless. */
const ANSWER_DEADLINE = 20_000;
/** The time until a write is tried again after a temporary failure, unless the chat names one. */
const RETRY = 1500;
/** A `withdraw` that is refused so often is given up. Fewer refusals may be those of the write, which has the same id. */
const MOST_REFUSALS = 4;

/** The operations that this page can show, and its events that cluster version 1 lacks. A gateway sends it no others. */
export const UNDERSTANDS = {
  operations: ['publish', 'message', 'delete', 'edit', 'react', 'pin', 'detach', 'upload', 'controls', 'add_preview', 'remove_preview', ...HAPPENINGS],
  events: ['restored', 'tree', 'read', 'typing', 'presence', 'member_joined', 'member_left', 'person', 'preferences_changed', 'expired', 'changed',
    'marks_changed', 'emoji_changed', 'team_changed', 'interaction', 'ephemeral', 'scheduled_changed', 'assistant_status', 'assistant_prompts', 'view',
    'call_changed', 'call_ended', 'notified_anyway'],
};

/**
 * The connection to the chat: requests and their answers, over the sockets that `Link` keeps open.
 *
 * Unanswered reads are sent again on the next connection. A write either stays in the outbox until the chat has answered it, or is a
 * direct write, which leaves now or never.
 */
export class Connection {
  /** Whether the page has lost a connection that had caught up. Reads that `caught_up` would repeat wait for it, since all pages return together. */
  isReturning = false;
  /** How far this page has received everything. Only the gateway interprets this value. */
  positions;
  outbox;
  /** May answer a request in another way. @type {(service: string, keys?: object) => Promise<ChatEvent> | undefined} */
  divert = () => undefined;

  #link;
  #direct = new DirectSender(this, (request, isOnce) => this.#exchange(request, isOnce));
  #listener;
  #caughtUp = false;
  /** Whether the gateway has lost the chat since the page caught up. The chat may come back restored. */
  #isChatLost = false;
  /** Whether `sendNext` was called while nothing could be sent. */
  #isPaused = false;
  /** How often the `withdraw` for each write was refused. @type {WeakMap<Write, number>} */
  #refusals = new WeakMap();
  /** @type {Map<string, {request: object, resolve: (event: ChatEvent) => void, reject: (error: Error) => void, isOnce?: boolean,
   *   isRepeated?: boolean}>} */
  #asked = new Map();
  /** The latest index that the page has heard of. */
  #index = 0;
  /** @type {Write | undefined} */
  #sending;
  /** What the chat is being asked about that write. @type {Inquiry | undefined} */
  #inquiry;
  #inquire;
  #complete;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #resend;

  /**
   * @param {{connect: () => Socket, drawer: import('./drawer.js').Drawer, positions?: any, listener: (event: ChatEvent) => void,
   *   inquire?: (write: Write) => Inquiry | undefined, complete?: (service: string, keys?: object) => object | undefined}} options
   *   `complete` adds what the user saw to a request that is asked
   */
  constructor({ connect, drawer, positions = null, listener, inquire = () => undefined, complete = (_, keys) => keys }) {
    this.#link = new Link({
      connect,
      opened: (wishes) => this.#resume(wishes),
      closed: () => this.#closed(),
      hear: (event) => this.#hear(event),
      isWaiting: () => !this.#caughtUp || !!this.#sending || this.#asked.size > 0,
      isBehind: () => !this.#caughtUp || [...this.#asked.values()].some(({ isRepeated }) => isRepeated),
    });
    this.#listener = listener;
    this.#inquire = inquire;
    this.#complete = complete;
    this.positions = positions;
    this.outbox = new Outbox(drawer);
  }

  /** @returns {import('./link.js').State} */
  get state() {
    return this.#link.state;
  }

  /** The latest index that the page has heard of. @returns {number} */
  get index() {
    return this.#index;
  }

  /** Whether a write would leave at once. @returns {boolean} */
  get takesWrites() {
    return this.#isReady;
  }

  /** Connects, unless there is a working connection. Also ends the pause between two attempts. */
  start() {
    this.#link.start();
  }

  /** The user has done something. A connection that is silent is replaced within seconds. */
  check() {
    this.#link.check();
  }

  /** The gateway has answered over HTTP. @param {number} roundTrip */
  reached(roundTrip) {
    this.#link.reached(roundTrip);
  }

  /** Stays offline until `restart`, since the session has expired. */
  suspend() {
    this.#link.suspend();
  }

  /** Connects again after `session_rejected`, when there is a new session. */
  restart() {
    this.#link.restart();
  }

  /** Notes why there is no connection, unless there is one by now. @param {import('./diagnosis.js').Cause} cause */
  explain(cause) {
    this.#link.explain(cause);
  }

  /** Ends the connection permanently. */
  stop() {
    this.#link.stop();
    this.#direct.stop();
  }

  /** Throws unless there is a connection, or one is about to open. */
  requireReachable() {
    if (this.state !== 'online' && this.state !== 'connecting') throw new RequestError({ reason: 'offline' });
  }

  /**
   * Sends a request. A read is repeated with the same id until there is an answer.
   * @param {string} service @param {object} [keys] @param {AbortSignal} [signal] cancels a direct write @returns {Promise<ChatEvent>}
   */
  ask(service, keys, signal) {
    return this.divert(service, keys) ?? this.#request(service, keys, { signal });
  }

  /** The same without `divert`. @param {string} service @param {object} [keys] @returns {Promise<ChatEvent>} */
  askDirectly(service, keys) {
    return this.#request(service, keys, {});
  }

  /**
   * Sends a request that may be wrong by the time of the next connection, so it fails with this one.
   * @param {string} service @param {object} keys @returns {Promise<ChatEvent>}
   */
  askOnce(service, keys) {
    return this.#request(service, keys, { isOnce: true });
  }

  /**
   * Runs a read or an upload that a direct write is to follow. It is refused, shown and cancelled like that write.
   * @template Result @param {() => Promise<Result>} prepare @param {number} [patience] in milliseconds @returns {Promise<Result>}
   */
  async beforeWrite(prepare, patience) {
    this.requireReachable();
    return writeDirectly({ prepare, patience });
  }

  /**
   * Every request outside the outbox passes through here, so its service alone decides whether it may wait unseen.
   * @param {string} service @param {object | undefined} keys @param {{isOnce?: boolean, signal?: AbortSignal}} options @returns {Promise<ChatEvent>}
   */
  #request(service, keys, { isOnce = false, signal }) {
    const request = { service, request_id: newId(), ...this.#complete(service, keys) };
    const delivery = deliveryOf(service);
    return delivery === 'direct' ? this.#direct.send(request, signal) : this.#exchange(request, isOnce || delivery === 'once');
  }

  /** @param {{request_id: string}} request @param {boolean} isOnce @returns {Promise<ChatEvent>} */
  #exchange(request, isOnce) {
    if (isOnce && !this.#link.isOpen) return Promise.reject(new RequestError({ reason: 'offline' }));
    return new Promise((resolve, reject) => {
      this.#asked.set(request.request_id, { request, resolve, reject, isOnce });
      this.#link.send(request);
    });
  }

  /**
   * Sends a request that is worthless later, so it is never repeated.
   * @param {string} service @param {object} keys @returns {boolean} whether there was a connection
   */
  signal(service, keys) {
    this.#link.send({ service, ...keys });
    return this.#link.isOpen;
  }

  /**
   * Puts a write into the outbox, which sends it as soon as possible.
   * @param {string} service @param {object} keys @param {import('./outbox.js').Details} [details] @returns {Write}
   */
  write(service, keys, details) {
    this.syncOutbox();
    const write = this.outbox.add(service, keys, details);
    this.check();
    this.sendNext();
    return write;
  }

  /** Withdraws a write. The answer to one that is in flight is not awaited, since the withdrawal may still overtake it. @param {Write} write */
  withdraw(write) {
    this.outbox.withdraw(write);
    if (write.request.request_id === this.#sending?.request.request_id) this.#endTurn();
    this.check();
    this.sendNext();
  }

  /** Adopts what other tabs have done to the outbox. */
  syncOutbox() {
    this.outbox.sync(this.#sending);
  }

  /** Sends the next write, unless one is in flight. It may be another tab's. */
  sendNext() {
    this.syncOutbox();
    // An event may have settled a withdrawal.
    if (this.#sending?.withdrawn && !this.outbox.holds(this.#sending)) {
      this.outbox.remove(this.#sending);
      this.#endTurn();
    }
    this.#isPaused = !this.#isReady;
    if (this.#isPaused || this.#sending) return;
    const write = this.outbox.next();
    if (!write) return;
    const delay = this.outbox.delayOf(write);
    if (delay) return this.#sendAgainIn(delay);
    const inquiry = this.#inquire(write);
    if (!inquiry && this.outbox.isForgotten(write)) return this.#judge(write, { outcome: 'failed', reason: 'expired' });
    this.#endTurn();
    this.#sending = write;
    this.#inquiry = inquiry;
    if (inquiry) this.#await(write, inquiry);
    else this.#transmit(write);
  }

  /** A write that is given to a suspected socket could no longer simply be changed or removed. @returns {boolean} */
  get #isReady() {
    return this.#caughtUp && !this.#isChatLost && this.state === 'online';
  }

  /** @param {Write} write */
  #transmit(write) {
    const { request, isSuperseded } = write;
    this.outbox.markSent(write, this.#index);
    this.#link.send(isSuperseded ? { service: 'withdraw', request_id: request.request_id } : request);
    this.#sendAgainIn(ANSWER_DEADLINE);
  }

  /** @param {Write} write @param {Inquiry} inquiry @returns {Promise<void>} */
  async #await(write, inquiry) {
    const { service } = write.request;
    const verdict = await inquiry.catch(() => null);
    if (inquiry !== this.#inquiry) return;
    this.syncOutbox();
    const hasChanged = !this.outbox.holds(write) || write.failure || write.request.service !== service || (!verdict && !this.#isReady);
    if (verdict === null) this.#sendAgainIn(RETRY);
    else if (hasChanged) this.#sendAgainIn(0);
    else if (verdict) this.#judge(write, verdict);
    else this.#transmit(write);
  }

  /** Settles a write without sending it. @param {Write} write @param {import('./inquiry.js').Verdict} verdict */
  #judge(write, verdict) {
    const { request: { request_id }, withdrawn } = write;
    const { outcome, index = 0, reason } = verdict;
    if (outcome === 'failed') this.outbox.fail(write, { reason });
    else if (outcome === 'withdrawn') this.outbox.remove(write);
    else if (outcome === 'superseded') this.outbox.supersede(write);
    else if (outcome === 'misdirected') this.outbox.forgetIndexesOf(write);
    else if (!this.outbox.undoIfWithdrawn(request_id, index)) this.outbox.confirm(write, index);
    this.#endTurn();
    this.sendNext();
    this.#listener(withdrawn ? { event: 'withdrawn' } : { event: 'answer', request_id, ...verdict, write });
  }

  /** @param {ChatEvent} event */
  #hear(event) {
    // A gateway that is older than the page may not know a request.
    if (event.event === 'error') event = { event: 'answer', request_id: event.request_id, outcome: 'failed' };
    if (Number.isInteger(event.index)) this.#index = Math.max(this.#index, event.index);
    switch (event.event) {
      case 'progress':
        this.positions = event.positions;
        break;
      case 'restored':
        this.#index = 0;
        break;
      case 'lost':
        this.#isChatLost = true;
        break;
      case 'caught_up':
        this.isReturning = false;
        this.#index = event.index ?? 0;
        break;
      case 'offline':
        this.#failAskedOnce();
        break;
    }
    if (event.event === 'answer' && this.outbox.find(event.request_id)) this.syncOutbox();
    const write = event.event === 'answer' ? this.outbox.find(event.request_id) : undefined;
    const isShutOut = !!write?.withdrawn || write?.isSuperseded;
    if (write) this.#settleWrite(write, event);
    else if (event.request_id) this.#settleAsked(event);
    const catchesUp = event.event === 'caught_up';
    this.#listener({ ...event, write: isShutOut ? undefined : write });
    // Only now, because the listener may have noticed a restore, after which a write could hit another message.
    this.#caughtUp ||= catchesUp && this.#link.isOpen;
    this.#isChatLost &&= !catchesUp;
    if (catchesUp || (this.#isPaused && this.#isReady)) this.sendNext();
  }

  /** Passes an answer to the caller of `ask`. @param {ChatEvent} event */
  #settleAsked(event) {
    const asked = this.#asked.get(event.request_id);
    if (!asked || event.event === 'message' || event.event === 'happened') return;
    if (event.outcome === 'unknown' && !asked.isOnce) {
      setTimeout(() => this.#link.send(asked.request), 1000);
      return;
    }
    this.#asked.delete(event.request_id);
    if (event.event === 'answer' && event.outcome !== 'stored') asked.reject(new RequestError(event));
    else asked.resolve(event);
  }

  /** @param {Write} write @param {ChatEvent} answer */
  #settleWrite(write, { outcome, index, reason, description, retry_after_ms = RETRY }) {
    const isPassing = outcome === 'unknown' || (outcome !== 'stored' && UNDECIDED.has(reason));
    if (write.withdrawn || write.isSuperseded) {
      if (write !== this.#sending) return;
      const refusals = (this.#refusals.get(write) ?? 0) + (outcome === 'stored' || isPassing ? 0 : 1);
      this.#refusals.set(write, refusals);
      // The answer may be to the write or to its withdrawal, which share their id. The next inquiry tells them apart.
      if (refusals < MOST_REFUSALS) this.#sendAgainIn(outcome === 'stored' ? 0 : retry_after_ms);
      else this.#judge(write, { outcome: 'failed', reason: write.withdrawn ? 'unchecked' : reason });
      return;
    }
    if (isPassing) {
      this.#sendAgainIn(retry_after_ms);
      return;
    }
    if (outcome === 'stored') this.outbox.confirm(write, index);
    else if (!write.failure) this.outbox.fail(write, { reason, description });
    if (write === this.#sending) this.#endTurn();
    this.sendNext();
  }

  /** @param {number} pause */
  #sendAgainIn(pause) {
    clearTimeout(this.#resend);
    this.#resend = setTimeout(() => {
      this.#endTurn();
      this.sendNext();
    }, pause);
  }

  #endTurn() {
    clearTimeout(this.#resend);
    this.#sending = undefined;
    this.#inquiry = undefined;
  }

  /** @param {object} wishes */
  #resume(wishes) {
    this.#link.send({ service: 'resume', positions: this.positions, understands: UNDERSTANDS, ...wishes });
    for (const { request } of this.#asked.values()) this.#link.send(request);
  }

  #closed() {
    this.#endTurn();
    this.isReturning ||= this.#caughtUp;
    this.#caughtUp = false;
    for (const asked of this.#asked.values()) asked.isRepeated = true;
  }

  #failAskedOnce() {
    for (const [request_id, { isOnce }] of this.#asked) if (isOnce) this.#settleAsked({ event: 'answer', request_id, reason: 'offline' });
  }
}
