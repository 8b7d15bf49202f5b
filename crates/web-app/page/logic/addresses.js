/** Helps people to pass on addresses and commands that work. */

/** Whether a host leads every computer to itself. @param {string} hostname as `URL` normalizes it @returns {boolean} */
export const isLoopback = (hostname) => /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|\[::ffff:7f[\da-f]{2}:[\da-f]+\])$/.test(hostname);

/**
 * The address at which other computers open a page that this one opens at a loopback address. What is not typed stays as it is here.
 * @param {string} typed a host, perhaps with a port, or a whole address @param {string} page @returns {string | undefined}
 */
export function addressForOthers(typed, page) {
  const own = new URL(page);
  const text = typed.trim();
  const isWhole = /^https?:\/\//i.test(text);
  let other;
  try {
    other = new URL(isWhole ? text : `${own.protocol}//${text}`);
  } catch {
    return undefined;
  }
  if (isLoopback(other.hostname)) return undefined;
  if (isWhole) return `${other.origin}${other.pathname}`;
  if (!/:\d+\/?$/.test(text)) other.port = own.port;
  return `${other.origin}${own.pathname}`;
}

/**
 * Whether the gateway's guard against DNS rebinding would refuse an address.
 * @param {string} address @param {string[]} [allowed] names, and endings with their dot; undefined without the guard @returns {boolean}
 */
export function isRefusedName(address, allowed) {
  const { protocol, hostname } = new URL(address);
  const name = hostname.replace(/\.$/, '');
  if (!allowed || protocol === 'https:' || !name.includes('.') || /^[\d.]+$/.test(name)) return false;
  return !allowed.some((entry) => (entry.startsWith('.') ? name.endsWith(entry) : name === entry));
}

/** A name as the last argument of a command, which neither the shell nor the program takes for anything else. @param {string} name @returns {string} */
export function shellWord(name) {
  const word = /^[\p{L}\p{N}_.-]+$/u.test(name) ? name : `'${name.replaceAll("'", "'\\''")}'`;
  return name.startsWith('-') ? `-- ${word}` : word;
}

/** The address of a message at any port, or of a channel at the usual one. Other programs on a developer's computer may have such routes too. */
const OWN_LINK = /^https?:\/\/(?:(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?\/(#\/m\/[\da-f]+-[\da-f]+)|127\.0\.0\.1:8080\/(#\/c\/.+))$/;

/**
 * Where a link in a text leads. One that was copied or imported on the chat's own computer would lead every other computer to itself.
 * @param {string} link @param {string} page the address of this page @returns {string}
 */
export function reachableLink(link, page) {
  const [, message, channel] = OWN_LINK.exec(link) ?? [];
  const route = message ?? channel;
  return route && !isLoopback(new URL(page).hostname) ? page + route : link;
}
