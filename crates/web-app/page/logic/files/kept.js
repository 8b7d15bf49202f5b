/** @typedef {import('./uploads.js').Prepared} Prepared */
/** @typedef {import('./uploads.js').Upload} Upload */
/** @typedef {Pick<import('../../database.js').Table, 'get' | 'set' | 'delete'>} FileTable */

/** The largest file that the device keeps, in bytes. */
const LARGEST_KEPT = 100 << 20;
/** The most bytes that the device keeps for one user. */
export const MOST_KEPT = 500 << 20;
/** A database may fail to open while the browser starts, which looks like a missing file. */
const READ_ATTEMPTS = 3;

/** The bytes of unsent files on this device, as they will be sent. Without a table, nothing is kept. */
export class KeptFiles {
  /** What this tab has read. Blobs are only handles, so this takes little memory. @type {Map<string, Prepared>} */
  #read = new Map();
  /** The files that this tab stores. They count before their uploads say that they are kept. @type {Map<string, symbol>} */
  #stored = new Map();
  #table;
  #detach;

  /** @param {Pick<import('./uploads.js').FileTools, 'table' | 'detach'>} [tools] */
  constructor({ table, detach } = {}) {
    this.#table = table;
    this.#detach = detach;
  }

  /**
   * Stores a file, unless it exceeds a bound or the browser refuses it.
   * @param {string} key @param {Prepared} prepared @param {Upload[]} uploads all of the user's
   * @returns {Promise<Prepared | undefined>} the stored copy, which stays readable when the chosen file is moved or deleted
   */
  async keep(key, prepared, uploads) {
    const { size } = prepared.blob;
    const others = uploads.filter((upload) => upload.key !== key && (upload.isKept || this.#stored.has(upload.key)));
    const used = others.reduce((sum, upload) => sum + upload.size, 0);
    if (!this.#table || size > LARGEST_KEPT || used + size > MOST_KEPT) return undefined;
    const attempt = Symbol();
    this.#stored.set(key, attempt);
    const detached = await this.#detach?.(prepared).catch(() => undefined);
    // The file may have been removed or replaced meanwhile, or the user has logged out.
    if (this.#stored.get(key) !== attempt) return undefined;
    const isStored = detached && await this.#table.set(key, detached);
    const copy = isStored ? await this.load({ key, size }) : undefined;
    if (!copy && this.#stored.get(key) === attempt) this.#stored.delete(key);
    return copy;
  }

  /** @param {{key: string, size: number}} upload @returns {Promise<Prepared | undefined>} */
  async load({ key, size }) {
    for (let attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
      const prepared = await this.#table?.get(key);
      // A page of an earlier release may have given the upload another file.
      if (prepared?.blob?.size !== size) continue;
      this.#read.set(key, prepared);
      return prepared;
    }
    return undefined;
  }

  /** What `load` has returned before. @param {Upload} upload @returns {Prepared | undefined} */
  peek({ key, size }) {
    const prepared = this.#read.get(key);
    return prepared?.blob.size === size ? prepared : undefined;
  }

  /** @param {string} key */
  erase(key) {
    this.#read.delete(key);
    this.#stored.delete(key);
    this.#table?.delete(key);
  }

  /** Stores nothing more. */
  end() {
    this.#stored.clear();
  }
}
