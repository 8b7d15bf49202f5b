/** Draws the tree that the gateway makes of a message's Markdown. */
import { h } from '../dom.js';

/** @typedef {import('../logic/entry.js').TextNode} TextNode */

/** The nodes that only wrap their children. @type {Map<string, keyof HTMLElementTagNameMap>} */
const TAGS = new Map([['quote', 'blockquote'], ['item', 'li'], ['strong', 'strong'], ['emphasis', 'em'], ['strike', 's']]);

/** @param {TextNode[]} nodes @param {string} reader @returns {(Node | string)[]} */
export const drawTree = (nodes, reader) => nodes.map((node) => (typeof node === 'string' ? node : drawNode(node, reader)));

/** @param {Exclude<TextNode, string>} node @param {string} reader @returns {Node | string} */
function drawNode({ type, children = [], text, href, user, start }, reader) {
  const content = drawTree(children, reader);
  switch (type) {
    case 'paragraph':
      return h('p', { dir: 'auto' }, content);
    // A message is no section of the page, so its headings stay out of the page's outline.
    case 'heading':
      return h('p', { dir: 'auto', class: 'heading' }, content);
    case 'list':
      return start == null ? h('ul', { dir: 'auto' }, content) : h('ol', { dir: 'auto', start }, content);
    case 'link': {
      const target = href?.startsWith(`${location.origin}${location.pathname}#/`) ? null : '_blank';
      // The text of a link may differ from where it leads.
      return h('a', { href, title: href, target, rel: 'noopener noreferrer nofollow' }, content);
    }
    case 'code':
      return h('code', null, text);
    case 'block':
      return h('pre', { tabIndex: 0 }, h('code', null, text?.replace(/\n$/, '')));
    case 'mention':
      return h(user === reader ? 'mark' : 'span', { class: 'mention' }, text);
    case 'break':
      return '\n';
    case 'rule':
      return h('hr');
    default:
      return h(TAGS.get(type) ?? 'span', null, content, text);
  }
}
