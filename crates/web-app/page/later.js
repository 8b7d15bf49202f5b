/**
 * Loads the parts of the page that no first screen needs. The build puts `later-parts.js` into a second script, with every module that
 * only it imports.
 *
 * That script comes at its first use, or else after the first screen. It cannot wait longer, because the network may go, and an upgrade
 * takes it from the gateways.
 */
import { RequestError } from './logic/request-error.js';
import { showNotice } from './parts/notice.js';
import { runScript } from './script.js';
import { t } from './settings.js';

/** @typedef {typeof import('./later-parts.js').PARTS} Parts */

/** The pause after a failure begins at a second, and doubles up to this, in milliseconds. */
const LONGEST_PAUSE = 30_000;

/** @type {Parts | undefined} */
let parts;
/** @type {Promise<Parts> | undefined} */
let attempt;
let pause = 1000;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let retry;
/** @type {(parts: Parts) => void} */
let announce;

/** Resolves when the parts are there, however many attempts that takes. @type {Promise<Parts>} */
export const partsArrival = new Promise((resolve) => (announce = resolve));

/** @returns {Parts | undefined} */
export const arrivedParts = () => parts;

/** The second script calls this. @param {Parts} given */
export function provide(given) {
  parts = given;
  announce(given);
}

/** Rejects if this attempt fails. Others then follow by themselves. @returns {Promise<Parts>} */
function load() {
  clearTimeout(retry);
  attempt ??= runScript(document.querySelector('link[rel=papo-later]')?.getAttribute('href') ?? '').then(() => {
    if (parts) return parts;
    attempt = undefined;
    retry = setTimeout(preloadParts, pause);
    pause = Math.min(2 * pause, LONGEST_PAUSE);
    throw new RequestError({ reason: 'offline' });
  });
  return attempt;
}

export function preloadParts() {
  load().catch(() => {});
}

/** @param {RequestError} failure @returns {never} */
function report(failure) {
  showNotice(t.errorText(failure));
  throw failure;
}

/**
 * The functions of `later-parts.js`. Until they have arrived, each call waits for them, and returns a promise.
 * @type {{[Name in keyof Parts]: (...values: Parameters<Parts[Name]>) => ReturnType<Parts[Name]> | Promise<Awaited<ReturnType<Parts[Name]>>>}}
 */
export const later = new Proxy(/** @type {any} */ ({}), {
  get: (_, name) => (/** @type {unknown[]} */ ...values) => {
    const call = (/** @type {any} */ loaded) => loaded[name](...values);
    return parts ? call(parts) : load().then(call, report);
  },
});
