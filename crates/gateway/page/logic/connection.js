import { HAPPENINGS } from './entry.js';
import { Link } from './link.js';
import { newId, Outbox } from './outbox.js';

/** An event of the gateway. @typedef {{event: string, [key: string]: any}} ChatEvent */
/** @typedef {Pick<WebSocket, 'readyState'|'send'|'close'|'onopen'|'onmessage'|'onclose'>} Socket */

/** A write is sent again if there is no answer after this time. Its request id makes that harmless. */
const ANSWER_DEADLINE = 20_000;

/** The reasons of temporary failures, after which the same request may succeed. */
export const PASSING = new Set(['rate_limited', 'ahead', 'not_ordered', 'unknown', 'unavailable', 'internal']);

/** The operations that this page can show, and its events that cluster version 1 lacks. A gateway sends it no others. */
export const UNDERSTANDS = {
  operations: ['publish', 'message', 'delete', 'edit', 'react', 'pin', 'detach', 'upload', ...HAPPENINGS],
  events: ['restored', 'tree', 'read', 'typing', 'presence', 'member_joined', 'member_left', 'person', 'preferences_changed', 'expired', 'changed',
    'marks_changed', 'emoji_changed', 'team_changed'],
};

/** A request failed, for the reason given by the gateway. */
export class RequestError extends Error {
  /** @param {{reason?: string, description?: string, [key: string]: any}} failure */
  constructor({ reason = 'other', description = '' }) {
    super(description);
    this.reason = reason;
  }
}

/**
 * The connection to the chat: requests and their answers, over the sockets that `Link` keeps open.
 *
 * Unanswered reads are sent again on the next connection. Writes stay in the outbox until the chat has answered them.
 */
export class Connection {
  /** How far this page has received everything. Only the gateway interprets this value. */
  positions;
  outbox;

  #link;
  #listener;
  #caughtUp = false;
  /** @type {Map<string, {request: object, resolve: (event: ChatEvent) => void, reject: (error: Error) => void, isOnce?: boolean,
   *   isRepeated?: boolean}>} */
  #asked = new Map();
  /** @type {import('./outbox.js').Write | undefined} */
  #sending;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #resend;

  /**
   * @param {{connect: () => Socket, drawer: import('./drawer.js').Drawer, positions?: any, listener: (event: ChatEvent) => void}} options
   */
  constructor({ connect, drawer, positions = null, listener }) {
    this.#link = new Link({
      connect,
      opened: () => this.#resume(),
      closed: () => this.#closed(),
      hear: (event) => this.#hear(event),
      isWaiting: () => !this.#caughtUp || !!this.#sending || this.#asked.size > 0,
      isBehind: () => !this.#caughtUp || [...this.#asked.values()].some(({ isRepeated }) => isRepeated),
    });
    this.#listener = listener;
    this.positions = positions;
    this.outbox = new Outbox(drawer);
  }

  /** @returns {import('./link.js').State} */
  get state() {
    return this.#link.state;
  }

  /** Connects, unless there is a working connection. Also ends the pause between two attempts. */
  start() {
    this.#link.start();
  }

  /** The user has done something. A connection that is silent is replaced within seconds. */
  check() {
    this.#link.check();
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
  }

  /**
   * Sends a request, and repeats it with the same id until there is an answer.
   * @param {string} service @param {object} [keys] @returns {Promise<ChatEvent>}
   */
  ask(service, keys) {
    const request = { service, request_id: newId(), ...keys };
    this.#send(request);
    return new Promise((resolve, reject) => this.#asked.set(request.request_id, { request, resolve, reject }));
  }

  /**
   * Sends a request that may be wrong by the time of the next connection, so it fails with this one.
   * @param {string} service @param {object} keys @returns {Promise<ChatEvent>}
   */
  askOnce(service, keys) {
    const request = { service, request_id: newId(), ...keys };
    if (!this.#link.isOpen) return Promise.reject(new RequestError({ reason: 'offline' }));
    this.#send(request);
    return new Promise((resolve, reject) => this.#asked.set(request.request_id, { request, resolve, reject, isOnce: true }));
  }

  /**
   * Sends a request that is worthless later, so it is never repeated.
   * @param {string} service @param {object} keys @returns {boolean} whether there was a connection
   */
  signal(service, keys) {
    this.#send({ service, ...keys });
    return this.#link.isOpen;
  }

  /**
   * Puts a write into the outbox, which sends it as soon as possible.
   * @param {string} service @param {object} keys @param {string[]} [uploads] the keys of a message's files
   */
  write(service, keys, uploads) {
    this.syncOutbox();
    this.outbox.add(service, keys, uploads);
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
    if (!this.#caughtUp || this.#sending) return;
    const write = this.outbox.next();
    if (!write) return;
    const delay = this.outbox.delayOf(write);
    if (delay) return this.#sendAgainIn(delay);
    this.#sending = write;
    this.outbox.markSent(write);
    this.#send(write.request);
    this.#sendAgainIn(ANSWER_DEADLINE);
  }

  /** @param {ChatEvent} event */
  #hear(event) {
    // A gateway that is older than the page may not know a request.
    if (event.event === 'error') event = { event: 'answer', request_id: event.request_id, outcome: 'failed' };
    switch (event.event) {
      case 'progress':
        this.positions = event.positions;
        break;
      case 'caught_up':
        this.#caughtUp = true;
        this.sendNext();
        break;
      case 'offline':
        this.#failAskedOnce();
        break;
    }
    const write = event.event === 'answer' ? this.outbox.find(event.request_id) : undefined;
    if (write) this.#settleWrite(write, event);
    else if (event.request_id) this.#settleAsked(event);
    this.#listener({ ...event, write });
  }

  /** Passes an answer to the caller of `ask`. @param {ChatEvent} event */
  #settleAsked(event) {
    const asked = this.#asked.get(event.request_id);
    if (!asked || event.event === 'message' || event.event === 'happened') return;
    if (event.outcome === 'unknown' && !asked.isOnce) {
      setTimeout(() => this.#send(asked.request), 1000);
      return;
    }
    this.#asked.delete(event.request_id);
    if (event.event === 'answer' && event.outcome !== 'stored') asked.reject(new RequestError(event));
    else asked.resolve(event);
  }

  /** @param {import('./outbox.js').Write} write @param {ChatEvent} answer */
  #settleWrite(write, { outcome, index, reason, description, retry_after_ms = 1500 }) {
    if (outcome === 'unknown' || (outcome !== 'stored' && PASSING.has(reason))) {
      this.#sendAgainIn(retry_after_ms);
      return;
    }
    if (outcome === 'stored') this.outbox.confirm(write, index);
    else this.outbox.fail(write, { reason, description });
    if (write === this.#sending) this.#sending = undefined;
    clearTimeout(this.#resend);
    this.sendNext();
  }

  /** @param {number} pause */
  #sendAgainIn(pause) {
    clearTimeout(this.#resend);
    this.#resend = setTimeout(() => {
      this.#sending = undefined;
      this.sendNext();
    }, pause);
  }

  #resume() {
    this.#send({ service: 'resume', positions: this.positions, understands: UNDERSTANDS });
    for (const { request } of this.#asked.values()) this.#send(request);
  }

  #closed() {
    clearTimeout(this.#resend);
    this.#sending = undefined;
    this.#caughtUp = false;
    for (const asked of this.#asked.values()) asked.isRepeated = true;
  }

  #failAskedOnce() {
    for (const [request_id, { isOnce }] of this.#asked) if (isOnce) this.#settleAsked({ event: 'answer', request_id, reason: 'offline' });
  }

  /** @param {object} request */
  #send(request) {
    this.#link.send(request);
  }
}
