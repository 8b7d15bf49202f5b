import { throttle } from '../throttle.js';

/** The minimum time between two fetches, and the pauses after news, in milliseconds. The last pause is repeated. */
const SPACING = 100;
const PAUSES = [2000, 4000, 8000, 15_000];

/**
 * Returns a function that fetches a bot's views at once. Their signals may be lost, so it fetches a few more times, and then goes on for
 * as long as `isNeeded` or the fetch fails.
 * @param {import('../client.js').Client} client @param {() => Promise<void>} fetch @param {() => boolean} isNeeded @returns {() => void}
 */
export function watcher(client, fetch, isNeeded) {
  let round = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  /** @type {() => void} */
  const run = throttle(async () => {
    clearTimeout(timer);
    const hasFailed = await fetch().then(() => false, () => true);
    client.changed();
    const last = PAUSES.length - 1;
    if (round < last || hasFailed || isNeeded()) timer = setTimeout(run, PAUSES[Math.min(round, last)]);
    round += 1;
  }, SPACING);
  return () => {
    round = 0;
    run();
  };
}
