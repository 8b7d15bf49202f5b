/** Where an at sign begins a mention. The chat decides that in `crates/markup`, and the page must foresee it while a text is written. */

/** A letter that can be part of a longer word. Chinese, Japanese and Korean put no space before a mention. */
export const WORD_LETTER = String.raw`(?:(?=[\0-\u2e7f])[\p{Alphabetic}\p{N}])`;
/** An at sign after this invisible character, the word joiner, begins no mention. */
export const SILENCER = '\u2060';

/** The start of a word. An underscore joins words, unless it begins an emphasis. */
export const WORD_START = String.raw`(?<!${WORD_LETTER}_*|[/\\@${SILENCER}])`;
/** An at sign that begins a mention. `@ana/@bia` are two people, but `example.org/@ana` is a path. */
export const AT_SIGN = String.raw`(?=[@＠])(?:${WORD_START}|(?<=${WORD_START}[@＠][^\s@＠/]{1,64}/))[@＠]`;
