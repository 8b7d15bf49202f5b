/** Digits and signs such as © count as emoji only with the selector that asks for a picture. */
const EMOJI = /\p{Emoji_Presentation}|\p{Emoji}\ufe0f|(?![©®™])\p{Extended_Pictographic}/u;

/**
 * Parts a status into the emoji with which it begins, and its words. A custom emoji has a `file`.
 * @param {string} text @param {Pick<import('./custom-emoji.js').CustomEmoji, 'split'>} custom
 * @returns {{emoji?: string, file?: string, words: string}}
 */
export function splitStatus(text, custom) {
  const [first = ''] = custom.split(text);
  if (typeof first !== 'string') return { emoji: first.code, file: first.file, words: text.slice(first.code.length).trim() };
  const start = new Intl.Segmenter().segment(first).containing(0)?.segment ?? '';
  return EMOJI.test(start) ? { emoji: start, words: text.slice(start.length).trim() } : { words: text };
}
