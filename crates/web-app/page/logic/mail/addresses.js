/** An address with its name, as mail programs copy it. */
const NAMED = /(?:"[^"\n]{0,200}" ?|(?<![^\s>,;])[^<>,;\n@"]{0,200})?<([^<>\s]*)>/g;

/**
 * Splits a pasted list of e-mail addresses. Only the chat decides which ones are valid.
 * @param {string} text @returns {{addresses: string[], stray: string[]}} `stray` has the words that cannot be an address
 */
export function addressesIn(text) {
  const words = text.replace(NAMED, ' $1 ').split(/[\s,;]+/).map((word) => word.replace(/^mailto:/i, '')).filter(Boolean);
  const distinct = [...new Map(words.map((word) => [word.toLowerCase(), word])).values()];
  const isAddress = (/** @type {string} */ word) => /^[^@]+@[^@]+$/.test(word);
  return { addresses: distinct.filter(isAddress), stray: distinct.filter((word) => !isAddress(word)) };
}
