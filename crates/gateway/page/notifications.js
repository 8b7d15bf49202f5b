/** Connects `Device` and `Notifier` to the browser. */
import { attendance } from './attendance.js';
import { Device } from './logic/device.js';
import { Drawer } from './logic/drawer.js';
import { Notifier } from './logic/notifier.js';
import { within } from './logic/waits.js';
import { goTo } from './navigation.js';
import { language, t } from './settings.js';
import { browserShelf } from './storage.js';

/** @typedef {import('./logic/client.js').Client} Client */
/** @typedef {import('./logic/notifier.js').Subject} Subject */

/** The page's address, which is also the worker's scope. */
const PAGE = new URL('.', location.href);
/** How often a page that stays open renews its subscription, in milliseconds. */
const RENEWAL = 3600_000;
/** How long a logout waits for the browser's push service, in milliseconds. */
const LOGOUT_PATIENCE = 2000;

/** A user's name has no colon, so these keys belong to nobody, and survive a logout. */
const memory = new Drawer(':device', browserShelf);
/** @type {WeakMap<Client, Device>} */
const devices = new WeakMap();
/** What the page shows by itself, for lack of a worker; by route. @type {Map<string, Notification>} */
const direct = new Map();
/** @type {Promise<ServiceWorkerRegistration | undefined> | undefined} */
let registering;

/** Registers the worker, which shows notifications, and tells the page when one is clicked. @returns {void} */
export function registerWorker() {
  navigator.serviceWorker?.addEventListener('message', ({ data }) => {
    attendance.note();
    goTo(data);
  });
  registration();
}

/** The content security policy requires a trusted type for the script's address. @type {string} */
const WORKER = /** @type {any} */ (window).trustedTypes?.createPolicy('papo', { createScriptURL: () => 'worker.js' }).createScriptURL('') ?? 'worker.js';

/**
 * This chat's registration, once its worker is active. `serviceWorker.ready` may be that of another chat, at a shorter path.
 * @returns {Promise<ServiceWorkerRegistration | undefined>}
 */
function registration() {
  registering ??= (async () => {
    const found = await navigator.serviceWorker?.register(WORKER);
    const starting = found?.installing ?? found?.waiting;
    while (starting && !found.active && starting.state !== 'redundant') {
      await new Promise((resolve) => starting.addEventListener('statechange', resolve, { once: true }));
    }
    if (found && !found.active) throw new Error('it did not start');
    return found;
  })().catch((error) => {
    console.warn('the worker was not registered', error);
    registering = undefined;
    return undefined;
  });
  return registering;
}

/** @returns {import('./logic/device.js').Browser['obstacle']} */
function findObstacle() {
  if (!isSecureContext) return 'insecure';
  if ('Notification' in window) return undefined;
  // An iPad calls itself a Mac.
  const isIos = /iPhone|iPad|iPod/.test(navigator.userAgent) || (/Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);
  return isIos && !matchMedia('(display-mode: standalone)').matches ? 'home_screen' : 'unsupported';
}

/** @param {Client} client @returns {Device} */
export function deviceOf(client) {
  const device = devices.get(client) ?? new Device(client, {
    obstacle: findObstacle(),
    permission: () => Notification.permission,
    requestPermission: () => Notification.requestPermission(),
    registration,
    setSubscriber,
    language,
    page: PAGE.href,
  }, memory);
  devices.set(client, device);
  return device;
}

/** Notifies of messages, and keeps the push subscription right, until `signal` aborts. @param {Client} client @param {AbortSignal} signal @returns {void} */
export function watchNotifications(client, signal) {
  const device = deviceOf(client);
  const notifier = new Notifier(client, {
    show: (title, body, subject) => device.isOn && (subject.reminder || !document.hasFocus() || !attendance.isPresent) && show(title, body, subject),
    close: (isObsolete) => signal.aborted || close(isObsolete),
    forwarded: t.forwarding.mark,
  });
  /** @param {string} name @param {(detail: any) => void} listener */
  const on = (name, listener) => client.addEventListener(name, (event) => listener(/** @type {CustomEvent} */ (event).detail), { signal });
  const sync = () => signal.aborted || device.sync();

  on('news', (message) => notifier.add(message));
  on('heard', (event) => notifier.hear(event));
  on('login', sync);
  on('restored', forgetRung);
  on('change', () => notifier.update());
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState !== 'visible') return;
    // Other devices' signals may be lost.
    client.preferences.refresh();
    notifier.sweep();
    sync();
  }, { signal });
  addEventListener('storage', ({ key }) => memory.owns(key, 'off') && sync(), { signal });
  navigator.permissions?.query({ name: 'notifications' }).then((status) => status.addEventListener('change', sync, { signal }), () => {});
  const renewal = setInterval(sync, RENEWAL);
  signal.addEventListener('abort', () => clearInterval(renewal));
}

/** @param {string} title @param {string} body @param {Subject} data @returns {Promise<void>} */
async function show(title, body, data) {
  const options = { body, lang: language, data };
  const worker = (await registration())?.active;
  // The worker knows whether another tab has the focus, and what has rung already.
  if (worker) return worker.postMessage({ title, options, isDeserted: document.hasFocus() && !attendance.isPresent });
  direct.get(data.route)?.close();
  try {
    const notification = new Notification(title, { ...options, tag: `${PAGE.pathname} ${data.index}`, icon: 'icons/192.png' });
    notification.onclick = () => {
      attendance.note();
      goTo(data.route);
      focus();
    };
    direct.set(data.route, notification);
  } catch (error) {
    console.warn('this browser shows notifications only through a worker', error);
  }
}

/** @param {(subject: Subject) => boolean} isObsolete @returns {Promise<void>} */
async function close(isObsolete) {
  if (!('Notification' in window) || Notification.permission !== 'granted') return;
  const shown = await (await registering)?.getNotifications().catch(() => []) ?? [];
  for (const notification of [...shown, ...direct.values()]) if (isObsolete(notification.data ?? {})) notification.close();
}

/** Deletes the worker's list of messages that have rung. @returns {Promise<unknown>} */
const forgetRung = async () => window.caches?.delete(`papo-rung:${PAGE.href}`).catch(() => {});

/** The worker cannot read the page's storage, so this goes into a cache. @param {object} [subscriber] @returns {Promise<void>} */
async function setSubscriber(subscriber) {
  const name = `papo-subscriber:${PAGE.href}`;
  try {
    if (subscriber) await (await caches.open(name)).put(PAGE, new Response(JSON.stringify(subscriber)));
    else await caches.delete(name);
  } catch {
    // Without storage, only an open page renews the subscription.
  }
}

/** Ends this browser's subscription and closes its notifications, for a logout. It never fails. @returns {Promise<unknown>} */
export function forgetDevice() {
  memory.set('subscription', undefined);
  const unsubscribe = async () => (await (await registering)?.pushManager?.getSubscription())?.unsubscribe();
  const done = Promise.allSettled([setSubscriber(), unsubscribe(), close(() => true), forgetRung(), navigator.clearAppBadge?.()]);
  return within(done, LOGOUT_PATIENCE);
}

/**
 * Shows the number of waiting messages in the title and on the installed app's icon.
 * @param {number} waiting @param {string} place @returns {void}
 */
export function showCount(waiting, place) {
  document.title = `${waiting ? `(${waiting}) ` : ''}${place ? `${place} · ` : ''}Papo`;
  navigator.setAppBadge?.(waiting).catch(() => {});
}
