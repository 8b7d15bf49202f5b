/** Finds e-mail addresses in pasted text. It cleans them as the protocol's `accounts/address.rs` does, but only that refuses any. */

/** An address with its name, as mail programs copy it. */
const NAMED = /(?:"[^"\n]{0,200}" ?|(?<![^\s>,;])[^<>,;\n@"]{0,200})?<\s*([^<>\s]*)\s*>/g;
const INVISIBLE = /[\p{Default_Ignorable_Code_Point}\p{Cf}]/gu;
/** What stands before the first letter, digit or `@` of a word, and after the last. */
const STRAY_START = /^[^\p{L}\p{M}\p{N}@]*/u;
const STRAY_END = /(?<=[\p{L}\p{M}\p{N}@]|^)[^\p{L}\p{M}\p{N}@]*$/u;
const MAILBOX_SIGNS = "!#$%&'*+-/=?^_`{|}~";

/** @param {string} text @returns {string} */
export const withoutInvisible = (text) => text.replace(INVISIBLE, '');

/** An address may begin with a sign such as `'`, so that is removed only if it also follows. @param {string} word @returns {string} */
function withoutSurroundings(word) {
  const end = STRAY_END.exec(word)?.[0] ?? '';
  const keptSigns = (/** @type {string} */ start) => {
    const signs = [...start];
    const first = signs.findIndex((sign) => MAILBOX_SIGNS.includes(sign) && !end.includes(sign));
    return first < 0 ? '' : signs.slice(first).join('');
  };
  return word.slice(0, word.length - end.length).replace(STRAY_START, keptSigns).replace(/^mailto:/i, '');
}

/**
 * Splits a pasted list of e-mail addresses.
 * @param {string} text @returns {{addresses: string[], stray: string[]}} `stray` has the words that cannot be an address
 */
export function addressesIn(text) {
  const words = withoutInvisible(text).replace(NAMED, ' $1 ').split(/[\s,;]+/).map(withoutSurroundings).filter(Boolean);
  const distinct = [...new Map(words.map((word) => [word.toLowerCase(), word])).values()];
  const isAddress = (/** @type {string} */ word) => /^[^@]+@[^@]+$/.test(word);
  return { addresses: distinct.filter(isAddress), stray: distinct.filter((word) => !isAddress(word)) };
}
