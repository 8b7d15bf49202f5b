/**
 * The cache with the page's own files. Anything may happen to a cache, so each entry has a checksum, and a damaged one counts as missing.
 * Only writing throws.
 */
import { scope } from './scope.js';

const NAME = `papo-page:${scope}`;
const CHECKSUM = 'papo-checksum';
/** The headers that are kept. Others describe the transfer, and a proxy may add some that name the user. */
const HEADERS = /^(content-type|content-security-policy|x-content-type-options|x-frame-options|(referrer|permissions|cross-origin-\w+)-policy)$/;

/** @typedef {{url: string, headers: Headers, body: ArrayBuffer}} Download */

/** The hash by which the gateway's build names a file. @param {ArrayBuffer} body @returns {Promise<string>} */
export async function hashOf(body) {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', body), 0, 8);
  return [...digest].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** @param {string} url @returns {Promise<Response | undefined>} */
export async function readFile(url) {
  try {
    const response = await caches.match(url, { cacheName: NAME });
    if (!response?.ok) return undefined;
    // Browsers keep a compiled script only for the cache's own response, so that is the one to pass on.
    const hash = await hashOf(await response.clone().arrayBuffer());
    return hash === response.headers.get(CHECKSUM) ? response : undefined;
  } catch (error) {
    console.warn('a kept file could not be read', error);
    return undefined;
  }
}

/** @param {Download} file @returns {Promise<void>} */
export async function writeFile({ url, headers, body }) {
  const kept = new Headers([...headers].filter(([name]) => HEADERS.test(name)));
  kept.set(CHECKSUM, await hashOf(body));
  const cache = await caches.open(NAME);
  await cache.put(url, new Response(body, { headers: kept }));
}

/** @param {(url: string) => boolean} isObsolete @returns {Promise<void>} */
export async function deleteFiles(isObsolete) {
  const cache = await caches.open(NAME);
  const obsolete = (await cache.keys()).filter(({ url }) => isObsolete(url));
  await Promise.all(obsolete.map((request) => cache.delete(request)));
}

/** @returns {Promise<unknown>} */
export const deleteAllFiles = () => caches.delete(NAME);
