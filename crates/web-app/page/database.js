/** The browser's IndexedDB, for what is too large for `storage.js`. It may be missing, refused or full, so nothing here throws. */
import { scope } from './storage.js';

const NAME = `papo${scope}`;
const STORE = 'values';
/** Some browsers never answer a request to open a database. In milliseconds. */
const PATIENCE = 2000;
const UNFINISHED = Symbol('unfinished');

/** @type {Promise<IDBDatabase> | undefined} */
let opening;

/** @returns {Promise<IDBDatabase>} */
function connect() {
  return new Promise((resolve, reject) => {
    // Without a version, this also opens what a later release has left behind.
    const request = indexedDB.open(NAME);
    setTimeout(() => reject(new Error('the database did not open')), PATIENCE);
    request.onupgradeneeded = () => request.result.createObjectStore(STORE);
    request.onerror = () => reject(request.error);
    request.onsuccess = () => {
      const database = request.result;
      database.onversionchange = () => database.close();
      resolve(database);
    };
  });
}

/**
 * Runs a transaction. If `work` returns `UNFINISHED`, it may make further requests when its first ones are answered.
 * @param {IDBTransactionMode} mode @param {(store: IDBObjectStore) => unknown} work
 * @returns {Promise<boolean>} whether it was completed
 */
async function transact(mode, work) {
  const wasOpen = !!opening;
  // Browsers close the connection when their data is cleared, and Safari also after a while in the background.
  return (await attempt(mode, work)) || (wasOpen && attempt(mode, work));
}

/** @param {IDBTransactionMode} mode @param {(store: IDBObjectStore) => unknown} work @returns {Promise<boolean>} */
async function attempt(mode, work) {
  try {
    opening ??= connect();
    const transaction = (await opening).transaction(STORE, mode);
    await new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error);
      const outcome = work(transaction.objectStore(STORE));
      // A page that is being closed would not get to commit later.
      if (outcome !== UNFINISHED) transaction.commit();
    });
    return true;
  } catch (error) {
    console.warn('the browser did not store or return data', error);
    opening = undefined;
    return false;
  }
}

/** All keys that begin with these parts. A list sorts after every text. @param {string[]} parts @returns {IDBKeyRange} */
const startingWith = (...parts) => IDBKeyRange.bound(parts, [...parts, []]);

/** The values of one kind that this browser keeps for one user. */
export class Table {
  #kind;
  #user;

  /** @param {string} kind @param {string} user */
  constructor(kind, user) {
    this.#kind = kind;
    this.#user = user;
  }

  /** @param {string} key @returns {Promise<any>} undefined if nothing is stored */
  async get(key) {
    /** @type {IDBRequest | undefined} */
    let request;
    const isDone = await transact('readonly', (store) => (request = store.get([this.#kind, this.#user, key])));
    return isDone ? request?.result : undefined;
  }

  /** @returns {Promise<string[]>} */
  async keys() {
    const all = await listKind(this.#kind);
    return all.filter(({ user }) => user === this.#user).map(({ key }) => key);
  }

  /** @returns {Promise<Map<string, any>>} by key */
  async getAll() {
    /** @type {IDBRequest<any[]>[]} */
    let requests = [];
    const isDone = await transact('readonly', (store) => {
      const range = startingWith(this.#kind, this.#user);
      requests = [store.getAllKeys(range), store.getAll(range)];
    });
    if (!isDone) return new Map();
    const [keys, values] = requests.map(({ result }) => result);
    return new Map(keys.map((key, n) => [key[2], values[n]]));
  }

  /** @param {string} key @param {any} value @returns {Promise<boolean>} whether it was stored */
  set(key, value) {
    return transact('readwrite', (store) => store.put(value, [this.#kind, this.#user, key]));
  }

  /** Changes a value while no other tab can. @param {string} key @param {(value: any) => any} change @returns {Promise<boolean>} */
  update(key, change) {
    const path = [this.#kind, this.#user, key];
    return transact('readwrite', (store) => {
      const request = store.get(path);
      request.onsuccess = () => store.put(change(request.result), path);
      return UNFINISHED;
    });
  }

  /** @param {string} key @returns {Promise<boolean>} */
  delete(key) {
    return transact('readwrite', (store) => store.delete([this.#kind, this.#user, key]));
  }

  /** @returns {Promise<boolean>} */
  clear() {
    return transact('readwrite', (store) => store.delete(startingWith(this.#kind, this.#user)));
  }
}

/** The user and the key of each value of one kind. @param {string} kind @returns {Promise<{user: string, key: string}[]>} */
export async function listKind(kind) {
  /** @type {IDBRequest<any[]> | undefined} */
  let request;
  const isDone = await transact('readonly', (store) => (request = store.getAllKeys(startingWith(kind))));
  return isDone && request ? request.result.map(([, user, key]) => ({ user, key })) : [];
}

/** Deletes the values of one kind, whoever they belong to. @param {string} kind @returns {Promise<boolean>} */
export const clearKind = (kind) => transact('readwrite', (store) => store.delete(startingWith(kind)));
