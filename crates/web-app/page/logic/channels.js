/** Finds the channels that a text names. */

/** @typedef {import('./directory.js').Listing} Listing */

/** A `#` that begins a word, and so is not part of an address or of `C#`. */
const SIGN = /(?<![^\s(["'“])#(?=[^\s#])/g;
/** No name is longer. */
const LONGEST = 512;

/**
 * Splits a text at the channels that it names. Names may have spaces, so the longest one that fits wins.
 * @param {string} text @param {(rest: string) => Listing[]} channelsFor returns those whose names may begin the rest of the text
 * @param {(word: string) => void} miss is told of each other word after a `#`
 * @returns {(string | {text: string, channel: string})[]}
 */
export function splitAtChannels(text, channelsFor, miss) {
  const parts = [];
  let done = 0;
  for (const { index } of text.matchAll(SIGN)) {
    if (index < done) continue;
    const after = text.slice(index + 1, index + LONGEST);
    const fits = (/** @type {string} */ name) =>
      after.slice(0, name.length).toLowerCase() === name.toLowerCase() && !/^[-_.]?[\p{L}\p{N}]/u.test(after.slice(name.length));
    const channels = channelsFor(after);
    const found = channels.flatMap(({ channel, title }) => [title ?? channel, channel].filter(fits).map(({ length }) => ({ channel, length })));
    const [longest] = found.sort((a, b) => b.length - a.length);
    if (!longest) {
      miss(after.split(/\s/, 1)[0]);
      continue;
    }
    parts.push(text.slice(done, index), { text: `#${after.slice(0, longest.length)}`, channel: longest.channel });
    done = index + 1 + longest.length;
  }
  return [...parts, text.slice(done)].filter(Boolean);
}
