import { writeDirectly } from './direct-writes.js';
import { PROBE } from './liveness.js';
import { newId, REMEMBERED } from './outbox.js';
import { DOUBTFUL, RequestError } from './request-error.js';
import { pause } from './waits.js';
import { withdrawOrFind } from './withdrawal.js';

/** @typedef {import('./connection.js').ChatEvent} ChatEvent */
/** @typedef {{service: string, request_id: string}} Request */

/** How often a write looks whether a new connection is ready, in milliseconds. */
const POLL = 100;

/** Sends direct writes over the WebSocket. */
export class DirectSender {
  /** The latest write, until it has ended. @type {{content: string, answer: Promise<ChatEvent>} | undefined} */
  #latest;
  #ending = new AbortController();
  #connection;
  #transmit;

  /**
   * @param {import('./connection.js').Connection} connection
   * @param {(request: Request, isOnce: boolean) => Promise<ChatEvent>} transmit sends a request as it is
   */
  constructor(connection, transmit) {
    this.#connection = connection;
    this.#transmit = transmit;
  }

  /** A second press while the first one waits gets the same answer. @param {Request} request @param {AbortSignal} [signal] @returns {Promise<ChatEvent>} */
  send(request, signal) {
    const content = JSON.stringify({ ...request, request_id: undefined });
    if (this.#latest?.content === content) return this.#latest.answer;
    const send = (/** @type {() => void} */ doubt) => this.#untilStopped(this.#deliver(request, doubt));
    const answer = writeDirectly({ prepare: (ending) => this.#probe(ending), send, signal }).finally(() => {
      if (this.#latest?.answer === answer) this.#latest = undefined;
    });
    this.#latest = { content, answer };
    return answer;
  }

  /** Ends the writes that wait for an answer, since the session is over. */
  stop() {
    this.#ending.abort();
    this.#ending = new AbortController();
  }

  /** @param {Promise<ChatEvent>} answer @returns {Promise<ChatEvent>} */
  #untilStopped(answer) {
    const { signal } = this.#ending;
    return new Promise((resolve, reject) => {
      const end = () => reject(new RequestError({ reason: 'invalid_session' }));
      signal.addEventListener('abort', end);
      answer.then(resolve, reject).finally(() => signal.removeEventListener('abort', end));
    });
  }

  /** A connection that is silently dead may deliver a write minutes later, so the gateway must answer first. @param {AbortSignal} signal @returns {Promise<void>} */
  async #probe(signal) {
    const connection = this.#connection;
    connection.check();
    for (; !signal.aborted; await pause(POLL)) {
      connection.requireReachable();
      if (!connection.takesWrites) continue;
      const { reason } = await this.#transmit({ ...PROBE, request_id: newId() }, true).catch((failure) => failure);
      if (reason !== 'offline' && connection.takesWrites) return;
    }
  }

  /** @param {Request} request @param {() => void} doubt @returns {Promise<ChatEvent>} */
  async #deliver(request, doubt) {
    const [after, sentAt] = [this.#connection.index, Date.now()];
    try {
      return await this.#transmit(request, true);
    } catch (/** @type {any} */ failure) {
      if (!DOUBTFUL.includes(failure.reason)) throw failure;
    }
    doubt();
    const isRemembered = () => Date.now() - sentAt < REMEMBERED;
    const { found, spent } = await withdrawOrFind(this.#connection, request.request_id, after, isRemembered);
    if (!isRemembered() || !(found || spent)) throw new RequestError({ reason: 'unconfirmed' });
    if (!found) throw new RequestError({ reason: 'withdrawn' });
    // A repetition has no effect, and gets the keys of the lost answer.
    return this.#transmit(request, true).catch(() => ({ event: 'answer', outcome: 'stored', index: found }));
  }
}
