/** What the chat is asked before a write is sent, if the write may have arrived already or may have become needless. */
import { PASSING } from './connection.js';
import { isMessage } from './pending.js';

/** @typedef {import('./client.js').Client} Client */
/** @typedef {import('./outbox.js').Write} Write */
/** What takes the place of the chat's answer to a write. @typedef {{outcome: string, index?: number, reason?: string}} Verdict */

/** How much earlier than by the device's clock a message may have been stored, in milliseconds. */
const CLOCK_ERROR = 3600_000;
const LARGEST_PAGE = 200;

/**
 * @param {Client} client @param {Write} write
 * @returns {Promise<Verdict | undefined> | undefined} Without a verdict, the write is sent. The promise fails if it is worth asking again.
 */
export function inquire(client, write) {
  if (!write.sent) return write.isUnlessSaved ? askWhetherSaved(client, write) : undefined;
  // The device's clock may have been changed, so it does not decide whether the chat still remembers the id.
  const mayAsk = write.after !== undefined || client.features.offers('receipt');
  return mayAsk ? askWhetherArrived(client, write) : undefined;
}

/** Saving again would remove a reminder that another device has set. @param {Client} client @param {Write} write @returns {Promise<Verdict | undefined>} */
async function askWhetherSaved({ connection }, { request }) {
  const page = await connection.askOnce('saved', { limit: 1 }).catch(throwIfPassing);
  return page?.all?.includes(request.target) ? { outcome: 'stored', index: page.index } : undefined;
}

/** @param {Client} client @param {Write} write @returns {Promise<Verdict | undefined>} */
async function askWhetherArrived(client, write) {
  const receipt = await fetchReceipt(client, write).catch(throwIfPassing);
  if (receipt?.found) return { outcome: 'stored', index: receipt.found };
  if (write.withdrawn) {
    if (!receipt) return { outcome: 'failed', reason: 'unchecked' };
    if (!receipt.spent) return undefined;
    return write.isBeforeRestore ? { outcome: 'failed', reason: 'unchecked' } : { outcome: 'withdrawn' };
  }
  if (!receipt && client.connection.outbox.isForgotten(write)) return { outcome: 'failed', reason: 'expired' };
  const isInDoubt = write.isBeforeRestore && isMessage(write) && (await hasLookalike(client, write).catch(throwIfPassing));
  return isInDoubt ? { outcome: 'failed', reason: 'lookalike' } : undefined;
}

/** @param {Client} client @param {Write} write @returns {Promise<import('./connection.js').ChatEvent>} */
async function fetchReceipt({ connection }, { request, after = request.target ?? request.reply_to ?? 0 }) {
  let receipt = await connection.askOnce('receipt', { of: request.request_id, after });
  while (receipt.next) receipt = await connection.askOnce('receipt', { of: request.request_id, after: receipt.next });
  return receipt;
}

/**
 * A backup keeps a message, but not its request id. So after a restore, only the text shows that it may have arrived.
 * @param {Client} client @param {Write} write @returns {Promise<boolean>}
 */
async function hasLookalike({ connection, user }, { request, sent = 0 }) {
  const keys = { channel: request.channel, with: request.dst, limit: LARGEST_PAGE };
  let before;
  do {
    /** @type {{messages: {index: number, user: string, message: string | null, timestamp: string}[], older: boolean}} */
    const page = /** @type {any} */ (await connection.askOnce('messages', { ...keys, before }));
    const recent = page.messages.filter(({ timestamp }) => Date.parse(timestamp) >= sent - CLOCK_ERROR);
    if (recent.some((one) => one.user === user && one.message === request.message)) return true;
    before = page.older && recent.length === page.messages.length ? recent[0]?.index : undefined;
  } while (before);
  return false;
}

/** After any other failure, as during an upgrade, the page does without the answer. @param {{reason: string}} error @returns {undefined} */
function throwIfPassing(error) {
  if (error.reason === 'offline' || PASSING.has(error.reason)) throw error;
  return undefined;
}
