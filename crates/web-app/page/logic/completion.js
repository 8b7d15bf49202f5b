/** What can be completed in the text field: names, channels, emoji and commands. */
import { AT_SIGN, WORD_LETTER, WORD_START } from './mentions.js';
import { endsInCode } from './outgoing.js';

const WORD = String.raw`[^\s@＠#＃:：,，]{1,64}`;
/** The name of a person or a channel, as far as it is typed. A space at the end closes only a name of one word. */
const NAME = String.raw`((?:${WORD}(?:(?: ${WORD}){1,6} ?)?)?)$`;
/** The beginnings at the end of a text, by their signs. Chinese and Japanese input methods type the wide forms of the signs. */
const BEGUN = {
  '@': new RegExp(`${AT_SIGN}${NAME}`, 'u'),
  // Neither `&#65` nor `color:#fa0` is a channel.
  '#': new RegExp(`${WORD_START}(?<![&:=#])[#＃]${NAME}`, 'u'),
  // Neither `std::fs` nor `${a}:id` is an emoji.
  ':': new RegExp(String.raw`(?<!${WORD_LETTER}|(?![("'])[!-~])[:：]([\p{L}\p{M}\d_.+'-]{1,100})$`, 'u'),
};
/** A web address at the end of a text, in which no sign means anything. */
const ADDRESS = /(?:https?:\/\/|www\.)[!-~]*$/i;

/** The sign and the word that end a text, if they can be completed. A wide sign is returned as the usual one. @param {string} text @returns {string[]} */
export function begunIn(text) {
  if (/^\/[\p{L}\p{M}\p{N}_-]{0,32}$/u.test(text)) return ['/', text.slice(1)];
  // The plus sign of a reaction is no word before the colon.
  const end = text.replace(/^\+(?=[:：])/, '').slice(-200);
  for (const [sign, pattern] of Object.entries(BEGUN)) {
    const found = pattern.exec(end);
    if (found) return ADDRESS.test(end.slice(0, found.index + 1)) || endsInCode(text) ? [] : [sign, found[1]];
  }
  return [];
}

/** Whether a text ends in an emoji's name whose colon follows a word, as ordinary colons do too. @param {string} text @returns {boolean} */
export function endsInDoubtfulEmoji(text) {
  const [sign, begun] = begunIn(text);
  return sign === ':' && /[\p{L}\p{N}]$/u.test(text.slice(0, -begun.length - 1).slice(-2));
}
