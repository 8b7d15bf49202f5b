/** What a browser has stored for the page. */
import assert from 'node:assert/strict';
import { eventually } from './people.mjs';

/** @param {object} page @returns {Promise<{local: Record<string, string>, database: [string[], any][]}>} */
export const stored = (page) => page.evaluate(async () => {
  const done = (request) => new Promise((resolve, reject) => Object.assign(request, { onsuccess: () => resolve(request.result), onerror: reject }));
  const local = { ...localStorage };
  if (!(await indexedDB.databases()).length) return { local, database: [] };
  const connection = await done(indexedDB.open('papo'));
  const store = connection.transaction('values').objectStore('values');
  const [keys, values] = await Promise.all([done(store.getAllKeys()), done(store.getAll())]);
  connection.close();
  return { local, database: keys.map((key, n) => [key, values[n]]) };
});

/** The same as one text. @param {object} page @returns {Promise<string>} */
export const storedText = async (page) => JSON.stringify(await stored(page));

/** Waits until a text is stored. @param {object} page @param {string} text */
export const holds = (page, text) => eventually(async () => assert.ok((await storedText(page)).includes(text), `"${text}" is not stored`));

/** Waits until a text is no longer stored. @param {object} page @param {string} text */
export const lacks = (page, text) => eventually(async () => assert.ok(!(await storedText(page)).includes(text), `"${text}" is still stored`));
