import { PASSING } from './request-error.js';
import { throttle } from './throttle.js';

/** The minimum time between two fetches, and the time until a failed one is repeated, in milliseconds. */
const PAUSE = 500;
const RETRY = 10_000;

/**
 * Returns a function that runs `fetch` soon. It does nothing until the chat has listed its services, so the reads of the first screen go first.
 * @param {import('./client.js').Client} client @param {() => Promise<void>} fetch @returns {() => void}
 */
export function refresher(client, fetch) {
  /** @type {() => void} */
  const run = throttle(async () => {
    await fetch().catch(({ reason }) => PASSING.has(reason) && setTimeout(run, RETRY));
    client.changed();
  }, PAUSE);
  return () => {
    if (client.features.hasAnswer) run();
  };
}
