import { Liveness, PROBE } from './liveness.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {import('./connection.js').Socket} Socket */
/** @typedef {'connecting'|'online'|'lost'|import('./diagnosis.js').Cause} State */

/** `WebSocket.OPEN`, which older versions of Node lack. */
const OPEN = 1;
/** The gateway's close code for an invalid session. */
const NO_SESSION = 4401;
/** A proxy may hold a WebSocket's request without ever answering. All times are in milliseconds. */
const OPEN_DEADLINE = 10_000;
/** After so many failed attempts, a page that was never connected says that it is offline. */
const PATIENT_ATTEMPTS = 4;
/** The longest pause after the loss of a connection that had caught up. A gateway lets the pages that arrive together take turns. */
const FIRST_PAUSE = 100;
const SHORTEST_PAUSE = 300;
const LONGEST_PAUSE = 10_000;
/** After an action, the next attempt begins at most this long after the last one began. */
const HURRIED_PAUSE = 2500;
/** Actions end only so many attempts in a row. The next one gets its whole time, since the network may just be slow. */
const MOST_HURRIED = 3;
/** The most round trips that opening a socket takes, with DNS and TLS. */
const OPENING_TRIPS = 5;
/** A socket is silent while an event arrives, so those of more bytes are requested in parts. Parts cost the gateway time. */
const LONG_EVENT = 65_536;
/** The same, once a socket was given up for its silence. */
const SHORT_EVENT = 2048;
/** A gateway closes the socket at a longer request, which would then be repeated for ever. */
const MOST_BYTES = 512 * 1024;

/** @type {WeakSet<Socket>} */
const withdrawn = new WeakSet();

/** Whether the page has closed a socket before its time, so that its failure to open says nothing. @param {Socket} socket @returns {boolean} */
export const wasWithdrawn = (socket) => withdrawn.has(socket);

/**
 * @typedef {object} LinkOwner
 * @property {() => Socket} connect
 * @property {(wishes: object) => void} opened is called when a new socket can take requests, with keys for its `resume`
 * @property {() => void} closed is called when what was sent will get no answer
 * @property {(event: ChatEvent) => void} hear gets the gateway's events, `offline` after each loss or failed attempt, and `state` after
 *   other changes of the state. `offline` has `wasSilent` if the page has given up a silent socket
 * @property {() => boolean} isWaiting whether the gateway owes the page anything
 * @property {() => boolean} isBehind whether it still owes something that it owed on the last connection
 */

/**
 * Keeps a WebSocket to a gateway open.
 *
 * A socket that `Liveness` suspects stays in use while a new one is opened beside it. If the network is only slow, the old socket speaks
 * before the new one opens, and nothing is repeated.
 */
export class Link {
  /** @type {State} */
  #state = 'connecting';
  /** What the page says instead while the socket is suspected. @type {'connecting' | 'offline' | undefined} */
  #doubt;
  #owner;
  #liveness;
  /** The open socket. @type {Socket | undefined} */
  #socket;
  /** The socket that is being opened. Browsers open only one at a time to each server. @type {Socket | undefined} */
  #opening;
  #isStopped = false;
  /** Events of more bytes come in parts. */
  #partsAbove = LONG_EVENT;
  /** What has arrived of a long event. */
  #parts = '';
  #attempts = 0;
  /** Whether a connection has caught up since the last pause. */
  #hasWorked = false;
  #attemptedAt = 0;
  /** The number of attempts in a row that actions have ended. */
  #hurried = 0;
  /** @type {Record<'pause'|'deadline'|'hurry', any>} */
  #timers = { pause: undefined, deadline: undefined, hurry: undefined };

  /** @param {LinkOwner} owner */
  constructor(owner) {
    this.#owner = owner;
    this.#liveness = new Liveness({
      probe: () => this.#socket?.send(JSON.stringify(PROBE)),
      suspect: () => this.#suspect(),
      giveUp: () => this.#lose(true),
      isWaiting: owner.isWaiting,
      isBehind: owner.isBehind,
    });
  }

  /**
   * `connecting`: not connected yet, or replacing a silent connection. `lost`: the gateway answers, but the chat behind it does not. The
   * others say why there is no connection.
   * @returns {State}
   */
  get state() {
    return this.#doubt ?? this.#state;
  }

  /** @returns {boolean} */
  get isOpen() {
    return !!this.#socket;
  }

  /** Connects without a pause, or checks the connection that there is. */
  start() {
    if (this.#isStopped) return;
    // The network may be another one by now.
    this.#hurried = 0;
    if (!this.#socket && !this.#opening) this.#attempt();
    this.check();
  }

  /** The user has done something, so there should be a working connection within seconds. */
  check() {
    if (this.#isStopped || !this.#attemptedAt) return;
    if (this.#socket && !this.#doubt) return this.#liveness.acted();
    this.#liveness.actedEarly();
    const age = Math.abs(Date.now() - this.#attemptedAt);
    clearTimeout(this.#timers.hurry);
    this.#timers.hurry = setTimeout(() => this.#hurry(), Math.max(0, HURRIED_PAUSE - age));
  }

  /** The gateway has answered over HTTP, so an attempt that takes much longer hangs. @param {number} roundTrip */
  reached(roundTrip) {
    if (!this.#opening || Date.now() - this.#attemptedAt < OPENING_TRIPS * roundTrip) return;
    this.#hurried = 0;
    this.check();
  }

  /** Stays offline until `restart`, since the session has expired. */
  suspend() {
    this.#isStopped = true;
    this.#lose();
    this.#state = 'offline';
    this.#owner.hear({ event: 'offline', wasSilent: false });
  }

  /** Connects again after `session_rejected`. */
  restart() {
    this.#isStopped = false;
    this.#lose();
  }

  /** Ends the connection permanently. */
  stop() {
    this.#isStopped = true;
    this.#lose();
  }

  /** Notes why there is no connection, unless there is one by now. @param {import('./diagnosis.js').Cause} cause */
  explain(cause) {
    if (!this.#socket) this.#state = cause;
  }

  /** Sends a request if there is an open socket. @param {{request_id?: string, [key: string]: unknown}} request */
  send(request) {
    const [{ request_id }, text] = [request, JSON.stringify(request)];
    if (request_id && new TextEncoder().encode(text).length > MOST_BYTES) {
      queueMicrotask(() => this.#owner.hear({ event: 'answer', request_id, outcome: 'refused', reason: 'too_large' }));
    } else if (this.#socket) {
      this.#liveness.requested();
      this.#socket.send(text);
    }
  }

  #suspect() {
    if (this.#doubt) return;
    this.#doubt = 'connecting';
    this.#attempt();
    // A request that is being sent may have led here, and its caller expects no event.
    queueMicrotask(() => this.#isStopped || this.#owner.hear({ event: 'state' }));
  }

  #hurry() {
    if (this.#opening && this.#hurried >= MOST_HURRIED) return;
    if (this.#opening) this.#hurried += 1;
    this.#attempt();
  }

  #attempt() {
    this.#withdraw();
    const socket = this.#owner.connect();
    this.#opening = socket;
    this.#attemptedAt = Date.now();
    this.#timers.deadline = setTimeout(() => this.#fail(), OPEN_DEADLINE * (this.#attempts < PATIENT_ATTEMPTS ? 1 : 3));
    socket.onopen = () => socket === this.#opening && this.#adopt(socket);
    socket.onmessage = ({ data }) => this.#hear(JSON.parse(data));
    socket.onclose = ({ code }) => {
      if (code === NO_SESSION) this.#hear({ event: 'session_rejected', reason: 'invalid_session' });
      if (socket === this.#opening) this.#fail();
      else this.#lose();
    };
    if (socket.readyState === OPEN) this.#adopt(socket);
  }

  /** Ends the attempt or the pause, if there is one. */
  #withdraw() {
    for (const timer of Object.values(this.#timers)) clearTimeout(timer);
    if (!this.#opening) return;
    withdrawn.add(this.#opening);
    close(this.#opening);
    this.#opening = undefined;
  }

  /** @param {Socket} socket */
  #adopt(socket) {
    this.#opening = undefined;
    this.#withdraw();
    this.#hurried = 0;
    if (this.#socket) {
      this.#drop(true);
      this.#state = 'connecting';
      this.#owner.hear({ event: 'offline', wasSilent: true });
    } else if (this.#state !== 'connecting') this.#state = 'offline';
    this.#socket = socket;
    this.#liveness.opened();
    this.#owner.opened({ parts_above: this.#partsAbove });
  }

  /** @param {ChatEvent} event */
  #hear(event) {
    const wasSuspected = !!this.#doubt;
    if (wasSuspected) {
      this.#doubt = undefined;
      this.#attempts = 0;
      this.#hurried = 0;
      this.#withdraw();
    }
    if (event.event === 'connected' || event.event === 'caught_up') this.#state = 'online';
    if (event.event === 'lost') this.#state = 'lost';
    if (event.event === 'caught_up') [this.#attempts, this.#hasWorked] = [0, true];
    if (event.event === 'session_rejected') this.#isStopped = true;
    // Before the owner, so that the requests with which it reacts are not taken for actions.
    if (this.#socket) this.#liveness.heard(event);
    if (!isSignOfLife(event)) this.#owner.hear(event);
    else if (wasSuspected) this.#owner.hear({ event: 'state' });
    if (event.event === 'part') this.#collect(event);
    else this.#liveness.handled();
  }

  /** @param {ChatEvent} part */
  #collect({ text, more }) {
    const whole = this.#parts + text;
    this.#parts = more ? whole : '';
    if (!more) this.#hear(JSON.parse(whole));
  }

  /** An attempt has failed. A suspected socket stays, since the gateway may only lack room for a second one. */
  #fail() {
    if (this.#opening) close(this.#opening);
    this.#opening = undefined;
    this.#hurried = 0;
    if (!this.#socket) return this.#lose();
    this.#doubt = 'offline';
    this.#pause();
    this.#owner.hear({ event: 'state' });
  }

  /** Closes the connection, and schedules the next one. @param {boolean} [wasSilent] */
  #lose(wasSilent = false) {
    const wasConnected = !!this.#doubt || ['online', 'lost'].includes(this.#state);
    this.#drop(wasSilent);
    if (this.#isStopped) return this.#withdraw();
    if (!this.#opening) this.#pause();
    if (wasConnected || (this.#state === 'connecting' && this.#attempts >= PATIENT_ATTEMPTS)) this.#state = 'offline';
    this.#owner.hear({ event: 'offline', wasSilent });
  }

  /** @param {boolean} wasSilent */
  #drop(wasSilent) {
    if (!this.#socket) return;
    close(this.#socket);
    this.#socket = undefined;
    this.#doubt = undefined;
    this.#parts = '';
    if (wasSilent) this.#partsAbove = SHORT_EVENT;
    this.#liveness.closed(wasSilent);
    this.#owner.closed();
  }

  /** Schedules the next attempt. An action during the last one still hurries it. */
  #pause() {
    clearTimeout(this.#timers.deadline);
    clearTimeout(this.#timers.pause);
    this.#timers.pause = setTimeout(() => this.#attempt(), this.#nextPause());
  }

  /** Jitter: thousands of pages that lost the same gateway must not reconnect at the same moment. @returns {number} */
  #nextPause() {
    if (this.#hasWorked) {
      this.#hasWorked = false;
      return FIRST_PAUSE * Math.random();
    }
    const longest = Math.min(LONGEST_PAUSE, SHORTEST_PAUSE * 2 ** this.#attempts);
    this.#attempts += 1;
    return longest * (0.5 + Math.random() / 2);
  }
}

/** Whether an event says nothing else to the owner. @param {ChatEvent} event @returns {boolean} */
const isSignOfLife = ({ event, request_id }) => event === 'ping' || event === 'part' || request_id === PROBE.request_id;

/** @param {Socket} socket */
function close(socket) {
  socket.onopen = null;
  socket.onmessage = null;
  socket.onclose = null;
  socket.close();
}
