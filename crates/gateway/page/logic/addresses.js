/** Helps people to pass on addresses and commands that work. */

/** Whether a host leads every computer to itself. @param {string} hostname as `URL` normalizes it @returns {boolean} */
export const isLoopback = (hostname) => /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|\[::ffff:7f[\da-f]{2}:[\da-f]+\])$/.test(hostname);

/** A name as the last argument of a command, which neither the shell nor the program takes for anything else. @param {string} name @returns {string} */
export function shellWord(name) {
  const word = /^[\p{L}\p{N}_.-]+$/u.test(name) ? name : `'${name.replaceAll("'", "'\\''")}'`;
  return name.startsWith('-') ? `-- ${word}` : word;
}
