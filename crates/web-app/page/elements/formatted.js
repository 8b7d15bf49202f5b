/** Draws the tree that the gateway makes of a message's Markdown. */
import { h, icon } from '../dom.js';
import { reachableLink } from '../logic/addresses.js';
import { withoutArchivePath } from '../logic/bots/archive-links.js';
import { splitAtChannels } from '../logic/channels.js';
import { isTable, splitAtAddresses } from '../logic/tree.js';
import { addressOfPage, routeTo } from '../route.js';
import { t } from '../settings.js';
import { drawWrittenTime } from './bot/written-time.js';
import { drawCode, drawTokens } from './code-block.js';
import { drawEmoji } from './picture.js';
import { copyWithMarks } from './source.js';

/** @typedef {import('../logic/entry.js').TextNode} TextNode */
/** @typedef {import('../logic/client.js').Client} Client */

/** The nodes that only wrap their children. @type {Map<string, keyof HTMLElementTagNameMap>} */
const TAGS = new Map([['item', 'li'], ['strong', 'strong'], ['emphasis', 'em'], ['strike', 's']]);
/** The blocks of Unicode whose scripts are written from right to left. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{1e900}-\u{1e95f}]/u;

/** A cell with more characters may take several lines. Shorter ones make a table scroll instead. */
const SHORT_CELL = 28;

addEventListener('copy', copyWithMarks);

/** A text without Markdown, with its addresses as links. @param {string} text @returns {(Node | string)[]} */
export const drawLinked = (text) => splitAtAddresses(text).map((part) => (typeof part === 'string' ? part : drawLink(part.href, [part.text])));

/** @param {TextNode[]} nodes @param {Client} client @param {boolean} [isInLink] @returns {(Node | string)[]} */
export const drawTree = (nodes, client, isInLink = false) =>
  nodes.flatMap((node) => (typeof node !== 'string' ? drawNode(node, client, isInLink) : drawWords(node, client, isInLink)));

/** An address stays as it is. @param {string} text @param {Client} client @param {boolean} isInLink @returns {(Node | string)[]} */
const drawWords = (text, client, isInLink) => (isInLink && text.includes('/') ? [text] : client.emoji.split(text)).flatMap((part) =>
  (typeof part !== 'string' ? drawEmoji(part.code, part.file) : isInLink ? part : withChannels(part, client)));

/** The words that have caused a search for a new channel. @type {Set<string>} */
const sought = new Set();

/** @param {string} text @param {Client} client @returns {(Node | string)[]} */
function withChannels(text, { directory }) {
  // A number is far more often an issue than a channel.
  const isNumber = (/** @type {string} */ word) => /^\d+\W*$/.test(word);
  const seek = (/** @type {string} */ word) => {
    if (!sought.has(word) && !isNumber(word) && !directory.isPartial) directory.refresh();
    sought.add(word);
  };
  const channelsFor = (/** @type {string} */ rest) => (isNumber(rest.split(/\s/, 1)[0]) ? directory.channels ?? [] : directory.beginning(rest));
  return splitAtChannels(text, channelsFor, seek).map((part) =>
    (typeof part === 'string' ? part : h('a', { href: routeTo(`#${part.channel}`), class: 'channel', dir: 'auto' }, part.text)));
}

/** Gives a block the direction of its first letter. `dir="auto"` would skip the paragraphs in it. @param {HTMLElement} block */
function directed(block) {
  block.dir = RIGHT_TO_LEFT.test(/\p{L}/u.exec(block.textContent ?? '')?.[0] ?? '') ? 'rtl' : 'ltr';
  return block;
}

/** @param {string | undefined} written @param {(Node | string)[]} content @returns {HTMLElement} */
export function drawLink(written, content) {
  const href = written && withoutArchivePath(reachableLink(written, addressOfPage()), addressOfPage());
  const target = href?.startsWith(`${addressOfPage()}#/`) ? null : '_blank';
  // The text of a link may differ from where it leads.
  return h('a', { href, title: href, target, dir: 'auto', rel: 'noopener noreferrer nofollow' }, content);
}

/** @param {TextNode} node @returns {TextNode[]} */
const childrenOf = (node) => (typeof node === 'string' ? [] : node.children ?? []);

/** @param {TextNode[]} rows @param {string[]} align is empty if there is no head @param {Client} client */
function drawTable(rows, align, client) {
  const drawRow = (/** @type {TextNode} */ row, /** @type {boolean} */ isHead) =>
    h('tr', null, childrenOf(row).filter((cell) => typeof cell !== 'string').map(childrenOf).map((words, column) => {
      const cell = h(isHead && words.length ? 'th' : 'td', { 'data-align': align[column] }, drawTree(words, client));
      cell.classList.toggle('wraps', (cell.textContent ?? '').length > SHORT_CELL);
      return cell;
    }));
  const hasHead = align.length > 0;
  return directed(h('div', { class: 'cells', tabIndex: 0 }, h('table', null,
    hasHead && h('thead', null, drawRow(rows[0], true)), h('tbody', null, rows.slice(Number(hasHead)).map((row) => drawRow(row, false))))));
}

/** Names and channels stay as they were typed, so that columns line up and a copy is exact. @param {TextNode[]} nodes @param {Client} client */
const drawVerbatim = (nodes, client) => drawCode(client, nodes.map((node) => {
  if (typeof node === 'string') return node;
  if (node.type === 'time') return drawNode(node, client, false);
  return node.href ? drawLink(node.href, childrenOf(node).map(String)) : h(client.handles.callsUser([node.user ?? '']) ? 'mark' : 'span', { class: 'mention' }, node.text);
}));

/** `MessageActions` opens the card. A real button could not be selected with the text. @param {string} user @param {Client} client @param {boolean} isInLink */
function drawMention(user, client, isInLink) {
  const opensCard = !isInLink && !!client.people.get(user) && { role: 'button', tabIndex: -1, 'data-action': 'person', 'data-person': user };
  const look = { class: 'mention', dir: 'auto', title: `@${user}`, ...opensCard };
  return h(client.handles.callsUser([user]) ? 'mark' : 'span', look, `@${client.people.label(user)}`);
}

/** Each item gets the mark that a copy has in place of its bullet. @param {number | null | undefined} start @param {(Node | string)[]} items */
function drawList(start, items) {
  const list = start == null ? h('ul', null, items) : h('ol', { start }, items);
  [...list.children].forEach((item, at) => {
    const mark = start == null ? '- ' : `${start + at}. `;
    const task = item.querySelector(':scope > .task, :scope > p > .task');
    for (const { dataset } of item.querySelectorAll('li')) dataset.mark = ' '.repeat(mark.length) + dataset.mark;
    item.setAttribute('data-mark', task ? `${mark}[${task.matches('.done') ? 'x' : ' '}] ` : mark);
    item.classList.toggle('has-task', !!task);
  });
  return directed(list);
}

/** @param {Exclude<TextNode, string>} node @param {Client} client @param {boolean} isInLink @returns {Node | string} */
function drawNode({ type, children = [], text, href, user, start, level, done, align = [], language, tokens, ...time }, client, isInLink) {
  if (type === 'time') return drawWrittenTime(time.timestamp ?? 0, time.format ?? '');
  if (type === 'table') return drawTable(children, align, client);
  if (type === 'verbatim') return drawVerbatim(children.flatMap(childrenOf), client);
  const content = drawTree(children, client, isInLink || type === 'link');
  switch (type) {
    // A message is no section of the page, so its headings stay out of the page's outline.
    case 'heading':
    case 'paragraph': {
      const paragraph = h('p', { dir: 'auto', class: type === 'heading' ? type : null, 'data-mark': level && `${'#'.repeat(level)} ` }, content);
      if (isTable(paragraph.textContent ?? '')) return h('div', { class: 'tabular', tabIndex: 0, dir: 'ltr' }, content);
      if (RIGHT_TO_LEFT.test(paragraph.textContent ?? '')) paragraph.classList.add('bidi');
      return paragraph;
    }
    case 'quote':
      return directed(h('blockquote', { 'data-mark': '> ' }, content));
    case 'list':
      return drawList(start, content);
    case 'task':
      return h('span', { class: done ? 'task done' : 'task', role: 'img', 'aria-label': done ? t.content.done : t.content.notDone }, done && icon('check'));
    case 'link':
      return drawLink(href, content);
    case 'code':
      return h('code', { dir: 'ltr' }, text);
    case 'block':
      return drawCode(client, drawTokens(text ?? '', tokens), language);
    case 'mention':
      // A mention without a user calls everybody.
      return user ? drawMention(user, client, isInLink) : h('mark', { class: 'mention', dir: 'auto' }, text);
    case 'break':
      return '\n';
    case 'rule':
      return h('hr');
    default:
      return h(TAGS.get(type) ?? 'span', null, content, text);
  }
}
