/** A logged-in page without a browser, whose gateway answers when the test says so. */
import assert from 'node:assert/strict';
import { setImmediate as settle } from 'node:timers/promises';
import { Client } from '../../crates/web-app/page/logic/client.js';
import { Clock, Gateway, Shelf } from './stand-ins.mjs';

export class Session {
  clock = new Clock();
  gateway = new Gateway();
  #answered = new Set();

  /** @param {Shelf} [shelf] @param {object} [fileTools] @param {string} [user] */
  constructor(shelf = new Shelf(), fileTools, user = 'ana') {
    this.client = new Client({ user, admin: false, connect: this.gateway.connect, shelf, fileTools });
    this.client.connection.start();
    this.gateway.socket.onopen();
  }

  /**
   * Logs in, as a member of `geral`.
   * @param {Shelf} [shelf] @param {object} [fileTools] @returns {Promise<Session>}
   */
  static async open(shelf, fileTools) {
    const session = new Session(shelf, fileTools);
    session.gateway.tell({ event: 'login', user: 'ana' }, { event: 'joined', channel: 'geral' }, { event: 'caught_up', index: 100 });
    await settle();
    return session;
  }

  /** @param {string} service @returns {object[]} the requests that have no answer yet */
  open(service) {
    return this.gateway.requests.filter((request) => request.service === service && !this.#answered.has(request));
  }

  /** Answers the oldest open request for a service. @param {string} service @param {object} [keys] @returns {Promise<object>} the request */
  async answer(service, keys) {
    const [request] = this.open(service);
    assert.ok(request, `the page has not asked for ${service}`);
    this.#answered.add(request);
    this.gateway.tell({ event: service, request_id: request.request_id, ...keys });
    await settle();
    return request;
  }

  /** Sends all counts, which the gateway reads whether or not the page has asked. @param {object} keys */
  async report(keys) {
    for (const request of this.open('unread')) this.#answered.add(request);
    this.gateway.tell({ event: 'unread', request_id: 'of the gateway', ...keys });
    await settle();
  }

  /** @param {number} ms */
  async wait(ms) {
    this.clock.tick(ms);
    await settle();
  }
}
