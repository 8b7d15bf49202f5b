/** How long the first attempt may wait for its answer to begin, in milliseconds. */
const PATIENCE = 4000;

/**
 * Like `fetch`, but asks again if nothing comes. After a change of networks, a request may leave on a connection that has died unnoticed.
 * @param {string} address @returns {Promise<Response>}
 */
export async function fetchFile(address) {
  const first = new AbortController();
  const timer = setTimeout(() => first.abort(), PATIENCE);
  try {
    return await fetch(address, { signal: first.signal });
  } catch (error) {
    if (!first.signal.aborted) throw error;
    return await fetch(address);
  } finally {
    clearTimeout(timer);
  }
}
