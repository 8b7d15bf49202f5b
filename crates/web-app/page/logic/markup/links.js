/** Finds the addresses in a draft, as `crates/markup/src/link.rs` does in a message. */

/** A letter of a host's name. Typographic punctuation ends an address. */
const LETTER = String.raw`[^\0-/:-@[-\x60{-\xa0\u2060“”„‘‚«»‹›…—。，、；：！？（）「」『』【】《》،؟]`;
const LABEL = `${LETTER}+(?:-+${LETTER}+)*`;
const DOMAIN = String.raw`(?:${LABEL}\.)+(?=[a-z]{2})${LABEL}`;
const HOST_END = String.raw`(?![-.]?${LETTER}|[.:]*[_~@])`;
const HOST = String.raw`(?:${DOMAIN}|\d+(?:\.\d+){3}|\[[\da-f:.]+\]|(?!\d+\b)${LABEL})(?::\d+)?${HOST_END}`;
/** After a scheme, these would make the host the name of a user. */
const NO_USER = String.raw`(?![!$&'()*+,;=.:]+(?:${LETTER}|[-_~@]))`;
const IN_PATH = String.raw`(?:${LETTER}|[-!#$%&*+,./:;=?@\\^_~'])`;
const PATH = String.raw`(?:[/?](?:${IN_PATH}|\(${IN_PATH}*\)|\[${IN_PATH}*\]|\{${IN_PATH}*\})*)?`;
const IN_MAILBOX = String.raw`(?:${LETTER}|[-!#$%&'*+/=?^_\x60{|}~])`;
const ADDRESS = new RegExp([
  String.raw`(?<![a-z\d@])[a-z][a-z\d+.-]{0,30}://(?:${HOST}${NO_USER}|(?=/))${PATH}`,
  String.raw`(?<!${LETTER}|[-./@])www\.${HOST}${PATH}`,
  String.raw`(?<!${IN_MAILBOX}\.?|@)(${IN_MAILBOX}+(?:\.${IN_MAILBOX}+)*)@${DOMAIN}${HOST_END}(?!:\S)`,
].join('|'), 'giu');
const SAFE = /^(?:mailto:.*@|https?:\/\/[^/?#@\\]+(?:[/?#]|$))/i;
const DESTINATION = /(?<=\]\()(?:[^\s()`]|\([^\s()`]*\))+(?=\))/g;

/** The addresses that stand by themselves. @param {string} text @returns {{from: number, to: number, isLink: boolean}[]} */
export function addressesIn(text) {
  return [...text.matchAll(ADDRESS)].flatMap(({ 0: found, 1: mailbox, index }) => {
    let to = index + found.length;
    if (mailbox) return /`|^[*_~]+$/.test(mailbox) ? [] : { from: index + found.search(/[^*_~]/), to, isLink: true };
    while ("?!.,:;*'’–".includes(text[to - 1])) to--;
    // Emphasis that starts right before the address ends right after it.
    while ('_~'.includes(text[to - 1]) && text[to - 1] === text[index - 1]) to--;
    return { from: index, to, isLink: /^www\./i.test(found) || SAFE.test(found) };
  });
}

/** The addresses of `[label](address)`. @param {string} text @returns {{from: number, to: number}[]} */
export const destinationsIn = (text) => [...text.matchAll(DESTINATION)]
  .filter(([address]) => SAFE.test(address))
  .map(({ 0: address, index }) => ({ from: index, to: index + address.length }));

/** Whether a label has something that looks like an address. @param {string} label @returns {boolean} */
export const showsAddress = (label) => label.split(/\s/).some((word) => {
  const inner = /[\p{L}\p{N}](.*[\p{L}\p{N}])?/u.exec(word)?.[0] ?? '';
  return word.includes('://') || /\D\.|\.\D|[。．]/.test(inner) || inner.split('.').length > 3;
});

/** Whether a label looks like another address than its own, and so stays text. @param {string} label @param {string} address @returns {boolean} */
export function isMisleading(label, address) {
  const bare = (/** @type {string} */ text) => text.replace(/^(https?:\/\/|mailto:)|\/$/gi, '');
  return bare(label) !== bare(address) && showsAddress(label);
}
