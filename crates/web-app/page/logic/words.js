/** Folds letters and finds words, as `crates/protocol/src/search/words.rs` does for the search of messages. */

/** Symbols and lone Korean letters. Decomposed, `™` and `ㅠ` would become part of the word before them. */
const ALONE = String.raw`[\u3131-\u318e\p{So}\p{Cn}]`;
/** Thai, Lao, Burmese, Korean, Khmer, and the Chinese and Japanese scripts. */
const LACKS_SPACES = String.raw`[\u0e00-\u0eff\u1000-\u109f\u1100-\u115f\u1780-\u17ff\u3000-\u9fff\uf900-\ufaff\u{20000}-\u{3ffff}]`;
/** A sign that changes the character before it, such as an Indic vowel or the end of a Korean syllable. */
const MARK = String.raw`[\p{M}\u1160-\u11ff]`;
/** A character that is a word by itself. */
const SINGLE = String.raw`(?:${ALONE}|(?=${LACKS_SPACES})[\p{L}\p{N}])`;
const LETTER = String.raw`(?!${SINGLE}|${MARK})[\p{L}\p{N}]`;
/** Accents, the vowel signs of Hebrew and Arabic, Arabic's stretching line, variation selectors, skin tones, and what is invisible. */
const IGNORED = new RegExp([
  String.raw`(?=\p{M})[\u0300-\u036f\u1dc0-\u1dff\u20d0-\u20f0\ufe00-\ufe2f\u{e0100}-\u{e01ef}\u1ab0-\u1aff\u0590-\u06ff]`,
  String.raw`\u0640|\p{Emoji_Modifier}|(?!\u200b)\p{Cf}`,
].join('|'), 'gu');
/**
 * Latin letters that people type without their stroke or ligature, although Unicode does not decompose them.
 * @type {Record<string, string>}
 */
const WITHOUT_STROKE = { æ: 'ae', œ: 'oe', đ: 'd', ħ: 'h', ł: 'l', ø: 'o' };
const FOLDABLE = new RegExp(`[A-Z]+|(?!${ALONE})\\P{ASCII}`, 'gu');

/** The pattern of a word in a folded text. */
export const WORD = `${SINGLE}${MARK}*|(?:${LETTER}${MARK}*)+`;
/** The pattern of a space or a sign in a folded text. */
export const SEPARATOR = String.raw`(?!${ALONE})[^\p{L}\p{N}\p{M}]`;

/**
 * JavaScript cannot fold case. The way through the capital also joins `ß` with `ss`, `ς` with `σ`, and `ı` with `i`.
 * @param {string} letter
 */
function foldCase(letter) {
  const small = letter.toLowerCase().toUpperCase().toLowerCase();
  return WITHOUT_STROKE[small] ?? small;
}

/** Removes case, accents and width, and keeps spaces and signs. @param {string} text @returns {string} */
export const foldLetters = (text) =>
  text.replace(FOLDABLE, (found) => [...found.normalize('NFKD')].map(foldCase).join('').replace(IGNORED, ''));
