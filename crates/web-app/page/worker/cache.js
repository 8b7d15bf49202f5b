/**
 * The cache with the page's own files. Anything may happen to a cache, so each entry is checked against a hash, and a damaged one counts as
 * missing. Reading never throws.
 */
import { scope } from './scope.js';

const NAME = `papo-page:${scope}`;
/** The header with the hash of an entry that is not named by it. */
const CHECKSUM = 'papo-checksum';
/** The headers that such an entry keeps. Others describe the transfer, and a proxy may add some that name the user. */
const HEADERS = /^(content-type|content-security-policy|x-content-type-options|x-frame-options|(referrer|permissions|cross-origin-\w+)-policy)$/;

/** Whether a file is named by its content. @param {string} url @returns {boolean} */
export const isAsset = (url) => url.startsWith(`${scope}assets/`);

/** The hash by which the gateway's build names a file. @param {ArrayBuffer} body @returns {Promise<string>} */
async function hashOf(body) {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', body), 0, 8);
  return [...digest].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Whether a response has the content that its name or its checksum promises. @param {string} url @param {Response} response @returns {Promise<boolean>} */
export async function isIntact(url, response) {
  const hash = await hashOf(await response.clone().arrayBuffer());
  return response.ok && (isAsset(url) ? url.includes(hash) : hash === response.headers.get(CHECKSUM));
}

/** @param {string} url @returns {Promise<Response | undefined>} */
export async function readFile(url) {
  try {
    const response = await caches.match(url, { cacheName: NAME, ignoreVary: true });
    return response && (await isIntact(url, response)) ? response : undefined;
  } catch (error) {
    console.warn('a kept file could not be read', error);
    return undefined;
  }
}

/** @param {Response} response @returns {Promise<Response>} */
async function withChecksum(response) {
  const body = await response.arrayBuffer();
  const headers = new Headers([...response.headers].filter(([name]) => HEADERS.test(name)));
  headers.set(CHECKSUM, await hashOf(body));
  return new Response(body, { headers });
}

/** @param {string} url @param {Response} response @returns {Promise<void>} */
export async function writeFile(url, response) {
  // Chromium keeps a script compiled only with the very response that came from the network.
  const entry = isAsset(url) ? response : await withChecksum(response);
  const cache = await caches.open(NAME);
  await cache.put(url, entry);
}

/** @param {(url: string) => boolean} isObsolete @returns {Promise<void>} */
export async function deleteFiles(isObsolete) {
  const cache = await caches.open(NAME);
  const obsolete = (await cache.keys()).filter(({ url }) => isObsolete(url));
  await Promise.all(obsolete.map((request) => cache.delete(request)));
}

/** @returns {Promise<unknown>} */
export const deleteAllFiles = () => caches.delete(NAME);
