import { h } from '../dom.js';
import { withDisplayNames } from '../logic/tree.js';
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
  const called = (entry.mentions ?? []).flatMap((user) => client.people.get(user) ?? []);
  const element = h('div', { class: 'text' }, drawTree(withDisplayNames(words, called), client));
  element.classList.toggle('large', ONLY_EMOJI.test(element.textContent + '🙂'.repeat(element.querySelectorAll('.custom-emoji').length)));
  if (entry.from !== client.user) markKeywords(element, client.preferences.keywords);
  return foldable(element, entry, folding);
}

/** @param {Element} element @param {import('../logic/keywords.js').Keywords} keywords @returns {void} */
export function markKeywords(element, keywords) {
  if (!keywords.all.length) return;
  for (const node of [...element.childNodes]) {
    if (node instanceof Element && !node.matches('.mention, button')) markKeywords(node, keywords);
    if (!(node instanceof Text)) continue;
    for (const { start, end } of keywords.matchesIn(node.data).reverse()) {
      node.splitText(end);
      const word = node.splitText(start);
      word.replaceWith(h('mark', { class: 'keyword', title: t.notifications.keywords.yours }, word.data));
    }
  }
}
