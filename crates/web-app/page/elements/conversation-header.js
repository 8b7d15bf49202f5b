/** The header of a conversation: its name, which opens its details, and its tools. */
import { button, h, icon, iconButton, keep } from '../dom.js';
import { later } from '../later.js';
import { memberCountOf } from '../logic/members.js';
import { isolate } from '../logic/names.js';
import { isRoom, isWithDeleted, titleOf } from '../logic/store.js';
import { go, goBack } from '../navigation.js';
import { menuItem, openMenu, SEPARATOR } from '../parts/menu.js';
import { routeTo } from '../route.js';
import { t } from '../settings.js';
import { drawCallButton } from './calls/button.js';
import { drawLinked } from './formatted.js';
import { backButton } from './page.js';
import { botTag, drawSymbol, guestTag, isWithGuest, kindOf, pictureOf } from './symbol.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */
/**
 * A button of a wide header, or an item in the menu of a narrow one.
 * @typedef {{name: string, symbol: Parameters<typeof icon>[0], label: string, press: (anchor: Element) => void, count?: number, isOpen?: boolean}} Tool
 */

/** @param {Client} client @param {Conversation} conversation @returns {import('../dom.js').Child[]} */
export function renderHeader(client, conversation) {
  const kind = kindOf(client, conversation);
  const title = titleOf(conversation);
  const subject = subjectOf(client, conversation);
  const label = [h('span', { class: 'name', dir: 'auto' }, title), icon('expand')];
  const name = button(label, () => later.openDetails(client, conversation), '', { name: 'details', 'aria-haspopup': 'dialog' });
  const search = isSearchable(conversation) && iconButton('search', t.search.here, () => later.searchIn(client, conversation), { name: 'search-here' });
  const more = iconButton('more', t.viewing.more, null, {
    name: 'header-menu',
    'aria-haspopup': 'dialog',
    onclick: (/** @type {Event} */ event) => openTools(client, conversation, anchorOf(event)),
  });
  return [
    keep('back', backButton(client)),
    h('span', { class: 'symbol' }, drawSymbol(kind, title, pictureOf(client, conversation))),
    h('div', { class: 'title' },
      h('div', { class: 'headline' }, h('h1', { title }, name), botTag(kind), guestTag(isWithGuest(client, conversation))),
      h('p', { class: 'subject', dir: 'auto', title: subject }, drawLinked(subject))),
    // The slot is always there, so that the other tools keep their elements and the focus.
    h('div', { class: 'call-slot' }, drawCallButton(client, conversation)),
    h('div', { class: 'header-tools' }, search, toolsOf(client, conversation).map(drawTool)),
    more,
  ];
}

/** @param {Event} event @returns {Element} */
const anchorOf = ({ currentTarget }) => /** @type {Element} */ (currentTarget);

/** The line under the name. @param {Client} client @param {Conversation} conversation @returns {string} */
export function subjectOf(client, conversation) {
  const { isChannel, name, about } = conversation;
  const days = client.retention.daysOf(conversation);
  const showsAccount = titleOf(conversation) !== name && !isWithDeleted(conversation);
  const facts = isChannel
    ? [about?.posters && t.team.announcements.title, about?.subject]
    : [showsAccount && isolate(`@${name}`), kindOf(client, conversation) === 'online' && t.online];
  return [...facts, days && t.retention.brief(days)].filter(Boolean).join(' · ');
}

/** @param {Client} client @param {Conversation} conversation @returns {Tool[]} */
function toolsOf(client, conversation) {
  const { id, name, about, feed } = conversation;
  const showsPins = !!client.store.panel?.pinned;
  /** @type {Tool[]} */
  const tools = [];
  if (hasLevel(conversation)) {
    tools.push({ name: 'notifications', ...bellOf(client, conversation), press: (anchor) => later.openLevels(client, conversation, anchor) });
  }
  if (feed.loaded !== 'failed') {
    const press = () => (showsPins ? goBack(routeTo(id)) : go(id, { pinned: true }));
    tools.push({ name: 'pins', symbol: 'pin', label: t.pins.title, isOpen: showsPins, press });
  }
  if (about) {
    const count = memberCountOf(conversation);
    tools.push({ name: 'members', symbol: 'people', label: t.about.members(count), count, press: () => later.openDetails(client, conversation, 'members') });
  }
  if (mayManageAccount(client, conversation)) {
    tools.push({ name: 'manage', symbol: 'gear', label: t.team.people.manage(isolate(titleOf(conversation))), press: () => later.openManagement(client, name) });
  }
  return tools;
}

/** @param {Tool} tool @returns {HTMLElement} */
function drawTool({ name, symbol, label, press, count, isOpen }) {
  return button([icon(symbol), !!count && count.toLocaleString(t.locale)], null, `icon-button tool ${name === 'members' ? name : ''}`, {
    name,
    title: label,
    'aria-label': label,
    'aria-expanded': isOpen,
    onclick: (/** @type {Event} */ event) => press(anchorOf(event)),
  });
}

/** In a narrow header a menu stands for the tools, which would leave the name no room. @param {Client} client @param {Conversation} conversation @param {Element} anchor */
function openTools(client, conversation, anchor) {
  const search = anchor.parentElement?.querySelector('[name=search-here]');
  const isSearchHidden = search?.getClientRects().length === 0;
  openMenu(anchor, [
    isSearchHidden && menuItem('search-here', 'search', t.search.here, () => later.searchIn(client, conversation)),
    ...toolsOf(client, conversation).map(({ name, symbol, label, press }) => menuItem(name, symbol, label, () => press(anchor))),
    isSearchable(conversation) && menuItem('files', 'file', t.details.tabs.files, () => later.openDetails(client, conversation, 'files')),
    SEPARATOR,
    menuItem('details', 'info', t.details.title, () => later.openDetails(client, conversation)),
  ], titleOf(conversation));
}

/** A deleted account has no name to search by. @param {Conversation} conversation @returns {boolean} */
export const isSearchable = (conversation) => conversation.feed.loaded !== 'failed' && !isWithDeleted(conversation);

/** Whether the user may manage the other account of a private conversation. @param {Client} client @param {Conversation} conversation @returns {boolean} */
export function mayManageAccount(client, { isChannel, name }) {
  const other = !isChannel && client.people.get(name);
  return client.admin && !!other && other.user !== client.user;
}

/** Whether a conversation can notify the user. @param {Conversation} conversation @returns {boolean} */
export const hasLevel = (conversation) => conversation.joined && !isWithDeleted(conversation);

/** The icon and the words for a conversation's level. @param {Client} client @param {Conversation} conversation @returns {{symbol: 'bell' | 'bellOn' | 'bellOff', label: string}} */
function bellOf({ preferences }, conversation) {
  const texts = t.notifications;
  if (preferences.isPausedIn(conversation)) return { symbol: 'bellOff', label: `${texts.title}: ${texts.pausedShort}` };
  const level = preferences.levelOf(conversation);
  const label = `${texts.title}: ${texts.levels[level]}`;
  if (level === 'none') return { symbol: 'bellOff', label };
  return { symbol: level === 'all' && isRoom(conversation) ? 'bellOn' : 'bell', label };
}
