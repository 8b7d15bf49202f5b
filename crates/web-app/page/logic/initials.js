/** What stands for a person who has no picture. */

/** The number of hues in the style sheet. Each is a strong and a pale colour. */
export const HUES = 9;
const COLOURS = 2 * HUES;
/** A letter or a digit, with its accents or vowel signs. */
const LETTER = /[\p{L}\p{N}]\p{M}*/gu;
/** One of these fills the room of two other letters. */
const WIDE = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]/u;
const ARABIC = /\p{Script=Arabic}/u;

/** The first letters of a name's first and last word, or the first two of its only word. @param {string} label @returns {string} */
export function initialsOf(label) {
  // A label may end with the account's name in brackets.
  const name = label.normalize().replace(/(?<=\S) \(.*\)$/u, '');
  const words = name.split(/[\s._-]+/u).map((word) => word.match(LETTER) ?? []).filter((letters) => letters.length);
  if (!words.length) return /[^\p{Cf}\s]/u.exec(name)?.[0] ?? '';
  const first = words[0][0].toUpperCase();
  const second = words.length > 1 ? words[words.length - 1][0].toUpperCase() : words[0][1] ?? '';
  if (WIDE.test(first + second)) return first;
  // Joined letters would read as a word.
  return ARABIC.test(first) && second ? `${first}\u200c${second}` : first + second;
}

/** The number of a name's colour, by the hash FNV-1a. @param {string} name @returns {number} */
export function colourOf(name) {
  let hash = 0x811c9dc5;
  for (const letter of name.normalize().toLowerCase()) hash = Math.imul(hash ^ (letter.codePointAt(0) ?? 0), 0x01000193);
  // The lowest bits of this hash depend on few bits of the name.
  return ((hash ^ (hash >>> 16)) >>> 0) % COLOURS;
}
