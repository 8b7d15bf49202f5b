import { HAPPENINGS } from './entry.js';
import { newId, Outbox } from './outbox.js';

/** An event of the gateway. @typedef {{event: string, [key: string]: any}} ChatEvent */
/** @typedef {Pick<WebSocket, 'readyState'|'send'|'close'|'onopen'|'onmessage'|'onclose'>} Socket */

/** `WebSocket.OPEN`, which older versions of Node lack. */
const OPEN = 1;
/** The gateway sends something every 20 s. A connection that is silent for longer than this is dead. */
const SILENCE = 60_000;
/** Timers are late after a laptop's sleep. A user who returns should not have to wait for them. */
const SUSPICIOUS_SILENCE = 30_000;
/** A proxy may hold a WebSocket's request without ever answering. */
const OPEN_DEADLINE = 10_000;
/** After so many failed attempts, a page that was never connected says that it is offline. */
const PATIENT_ATTEMPTS = 4;
const SHORTEST_PAUSE = 300;
const LONGEST_PAUSE = 10_000;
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
 * The connection to the chat: one WebSocket at a time, replaced when it breaks.
 *
 * Unanswered reads are sent again on the next connection. Writes stay in the outbox until the chat has answered them.
 */
export class Connection {
  /**
   * `connecting`: not connected yet. `lost`: the gateway answers, but the chat behind it does not. The others say why
   * there is no connection.
   * @type {'connecting'|'online'|'lost'|import('./diagnosis.js').Cause}
   */
  state = 'connecting';
  /** How far this page has received everything. Only the gateway interprets this value. */
  positions;
  outbox;

  #connect;
  #listener;
  /** @type {Socket | undefined} */
  #socket;
  #open = false;
  #caughtUp = false;
  #stopped = false;
  #attempts = 0;
  #heardAt = 0;
  /** @type {Map<string, {request: object, resolve: (event: ChatEvent) => void, reject: (error: Error) => void, isOnce?: boolean}>} */
  #asked = new Map();
  /** @type {import('./outbox.js').Write | undefined} */
  #sending;
  /** @type {Record<'reconnect'|'silence'|'resend', any>} */
  #timers = { reconnect: undefined, silence: undefined, resend: undefined };

  /**
   * @param {{connect: () => Socket, drawer: import('./drawer.js').Drawer, positions?: any, listener: (event: ChatEvent) => void}} options
   */
  constructor({ connect, drawer, positions = null, listener }) {
    this.#connect = connect;
    this.#listener = listener;
    this.positions = positions;
    this.outbox = new Outbox(drawer);
  }

  /** Connects, unless there is a working connection. Also ends the pause between two attempts. */
  start() {
    if (this.#socket && Date.now() - this.#heardAt > SUSPICIOUS_SILENCE) this.#lose();
    if (this.#socket || this.#stopped) return;
    clearTimeout(this.#timers.reconnect);
    const socket = this.#connect();
    this.#socket = socket;
    const resume = () => {
      this.#open = true;
      this.#expectMore();
      if (this.state !== 'connecting') this.state = 'offline';
      this.#send({ service: 'resume', positions: this.positions, understands: UNDERSTANDS });
      for (const { request } of this.#asked.values()) this.#send(request);
    };
    if (socket.readyState === OPEN) resume();
    else socket.onopen = resume;
    socket.onmessage = ({ data }) => {
      this.#expectMore();
      this.#hear(JSON.parse(data));
    };
    socket.onclose = ({ code }) => {
      if (code === 4401) this.#hear({ event: 'session_rejected', reason: 'invalid_session' });
      this.#lose();
    };
    this.#expectMore();
  }

  /** Connects again after `session_rejected`, when there is a new session. */
  restart() {
    this.#stopped = false;
    this.#lose();
  }

  /** Notes why there is no connection, unless there is one by now. @param {import('./diagnosis.js').Cause} cause */
  explain(cause) {
    if (!this.#open) this.state = cause;
  }

  /** Ends the connection permanently. */
  stop() {
    this.#stopped = true;
    this.#lose();
  }

  /**
   * Sends a request, and repeats it with the same id until there is an answer.
   * @param {string} service @param {object} [keys] @returns {Promise<ChatEvent>}
   */
  ask(service, keys) {
    const request = { service, request_id: newId(), ...keys };
    if (this.#open) this.#send(request);
    return new Promise((resolve, reject) => this.#asked.set(request.request_id, { request, resolve, reject }));
  }

  /**
   * Sends a request that may be wrong by the time of the next connection, so it fails with this one.
   * @param {string} service @param {object} keys @returns {Promise<ChatEvent>}
   */
  askOnce(service, keys) {
    const request = { service, request_id: newId(), ...keys };
    if (!this.#open) return Promise.reject(new RequestError({ reason: 'offline' }));
    this.#send(request);
    return new Promise((resolve, reject) => this.#asked.set(request.request_id, { request, resolve, reject, isOnce: true }));
  }

  /**
   * Sends a request that is worthless later, so it is never repeated.
   * @param {string} service @param {object} keys @returns {boolean} whether there was a connection
   */
  signal(service, keys) {
    if (this.#open) this.#send({ service, ...keys });
    return this.#open;
  }

  /**
   * Puts a write into the outbox, which sends it as soon as possible.
   * @param {string} service @param {object} keys @param {string[]} [uploads] the keys of a message's files
   */
  write(service, keys, uploads) {
    this.syncOutbox();
    this.outbox.add(service, keys, uploads);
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
      case 'ping':
        return;
      case 'progress':
        this.positions = event.positions;
        break;
      case 'connected':
        this.state = 'online';
        break;
      case 'lost':
        this.state = 'lost';
        break;
      case 'caught_up':
        this.state = 'online';
        this.#attempts = 0;
        this.#caughtUp = true;
        this.sendNext();
        break;
      case 'session_rejected':
        this.#stopped = true;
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
      setTimeout(() => this.#open && this.#send(asked.request), 1000);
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
    clearTimeout(this.#timers.resend);
    this.sendNext();
  }

  /** @param {number} pause */
  #sendAgainIn(pause) {
    clearTimeout(this.#timers.resend);
    this.#timers.resend = setTimeout(() => {
      this.#sending = undefined;
      this.sendNext();
    }, pause);
  }

  #expectMore() {
    this.#heardAt = Date.now();
    clearTimeout(this.#timers.silence);
    this.#timers.silence = setTimeout(() => this.#lose(), this.#open ? SILENCE : OPEN_DEADLINE * (this.#attempts < PATIENT_ATTEMPTS ? 1 : 3));
  }

  /** Closes the connection, and schedules the next one. */
  #lose() {
    for (const timer of Object.values(this.#timers)) clearTimeout(timer);
    const socket = this.#socket;
    this.#socket = this.#sending = undefined;
    this.#open = this.#caughtUp = false;
    if (socket) {
      socket.onopen = socket.onmessage = socket.onclose = null;
      socket.close();
    }
    if (this.#stopped) return;
    for (const [request_id, { isOnce }] of this.#asked) if (isOnce) this.#settleAsked({ event: 'answer', request_id, reason: 'offline' });
    const longest = Math.min(LONGEST_PAUSE, SHORTEST_PAUSE * 2 ** this.#attempts++);
    // Jitter: thousands of pages that lost the same gateway must not reconnect at the same moment.
    this.#timers.reconnect = setTimeout(() => this.start(), longest * (0.5 + Math.random() / 2));
    if (['online', 'lost'].includes(this.state) || (this.state === 'connecting' && this.#attempts >= PATIENT_ATTEMPTS)) this.state = 'offline';
    this.#listener({ event: 'offline' });
  }

  /** @param {object} request */
  #send(request) {
    this.#socket?.send(JSON.stringify(request));
  }
}
