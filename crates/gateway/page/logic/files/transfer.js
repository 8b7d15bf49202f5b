import { PASSING } from '../connection.js';

/** @typedef {import('./display.js').FileInfo} FileInfo */
/** What the gateway answers to a part. A broken connection has the status 0. @typedef {{status: number, body?: Record<string, any>}} PartAnswer */
/** Sends a part of a file, and never fails. @typedef {(id: string, offset: number, part: ArrayBuffer, signal: AbortSignal, sent: (bytes: number) => void) => Promise<PartAnswer>} Put */
/** Why an upload has ended. `limit` and `free` are in bytes. @typedef {{reason?: string, description?: string, limit?: number, free?: number}} UploadFailure */
/** What the chat says about room for files. @typedef {{max_file_size: number, account_quota?: number, chat_quota?: number, account_used: number, chat_used: number}} Room */

/** The size of a request's body. nginx takes 1 MB by default. */
export const PART = 512 << 10;
const SHORTEST_PAUSE = 300;
const LONGEST_PAUSE = 5000;
/** What a gateway answers that is busy or of an earlier release, and a proxy that has none. 401 ends when the page has its new session. */
const PASSING_STATUS = [0, 401, 404, 405, 408, 429, 500, 502, 503, 504];
/** Refusals that have such a status, but that waiting does not end. */
const FINAL = ['no_such_file', 'bucket_failed'];

/** The limits that a file can exceed, each with its numbers. @param {Room} room @returns {UploadFailure[]} */
export const limitsOf = ({ max_file_size, account_quota, chat_quota, account_used, chat_used }) => [
  { reason: 'file_too_large', limit: max_file_size },
  ...(account_quota ? [{ reason: 'account_quota', limit: account_quota, free: Math.max(0, account_quota - account_used) }] : []),
  ...(chat_quota ? [{ reason: 'chat_quota', limit: chat_quota, free: Math.max(0, chat_quota - chat_used) }] : []),
];

/** Sends the bytes of one file, in parts. It waits out whatever passes, and throws an `UploadFailure` for the rest. */
export class Transfer {
  /** How many bytes have left. */
  sent = 0;
  /** Whether it waits for the chat to be reachable again. */
  isStalled = false;
  /** The chat's id, once there is one. @type {string | undefined} */
  id;

  #stop = new AbortController();
  #setbacks = 0;
  #chat;

  /** @param {{ask: (service: string, keys?: object) => Promise<any>, put: Put, progressed: () => void}} chat */
  constructor(chat) {
    this.#chat = chat;
  }

  /** Ends the transfer, and leaves what has arrived to expire. */
  stop() {
    this.#stop.abort();
  }

  /** Ends the transfer, and deletes what has arrived. */
  cancel() {
    this.stop();
    // If this fails, the upload expires.
    if (this.id) this.#chat.ask('cancel_upload', { file: this.id }).catch(() => {});
    this.id = undefined;
  }

  /** Throws if there is no room for so many bytes. @param {number} size @returns {Promise<void>} */
  async check(size) {
    const exceeded = limitsOf(await this.#ask('storage')).find(({ limit = 0, free = limit }) => size > free);
    if (exceeded) throw exceeded;
  }

  /** @param {string} name @param {Blob} blob @param {Blob} [thumbnail] @returns {Promise<FileInfo>} */
  async send(name, blob, thumbnail) {
    try {
      if (thumbnail) await this.#upload({ name: 'thumbnail' }, thumbnail, () => {});
      await this.#upload({ name, thumbnail: thumbnail && this.id }, blob, (bytes) => (this.sent = bytes));
      const { id, name: stored, size, type, width, height, thumbnail: small } = await this.#ask('file', { file: this.id });
      return { id, name: stored, size, type, width, height, thumbnail: small };
    } catch (/** @type {any} */ failure) {
      this.#stop.signal.throwIfAborted();
      const room = /_quota$|^file_too_large$/.test(failure.reason) && await this.#ask('storage');
      throw (room && limitsOf(room).find(({ reason }) => reason === failure.reason)) || failure;
    }
  }

  /** @param {object} keys @param {Blob} blob @param {(bytes: number) => void} count @returns {Promise<void>} */
  async #upload(keys, blob, count) {
    const { signal } = this.#stop;
    const { file: id } = await this.#ask('upload', { ...keys, size: blob.size });
    this.id = id;
    // The user has cancelled before there was an id.
    if (signal.aborted) this.cancel();
    for (let offset = 0; offset < blob.size;) {
      const part = await blob.slice(offset, offset + PART).arrayBuffer().catch(() => Promise.reject({ reason: 'unreadable' }));
      signal.throwIfAborted();
      const { status, body = {} } = await this.#chat.put(id, offset, part, signal, (bytes) => {
        count(offset + bytes);
        this.#chat.progressed();
      });
      signal.throwIfAborted();
      const { reason, description, received } = body;
      // A part may have been stored in half, and must begin at a multiple of its size all the same.
      const next = received >= blob.size ? blob.size : received - (received % PART);
      if (next > offset) this.#advance();
      else if (received >= 0 || PASSING.has(reason) || (PASSING_STATUS.includes(status) && !FINAL.includes(reason))) await this.#pause();
      else throw { reason: reason ?? (status === 413 ? 'proxy_limit' : 'intercepted'), description };
      if (received >= 0) count((offset = next));
    }
  }

  /** @param {string} service @param {object} [keys] @returns {Promise<any>} */
  async #ask(service, keys) {
    for (;;) {
      this.#stop.signal.throwIfAborted();
      try {
        const answer = await this.#chat.ask(service, keys);
        this.#advance();
        return answer;
      } catch (/** @type {any} */ failure) {
        if (!PASSING.has(failure.reason)) throw failure;
        await this.#pause();
      }
    }
  }

  #advance() {
    [this.#setbacks, this.isStalled] = [0, false];
    this.#chat.progressed();
  }

  /** @returns {Promise<void>} */
  #pause() {
    const longest = Math.min(LONGEST_PAUSE, SHORTEST_PAUSE * 2 ** this.#setbacks++);
    // One setback is not worth a word.
    this.isStalled = this.#setbacks > 1;
    this.#chat.progressed();
    return new Promise((resolve) => setTimeout(resolve, longest * (0.5 + Math.random() / 2)));
  }
}
