/** Connects the `Reloader` to the browser. */
import { Drawer } from './logic/drawer.js';
import { Reloader } from './logic/reloader.js';
import { tabShelf } from './storage.js';

/** A user who did something within this time is not interrupted, in milliseconds. */
const IDLE = 10_000;
/** Stands for the version of gateways that tell none. */
const UNVERSIONED = 'none';

let activeAt = 0;
/** @type {import('./logic/client.js').Client | undefined} */
let current;

for (const event of ['keydown', 'input', 'pointerdown', 'wheel']) {
  addEventListener(event, () => (activeAt = Date.now()), { capture: true, passive: true });
}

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

/** Drafts and the outbox survive a reload if the browser has stored them. Forms, running uploads and what is playing do not. @returns {boolean} */
function isBusy() {
  const hasForm = !!document.querySelector('dialog[open], .editor') || [...document.querySelectorAll('input')].some(({ value }) => value);
  const isPlaying = [...document.querySelectorAll('audio'), ...document.querySelectorAll('video')].some(({ paused }) => !paused);
  return hasForm || isPlaying || !!current?.uploads.isBusy || Date.now() - activeAt < IDLE || !current?.drawer.isComplete;
}

const reloader = new Reloader({
  version: document.querySelector('meta[name=papo-version]')?.getAttribute('content') ?? UNVERSIONED,
  served,
  isBusy,
  reload: () => location.reload(),
  memory: new Drawer('', tabShelf),
});

/** Keeps the page up to date. @param {import('./logic/client.js').Client} client */
export function followUpdates(client) {
  current = client;
  client.addEventListener('login', () => reloader.check());
}
