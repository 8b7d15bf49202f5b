/**
 * Returns a function that runs `action` soon, but never twice at a time, and with a pause after each run.
 * @param {() => Promise<void>} action @param {number} pause in milliseconds @returns {() => void}
 */
export function throttle(action, pause) {
  let [isDue, isBusy] = [false, false];
  const run = async () => {
    [isDue, isBusy] = [false, isDue];
    if (!isBusy) return;
    try {
      await action();
    } finally {
      setTimeout(run, pause);
    }
  };
  return () => {
    isDue = true;
    if (!isBusy) run();
  };
}
