/** Lines of code, with their colours and a button that copies them. */
import { h, iconButton } from '../dom.js';
import { t } from '../settings.js';
import { copySource } from './source.js';

/**
 * The language is shown, because the writer may have meant that word as the first line.
 * @param {import('../logic/client.js').Client} client @param {(Node | string)[]} content @param {string} [language] @returns {HTMLElement}
 */
export function drawCode(client, content, language) {
  const code = h('code', null, content);
  const text = code.textContent;
  return h('div', { class: 'code-block', dir: 'ltr', 'data-language': language }, h('pre', { tabIndex: 0 }, code),
    iconButton('copy', t.content.copyCode, () => copySource(client, { text })));
}

/** @param {string} text @param {[number, number, string][]} [tokens] the start, end and kind of each @returns {(Node | string)[]} */
export const drawTokens = (text, tokens = []) => [
  ...tokens.flatMap(([start, end, kind], at) => [text.slice(tokens[at - 1]?.[1], start), h('span', { 'data-token': kind }, text.slice(start, end))]),
  text.slice(tokens.at(-1)?.[1]),
];
