/** Connects the `Reloader` to the browser, and to the worker that keeps the page on the device. */
import { isRecording } from './elements/voice.js';
import { slowWrites } from './logic/direct-writes.js';
import { Drawer } from './logic/drawer.js';
import { Reloader } from './logic/reloader.js';
import { tabShelf } from './storage.js';

/** A user who did something within this time is not interrupted, in milliseconds. */
const IDLE = 10_000;
/** Stands for the version of gateways that tell none. */
const UNVERSIONED = 'none';
/** How long the worker may take to refresh the page on the device, in milliseconds. */
const PATIENCE = 30_000;
/** The list of emoji is put on the device so many milliseconds after the start. */
const EMOJI_DELAY = 10_000;
/** The kinds of input that hold no text worth waiting for. */
const WITHOUT_TEXT = ['checkbox', 'radio', 'range', 'color', 'file', 'search'];

let activeAt = 0;
/** The fields that the user has changed. @type {WeakSet<EventTarget>} */
const edited = new WeakSet();
/** @type {import('./logic/client.js').Client | undefined} */
let current;

for (const event of ['keydown', 'input', 'pointerdown', 'wheel']) {
  addEventListener(event, () => (activeAt = Date.now()), { capture: true, passive: true });
}
addEventListener('input', ({ target }) => target && edited.add(target), { capture: true });

/** @returns {Promise<string | undefined>} */
async function served() {
  try {
    const response = await fetch('version');
    if (response.status === 404) return UNVERSIONED;
    return response.ok ? await response.text() : undefined;
  } catch {
    return undefined;
  }
}

/** The worker that answers this page's requests, unless it is that of another chat at a shorter path. @returns {ServiceWorker | undefined} */
function ownWorker() {
  const controller = navigator.serviceWorker?.controller;
  return controller?.scriptURL === new URL('worker.js', location.href).href ? controller : undefined;
}

/** Has the worker refresh the page on the device. @returns {Promise<import('./logic/reloader.js').Refresh | undefined>} */
async function refresh() {
  const worker = ownWorker();
  if (!worker) return undefined;
  const { port1, port2 } = new MessageChannel();
  worker.postMessage('refresh', [port2]);
  return new Promise((resolve) => {
    port1.onmessage = ({ data }) => resolve(data);
    setTimeout(() => resolve(undefined), PATIENCE);
  });
}

/** Whether a field has text that a reload would lose. A read-only one may show a secret only once. @param {HTMLInputElement} input @returns {boolean} */
const hasText = (input) => !!input.value && !WITHOUT_TEXT.includes(input.type) && (edited.has(input) || input.readOnly);

/** Drafts and the outbox survive a reload if the browser has stored them. Forms, running uploads and what is playing do not. @returns {boolean} */
export function isBusy() {
  if (current?.calls.own?.isActive || slowWrites.all.length) return true;
  // The login may have failed because this version is no longer the gateways'.
  const hasFailedLogin = !!document.querySelector('papo-login [role=alert]:not(:empty)');
  const fields = /** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll('input, papo-blocks textarea'));
  const hasInput = !hasFailedLogin && [...fields].some(hasText);
  const hasForm = hasInput || !!document.querySelector('dialog[open], .editor');
  const isPlaying = [...document.querySelectorAll('audio'), ...document.querySelectorAll('video')].some(({ paused }) => !paused);
  return hasForm || isPlaying || isRecording() || !!current?.uploads.isBusy || Date.now() - activeAt < IDLE || current?.drawer.isComplete === false;
}

const reloader = new Reloader({
  version: document.querySelector('meta[name=papo-version]')?.getAttribute('content') ?? UNVERSIONED,
  served,
  refresh,
  isBusy,
  reload: () => location.reload(),
  memory: new Drawer('', tabShelf),
});

// These do not wait for a login, since a page from the device may be too old to log in.
if (ownWorker()) {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  reloader.start(navigation?.type === 'reload');
  addEventListener('online', () => reloader.check());
}
// The worker keeps what passes through it.
setTimeout(() => ownWorker() && fetch('emoji.json').then((response) => response.blob()).catch(() => {}), EMOJI_DELAY);

/** Keeps the page up to date. @param {import('./logic/client.js').Client} client */
export function followUpdates(client) {
  current = client;
  client.addEventListener('login', () => reloader.check());
}
