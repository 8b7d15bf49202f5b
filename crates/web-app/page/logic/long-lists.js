/**
 * Pauses for lists that are costly to fetch. A larger chat has longer lists, more pages and more changes, so without pauses its load would
 * grow with the cube of its size.
 */

/** Whether a list of people or channels is too long to fetch at every occasion. @param {number} length @returns {boolean} */
export const isLong = (length) => length > 500;

/** Over how many milliseconds the pages spread their fetches after one signal: a minute for 10,000. @param {number} people @returns {number} */
export const spreadFor = (people) => (isLong(people) ? 6 * people : 0);

/** For how many milliseconds a list needs no routine check: ten minutes for 10,000. @param {number} length @returns {number} */
export const lifetimeOf = (length) => (isLong(length) ? 60 * length : 0);

/**
 * Returns a function that runs `action` at a random moment within some milliseconds, unless it is due already.
 * @param {() => void} action @returns {(spread: number) => void}
 */
export function staggered(action) {
  let isDue = false;
  return (spread) => {
    if (isDue) return;
    isDue = true;
    setTimeout(() => {
      isDue = false;
      action();
    }, spread * Math.random());
  };
}
