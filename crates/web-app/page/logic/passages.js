/** The words of a message as a reader sees them. This repeats `crates/markup/src/passage.rs`. */
import { showsAddress } from './markup/links.js';
import { plainText } from './tree.js';

/** @typedef {import('./entry.js').TextNode} TextNode */
/**
 * Words without their formatting, or a symbol: a mention, a custom emoji or the address of a link, which a reader sees as one thing.
 * @typedef {{text: string, isSymbol?: boolean}} Passage
 */
/** @typedef {(text: string) => (string | {code: string})[]} SplitAtEmoji */

const WITHIN_WORDS = ['strong', 'emphasis', 'strike', 'link'];
const WITHOUT_WORDS = ['task', 'rule', 'time'];

/** @param {TextNode[]} tree @param {SplitAtEmoji} splitAtEmoji @returns {Passage[]} */
export function passagesOf(tree, splitAtEmoji) {
  /** @type {Passage[]} */
  const passages = [{ text: '' }];
  for (const part of partsOf(tree, splitAtEmoji)) {
    if (typeof part === 'string') passages[passages.length - 1].text += part;
    else passages.push(part, { text: '' });
  }
  return passages.filter(({ text }) => text);
}

/**
 * A string goes on with the words before it.
 * @param {TextNode[]} nodes @param {SplitAtEmoji} splitAtEmoji @returns {(string | Passage)[]}
 */
const partsOf = (nodes, splitAtEmoji) => nodes.flatMap((node) => {
  if (typeof node === 'string') {
    return splitAtEmoji(node).map((part) => (typeof part === 'string' ? part : { text: part.code, isSymbol: true }));
  }
  const { type, text = '', children = [] } = node;
  if (type === 'code') return text;
  if (type === 'break') return '\n';
  if (type === 'mention') return { text, isSymbol: true };
  if (type === 'link' && showsAddress(plainText(children))) return { text: plainText(children), isSymbol: true };
  if (WITHOUT_WORDS.includes(type)) return { text: '' };
  const parts = partsOf(children, type === 'verbatim' ? (whole) => [whole] : splitAtEmoji);
  return WITHIN_WORDS.includes(type) ? parts : [{ text }, ...parts, { text: '' }];
});
