/** Connects `Device`, `Notifier` and `Ringer` to the browser. */
import { attendance, isAttended } from './attendance.js';
import { Table } from './database.js';
import { partsArrival } from './later.js';
import { Device } from './logic/device.js';
import { Drawer } from './logic/drawer.js';
import { Notifier } from './logic/notifier.js';
import { extendBurst, Ringer } from './logic/ringer.js';
import { within } from './logic/waits.js';
import { goTo } from './navigation.js';
import { session } from './session.js';
import { language, settings, t } from './settings.js';
import { speaker, unlockSound } from './sound.js';
import { browserShelf } from './storage.js';

/** @typedef {import('./logic/client.js').Client} Client */
/** @typedef {import('./logic/notifier.js').Subject} Subject */

/** The page's address, which is also the worker's scope. */
const PAGE = new URL('.', location.href);
/** How often a page that stays open renews its subscription, in milliseconds. */
const RENEWAL = 3600_000;
/** How long a logout waits for the browser's push service, in milliseconds. */
const LOGOUT_PATIENCE = 2000;
/** The cache in which the worker lists the messages that have rung. */
const RUNG_BY_WORKER = `papo-rung:${PAGE.href}`;

/** A user's name has no colon, so these keys belong to nobody, and survive a logout. */
const memory = new Drawer(':device', browserShelf);
/** @type {WeakMap<Client, Device>} */
const devices = new WeakMap();
/** What the page shows by itself, for lack of a worker; by route. @type {Map<string, Notification>} */
const direct = new Map();
/** @type {Promise<ServiceWorkerRegistration | undefined> | undefined} */
let registering;
/** Plain HTTP has no Web Locks, so the tabs agree in a transaction on the one that rings. */
const rung = new Table('rung', ':device');
const ringer = new Ringer(speaker, (change) => rung.update('calls', change));
/** That of the system's notifications. @type {ReturnType<typeof extendBurst> | undefined} */
let burst;

/** Registers the worker, which shows notifications, and tells the page when one is clicked. @returns {void} */
export function registerWorker() {
  navigator.serviceWorker?.addEventListener('message', ({ data }) => {
    attendance.note();
    goTo(data);
  });
  noteForWorker('language', language, `${PAGE.href}language`);
  // Its downloads would hold up the first messages.
  partsArrival.then(registration);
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
    signOn: () => session('GET').then((who) => who.sign_on?.id, () => undefined),
    language,
    page: PAGE.href,
  }, memory);
  devices.set(client, device);
  return device;
}

/**
 * Notifies of messages, and keeps the push subscription right, until `signal` aborts.
 * @param {Client} client @param {import('./elements/message-notice.js').MessageNotice} notice @param {AbortSignal} signal @returns {void}
 */
export function watchNotifications(client, notice, signal) {
  const device = deviceOf(client);
  const notifier = new Notifier(client, {
    show: async (title, body, subject, call) => {
      notice.add({ ...call, title, body, subject });
      const isForSystem = device.isOn && (subject.reminder || !isAttended());
      const isShown = isForSystem && await show(title, body, subject);
      if (!isShown && !settings.isSilent) await ring(subject, { ...call, isOver: () => signal.aborted || call.isOver() });
    },
    revise: (index, body) => notice.revise(index, body),
    silence: (key) => isAttended() && ringer.silence(key),
    close: (isObsolete) => {
      if (signal.aborted) return;
      notice.close(isObsolete);
      close(isObsolete);
    },
    forwarded: t.forwarding.mark,
  });
  /** @param {string} name @param {(detail: any) => void} listener */
  const on = (name, listener) => client.addEventListener(name, (event) => listener(/** @type {CustomEvent} */ (event).detail), { signal });
  const sync = () => signal.aborted || device.sync();

  on('news', (message) => notifier.add(message));
  on('heard', (event) => notifier.hear(event));
  on('login', sync);
  on('login', () => close((subject) => 'sign_in' in subject));
  on('restored', forgetRung);
  on('change', () => notifier.update());
  on('change', () => markIcon(isCalled(client)));
  signal.addEventListener('abort', () => {
    markIcon(false);
    rung.clear();
  });
  for (const name of ['click', 'keydown']) addEventListener(name, () => settings.isSilent || unlockSound(), { signal, capture: true });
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

/**
 * Makes the page's own sound, unless a push has rung already. A later push is then silent.
 * @param {Subject} subject @param {import('./logic/notifier.js').Call} call @returns {Promise<void>}
 */
async function ring(subject, call) {
  const pushed = await window.caches?.match(PAGE, { cacheName: RUNG_BY_WORKER }).then((list) => list?.json()).catch(() => []);
  if (pushed?.includes(`${subject.index} ${subject.user}`)) return;
  if (await ringer.ring(call)) (await registering)?.active?.postMessage({ rung: subject });
}

/** Makes the page's sound for an incoming call. @param {Parameters<Ringer['ring']>[0]} call @returns {void} */
export function ringOnce(call) {
  if (!settings.isSilent) ringer.ring(call);
}

/** @param {string} title @param {string} body @param {Subject} data @returns {Promise<boolean>} whether the system has taken it */
async function show(title, body, data) {
  burst = extendBurst(burst);
  const options = { body, lang: language, data, silent: burst.rings ? undefined : true };
  const worker = (await registration())?.active;
  // The worker knows whether another tab has the focus, and what has rung already.
  worker?.postMessage({ title, options, isDeserted: document.hasFocus() && !attendance.isPresent });
  if (worker) return true;
  direct.get(data.route)?.close();
  try {
    const notification = new Notification(title, { ...options, tag: `${PAGE.pathname} ${data.index}`, icon: 'icons/192.png' });
    notification.onclick = () => {
      attendance.note();
      goTo(data.route);
      focus();
    };
    direct.set(data.route, notification);
    return true;
  } catch (error) {
    console.warn('this browser shows notifications only through a worker', error);
    return false;
  }
}

/** @param {(subject: Subject) => boolean} isObsolete @returns {Promise<void>} */
async function close(isObsolete) {
  if (!('Notification' in window) || Notification.permission !== 'granted') return;
  const shown = await (await registering)?.getNotifications().catch(() => []) ?? [];
  for (const notification of [...shown, ...direct.values()]) if (isObsolete(notification.data ?? {})) notification.close();
}

/** Deletes the lists of messages that have rung. @returns {Promise<unknown>} */
const forgetRung = async () => Promise.allSettled([rung.clear(), window.caches?.delete(RUNG_BY_WORKER)]);

/**
 * The worker cannot read the page's storage, so this goes into a cache.
 * @param {string} subject @param {string | undefined} note @param {string} [key] @returns {Promise<void>}
 */
async function noteForWorker(subject, note, key = PAGE.href) {
  const name = `papo-${subject}:${PAGE.href}`;
  try {
    if (note) await (await caches.open(name)).put(key, new Response(note));
    else await caches.delete(name);
  } catch {
    // Without storage, the worker keeps no page, and only an open one renews the subscription.
  }
}

/** @param {object} [subscriber] @returns {Promise<void>} */
const setSubscriber = (subscriber) => noteForWorker('subscriber', subscriber && JSON.stringify({ ...subscriber, unreadable: t.notifications.unreadablePush }));

/** The session of single sign-on in which this browser has subscribed, if any. @returns {string | undefined} */
export const subscribedSession = () => memory.get('subscription')?.session;

/** Ends this browser's subscription and closes its notifications, for a logout. It never fails. @returns {Promise<unknown>} */
export function forgetDevice() {
  memory.set('subscription', undefined);
  const unsubscribe = async () => (await (await registering)?.pushManager?.getSubscription())?.unsubscribe();
  const done = Promise.allSettled([setSubscriber(), unsubscribe(), close(() => true), forgetRung(), navigator.clearAppBadge?.()]);
  return within(done, LOGOUT_PATIENCE);
}

/** Whether anything that notifies the user is unread. @param {Client} client @returns {boolean} */
function isCalled(client) {
  const { store, preferences } = client;
  if (client.waiting() > 0) return true;
  return [...store.conversations.values()].some((conversation) => conversation.joined && conversation.unread && preferences.levelOf(conversation) === 'all');
}

/** @param {boolean} isMarked whether the tab's icon has a dot @returns {void} */
function markIcon(isMarked) {
  const link = document.querySelector('link[rel=icon]');
  const address = isMarked ? 'icons/marked.svg' : 'icon.svg';
  if (link?.getAttribute('href') !== address) link?.setAttribute('href', address);
}

/**
 * Shows the number of waiting messages in the title and on the installed app's icon.
 * @param {number} waiting @param {string} place @returns {void}
 */
export function showCount(waiting, place) {
  document.title = `${waiting ? `(${waiting}) ` : ''}${place ? `${place} · ` : ''}Papo`;
  navigator.setAppBadge?.(waiting).catch(() => {});
}
