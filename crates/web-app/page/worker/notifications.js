/** Shows pushes and the notifications of open pages. */
import { isPage, registration, scope, worker } from './scope.js';
import { readSubscriber } from './subscription.js';

/** @typedef {{route: string, index?: number, user?: string, reminder?: number, late?: number, sign_in?: boolean, test?: boolean}} Subject */
/** @typedef {{title: string, body?: string, lang?: string, navigate?: string, data: Subject}} Content */

/** The cache that remembers which messages have rung, since browsers stop an idle worker. The page deletes it at logout. */
const MEMORY = `papo-rung:${scope}`;
const REMEMBERED = 200;

let queue = Promise.resolve();

/** Runs one task at a time, since tabs and pushes report the same message at once. @param {() => Promise<void>} task @returns {Promise<void>} */
function enqueue(task) {
  const done = queue.then(task);
  queue = done.catch(() => {});
  return done;
}

/** Pages of release 2ec15c8 give only the route. @param {any} data @returns {Subject} */
function subjectOf(data) {
  const { route, ...rest } = typeof data === 'string' ? { route: data } : data ?? {};
  return { route: typeof route === 'string' && route.startsWith('#/') ? route : '#/', ...rest };
}

/** @param {any} event a push; a browser that knows declarative pushes has parsed it already @returns {Promise<Content>} */
async function contentOf(event) {
  try {
    const { title, body, lang, data } = event.notification ?? event.data.json().notification;
    if (title) return { title, body, lang, navigate: event.notification?.navigate, data: subjectOf(data) };
  } catch (error) {
    console.warn('a push could not be read', error);
  }
  const subscriber = await readSubscriber().catch(() => undefined);
  return { title: 'Papo', body: subscriber?.unreadable, data: subjectOf(null) };
}

/** Browsers end a subscription whose pushes show nothing. So a repeated or late push is shown too, silently. @param {Content} content @returns {Promise<void>} */
async function showPush(content) {
  const isNew = await remember(content.data);
  const shown = await shownAt(content.data.route);
  const { user, index = Infinity } = content.data;
  // A test shares its route with the request to sign in, but is no newer message.
  const newer = shown.find(({ data }) => data?.user === user && data?.index > index && !data.test);
  await show(newer ? { ...content, title: newer.title, body: newer.body, data: newer.data } : content, shown, isNew && !newer);
}

/**
 * @param {{title: string, options: NotificationOptions, isDeserted?: boolean}} message `isDeserted` comes from a focused page that nobody is at
 * @returns {Promise<void>}
 */
async function showForPage({ title, options: { body, lang, data, silent }, isDeserted }) {
  const subject = subjectOf(data);
  // The user has asked to be interrupted by a reminder.
  if (!subject.reminder && !isDeserted && (await pages()).some(({ focused }) => focused)) return;
  if (await remember(subject)) await show({ title, body, lang, data: subject }, await shownAt(subject.route), !silent);
}

/** @param {Content} content @param {Notification[]} replaced @param {boolean} rings @returns {Promise<void>} */
function show({ title, ...options }, replaced, rings) {
  // Without `renotify`, a replacement is always silent, and Safari does not replace at all.
  if (!('renotify' in Notification.prototype)) for (const notification of replaced) notification.close();
  // Tags are shared by the whole origin.
  const tag = new URL(scope).pathname.slice(1) + options.data.route;
  const sound = rings ? { renotify: true } : { silent: true };
  return registration.showNotification(title, { ...options, ...sound, tag, icon: 'icons/192.png', badge: 'icons/badge.png' });
}

/** @param {string} route @returns {Promise<Notification[]>} */
async function shownAt(route) {
  const all = await registration.getNotifications().catch(() => []);
  return all.filter(({ data }) => subjectOf(data).route === route);
}

/** Notes that a message has rung. @param {Subject} subject @returns {Promise<boolean>} whether it is the first time */
async function remember({ route, index, user }) {
  if (!index) return true;
  const name = `${index} ${user}`;
  try {
    const cache = await caches.open(MEMORY);
    /** @type {string[]} */
    const rung = (await (await cache.match(scope))?.json()) ?? [];
    if (rung.includes(name)) return false;
    await cache.put(scope, new Response(JSON.stringify([...rung, name].slice(-REMEMBERED))));
    return true;
  } catch {
    // The browser stores nothing, so only the shown notifications can tell.
    return !(await shownAt(route)).some(({ data }) => data?.index === index);
  }
}

/** The open pages of this chat, the most recently focused first. @returns {Promise<any[]>} */
export async function pages() {
  /** @type {{url: string}[]} */
  const all = await worker.clients.matchAll({ type: 'window', includeUncontrolled: true });
  return all.filter(({ url }) => isPage(url));
}

/** Shows the conversation of a notification, in an open page if there is one. @param {Subject} subject @returns {Promise<void>} */
async function openPage({ route, sign_in, test }) {
  const [page] = await pages();
  // These name no conversation, so an open page stays where it is.
  if (!sign_in && !test) page?.postMessage(route);
  const focused = await page?.focus().catch(() => undefined);
  if (!focused) await worker.clients.openWindow(scope + route);
}

/** @param {any} event a push @returns {Promise<void>} */
export const receivePush = (event) => enqueue(async () => showPush(await contentOf(event)));

/**
 * @param {{title: string, options: NotificationOptions} | {rung: Subject}} message from a page; `rung` if that has made its own sound
 * @returns {Promise<void>}
 */
export const notifyForPage = (message) => enqueue(async () => {
  if ('rung' in message) await remember(message.rung);
  else await showForPage(message);
});

/** @param {Notification} notification one that was clicked @returns {Promise<void>} */
export function openNotification(notification) {
  notification.close();
  return openPage(subjectOf(notification.data));
}
