/** Connects `BackgroundSending` to the browser, and asks the browser to keep what waits. */
import { Table } from './database.js';
import { ATTEMPT_NEWS, ATTEMPTS, BATCHES } from './logic/offline/background.js';
import { rememberedUser } from './session.js';
import { t } from './settings.js';
import { scope } from './storage.js';

/** Asks the browser to start the worker once it has a network. @param {string} tag @returns {Promise<boolean>} whether it will */
async function requestSync(tag) {
  try {
    const registration = /** @type {any} */ (await navigator.serviceWorker.getRegistration());
    await registration.sync.register(tag);
    return true;
  } catch {
    // There is no worker yet, or the user has forbidden it.
    return false;
  }
}

/** @param {string} user @returns {import('./logic/offline/background.js').Sender | undefined} nothing if the browser cannot send in the background */
export function senderOf(user) {
  if (!('SyncManager' in window) || !isSecureContext) return undefined;
  const batches = new Table(BATCHES, user);
  /** @param {import('./logic/offline/background.js').Batch | undefined} batch */
  const offer = async (batch) => {
    if (batch && rememberedUser() === user) {
      // A browser delays a tag that has failed, and gives it up after a few times.
      const tag = `${batch.writes.at(-1)?.request.request_id ?? 'reads'} ${document.visibilityState}`;
      const [isStored, isRequested] = await Promise.all([batches.set('', { ...batch, refusalNotice: t.offline.refused }), requestSync(tag)]);
      if (isStored) return isRequested;
    }
    // The batch before may hold what was withdrawn since.
    await batches.clear();
    return false;
  };
  return { offer, attempts: new Table(ATTEMPTS, user) };
}

/** Firefox asks its user, so the page waits until there is a reason. @param {import('./logic/client.js').Client} client @param {AbortSignal} signal */
function persistWhatWaits(client, signal) {
  const check = () => {
    const hasUnsent = () => client.connection.outbox.writes.length > 0 || client.uploads.inDraft().length > 0;
    if (!client.copy.standsIn || !hasUnsent()) return;
    client.removeEventListener('change', check);
    navigator.storage?.persist?.().catch((error) => console.warn('the storage was not made persistent', error));
  };
  client.addEventListener('change', check, { signal });
}

/** Looks after what waits, until `signal` aborts. @param {import('./logic/client.js').Client} client @param {AbortSignal} signal */
export function watchOutbox(client, signal) {
  const { background } = client;
  const update = () => background.update(document.hidden);
  const news = new BroadcastChannel(ATTEMPT_NEWS + scope);
  news.onmessage = () => background.adoptAttempts();
  signal.addEventListener('abort', () => news.close());
  background.adoptAttempts();
  client.addEventListener('change', update, { signal });
  document.addEventListener('visibilitychange', update, { signal });
  persistWhatWaits(client, signal);
}
