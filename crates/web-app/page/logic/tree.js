/** What the page finds in a message's tree beyond what the gateway has marked. */
import { AT_SIGN, WORD_LETTER } from './mentions.js';

/** @typedef {import('./entry.js').TextNode} TextNode */
/** @typedef {import('./people.js').Person} Person */

/** An at sign that begins a word, and so is not part of an e-mail address. */
const SIGN = new RegExp(String.raw`${AT_SIGN}(?=\S)`, 'gu');
/** What makes a name the beginning of a longer word. */
const GOES_ON = new RegExp(`^[-_.]?${WORD_LETTER}`, 'u');
/** The line below a table's heading: in Markdown, from a database's shell, or of box drawing characters. */
const RULE = /^(?=.*[-=─━═]{3})(?=.*[|+┼╋╪╬╇])[-=+|:\s\u2500-\u257f]+$/;
const INLINE = ['strong', 'emphasis', 'strike', 'link', 'code', 'mention', 'task', 'cell', 'time'];
/** A web address without a user before its host. It ends before quotation marks, direction marks and unpaired parentheses. */
const ADDRESS = /(?<![\w@./])(?:https?:\/\/|www\.)(?![^\s/]*[@\\])[\p{L}\p{N}](?:[^\s\p{C}()<>"`“”„‘«»…—。，、（）「」]|\([^\s\p{C}()]*\))*/giu;

/**
 * Marks the mentions that use a display name, or its first word. The gateway knows only the names of accounts.
 * @param {TextNode[]} nodes @param {Person[]} called whom the servidor has found in the message @returns {TextNode[]}
 */
export const withDisplayNames = (nodes, called) => nodes.flatMap((node) => {
  if (typeof node === 'string') return splitAtNames(node, called);
  return node.children && !['link', 'verbatim', 'time'].includes(node.type) ? { ...node, children: withDisplayNames(node.children, called) } : node;
});

/** @param {string} text @param {Person[]} called @returns {TextNode[]} */
function splitAtNames(text, called) {
  const parts = [];
  let done = 0;
  for (const { index } of text.matchAll(SIGN)) {
    const after = text.slice(index + 1);
    const fits = (/** @type {string} */ name) =>
      name && after.slice(0, name.length).toLowerCase() === name.toLowerCase() && !GOES_ON.test(after.slice(name.length));
    const [longest, next] = called.flatMap(({ user, display_name = '' }) =>
      [display_name, display_name.split(' ')[0]].filter(fits).slice(0, 1).map(({ length }) => ({ user, length }))).sort((a, b) => b.length - a.length);
    if (index < done || !longest || longest.length === next?.length) continue;
    parts.push(text.slice(done, index), { type: 'mention', user: longest.user, text: text.slice(index, index + 1 + longest.length) });
    done = index + 1 + longest.length;
  }
  return [...parts, text.slice(done)].filter(Boolean);
}

/** Finds the addresses in a text that has no tree, such as a subject. @param {string} text @returns {(string | {href: string, text: string})[]} */
export function splitAtAddresses(text) {
  const parts = [];
  let done = 0;
  for (const { 0: found, index } of text.matchAll(ADDRESS)) {
    const address = found.replace(/[.,;:!?'’*|\]]+$/, '');
    parts.push(text.slice(done, index), { href: address.replace(/^(?=www)/i, 'https://'), text: address });
    done = index + address.length;
  }
  return [...parts, text.slice(done)].filter(Boolean);
}

/** Whether a paragraph is a pasted table, whose columns line up only in a font of fixed width. @param {string} text @returns {boolean} */
export function isTable(text) {
  const lines = text.split('\n');
  return lines.some((line) => RULE.test(line)) && lines.some((line) => /[|│┃║]/.test(line) && !RULE.test(line));
}

/** A text without its formatting and its empty lines. @param {TextNode[]} nodes @returns {string} */
export const plainText = (nodes) => plain(nodes).trim().replace(/\n+/g, '\n');

/** @param {TextNode[]} nodes @returns {string} */
function plain(nodes) {
  return nodes.map((node) => {
    if (typeof node === 'string') return node;
    const content = node.text ?? plain(node.children ?? []);
    return INLINE.includes(node.type) ? content : `\n${content}\n`;
  }).join('');
}
