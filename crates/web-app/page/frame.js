/** A hidden page has no frames, so waiting for one ends after this many milliseconds. */
const PATIENCE = 300;

/** Waits until the browser has painted what was drawn. @returns {Promise<void>} */
export function afterFrame() {
  return new Promise((resolve) => {
    requestAnimationFrame(() => setTimeout(resolve));
    setTimeout(resolve, PATIENCE);
  });
}
