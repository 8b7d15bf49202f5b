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

/** An option that comes twice, if there is one. @param {string[]} options @returns {string | undefined} */
export function repeatedIn(options) {
  const keys = options.map((option) => option.normalize().toLowerCase());
  return options.find((_, n) => keys.indexOf(keys[n]) < n);
}

/** The one of `NUMBERS` with which a line begins. @param {string} line @returns {string | undefined} */
const numberOf = (line) => NUMBERS.find((emoji) => bare(emoji) === bare(NUMBERED.exec(line)?.[1] ?? ''));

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
  /** @type {Poll['options']} */
  const options = [];
  for (const [first, ...rest] of lines) {
    if (typeof first !== 'string') return undefined;
    // An edit may remove or move options, and the others keep their numbers.
    const emoji = numberOf(first);
    if (!emoji || options.some((option) => option.emoji === emoji)) return undefined;
    options.push({ emoji, words: [first.replace(NUMBERED, ''), ...rest] });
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

/** Whether a reaction is a vote. @param {Entry} entry @param {string} emoji @returns {boolean} */
export const isOption = (entry, emoji) => !!pollOf(entry)?.options.some((option) => bare(option.emoji) === bare(emoji));

/** @param {Entry} entry @param {string} emoji of an option @returns {string[]} */
export const votersOf = (entry, emoji) =>
  [...new Set(groupsOf(entry).filter((group) => bare(group.emoji) === bare(emoji)).flatMap((group) => giversOf(entry, group)))];

/** @param {Entry} entry @param {string[]} emoji @returns {Entry} */
const withoutReactions = (entry, emoji) =>
  ({ ...entry, reaction_groups: groupsOf(entry).filter((group) => !emoji.some((one) => bare(group.emoji) === bare(one))) });

/** A poll's entry with only those reactions that are no votes, not even for a removed option. @param {Entry} entry @returns {Entry} */
export const withoutVotes = (entry) => withoutReactions(entry, NUMBERS);

/** Any entry without the votes for removed options. Only their voters could take them back. @param {Entry} entry @returns {Entry} */
export const withoutLostVotes = (entry) =>
  (pollOf(entry) ? withoutReactions(entry, NUMBERS.filter((emoji) => !isOption(entry, emoji))) : entry);

/** The options as they were typed, by their emoji. A text that is no poll has none. @param {Entry['text']} text @returns {Map<string, string>} */
export const typedOptions = (text) => new Map(pollOf({ text })?.options.map(({ emoji, words }) => [emoji, words.join('').trim()]));

/**
 * The numbers with votes to which an edit of a poll gives other words. A removed option lacks `to`, and one that gets its votes `from`.
 * @param {Entry} entry @param {string} text @returns {{from?: string, to?: string}[]}
 */
export function changedVotes(entry, text) {
  const before = typedOptions(entry.text);
  const after = typedOptions(text);
  const voted = before.size ? NUMBERS.filter((emoji) => votersOf(entry, emoji).length > 0) : [];
  return voted.map((emoji) => ({ from: before.get(emoji), to: after.get(emoji) })).filter(({ from, to }) => from !== to);
}

/** Whether an edit gives another meaning to a number that has votes. @param {Entry} entry @param {string} text @returns {boolean} */
export const changesVotes = (entry, text) => changedVotes(entry, text).length > 0;

/** Whether an edit replaces a question on which people have voted. @param {Entry} entry @param {string} text @returns {boolean} */
export function changesQuestion(entry, text) {
  const hasVotes = [...typedOptions(entry.text).keys()].some((emoji) => votersOf(entry, emoji).length > 0);
  const [before, after] = [entry.text ?? '', text].map((whole) => whole.split('\n')[0].trim());
  return hasVotes && before !== after;
}

/** Undoes a renumbering that would part options from their votes. @param {Entry} entry @param {string} text of the edit @returns {string} */
export function withEarlierNumbers(entry, text) {
  const options = [...typedOptions(text)];
  if (!changesVotes(entry, text) || repeatedIn(options.map(([, words]) => words))) return text;
  const earlier = new Map([...typedOptions(entry.text)].map(([emoji, words]) => [words, emoji]));
  const kept = options.map(([, words]) => earlier.get(words));
  const hasLostVotes = (/** @type {string} */ emoji) => !isOption(entry, emoji) && votersOf(entry, emoji).length > 0;
  const wanted = options.map(([emoji], n) => kept[n] ?? (kept.includes(emoji) || hasLostVotes(emoji) ? undefined : emoji));
  const free = NUMBERS.filter((emoji) => !wanted.includes(emoji)).sort((a, b) => votersOf(entry, a).length - votersOf(entry, b).length);
  const numbers = new Map(options.map(([emoji], n) => [emoji, wanted[n] ?? free.shift()]));
  return text.split('\n').map((line) => {
    const number = numbers.get(numberOf(line) ?? '');
    return number ? line.replace(NUMBERED, `${number} `) : line;
  }).join('\n');
}
