/** Renews the push subscription. */
import { pause } from '../logic/waits.js';
import { withChat } from './chat.js';
import { registration, scope } from './scope.js';

/** The cache in which the page notes who has subscribed, and in which language. */
const SUBSCRIBER = `papo-subscriber:${scope}`;
/** The pauses before each attempt to renew the subscription, in milliseconds. Browsers soon stop a worker that waits. */
const RENEWAL_PAUSES = [0, 5000, 15_000];

/** `unreadable` is the text for a push that cannot be read. @returns {Promise<{user: string, language: string, unreadable?: string} | undefined>} */
export const readSubscriber = async () => (await caches.match(scope, { cacheName: SUBSCRIBER }))?.json();

/**
 * Gives the chat a new subscription after the browser has ended or replaced one. If that fails, the page does it at its next visit.
 * @param {string} [ended] the old endpoint, which not all browsers tell @returns {Promise<void>}
 */
export async function renew(ended) {
  for (const milliseconds of RENEWAL_PAUSES) {
    await pause(milliseconds);
    const subscriber = await readSubscriber();
    if (!subscriber || Notification.permission !== 'granted') return;
    try {
      return await withChat(subscriber.user, async (ask) => {
        const { key } = await ask('push');
        if (!key) return;
        const { endpoint, keys } = (await subscribe(key)).toJSON();
        await ask('subscribe', { endpoint, p256dh: keys?.p256dh, auth: keys?.auth, language: subscriber.language, page: scope });
        if (ended && ended !== endpoint) await ask('unsubscribe', { endpoint: ended });
      });
    } catch (error) {
      console.warn('the push subscription was not renewed', error);
    }
  }
}

/** The browser's subscription for the chat's key, which is made if necessary. @param {string} key @returns {Promise<PushSubscription>} */
async function subscribe(key) {
  const { pushManager } = registration;
  const options = { userVisibleOnly: true, applicationServerKey: key };
  return pushManager.subscribe(options).catch(async (error) => {
    if (error.name !== 'InvalidStateError') throw error;
    // It has one for an earlier key.
    await (await pushManager.getSubscription())?.unsubscribe();
    return pushManager.subscribe(options);
  });
}
