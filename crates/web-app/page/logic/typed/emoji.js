/** Emoji where the chat does not read a text as a message: in `+:eyes:`, and in a status. */
import { inTone, TONES } from '../emoji.js';

const SHORTCODE = /:([^\s:]{1,100}):(?::skin-tone-([2-6]):)?/g;
const PICTURE = String.raw`\p{Extended_Pictographic}[\p{Emoji_Modifier}\ufe0f\u{e0020}-\u{e007f}]*`;
const EMOJI = String.raw`${PICTURE}(?:\u200d${PICTURE})*|\p{Regional_Indicator}{2}|[\d#*]\ufe0f?\u20e3`;
const REACTION = new RegExp(String.raw`^\+(${SHORTCODE.source}|${EMOJI})$`, 'u');

/** Returns the emoji of a text that is only a plus sign and one emoji. @param {string} text @returns {string | undefined} */
export const reactionIn = (text) => REACTION.exec(text.trim())?.[1];

/** Replaces the names of standard emoji. @param {string} text @param {import('../emoji.js').Emoji[]} catalog @returns {string} */
export const withEmoji = (text, catalog) => text.replace(SHORTCODE, (typed, code, tone) => {
  const item = catalog.find(({ codes }) => codes.includes(code.toLowerCase()));
  return item ? inTone(item, TONES[tone - 2]) : typed;
});
