/**
 * The user's writes that do not pass through the outbox, such as those of channels, people and settings. Such a write must not take effect
 * when nobody expects it. So it leaves only over a connection that has just answered, it is never repeated, and the page shows it while it waits.
 */
import { RequestError } from './request-error.js';

/** The time until the page says that a write waits, and the longest wait before it leaves. In milliseconds. */
const FRESH = 700;
const PATIENCE = 10_000;

/** What a dialog does once it is confirmed. `signal` says that the user has closed it. @typedef {{signal: AbortSignal, stored: () => void}} Submission */
/**
 * @typedef {object} DirectWrite
 * @property {'preparing' | 'sent' | 'unsure'} stage  `unsure`: it has got no answer, and is being withdrawn.
 * @property {() => void} cancel  Has an effect only while the write is `preparing`.
 * @property {Submission} [submission]
 */
/**
 * @template Answer
 * @typedef {object} Steps
 * @property {(signal: AbortSignal) => Promise<unknown>} prepare  Shows that the connection works, and changes nothing.
 * @property {(doubt: () => void) => Promise<Answer>} [send]  Calls `doubt` if the answer is lost.
 * @property {AbortSignal} [signal]  Cancels it.
 * @property {number} [patience]  How long `prepare` may take.
 */

/** The writes that the page must show, the oldest first. Dispatches `change`. */
export const slowWrites = Object.assign(new EventTarget(), { all: /** @type {DirectWrite[]} */ ([]) });

const changed = () => slowWrites.dispatchEvent(new Event('change'));

/** Those that are running. Dialogs are modal, so a new write belongs to the last one. @type {Submission[]} */
let submissions = [];

/**
 * Runs a submission. Once it is cancelled, none of its writes leaves, not even one that follows a slow read.
 * @template Result @param {Submission} submission @param {() => Promise<Result>} run @returns {Promise<Result>}
 */
export async function runSubmission(submission, run) {
  submissions.push(submission);
  try {
    return await run();
  } finally {
    submissions = submissions.filter((other) => other !== submission);
  }
}

/**
 * Sends a write now or never. It fails with `cancelled` or `offline` if it has not left.
 * @template Answer @param {Steps<Answer>} steps @returns {Promise<Answer>} the result of the last step
 */
export async function writeDirectly({ prepare, send, signal, patience = PATIENCE }) {
  const submission = submissions.at(-1);
  const stop = new AbortController();
  const refuse = (/** @type {string} */ reason) => stop.abort(new RequestError({ reason }));
  /** @type {DirectWrite} */
  const write = { stage: 'preparing', cancel: () => refuse('cancelled'), submission };
  const enter = (/** @type {DirectWrite['stage']} */ stage) => {
    write.stage = stage;
    changed();
  };
  const show = () => {
    slowWrites.all.push(write);
    changed();
  };
  for (const cause of [signal, submission?.signal]) {
    if (cause?.aborted) write.cancel();
    cause?.addEventListener('abort', write.cancel, { signal: stop.signal });
  }
  stop.signal.throwIfAborted();
  const deadline = Date.now() + patience;
  const timers = [setTimeout(show, FRESH), setTimeout(() => refuse('offline'), patience)];
  try {
    const prepared = await unlessAborted(prepare(stop.signal), stop.signal);
    // Timers stand still while a device sleeps.
    if (Date.now() > deadline) refuse('offline');
    stop.signal.throwIfAborted();
    if (!send) return /** @type {Answer} */ (prepared);
    enter('sent');
    const answer = await send(() => enter('unsure'));
    submission?.stored();
    return answer;
  } finally {
    stop.abort();
    for (const timer of timers) clearTimeout(timer);
    slowWrites.all = slowWrites.all.filter((other) => other !== write);
    changed();
  }
}

/** @param {Promise<unknown>} promise @param {AbortSignal} signal @returns {Promise<unknown>} */
const unlessAborted = (promise, signal) => new Promise((resolve, reject) => {
  signal.addEventListener('abort', () => reject(signal.reason));
  promise.then(resolve, reject);
});
