/** Longer timers overflow, and fire at once. */
const LONGEST_TIMER = 2 ** 31 - 1;

/**
 * Returns a function that sets when `action` runs: just after each of some times that lies ahead.
 * @param {() => void} action @returns {(times: (string | undefined)[]) => void}
 */
export function alarm(action) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  return function set(times) {
    clearTimeout(timer);
    const waits = times.map((time) => Date.parse(time ?? '') - Date.now()).filter((wait) => wait > 0);
    if (!waits.length) return;
    timer = setTimeout(() => {
      set(times);
      action();
    }, Math.min(Math.min(...waits) + 1, LONGEST_TIMER));
  };
}
