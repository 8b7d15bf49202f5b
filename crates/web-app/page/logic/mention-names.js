/** Shows the people whom a message names by their display names. */
import { AT_SIGN, CROWDS } from './mentions.js';
import { isDeleted } from './people.js';
import { withDisplayNames } from './tree.js';

/** @typedef {import('./entry.js').TextNode} TextNode */
/** @typedef {Pick<import('./entry.js').Entry, 'id' | 'text' | 'tree' | 'mentions'>} Message */
/** @typedef {Pick<import('./client.js').Client, 'people' | 'store'>} Chat */

const WORD = String.raw`[\p{L}\p{N}](?:[-_.']?[\p{L}\p{M}\p{N}]){0,40}(?![-_.]?[\p{L}\p{N}])`;
/** The words after an at sign that may be the name of an account. */
const NAMED = new RegExp(String.raw`${AT_SIGN}(${WORD}(?: ${WORD}){0,2})`, 'gu');
/** In a large chat each name is looked up, and a pasted log must not cause thousands of lookups. */
const MOST_SIGNS = 20;

/**
 * Marks all mentions in some words of a message.
 * @param {TextNode[]} words @param {Message} message @param {Chat} client @returns {TextNode[]}
 */
export function withMentions(words, { id, text, mentions = [] }, { people, store }) {
  const marked = withDisplayNames(words, mentions.flatMap((user) => people.get(user) ?? []));
  const conversation = store.find(id);
  const signs = text?.match(/[@＠]/g)?.length ?? 0;
  const isPublic = conversation?.isChannel && (conversation.isPrivate === false || !conversation.joined);
  // The chat records only the mentions of those who may read a message. In a public channel, any other word named nobody.
  if (!signs || signs > MOST_SIGNS || !conversation || isPublic) return marked;
  // A newcomer may have the name of the deleted account that a word has called.
  if (mentions.some(isDeleted)) return marked;
  /** @param {string} name */
  const accountOf = (name) => (CROWDS.includes(name.toLowerCase()) || text?.includes(`\\@${name}`) ? undefined : people.get(name)?.user);
  return mapNodes(marked, (node) => (typeof node === 'string' ? splitAtAccounts(node, accountOf) : [node]));
}

/**
 * The message for places that show no formatting, with the text of each mention as a conversation shows it.
 * @param {Message} message @param {Chat} client @returns {Pick<Message, 'text' | 'tree'>}
 */
export const withLabels = (message, client) => ({ text: message.text, tree: message.tree && labelled(message.tree, message, client) });

/** The same for some of its words. @param {TextNode[]} words @param {Message} message @param {Chat} client @returns {TextNode[]} */
export const labelled = (words, message, client) => mapNodes(withMentions(words, message, client), (node) =>
  [typeof node !== 'string' && node.user ? { ...node, text: `@${client.people.label(node.user)}` } : node]);

/**
 * Replaces the leaves outside links, times and verbatim text.
 * @param {TextNode[]} nodes @param {(leaf: TextNode) => TextNode[]} change @returns {TextNode[]}
 */
const mapNodes = (nodes, change) => nodes.flatMap((node) => {
  if (typeof node === 'string' || !node.children) return change(node);
  return ['link', 'verbatim', 'time'].includes(node.type) ? node : { ...node, children: mapNodes(node.children, change) };
});

/** The longest name wins. @param {string} text @param {(name: string) => string | undefined} accountOf @returns {TextNode[]} */
function splitAtAccounts(text, accountOf) {
  const parts = [];
  let done = 0;
  for (const { 1: typed, index } of text.matchAll(NAMED)) {
    const names = typed.split(' ').map((_, last, words) => words.slice(0, last + 1).join(' '));
    const longest = names.map((name) => ({ name, user: accountOf(name) })).findLast(({ user }) => user);
    if (!longest) continue;
    parts.push(text.slice(done, index), { type: 'mention', user: longest.user, text: text[index] + longest.name });
    done = index + 1 + longest.name.length;
  }
  return [...parts, text.slice(done)].filter(Boolean);
}
