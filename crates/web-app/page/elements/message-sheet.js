/** The sheet of a held message, which has all that can be done to it. */
import { h, iconButton } from '../dom.js';
import { summaryOf } from '../logic/files/display.js';
import { gistOf } from '../logic/forwards.js';
import { withLabels } from '../logic/mention-names.js';
import { keyOf } from '../logic/rows.js';
import { openDialog } from '../parts/dialog.js';
import { menuItem, openMenu, SEPARATOR } from '../parts/menu.js';
import { t } from '../settings.js';
import { allows, LABELS, menuItemsOf, perform } from './message-action-list.js';
import { offerQuickReactions } from './quick-reactions.js';
import { copySource } from './source.js';

/** @typedef {import('../logic/entry.js').Entry} Entry */
/** @typedef {import('./timeline.js').Timeline} Timeline */

const QUICK_REACTIONS = 5;
/** The actions that a mouse finds in the toolbar, each with its icon. */
const FIRST = /** @type {const} */ ([['show', 'eye'], ['reply', 'thread'], ['edit', 'pencil']]);
/** The actions that stand side by side, as large buttons. */
const LARGE = ['reply', 'forward', 'save', 'unsave', 'copy'];

/**
 * Opens nothing if nothing can be done to the message.
 * @param {Timeline} timeline @param {Entry} entry
 * @param {Element} held the part of the message under the finger @param {string[]} [omitted] actions that need more than this list has
 */
export function openMessageSheet(timeline, entry, held, omitted = []) {
  const { client } = timeline;
  const offers = (/** @type {string} */ action) => !omitted.includes(action) && allows(timeline, action, entry);
  /** @param {string} action @param {string} [emoji] */
  const choose = (action, emoji = '') => {
    // The message may have changed or gone while the sheet was open.
    const now = timeline.entryOf(keyOf(entry));
    if (now && allows(timeline, action, now)) perform(timeline, action, now, emoji, held);
  };
  const first = FIRST.filter(([action]) => offers(action)).map(([action, symbol]) => menuItem(action, symbol, LABELS[action], () => choose(action)));
  const all = [...first, ...menuItemsOf(timeline, entry, choose).filter((item) => item !== SEPARATOR)];
  if (!all.length) return;
  const large = LARGE.flatMap((action) => all.filter(({ dataset }) => dataset.action === action));
  for (const item of large) item.classList.add('is-large');
  const rows = all.flatMap((item) => {
    const { action } = item.dataset;
    if (action === 'copy') return copyingItems(timeline, entry, held);
    if (action === 'link') return [menuItem(action, 'link', t.frame.sheet.copyLink, () => choose(action))];
    return large.includes(item) ? [] : [item];
  });
  const items = [...large, ...rows];

  const gist = summaryOf(gistOf(withLabels(entry, client), t.forwarding.mark), entry.files);
  const reactions = offers('react') && drawReactionRow(timeline, entry, (action, emoji) => {
    sheet.close();
    choose(action, emoji);
  });
  const above = h('div', { class: 'subject-of-sheet' }, gist && h('blockquote', { class: 'excerpt', dir: 'auto' }, h('p', null, gist)), reactions);
  const sheet = openMenu(held, items, client.people.markedAuthor(entry), above);
  sheet.classList.add('message-sheet');
}

/** @param {Timeline} timeline @param {Entry} entry @param {(action: string, emoji?: string) => void} choose @returns {HTMLElement} */
function drawReactionRow({ client }, entry, choose) {
  const onclick = (/** @type {MouseEvent} */ { target }) => {
    const pressed = /** @type {Element} */ (target).closest('button');
    if (pressed) choose(pressed.dataset.action ?? '', pressed.value);
  };
  const quick = h('span', { class: 'quick' });
  offerQuickReactions(quick, entry, client, QUICK_REACTIONS);
  return h('div', { class: 'reaction-row', onclick }, quick, iconButton('smile', LABELS.react, null, { 'data-action': 'react' }));
}

/** What the system would offer for held text or a held link. @param {Timeline} timeline @param {Entry} entry @param {Element} held @returns {HTMLElement[]} */
function copyingItems({ client }, { text }, held) {
  const { select, selectHint, copyAddress } = t.frame.sheet;
  const showText = () => openDialog({ title: select }, h('p', { class: 'hint' }, selectHint), h('p', { class: 'selectable', dir: 'auto', tabIndex: 0 }, text));
  const items = [menuItem('select', 'format', select, showText)];
  const link = held.closest('.text a[href]');
  if (link instanceof HTMLAnchorElement) items.push(menuItem('address', 'clip', copyAddress, () => copySource(client, { text: link.href })));
  return items;
}
