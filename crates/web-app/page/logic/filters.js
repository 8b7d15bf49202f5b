/** Writes the filters of a search. */

/** What the chat takes for the beginning or the end of a phrase. It finds a name without them too. */
const QUOTES = /["“”„«»＂「」]/g;

/** @param {string} key such as `from` @param {'@' | '#'} sign @param {string} name @returns {string} */
export function nameFilter(key, sign, name) {
  const value = sign + name.replace(QUOTES, ' ').trim();
  return `${key}:${/\s/.test(value) ? `"${value}"` : value}`;
}
