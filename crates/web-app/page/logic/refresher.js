import { PASSING } from './request-error.js';
import { throttle } from './throttle.js';

/** The minimum time between two fetches, and the time until a failed one is repeated, in milliseconds. */
const PAUSE = 500;
const RETRY = 10_000;

/**
 * Returns a function that runs `fetch` soon, and redraws after it. It does nothing until the chat has listed its services, so the reads of
 * the first screen go first. Its method `now` is for whoever waits for the answer. Fetches take turns, so no answer overtakes another.
 * @param {import('./client.js').Client} client @param {() => Promise<void>} fetch @returns {(() => void) & {now: () => Promise<void>}}
 */
export function refresher(client, fetch) {
  /** @type {Promise<void> | undefined} */
  let latest;
  const now = async () => {
    const fetching = latest = latest ? latest.then(fetch, fetch) : fetch();
    try {
      await fetching;
    } finally {
      if (latest === fetching) latest = undefined;
      client.changed();
    }
  };
  /** @type {() => void} */
  const run = throttle(() => now().catch(({ reason }) => void (PASSING.has(reason) && setTimeout(run, RETRY))), PAUSE);
  return Object.assign(() => void (client.features.hasAnswer && run()), { now });
}
