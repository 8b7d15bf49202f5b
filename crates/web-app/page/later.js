/**
 * Loads the parts of the page that no first screen needs. The build puts `later-parts.js` into a second script, with every module that
 * only it imports.
 *
 * That script comes at its first use, or else after the first screen. It cannot wait longer, because the network may go, and an upgrade
 * takes it from the gateways.
 */
import { within } from './logic/waits.js';
import { openDialog } from './parts/dialog.js';
import { showNotice } from './parts/notice.js';
import { runScript } from './script.js';
import { t } from './settings.js';

/** @typedef {typeof import('./later-parts.js').PARTS} Parts */

/** The pause after a failure begins at a second, and doubles up to this, in milliseconds. */
const LONGEST_PAUSE = 30_000;
/** An attempt that takes longer counts as failed. */
const PATIENCE = 30_000;

/** @type {Parts | undefined} */
let parts;
/** @type {Promise<void> | undefined} */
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

/** Begins an attempt, unless one is running. After a failure, others follow by themselves. @returns {Promise<void>} its end */
function load() {
  clearTimeout(retry);
  attempt ??= within(runScript(document.querySelector('link[rel=papo-later]')?.getAttribute('href') ?? ''), PATIENCE).then(() => {
    attempt = undefined;
    if (!parts) retry = setTimeout(fetchParts, pause);
    pause = Math.min(2 * pause, LONGEST_PAUSE);
  });
  return attempt;
}

/** Fetches the parts now, unless they are there. @returns {Promise<Parts>} `partsArrival` */
export function fetchParts() {
  if (!parts) load();
  return partsArrival;
}

/**
 * Waits behind a dialog. Otherwise, what the user types for the switcher could be sent as a message.
 * @returns {Promise<Parts | undefined>} nothing if the attempt has failed, or the user has given up
 */
async function awaitParts() {
  const dialog = openDialog({ title: t.loading, kind: 'small' });
  await load();
  if (!dialog.open) return undefined;
  dialog.close();
  if (!parts) showNotice(t.errors.offline);
  return parts;
}

/**
 * The functions of `later-parts.js`, for the user's actions. Until they have arrived, a call waits for them, and may come to nothing.
 * @type {{[Name in keyof Parts]: (...values: Parameters<Parts[Name]>) => ReturnType<Parts[Name]> | Promise<Awaited<ReturnType<Parts[Name]>> | undefined>}}
 */
export const later = new Proxy(/** @type {any} */ ({}), {
  get: (_, name) => (/** @type {unknown[]} */ ...values) => {
    const call = (/** @type {any} */ arrived) => arrived?.[name](...values);
    return parts ? call(parts) : awaitParts().then(call);
  },
});
