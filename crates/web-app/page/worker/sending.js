/** Sends the batch that `BackgroundSending` has left, while no page is visible. */
import { listKind, Table } from '../database.js';
import { ATTEMPT_NEWS, ATTEMPTS, BATCHES } from '../logic/offline/background.js';
import { UNDECIDED } from '../logic/request-error.js';
import { pause } from '../logic/waits.js';
import { scope } from '../storage.js';
import { withChat } from './chat.js';
import { notifyForPage, pages } from './notifications.js';

/** @typedef {import('../logic/offline/background.js').Batch} Batch */
/** @typedef {import('./chat.js').Ask} Ask */

/** How long the worker goes on trying, in milliseconds. Browsers stop it after three minutes, and start it again much later. */
const PERSEVERANCE = 150_000;
const PAUSE = 3000;

/** The ids of the writes that are stored or refused. After a restart of the worker, receipts say so again. @type {Set<string>} */
const settled = new Set();
/** All events share one round at a time. @type {Promise<boolean> | undefined} */
let round;

/** Fails if something still waits, so that the browser tries again. @returns {Promise<void>} */
export async function sendInBackground() {
  const end = Date.now() + PERSEVERANCE;
  while (Date.now() < end) {
    // The page may still be storing the batch.
    await pause(PAUSE);
    round ??= sendBatch().then(() => true, () => false).finally(() => (round = undefined));
    if (await round) return;
  }
  throw new Error('what waits was not sent');
}

/** At a visible page, the user may still change or withdraw a write. @returns {Promise<void>} */
async function requireHidden() {
  if ((await pages()).some(({ visibilityState }) => visibilityState === 'visible')) throw new Error('a page is visible');
}

/** @returns {Promise<void>} */
async function sendBatch() {
  const [stored] = await listKind(BATCHES);
  if (!stored) return;
  const load = () => new Table(BATCHES, stored.user).get(stored.key);
  const next = (/** @type {Batch | undefined} */ batch) => batch?.writes.find(({ request }) => !settled.has(request.request_id));
  const attempts = new Table(ATTEMPTS, stored.user);
  await requireHidden();
  await withChat(stored.user, async (ask) => {
    for (let write = next(await load()); write; write = next(await load())) {
      const { request_id } = write.request;
      if (!(await attempts.get(request_id))?.failure && !(await hasArrived(ask, write))) {
        await requireHidden();
        const batch = await load();
        // A page has changed the batch while the receipt was on its way.
        if (JSON.stringify(next(batch)) !== JSON.stringify(write)) continue;
        await send(ask, write.request, attempts, batch.refusalNotice);
      }
      settled.add(request_id);
    }
    for (const read of (await load())?.reads ?? []) await markRead(ask, read);
  });
}

/** The chat forgets a request id after a day, but not its receipt. @param {Ask} ask @param {Batch['writes'][0]} write @returns {Promise<boolean>} */
async function hasArrived(ask, { request, after }) {
  const { found, next } = await ask('receipt', { of: request.request_id, after });
  return next ? hasArrived(ask, { request, after: next }) : !!found;
}

/**
 * @param {Ask} ask @param {Batch['writes'][0]['request']} request @param {Table} attempts
 * @param {string} refusalNotice in the user's language @returns {Promise<void>}
 */
async function send(ask, request, attempts, refusalNotice) {
  const sent = Date.now();
  await note(attempts, request.request_id, { sent });
  try {
    await ask(request.service, request);
  } catch (/** @type {any} */ error) {
    const { reason, description } = error;
    if (!reason || UNDECIDED.has(reason)) throw error;
    // The page sends a marker instead of a mark whose message is gone.
    if (request.service === 'mark_read') return;
    await note(attempts, request.request_id, { sent, failure: { reason, description } });
    if (Notification.permission === 'granted') await notifyForPage({ title: 'Papo', options: { body: refusalNotice } });
  }
}

/** @param {Table} attempts @param {string} id @param {import('../logic/offline/background.js').Attempt} attempt @returns {Promise<void>} */
async function note(attempts, id, attempt) {
  if (!(await attempts.set(id, attempt))) throw new Error('the attempt was not stored');
  const news = new BroadcastChannel(ATTEMPT_NEWS + scope);
  news.postMessage(id);
  news.close();
}

/** After a restore, the index may be that of a message which the user has not seen. @param {Ask} ask @param {Batch['reads'][0]} read @returns {Promise<void>} */
async function markRead(ask, { keys, link }) {
  const { messages } = await ask('lookup', { targets: [keys.upto] });
  if (messages[0]?.link === link) await ask('read', keys);
}
