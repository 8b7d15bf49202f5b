/**
 * Finds the user's keywords in a message, to highlight them. Whether a message calls the user is for the servidor's counts to say.
 * This repeats `crates/protocol/src/preferences/keywords`, and both are tested against `testing/web/keywords.json`.
 */
import { withMentions } from './mention-names.js';
import { passagesOf } from './passages.js';
import { foldLetters, WORD } from './words.js';

/**
 * A word or a sign in its folded form, where it is in the text, and whether a space precedes it.
 * @typedef {{key: string, start: number, end: number, isSpaced: boolean}} Token
 */
/** @typedef {{keyword: string, start: number, end: number}} Match */
/** An entry, an event, or some of their keys. @typedef {Record<string, any>} Message */

export const MOST_KEYWORDS = 50;
export const LONGEST_KEYWORD = 50;

/** A word or a sign. Markdown's marks and the hyphen count as spaces, also after the backslash that other Markdown puts before them. */
const TOKEN = new RegExp(String.raw`${WORD}|(?!\\?[*_~\x60-])\S`, 'gu');
/** What makes `C++` or `C#` of a `C` before it. */
const GOES_ON = /^(?:\+\+|#(?!\d))(?![+#])/;

/** @param {string} text @returns {Token[]} */
function tokensOf(text) {
  let folded = '';
  /** For each unit of the folded text, the characters that it comes from. @type {{start: number, end: number}[]} */
  const origins = [];
  let end = 0;
  for (const character of text) {
    const letters = character === '\u200b' ? '' : foldLetters(character).replace('’', '\'');
    const origin = { start: end, end: (end += character.length) };
    // An accent belongs to the letter before it.
    if (!letters && origins.length) origins[origins.length - 1].end = end;
    folded += letters;
    while (origins.length < folded.length) origins.push(origin);
  }
  return [...folded.matchAll(TOKEN)].map(({ 0: key, index }, position, all) => {
    const before = all[position - 1];
    const isSpaced = !before || before.index + before[0].length < index;
    return { key, start: origins[index].start, end: origins[index + key.length - 1].end, isSpaced };
  });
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

  /**
   * The keywords that a message has, each once.
   * @param {Message} message @param {Pick<import('./client.js').Client, 'people' | 'store' | 'emoji'>} client @returns {string[]}
   */
  foundIn({ id = '', text, tree = [text ?? ''], mentions }, client) {
    if (!this.all.length) return [];
    const passages = passagesOf(withMentions(tree, { id, text, mentions }, client), (words) => client.emoji.split(words));
    return [...new Set(passages.flatMap((passage) => this.matchesIn(passage)).map(({ keyword }) => keyword))];
  }

  /**
   * A symbol matches only as a whole.
   * @param {import('./passages.js').Passage} passage @returns {Match[]} in order, and without overlaps
   */
  matchesIn({ text, isSymbol }) {
    /** @type {Match[]} */
    const matches = [];
    const words = tokensOf(text);
    for (const [position, { key, start, isSpaced }] of words.entries()) {
      // `.NET` is not in `example.net`.
      if (key === '.' && !isSpaced && /[a-z\d]$/.test(words[position - 1].key)) continue;
      for (const { keyword, tokens } of this.#phrases) {
        if (tokens[0]?.key !== key || start < (matches.at(-1)?.end ?? 0) || (isSymbol && tokens.length < words.length)) continue;
        const written = words.slice(position, position + tokens.length);
        const isSame = tokens.every((token, at) => token.key === written[at]?.key && (at === 0 || token.isSpaced === written[at].isSpaced));
        const { end } = written[written.length - 1];
        if (isSame && !GOES_ON.test(foldLetters(text.slice(end, end + 3)))) matches.push({ keyword, start, end });
      }
    }
    return matches;
  }
}
