/** The service worker. The gateway's build joins it with the modules of `worker/` into one script. */
import { notifyForPage, openNotification, receivePush } from './worker/notifications.js';
import { answerFetch, install, refreshForPage } from './worker/opening.js';
import { scope, worker } from './worker/scope.js';
import { sendInBackground } from './worker/sending.js';
import { isShare, receiveShare } from './worker/share.js';
import { renew } from './worker/subscription.js';

/** Handles an event, and keeps the worker running meanwhile. @param {string} name @param {(event: any) => Promise<unknown>} handle */
function on(name, handle) {
  worker.addEventListener(name, (/** @type {any} */ event) => event.waitUntil(handle(event)));
}

worker.addEventListener('fetch', (/** @type {any} */ event) => {
  if (isShare(event.request, scope)) event.respondWith(receiveShare(event.request, scope));
  else answerFetch(event);
});
on('install', (event) => Promise.all([install(event), worker.skipWaiting()]));
on('activate', () => worker.clients.claim());
on('push', receivePush);
on('sync', sendInBackground);
on('message', (event) => (event.data === 'refresh' ? refreshForPage(event) : notifyForPage(event.data)));
on('notificationclick', ({ notification }) => openNotification(notification));
on('pushsubscriptionchange', ({ oldSubscription }) => renew(oldSubscription?.endpoint));
