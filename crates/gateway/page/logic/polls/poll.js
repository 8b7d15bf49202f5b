/** A poll is an ordinary text: a line with 📊 and the question, and a line with a numbered emoji for each option. Its votes are reactions. */
import { bare, giversOf, groupsOf } from '../reactions.js';

/** @typedef {import('../entry.js').Entry} Entry */
/** @typedef {import('../entry.js').TextNode} TextNode */
/** @typedef {{question: TextNode[], options: {emoji: string, words: TextNode[]}[]}} Poll */

const MARK = '📊';
export const NUMBERS = [...[...'123456789'].map((digit) => `${digit}\ufe0f\u20e3`), '🔟'];
const NUMBERED = /^\s*(\d\ufe0f?\u20e3|🔟)\ufe0f?\s*/u;

/** @param {string} question @param {string[]} options @returns {string} */
export const pollText = (question, options) => [`${MARK} ${question}`, ...options.map((option, n) => `${NUMBERS[n]} ${option}`)].join('\n');

/** The lines of a text, without the empty ones. There are none unless it has only paragraphs. @param {TextNode[]} tree @returns {TextNode[][]} */
function linesOf(tree) {
  /** @type {TextNode[][]} */
  const lines = [];
  for (const block of tree) {
    if (typeof block === 'string' || block.type !== 'paragraph') return [];
    lines.push([]);
    for (const node of block.children ?? []) {
      const [first, ...later] = typeof node === 'string' ? node.split('\n') : node.type === 'break' ? ['', ''] : [node];
      lines[lines.length - 1].push(first);
      lines.push(...later.map((start) => [start]));
    }
  }
  return lines.map((line) => line.filter(Boolean)).filter((line) => line.some((node) => typeof node !== 'string' || node.trim()));
}

/** @param {TextNode[]} tree @returns {Poll | undefined} */
function pollIn(tree) {
  const [question, ...lines] = linesOf(tree);
  if (lines.length < 2 || lines.length > NUMBERS.length || typeof question[0] !== 'string' || !question[0].startsWith(MARK)) return undefined;
  const options = [];
  for (const [n, [first, ...rest]] of lines.entries()) {
    if (typeof first !== 'string' || bare(NUMBERED.exec(first)?.[1] ?? '') !== bare(NUMBERS[n])) return undefined;
    options.push({ emoji: NUMBERS[n], words: [first.replace(NUMBERED, ''), ...rest] });
  }
  return { question: [{ type: 'paragraph', children: question }], options };
}

/** @param {Pick<Entry, 'text' | 'tree'>} message @returns {Poll | undefined} */
export function pollOf({ text, tree }) {
  if (!text?.startsWith(MARK)) return undefined;
  const plain = pollIn([{ type: 'paragraph', children: [text] }]);
  const formatted = tree && pollIn(tree);
  // Marks in two options may have become one emphasis, which hides the line between them.
  return formatted?.options.length === plain?.options.length ? formatted : plain;
}

/** @param {Entry} entry @param {string} emoji of an option @returns {string[]} */
export const votersOf = (entry, emoji) =>
  [...new Set(groupsOf(entry).filter((group) => bare(group.emoji) === bare(emoji)).flatMap((group) => giversOf(entry, group)))];

/** The entry with only those reactions that are no votes. @param {Entry} entry @param {Poll} poll @returns {Entry} */
export const withoutVotes = (entry, { options }) =>
  ({ ...entry, reaction_groups: groupsOf(entry).filter((group) => !options.some(({ emoji }) => bare(group.emoji) === bare(emoji))) });

/** Whether an edit changes or removes an option that has votes. @param {Entry} entry @param {string} text @returns {boolean} */
export function changesVotes(entry, text) {
  const before = pollOf({ text: entry.text })?.options ?? [];
  const after = pollOf({ text })?.options ?? [];
  return before.some(({ emoji, words }, n) => votersOf(entry, emoji).length > 0 && words.join('').trim() !== after[n]?.words.join('').trim());
}
