/** Draws the links of the sidebar. */
import { h, icon, iconButton } from '../dom.js';
import { later } from '../later.js';
import { isolate } from '../logic/names.js';
import { isRoom, titleOf } from '../logic/store.js';
import { onHold } from '../parts/hold.js';
import { badge, row } from '../parts/row.js';
import { listOfAddress, routeTo } from '../route.js';
import { t } from '../settings.js';
import { statusParts, statusText } from './away-note.js';
import { botTag, drawSymbol, guestTag, isWithGuest, kindOf, pictureOf } from './symbol.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {ReturnType<typeof lookOf>} Look */

/** @param {{conversation: import('../logic/store.js').Conversation, replies: number, mentions: number}} summary @returns {string} */
export const unreadText = ({ conversation, replies, mentions }) => [
  conversation.unread && t.sidebar.unread(conversation.unread), isRoom(conversation) && mentions && t.sidebar.mentions(mentions),
  replies && t.arranging.replies(replies),
].filter(Boolean).join(', ');

/** All that a row shows, in values that are cheap to compare. @param {Client} client @param {import('../logic/sections.js').Row} row */
export function lookOf(client, { conversation, isMuted, replies, mentions, calls, marked, drafts }) {
  const { shown, panel } = client.store;
  const { id, unread, isChannel, name } = conversation;
  const isShown = id === shown;
  return {
    conversation, isMuted, isShown, isBesideList: isShown && !!listOfAddress(), unread, replies, mentions, calls, thread: marked.at(0),
    name: titleOf(conversation), kind: kindOf(client, conversation), picture: pictureOf(client, conversation), guest: isWithGuest(client, conversation),
    draft: drafts.find((thread) => !isShown || (thread && thread !== panel?.thread)), status: isChannel ? undefined : client.people.statusOf(name),
    emojiVersion: client.emoji.version, hasCall: !!client.calls.in(conversation),
  };
}

/** @param {Record<string, unknown>} look @param {Record<string, unknown>} before @returns {boolean} */
export const looksSame = (look, before) => Object.keys(look).every((key) => look[key] === before[key]);

/** @param {Element} symbol @param {string} label @param {string} [className] */
const mark = (symbol, label, className = 'mark') => h('span', { class: className, role: 'img', 'aria-label': label, title: label }, symbol);

/** @param {Client} client @param {Look} look @returns {HTMLElement} */
export function drawRow(client, look) {
  const { conversation, name, kind, picture, unread, replies, calls, thread, draft, status, isShown, isMuted } = look;
  const { id } = conversation;
  const [href, draftHref] = [routeTo(id, { thread }), routeTo(id, { thread: draft })];
  const pencil = draft !== undefined && mark(icon('pencil'), t.composer.draft);
  const openMenu = (/** @type {HTMLElement} */ anchor) => later.openConversationMenu(client, conversation, anchor);
  const link = row({
    symbol: drawSymbol(kind, name, picture),
    title: name,
    tags: [botTag(kind), guestTag(look.guest), status && mark(statusParts(client, status).symbol, statusText(status))],
    end: [
      look.hasCall && mark(icon('handset'), t.calls.running, 'mark call-mark'),
      href === draftHref && pencil,
      isMuted && mark(icon('bellOff'), t.team.muted),
      !!thread && h('span', { class: 'mark' }, icon('thread')),
      badge(calls || unread + replies, calls > 0, unreadText(look)),
    ],
    href,
    isCurrent: isShown && !look.isBesideList,
    isUnread: thread !== undefined,
  }, { class: isMuted && 'muted', title: name });
  // A second tab stop in every row would double the way through the list. The right arrow reaches the button.
  const options = iconButton('more', t.arranging.options(isolate(name)), null, {
    name: 'options', tabIndex: isShown ? 0 : -1, 'aria-haspopup': 'dialog',
    onclick: (/** @type {Event} */ { currentTarget }) => openMenu(/** @type {HTMLElement} */ (currentTarget)),
  });
  return h('li', { 'data-id': id, class: isShown ? 'shown' : '', ...onHold(openMenu) },
    link, pencil && href !== draftHref && h('a', { href: draftHref, class: 'icon-button' }, pencil), options);
}
