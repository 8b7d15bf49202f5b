/** What the page of a release stored in Chromium, in stand-ins for the browser's storage. */
import { File } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { Shelf } from './stand-ins.mjs';
import './texts.mjs';

export const USER = 'paula';

/** JSON has no blobs, so `browser.json` has their bytes in Base64. */
function reviveBlob(_, value) {
  if (value?.$blob === undefined) return value;
  const parts = [Buffer.from(value.$blob, 'base64')];
  return value.name ? new File(parts, value.name, value) : new Blob(parts, value);
}

/** @param {string} release its commit */
export function storedBrowser(release) {
  const browser = JSON.parse(readFileSync(new URL(`../releases/${release}/browser.json`, import.meta.url), 'utf8'), reviveBlob);
  const items = Object.entries(browser.localStorage);
  return {
    browser,
    /** The user's stored values whose keys begin with a word. @param {string} word */
    stored: (word) => items.filter(([key]) => key.startsWith(`papo:${USER}:${word}`)).map(([, text]) => JSON.parse(text)),
    storage() {
      const shelf = new Shelf();
      for (const [key, text] of items) shelf.setItem(key, text);
      return shelf;
    },
  };
}

/** An `indexedDB` that reads the stored databases, and drops all writes. @param {{name: string, stores: object}[]} databases */
export function indexedDbOf(databases) {
  const firing = (event, target) => {
    queueMicrotask(() => target[event]());
    return target;
  };
  const storeOf = (rows) => {
    const within = (start) => rows.filter(({ key }) => start.every((part, n) => part === key[n]));
    return {
      get: (key) => ({ result: within(key)[0]?.value }),
      getAll: (range) => ({ result: within(range).map(({ value }) => structuredClone(value)) }),
      getAllKeys: (range) => ({ result: within(range).map(({ key }) => key) }),
      put() {},
      delete() {},
    };
  };
  const open = (name) => {
    const { stores } = databases.find((database) => database.name === name);
    const transaction = () => firing('oncomplete', { objectStore: (store) => storeOf(stores[store]), commit() {} });
    return firing('onsuccess', { result: { transaction } });
  };
  // The page asks only for all keys that begin with the lower bound.
  return { indexedDB: { open }, IDBKeyRange: { bound: (lower) => lower } };
}

/** A `caches` that reads the stored caches, and drops all writes. @param {Record<string, Record<string, object>>} stored */
export function cachesOf(stored) {
  const match = async (url, { cacheName }) => {
    const entry = stored[cacheName]?.[url];
    return entry && new Response(entry.text ?? Buffer.from(entry.base64, 'base64'), entry);
  };
  return { match, open: async (cacheName) => ({ match: (url) => match(url, { cacheName }), put: async () => {} }) };
}

/** Sets the globals that the page's modules read when they are loaded. @param {Shelf} localStorage @param {object} [more] */
export function installBrowser(localStorage, more) {
  const globals = { window: { localStorage, papoTexts: globalThis.papoTexts }, location: new URL('http://localhost/'), navigator: { languages: [] }, addEventListener() {}, ...more };
  // Newer versions of Node have a `navigator` that cannot be assigned to.
  for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value });
}
