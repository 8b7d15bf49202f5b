/** Waiting for a time, and for something that may take too long. */

/** @param {number} milliseconds @returns {Promise<undefined>} */
export const pause = (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds));

/** Waits for a promise, but not for long. @template T @param {Promise<T> | undefined} promise @param {number} milliseconds @returns {Promise<T | undefined>} */
export const within = (promise, milliseconds) => Promise.race([promise, pause(milliseconds)]);
