import { h } from '../dom.js';
import { showsAddress } from '../logic/markup/links.js';
import { withMentions } from '../logic/mention-names.js';
import { t } from '../settings.js';
import { foldable } from './fold.js';
import { drawTree } from './formatted.js';

/** Messages that consist only of a few emoji are shown larger. */
const ONLY_EMOJI = /^(?:[\p{Extended_Pictographic}\p{Emoji_Modifier}\p{Regional_Indicator}\s]|\u200d|\ufe0f){1,20}$/u;

/**
 * Draws the words of a message.
 * @param {import('../logic/entry.js').TextNode[]} words @param {import('../logic/entry.js').Entry} entry
 * @param {import('../logic/client.js').Client} client @param {import('./fold.js').Folding} [folding] @returns {HTMLElement}
 */
export function drawText(words, entry, client, folding) {
  const element = h('div', { class: 'text' }, drawTree(withMentions(words, entry, client), client));
  element.classList.toggle('large', ONLY_EMOJI.test(element.textContent + '🙂'.repeat(element.querySelectorAll('.custom-emoji').length)));
  if (entry.from !== client.user) markKeywords(element, client.preferences.keywords);
  return foldable(element, entry, folding);
}

/** @param {Element} element @param {import('../logic/keywords.js').Keywords} keywords @returns {void} */
export function markKeywords(element, keywords) {
  if (!keywords.all.length) return;
  for (const { nodes, isSymbol } of drawnPassages(element)) {
    const text = nodes.map(({ data }) => data).join('');
    const matches = keywords.matchesIn({ text, isSymbol }).reverse();
    let offset = 0;
    for (const node of nodes) {
      const { length } = node;
      // A phrase may go on in another format.
      for (const { start, end } of matches.filter((match) => match.start < offset + length && match.end > offset)) {
        node.splitText(Math.min(end - offset, length));
        const word = node.splitText(Math.max(start - offset, 0));
        word.replaceWith(h('mark', { class: 'keyword', title: t.notifications.keywords.yours }, word.data));
      }
      offset += length;
    }
  }
}

/** The text nodes of each passage that `logic/passages.js` finds in a tree. @param {Element} root @returns {{nodes: Text[], isSymbol?: boolean}[]} */
function drawnPassages(root) {
  /** @type {{nodes: Text[], isSymbol?: boolean}[]} */
  const passages = [{ nodes: [] }];
  /** @param {Node} node */
  const visit = (node) => {
    if (node instanceof Text && node.length) passages[passages.length - 1].nodes.push(node);
    if (!(node instanceof Element)) return;
    const isSymbol = node.matches('a:not(.channel)') && showsAddress(node.textContent ?? '');
    const hasWords = !node.matches('.mention, button, time');
    const standsApart = isSymbol || !hasWords || !node.matches('strong, em, s, code, span, a');
    if (standsApart) passages.push({ nodes: [], isSymbol });
    if (hasWords) node.childNodes.forEach(visit);
    if (standsApart) passages.push({ nodes: [] });
  };
  visit(root);
  return passages;
}
