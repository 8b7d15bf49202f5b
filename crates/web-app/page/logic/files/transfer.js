import { PASSING } from '../request-error.js';

/** @typedef {import('./display.js').FileInfo} FileInfo */
/** What the gateway answers to a part. A broken connection has the status 0. @typedef {{status: number, body?: Record<string, any>}} PartAnswer */
/** Sends a part of a file, and never fails. @typedef {(id: string, offset: number, part: ArrayBuffer, signal: AbortSignal, sent: (bytes: number) => void) => Promise<PartAnswer>} Put */
/** Why an upload has ended. `limit` and `free` are in bytes. @typedef {{reason?: string, description?: string, limit?: number, free?: number}} UploadFailure */
/** What the chat says about room for files. @typedef {{max_file_size: number, account_quota?: number, chat_quota?: number, account_used: number, chat_used: number}} Room */
/**
 * What a transfer needs of the page.
 * @typedef {object} Chat
 * @property {(service: string, keys?: object) => Promise<any>} ask
 * @property {() => void} check  Has the WebSocket replaced if it is silent.
 * @property {EventTarget} events  Dispatches `login` for each new WebSocket.
 * @property {Put} put
 * @property {() => void} progressed
 * @property {(id: string) => void} [started]  Gets each id that the chat gives.
 */

/** The size of a request's body. nginx takes 1 MB by default. */
export const PART = 512 << 10;
/** How long a profile picture or an emoji may take to arrive, in milliseconds. */
export const PICTURE_PATIENCE = 120_000;
const SHORTEST_PAUSE = 300;
const LONGEST_PAUSE = 5000;
/** A part that has not moved for so long may be on a dead connection. In milliseconds. */
const SUSPICIOUS_SILENCE = 2500;
/** How often a file begins again because the chat has lost it. A very slow upload would expire every time. */
const MOST_RESTARTS = 2;
const THUMBNAIL = 'thumbnail';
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

/**
 * Where the next part begins. A part may have been stored in half, and must begin at a multiple of its size all the same.
 * @param {number} received @param {number} size @returns {number}
 */
const offsetAfter = (received, size) => (received >= size ? size : received - (received % PART));

/** Sends the bytes of one file, in parts. It waits out whatever passes, and throws an `UploadFailure` for the rest. */
export class Transfer {
  /** How many bytes have left. */
  sent = 0;
  /** Whether it waits for the chat to be reachable again. */
  isStalled = false;
  /** The chat's id of the file or its thumbnail, once there is one. If it is set beforehand, `send` continues that upload. @type {string | undefined} */
  id;
  /** The same bytes as those of the file, in a safer place. Once this is set, parts are read from here. @type {Blob | undefined} */
  copy;

  #stop = new AbortController();
  #setbacks = 0;
  /** How long a part may be silent. It grows on a slow link, where a browser reports nothing while its buffers drain. */
  #patience = SUSPICIOUS_SILENCE;
  #chat;

  /** @param {Chat} chat */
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
    for (let restarts = 0; ; restarts++) {
      try {
        return await this.#sendRest(name, blob, thumbnail);
      } catch (/** @type {any} */ failure) {
        this.#stop.signal.throwIfAborted();
        if (failure.reason !== 'no_such_file' || restarts === MOST_RESTARTS) throw await this.#withNumbers(failure);
        // The upload has expired while it waited for the network.
        this.id = undefined;
        this.sent = 0;
      }
    }
  }

  /** @param {UploadFailure} failure @returns {Promise<UploadFailure>} */
  async #withNumbers(failure) {
    const room = /_quota$|^file_too_large$/.test(failure.reason ?? '') && await this.#ask('storage');
    return (room && limitsOf(room).find(({ reason }) => reason === failure.reason)) || failure;
  }

  /** Sends what the chat does not have yet. @param {string} name @param {Blob} blob @param {Blob} [thumbnail] @returns {Promise<FileInfo>} */
  async #sendRest(name, blob, thumbnail) {
    const begun = this.id ? await this.#ask('file', { file: this.id }) : undefined;
    const isAtFile = !!begun && !(begun.name === THUMBNAIL && begun.size === thumbnail?.size);
    if (thumbnail && !isAtFile) {
      if (!begun) await this.#start({ name: THUMBNAIL, size: thumbnail.size });
      await this.#upload(() => thumbnail, begun?.received ?? 0, () => {});
    }
    if (!isAtFile) await this.#start({ name, size: blob.size, thumbnail: thumbnail && this.id });
    await this.#upload(() => this.copy ?? blob, isAtFile ? begun.received : 0, (bytes) => (this.sent = bytes));
    const { id, name: stored, size, type, width, height, thumbnail: small } = await this.#ask('file', { file: this.id });
    return { id, name: stored, size, type, width, height, thumbnail: small };
  }

  /** @param {object} keys @returns {Promise<void>} */
  async #start(keys) {
    const { file } = await this.#ask('upload', keys);
    this.id = file;
    // The user has cancelled before there was an id.
    if (this.#stop.signal.aborted) this.cancel();
    this.#stop.signal.throwIfAborted();
    this.#chat.started?.(file);
  }

  /** @param {() => Blob} source @param {number} stored how many bytes the chat has @param {(bytes: number) => void} count @returns {Promise<void>} */
  async #upload(source, stored, count) {
    const { signal } = this.#stop;
    const { size } = source();
    count(stored);
    for (let offset = offsetAfter(stored, size); offset < size;) {
      const part = await source().slice(offset, offset + PART).arrayBuffer().catch(() => Promise.reject({ reason: 'unreadable' }));
      signal.throwIfAborted();
      const { status, body = {} } = await this.#put(offset, part, (bytes) => {
        count(offset + bytes);
        this.#chat.progressed();
      });
      signal.throwIfAborted();
      const { reason, description, received } = body;
      const next = offsetAfter(received, size);
      if (next > offset) this.#advance();
      else if (received >= 0 || PASSING.has(reason) || (PASSING_STATUS.includes(status) && !FINAL.includes(reason))) await this.#pause();
      else throw { reason: reason ?? (status === 413 ? 'proxy_limit' : 'intercepted'), description };
      if (received >= 0) count((offset = next));
    }
  }

  /**
   * Sends a part. It is given up if it is silent and the WebSocket has been replaced since it last moved, because a change of network
   * leaves all connections dead without closing them.
   * @param {number} offset @param {ArrayBuffer} part @param {(bytes: number) => void} count @returns {Promise<PartAnswer>}
   */
  async #put(offset, part, count) {
    const { put, check, events } = this.#chat;
    const attempt = new AbortController();
    const abort = () => attempt.abort();
    const began = Date.now();
    let isSilent = false;
    let isReplaced = false;
    const judge = () => isSilent && isReplaced && abort();
    const fallSilent = () => {
      isSilent = true;
      if (!isReplaced) check();
      judge();
    };
    const replace = () => {
      isReplaced = true;
      judge();
    };
    let timer = setTimeout(fallSilent, this.#patience);
    events.addEventListener('login', replace);
    this.#stop.signal.addEventListener('abort', abort);
    const answer = await put(this.id ?? '', offset, part, attempt.signal, (bytes) => {
      isSilent = false;
      isReplaced = false;
      clearTimeout(timer);
      timer = setTimeout(fallSilent, this.#patience);
      count(bytes);
    });
    clearTimeout(timer);
    events.removeEventListener('login', replace);
    this.#stop.signal.removeEventListener('abort', abort);
    if (attempt.signal.aborted) this.#patience *= 2;
    else if (answer.status === 200) this.#patience = Math.max(SUSPICIOUS_SILENCE, 2 * (Date.now() - began));
    return answer;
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
    const { events } = this.#chat;
    return new Promise((resolve) => {
      const end = () => {
        clearTimeout(timer);
        events.removeEventListener('login', end);
        resolve();
      };
      const timer = setTimeout(end, longest * (0.5 + Math.random() / 2));
      events.addEventListener('login', end);
    });
  }
}
