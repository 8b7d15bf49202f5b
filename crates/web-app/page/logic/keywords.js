/** Finds the user's keywords in a text, to highlight them. Whether a message calls the user is for the servidor's counts to say. */

/** A word or a sign, its form without case and accents, and whether a space precedes it. @typedef {{key: string, start: number, end: number, isSpaced: boolean}} Token */
/** @typedef {{keyword: string, start: number, end: number}} Match */

export const MOST_KEYWORDS = 50;
export const LONGEST_KEYWORD = 50;

/** The characters that are words by themselves: symbols, and those of scripts without spaces. */
const SINGLE = String.raw`[\p{So}\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}ー\p{sc=Hangul}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]`;
const MARKS = String.raw`[\p{M}\p{Emoji_Modifier}]*`;
/** An address, a word or a sign. Markdown's marks and the hyphen count as spaces. */
const TOKEN = new RegExp(String.raw`[a-zA-Z]*://[!-(*-~]*|${SINGLE}${MARKS}|(?:(?!${SINGLE})[\p{L}\p{N}]${MARKS})+|[^\s*_~\x60-]`, 'gu');
/** Accents, the vowel signs of Hebrew and Arabic, variation selectors and skin tones. */
const IGNORED = /(?=\p{M})[\u0300-\u06ff]|\p{Variation_Selector}|\p{Emoji_Modifier}/gu;
/** What people type for the characters that Unicode does not decompose. @type {Record<string, string>} */
const TYPED = { ß: 'ss', ς: 'σ', æ: 'ae', œ: 'oe', đ: 'd', ħ: 'h', ı: 'i', ł: 'l', ø: 'o', '’': '\'' };
/** What makes `C++` or `C#` of a `C` before it. */
const GOES_ON = /^(?:\+\+|#(?!\d))(?![+#])/;

/** @param {string} word @returns {string} */
const keyOf = (word) => word.normalize('NFKD').toLowerCase().replace(IGNORED, '').replace(/[^ -~]/g, (letter) => TYPED[letter] ?? letter);

/** @param {string} text @returns {Token[]} */
function tokensOf(text) {
  /** @type {Token[]} */
  const tokens = [];
  for (const { 0: word, index: start } of text.matchAll(TOKEN)) {
    tokens.push({ key: keyOf(word), start, end: start + word.length, isSpaced: start !== tokens.at(-1)?.end });
  }
  return tokens;
}

/** The keywords in what the user has typed or pasted. @param {string} typed @returns {string[]} */
export const splitKeywords = (typed) => typed.split(/[,，、\n]/).map((part) => part.trim().replace(/\s+/g, ' ')).filter(Boolean);

/** Why the chat would refuse a keyword. @param {string} keyword @returns {'tooLong' | 'link' | 'noWord' | undefined} */
export function flawOfKeyword(keyword) {
  if (keyword.includes('://')) return 'link';
  if ([...keyword].length > LONGEST_KEYWORD) return 'tooLong';
  return /[\p{L}\p{N}\p{So}]/u.test(keyword) ? undefined : 'noWord';
}

/** One list of keywords. */
export class Keywords {
  /** The longest first. */
  #phrases;

  /** @param {string[]} [all] */
  constructor(all = []) {
    this.all = all;
    this.#phrases = all.map((keyword) => ({ keyword, tokens: tokensOf(keyword) })).sort((a, b) => b.tokens.length - a.tokens.length);
  }

  /** The keywords that a text has, each once. @param {string | null} [text] @returns {string[]} */
  foundIn(text) {
    return [...new Set(this.matchesIn(text ?? '').map(({ keyword }) => keyword))];
  }

  /** @param {string} text @returns {Match[]} in order, and without overlaps */
  matchesIn(text) {
    /** @type {Match[]} */
    const matches = [];
    const words = this.all.length ? tokensOf(text) : [];
    for (const [position, { key, start }] of words.entries()) {
      // `.NET` is not in `example.net`.
      if (key === '.' && /[a-z\d]/i.test(text.charAt(start - 1))) continue;
      for (const { keyword, tokens } of this.#phrases) {
        if (tokens[0]?.key !== key || start < (matches.at(-1)?.end ?? 0)) continue;
        const written = words.slice(position, position + tokens.length);
        const isSame = tokens.every((token, at) => token.key === written[at]?.key && (at === 0 || token.isSpaced === written[at].isSpaced));
        const { end } = written[written.length - 1];
        if (isSame && !GOES_ON.test(text.slice(end))) matches.push({ keyword, start, end });
      }
    }
    return matches;
  }
}
