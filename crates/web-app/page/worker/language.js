/** Of the page's languages, the worker downloads only the one in use. */
import { scope } from './scope.js';

/** The cache in which the page notes its language. */
const NOTE = `papo-language:${scope}`;

/** The language whose texts a file has, if it has any. @param {string} url @returns {string | undefined} */
export const languageOf = (url) => /\/assets\/texts-([\w-]+)-\w+\.js$/.exec(url)?.[1];

/** Leaves out the texts of other languages than the page's. All stay while that is unknown. @param {string[]} assets @returns {Promise<string[]>} */
export async function neededAssets(assets) {
  const language = await caches.match(`${scope}language`, { cacheName: NOTE }).then((note) => note?.text(), () => undefined);
  if (!language || !assets.some((url) => languageOf(url) === language)) return assets;
  return assets.filter((url) => (languageOf(url) ?? language) === language);
}
