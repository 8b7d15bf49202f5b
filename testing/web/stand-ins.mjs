/** Stand-ins for what a browser has, for tests of the page's logic in Node. */
import { webcrypto } from 'node:crypto';

// Node 18 lacks it.
globalThis.crypto ??= webcrypto;

/** A `localStorage` that lasts as long as the test. */
export class Shelf {
  #items = new Map();
  get length() {
    return this.#items.size;
  }
  key(n) {
    return [...this.#items.keys()][n] ?? null;
  }
  getItem(key) {
    return this.#items.get(key) ?? null;
  }
  setItem(key, value) {
    this.#items.set(key, String(value));
  }
  removeItem(key) {
    this.#items.delete(key);
  }
}

/** A gateway that answers probes, and all else only when the test says so. */
export class Gateway {
  /** The connections that the page has opened. */
  sockets = [];
  connect = () => {
    const send = (text) => {
      const request = JSON.parse(text);
      if (request.service === 'ping') socket.onmessage({ data: JSON.stringify({ event: 'error', request_id: request.request_id }) });
      else socket.sent.push(request);
    };
    const socket = { sent: [], send, close: () => (socket.isClosed = true) };
    this.sockets.push(socket);
    return socket;
  };
  get socket() {
    return this.sockets.at(-1);
  }
  /** What the page has said on the latest connection, besides `resume`. */
  get requests() {
    return this.socket.sent.filter(({ service }) => service !== 'resume');
  }
  /** Accepts the latest connection and says that nothing was missed. */
  accept() {
    this.socket.onopen();
    this.tell({ event: 'connected' }, { event: 'login', user: 'ana' }, { event: 'caught_up', index: 0, missed: 0 });
  }
  tell(...events) {
    for (const event of events) this.socket.onmessage({ data: JSON.stringify(event) });
  }
  break(code = 1006) {
    this.socket.onclose({ code });
  }
}

/** Does what a timeline does when it has some entries of a feed on the screen. @param {object} [sight] overrides keys of the `Sight` */
export function lookAt(client, feed, entries, sight) {
  const visit = client.reading.visits.get(feed);
  const isAtEnd = !feed.newer && entries.at(-1) === feed.entries.at(-1);
  visit.start = undefined;
  visit.look({ entries, anchor: entries[0] && { index: entries[0].index, offset: 30 }, isAtEnd, isAttended: true, ...sight });
}

/** Time that passes only when the test says so. */
export class Clock {
  now = 1_000_000;
  #timers = new Map();
  constructor() {
    Date.now = () => this.now;
    // The pauses between reconnections are random. A fixed seed makes them the same in every run.
    let seed = 1;
    Math.random = () => (seed = (seed * 48271) % 2147483647) / 2147483647;
    globalThis.setTimeout = (action, pause) => {
      const timer = {};
      this.#timers.set(timer, { action, due: this.now + pause });
      return timer;
    };
    globalThis.clearTimeout = (timer) => this.#timers.delete(timer);
  }
  /** Lets so many milliseconds pass. */
  tick(ms) {
    const end = this.now + ms;
    for (;;) {
      const [next] = [...this.#timers].sort(([, a], [, b]) => a.due - b.due);
      if (!next || next[1].due > end) break;
      this.#timers.delete(next[0]);
      this.now = next[1].due;
      next[1].action();
    }
    this.now = end;
  }
}
