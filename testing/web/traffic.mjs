/** Counts what a page requests over its WebSocket and over HTTP, and notices when it has all its answers. */
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { PROBE } from '../../crates/web-app/page/logic/liveness.js';

/** The page puts some requests off for a second, so it is at rest only after a longer silence. In milliseconds. */
const SILENCE = 1200;

export class Traffic {
  requests = 0;
  /** Of the answers and events. */
  bytes = 0;
  /** The number of requests for each service, or for each method of HTTP. @type {Record<string, number>} */
  services = {};

  /** The requests without an answer, by their ids, and whether each is the first of its kind. @type {Map<unknown, boolean>} */
  #open = new Map();
  /** Repeated requests do not count, because a screen polls the more often the slower the machine is. @type {Set<string>} */
  #made = new Set();
  #activeAt = performance.now();
  /** What has arrived of a long event. */
  #parts = '';

  /** @param {object} page which has not loaded yet */
  constructor(page) {
    page.on('websocket', (socket) => {
      socket.on('framesent', ({ payload }) => this.#sent(JSON.parse(payload)));
      socket.on('framereceived', ({ payload }) => this.#received(payload));
    });
    page.on('request', (request) => this.#begin(request.method(), request.url(), request));
    page.on('requestfailed', (request) => this.#end(request, 0));
    page.on('requestfinished', async (request) => {
      // The page may have closed meanwhile.
      const { responseBodySize = 0 } = await request.sizes().catch(() => ({}));
      // The size of a cached answer is negative.
      this.#end(request, Math.max(0, responseBodySize));
    });
  }

  reset() {
    Object.assign(this, { requests: 0, bytes: 0, services: {} });
    this.#made.clear();
  }

  /** @param {number} patience in milliseconds @returns {Promise<void>} */
  async untilQuiet(patience) {
    const began = performance.now();
    while (this.#open.size || performance.now() - Math.max(began, this.#activeAt) < SILENCE) {
      assert.ok(performance.now() - began < patience, `the page does not come to rest: ${JSON.stringify(this.services)}`);
      await pause(50);
    }
  }

  /** @param {{service: string, request_id?: string}} request */
  #sent({ service, request_id, ...keys }) {
    if (request_id !== PROBE.request_id) this.#begin(service, JSON.stringify(keys), request_id);
  }

  /** @param {string} payload */
  #received(payload) {
    const { event, request_id, text, more } = JSON.parse(payload);
    if (event === 'part') {
      const whole = this.#parts + text;
      this.#parts = more ? whole : '';
      if (!more) this.#received(whole);
    } else if (event !== 'ping' && request_id !== PROBE.request_id) {
      this.#end(request_id, Buffer.byteLength(payload));
    }
  }

  /** @param {string} service @param {string} keys @param {unknown} id a signal has none */
  #begin(service, keys, id) {
    const isNew = !this.#made.has(service + keys);
    if (id) this.#open.set(id, isNew);
    if (!isNew) return;
    this.#made.add(service + keys);
    this.requests += 1;
    this.services[service] = (this.services[service] ?? 0) + 1;
    this.#activeAt = performance.now();
  }

  /** @param {unknown} id @param {number} bytes */
  #end(id, bytes) {
    if (this.#open.get(id) !== false) this.bytes += bytes;
    if (this.#open.get(id)) this.#activeAt = performance.now();
    this.#open.delete(id);
  }
}
