/** What the chat is asked before a write is sent, if the write may have arrived already or may have become needless or wrong. */
import { fingerprintOf } from './expectations/expectation.js';
import { isMessage } from './pending.js';
import { UNDECIDED } from './request-error.js';

/** @typedef {import('./client.js').Client} Client */
/** @typedef {import('./outbox.js').Write} Write */
/** What takes the place of the chat's answer to a write. @typedef {{outcome: string, index?: number, reason?: string}} Verdict */

/** How far back a message is looked for by its text. */
const MOST_PAGES = 25;
const LARGEST_PAGE = 200;

/**
 * @param {Client} client @param {Write} write
 * @returns {Promise<Verdict | undefined> | undefined} Without a verdict, the write is sent. The promise fails if it is worth asking again.
 */
export function inquire(client, write) {
  /** @type {(typeof askWhetherSaved)[]} */
  const questions = [];
  // The device's clock may have been changed, so it does not decide that the chat still remembers the id.
  if (write.sent) questions.push(askWhetherArrived);
  else if (write.handedOver !== undefined) questions.push(askWorker);
  if (indexIn(write) && write.link && !client.connection.outbox.isOwn(write)) questions.push(askWhetherSameMessage);
  if (!write.sent && write.isUnlessSaved) questions.push(askWhetherSaved);
  return questions.length ? firstVerdict(client, write, questions) : undefined;
}

/** @param {Client} client @param {Write} write @param {(typeof askWhetherSaved)[]} questions @returns {Promise<Verdict | undefined>} */
async function firstVerdict(client, write, questions) {
  for (const ask of questions) {
    const verdict = await ask(client, write);
    if (verdict) return verdict;
  }
  return undefined;
}

/** @param {Write} write @returns {number | undefined} */
const indexIn = ({ request }) => request.target ?? request.reply_to;

/** The tab that made a write may have missed a restore. @param {Client} client @param {Write} write @returns {Promise<Verdict | undefined>} */
async function askWhetherSameMessage({ connection }, write) {
  const answer = await connection.askOnce('lookup', { targets: [indexIn(write)] }).catch(throwIfPassing);
  const found = answer?.messages[0];
  if (!found) return undefined;
  if (found.link !== write.link) return { outcome: 'misdirected' };
  const isLeftToChat = write.request.expect?.revision;
  return !isLeftToChat && hasOtherText(found, write) ? { outcome: 'failed', reason: 'text_changed' } : undefined;
}

/** @param {{message: string | null, edited?: string}} found @param {Write} write @returns {boolean} */
function hasOtherText({ message, edited }, { request, fingerprint }) {
  if (!edited || message === null || message === request.message) return false;
  return fingerprint !== undefined && fingerprint !== fingerprintOf(message);
}

/** The service worker may have sent a write while the page was closed or frozen. @param {Client} client @param {Write} write @returns {Promise<Verdict | undefined>} */
async function askWorker(client, write) {
  await client.background.adoptAttempts();
  return write.sent && !write.failure ? askWhetherArrived(client, write) : undefined;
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
  if (isInDoubt) return { outcome: 'failed', reason: 'lookalike' };
  // A text that the user has replaced is not published.
  const isCorrected = write.isSuperseded || (write.correction ?? write.request.message) !== write.request.message;
  if (!receipt || !isCorrected) return undefined;
  if (receipt.spent) return { outcome: 'superseded' };
  client.connection.syncOutbox();
  client.connection.outbox.note(write, { isSuperseded: true });
  return undefined;
}

/** @param {Client} client @param {Write} write @returns {Promise<import('./connection.js').ChatEvent>} */
export async function fetchReceipt({ connection }, write) {
  for (;;) {
    const { after } = write;
    const receipt = await connection.askOnce('receipt', { of: write.request.request_id, after });
    if (!receipt.next) return receipt;
    connection.syncOutbox();
    if (!connection.outbox.holds(write)) return receipt;
    // A long search goes on here after an interruption. A restore has it begin again.
    if (write.after === after) connection.outbox.note(write, { after: receipt.next });
  }
}

/**
 * A backup keeps a message, but not its request id. So after a restore, only the text shows that it may have arrived.
 * @param {Client} client @param {Write} write @returns {Promise<boolean>}
 */
async function hasLookalike({ connection, user }, { request, follows }) {
  const keys = { channel: request.channel, with: request.dst, limit: LARGEST_PAGE };
  let before;
  for (let pages = 0; pages < MOST_PAGES; pages++) {
    /** @type {{messages: {index: number, user: string, message: string | null, timestamp: string}[], older: boolean}} */
    const page = /** @type {any} */ (await connection.askOnce('messages', { ...keys, before }));
    const later = page.messages.filter(({ timestamp }) => !follows || Date.parse(timestamp) > Date.parse(follows));
    if (later.some((one) => one.user === user && one.message === request.message)) return true;
    if (!page.older || !later.length || later.length < page.messages.length) break;
    before = later[0].index;
  }
  return false;
}

/** After any other failure, the page does without the answer. @param {{reason: string}} error @returns {undefined} */
function throwIfPassing(error) {
  if (error.reason === 'offline' || UNDECIDED.has(error.reason)) throw error;
  return undefined;
}
