/** A closed port and a wrong address look the same to a browser: nothing answers. The address of the page often tells them apart. */

const LOOPBACK = /^(127(\.\d+){3}|::1|(.+\.)?localhost)$/;
const PRIVATE = /^(10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.|f[cd][\da-f]{2}:)/i;
const NUMERIC = /^[\d.]+$|:/;

/**
 * The likeliest reason why no media reaches the call server.
 * @param {string | undefined} address of that server @param {string} hostname of the page @param {boolean} isFirefox
 * @returns {'port' | 'loopback' | 'firefox' | 'address' | 'private' | 'media'}
 */
export function mediaProblemOf(address, hostname, isFirefox) {
  const host = hostname.replace(/^\[|\]$/g, '');
  if (!address) return 'media';
  if (LOOPBACK.test(address)) {
    if (!LOOPBACK.test(host)) return 'loopback';
    return isFirefox ? 'firefox' : 'port';
  }
  if (address === host) return 'port';
  if (LOOPBACK.test(host)) return 'media';
  if (NUMERIC.test(host)) return 'address';
  return PRIVATE.test(address) ? 'private' : 'media';
}
