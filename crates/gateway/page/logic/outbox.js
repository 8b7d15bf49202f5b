/** @typedef {import('./drawer.js').Drawer} Drawer */
/** @typedef {{reason?: string, description?: string}} Failure */
/**
 * A write that the chat has not confirmed yet. `sent` is the time of the first attempt, after which it may have taken effect. It has an
 * `index` once it is stored. A message with files has the keys of its `uploads`, and `isHeld` until they are complete; then it has `files`.
 * A `correction` is the text that the user gave a message after it had left.
 * @typedef {{request: {service: string, request_id: string, [key: string]: any}, written: number, sent?: number, failure?: Failure,
 *   index?: number, correction?: string, uploads?: string[], isHeld?: boolean, files?: import('./files/display.js').FileInfo[]}} Write
 */

/** Returns a new request id. Does not use `randomUUID`, which browsers provide only over TLS. */
export const newId = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

/** The chat remembers request ids for 24 hours. After that, a repeated request could take effect twice. */
const REMEMBERED = 23 * 3600_000;
/** After this time, a tab sends what another tab has not. In milliseconds. */
const TAKEOVER = 2000;

/**
 * The unconfirmed writes, in order. Each is stored until the chat has answered it, so that it survives a reload.
 *
 * All tabs of a browser share it, so a closed tab leaves nothing behind. They need no lock: each sends only the oldest write, and the
 * request id makes it harmless if two do.
 */
export class Outbox {
  #drawer;
  /** @type {Write[]} */
  writes = [];
  /** When this tab first saw each write of another tab. @type {WeakMap<Write, number>} */
  #seen = new WeakMap();

  /** @param {Drawer} drawer */
  constructor(drawer) {
    this.#drawer = drawer;
    this.sync();
    // What a page finds when it loads may be its own.
    this.#seen = new WeakMap();
  }

  /** Adopts what other tabs have added, changed and removed. @param {Write} [sending] stays, since its answer is on the way */
  sync(sending) {
    /** @type {Write[]} */
    const stored = this.#drawer.keys('outbox:').flatMap((key) => {
      const write = this.#drawer.get(key);
      // Under another key it could never be removed.
      return key === `outbox:${write?.request.request_id}` ? write : [];
    });
    const writes = stored.map((write) => {
      const known = this.find(write.request.request_id);
      if (!known) this.#seen.set(write, Date.now());
      return Object.assign(known ?? write, write);
    });
    if (sending && this.writes.includes(sending) && !writes.includes(sending)) writes.push(sending);
    this.writes = writes.sort((a, b) => a.written - b.written || a.request.request_id.localeCompare(b.request.request_id));
  }

  /** How long this tab leaves a write to the tab that made it, in milliseconds. It never delays its own. @param {Write} write @returns {number} */
  delayOf(write) {
    const hasOwn = this.writes.some((other) => !other.failure && !other.isHeld && !this.#seen.has(other));
    return hasOwn ? 0 : Math.max(0, (this.#seen.get(write) ?? 0) + TAKEOVER - Date.now());
  }

  /** @param {string} service @param {object} keys @param {string[]} [uploads] @returns {Write} */
  add(service, keys, uploads = []) {
    const last = this.writes.at(-1)?.written ?? 0;
    /** @type {Write} */
    const write = { request: { service, request_id: newId(), ...keys }, written: Math.max(Date.now(), last + 1) };
    // A page of an earlier release would send the write at once. The keys are no ids, so the chat refuses it, and no file is left out.
    if (uploads.length) Object.assign(write, { uploads, isHeld: true, request: { ...write.request, files: uploads } });
    this.writes.push(write);
    this.#store(write);
    return write;
  }

  /** The next write to send. Only one is sent at a time, which keeps their order. @returns {Write | undefined} */
  next() {
    for (const write of this.writes) {
      if (write.sent && !write.failure && Date.now() - write.sent > REMEMBERED) this.fail(write, { reason: 'expired' });
    }
    return this.writes.find((write) => !write.failure && !write.isHeld);
  }

  /** Lets a message go whose files are complete. @param {Write} write @param {import('./files/display.js').FileInfo[]} files */
  release(write, files) {
    Object.assign(write, { isHeld: false, files, request: { ...write.request, files: files.map(({ id }) => id) } });
    this.#store(write);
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

  /** Changes the text of a message. One that has left may be stored already, and is edited afterwards. @param {Write} write @param {string} text */
  correct(write, text) {
    if (write.sent && !write.failure) write.correction = text;
    else Object.assign(write, { correction: undefined, request: { ...write.request, message: text } });
    this.#store(write);
  }

  /** The chat has stored a write. @param {Write} write @param {number} index */
  confirm(write, index) {
    const { correction, request: { channel, dst, message } } = write;
    if ((correction ?? message) !== message) this.add('edit', { channel, dst, target: index, message: correction });
    this.remove(write);
  }

  /** @param {Write} write @param {Failure} failure */
  fail(write, failure) {
    if (write.correction !== undefined) write.request.message = write.correction;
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
    this.add(service, keys, write.uploads);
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
