/** @typedef {import('./drawer.js').Drawer} Drawer */
/** @typedef {{reason?: string, description?: string}} Failure */
/**
 * A write that the chat has not confirmed yet. `sent` is the time of the first attempt, after which it may have taken effect. It has an
 * `index` once it is stored.
 * @typedef {{request: {service: string, request_id: string, [key: string]: any}, written: number, sent?: number, failure?: Failure,
 *   index?: number}} Write
 */

/** Returns a new request id. Does not use `randomUUID`, which browsers provide only over TLS. */
export const newId = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

/** The chat remembers request ids for 24 hours. After that, a repeated request could take effect twice. */
const REMEMBERED = 23 * 3600_000;

/**
 * The unconfirmed writes, in order. Each is stored until the chat has answered it, so that it survives a reload.
 */
export class Outbox {
  #drawer;
  /** @type {Write[]} */
  writes;

  /** @param {Drawer} drawer */
  constructor(drawer) {
    this.#drawer = drawer;
    this.writes = drawer.keys('outbox:').map((key) => drawer.get(key)).filter(Boolean);
    this.writes.sort((a, b) => a.written - b.written);
  }

  /** @param {string} service @param {object} keys @returns {Write} */
  add(service, keys) {
    const last = this.writes.at(-1)?.written ?? 0;
    const write = { request: { service, request_id: newId(), ...keys }, written: Math.max(Date.now(), last + 1) };
    this.writes.push(write);
    this.#store(write);
    return write;
  }

  /** The next write to send. Only one is sent at a time, which keeps their order. @returns {Write | undefined} */
  next() {
    for (const write of this.writes) {
      if (write.sent && !write.failure && Date.now() - write.sent > REMEMBERED) this.fail(write, { reason: 'expired' });
    }
    return this.writes.find((write) => !write.failure);
  }

  /** @param {Write} write */
  markSent(write) {
    write.sent ??= Date.now();
    this.#store(write);
  }

  /** @param {string} id @returns {Write | undefined} */
  find(id) {
    return this.writes.find((write) => write.request.request_id === id);
  }

  /** @param {Write} write @param {Failure} failure */
  fail(write, failure) {
    write.failure = failure;
    this.#store(write);
  }

  /**
   * Retries a failed write. It gets a new id, since the chat would answer the old one as before.
   * @param {Write} write
   */
  retry(write) {
    const { service, request_id: _, ...keys } = write.request;
    this.remove(write);
    this.add(service, keys);
  }

  /** @param {Write} write */
  remove(write) {
    this.writes = this.writes.filter((other) => other !== write);
    this.#drawer.set(`outbox:${write.request.request_id}`, undefined);
  }

  /** @param {Write} write */
  #store(write) {
    this.#drawer.set(`outbox:${write.request.request_id}`, write);
  }
}
