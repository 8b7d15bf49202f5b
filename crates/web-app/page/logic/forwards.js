/** How a text refers to other messages. It holds only their addresses, so that every client can show it, and no copy outlives an original. */
import { fenceFor } from './formatting.js';
import { endsInBlock } from './outgoing.js';
import { plainText } from './tree.js';

/** @typedef {import('./entry.js').TextNode} TextNode */

/** A chat can have several hosts, and move to another. So only the end of an address counts. */
const LINK = /#\/m\/([\da-f]{1,16}-[\da-f]{1,16})$/;
/** The last paragraph of a forward. */
const FORWARD = /(?:^|\n\n)↪ \S*#\/m\/([\da-f]{1,16}-[\da-f]{1,16})$/;
/** The most linked messages that are shown under one text. */
const MOST = 3;

/** Closes a block of code that would swallow what follows the text. @param {string} text @returns {string} */
export const withClosedBlock = (text) => (endsInBlock(text) ? `${text}\n${fenceFor(text, 4).slice(1)}` : text);

/** The text of a forward. @param {string} comment @param {string} address @returns {string} */
export const forwardText = (comment, address) => [withClosedBlock(comment), `↪ ${address}`].filter(Boolean).join('\n\n');

/**
 * Separates a message's own words from the messages that it refers to. A text has no tree until the chat has stored it.
 * @param {{text?: string | null, tree?: TextNode[]}} message @returns {{words: TextNode[], forwarded?: string, linked: string[]}}
 */
export function referencesOf({ text, tree }) {
  if (!text) return { words: [], linked: [] };
  const [ending = '', forwarded] = FORWARD.exec(text) ?? [];
  if (!tree) return { words: text === ending ? [] : [{ type: 'paragraph', children: [text.slice(0, text.length - ending.length)] }], forwarded, linked: [] };
  const last = tree.at(-1);
  const isForward = !!forwarded && typeof last === 'object' && last.type === 'paragraph' && plainText([last]) === ending.trim();
  const words = isForward ? tree.slice(0, -1) : tree;
  const linked = [...new Set(linksIn(words))].filter((link) => !isForward || link !== forwarded).slice(0, MOST);
  return { words, forwarded: isForward ? forwarded : undefined, linked };
}

/**
 * What an editor shows of a message, and how that becomes its text again. A key pressed after a forward's address would break it.
 * @param {{text?: string | null, tree?: TextNode[]}} message @returns {{own: string, forwarded?: string, complete: (own: string) => string}}
 */
export function editable(message) {
  const [text, { forwarded }] = [message.text ?? '', referencesOf(message)];
  if (!forwarded) return { own: text, complete: (own) => own };
  return { own: text.replace(FORWARD, ''), forwarded, complete: (own) => forwardText(own, text.slice(text.lastIndexOf(' ') + 1)) };
}

/**
 * A message without its formatting, for places that show no card.
 * @param {{text?: string | null, tree?: TextNode[]}} message @param {string} mark stands for a forward's address @returns {string}
 */
export function gistOf(message, mark) {
  const { words, forwarded } = referencesOf(message);
  return forwarded ? `${plainText(words)}\n↪ ${mark}`.trim() : plainText(message.tree ?? []) || (message.text ?? '');
}

/** @param {TextNode[]} nodes @returns {string[]} */
const linksIn = (nodes) => nodes.flatMap((node) => (typeof node === 'string' ? [] : LINK.exec(node.href ?? '')?.[1] ?? linksIn(node.children ?? [])));
