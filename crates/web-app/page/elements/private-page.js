/** The list of all private conversations, each with its last line. */
import { button, h, iconButton, reconcile } from '../dom.js';
import { summaryOf } from '../logic/files/display.js';
import { gistOf } from '../logic/forwards.js';
import { LastLines } from '../logic/last-lines.js';
import { withLabels } from '../logic/mention-names.js';
import { isolate } from '../logic/names.js';
import { summarize } from '../logic/sections.js';
import { titleOf } from '../logic/store.js';
import { onHold } from '../parts/hold.js';
import { badge, row } from '../parts/row.js';
import { routeTo } from '../route.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { emptyState, pageHeader } from './page.js';
import { openPeople } from './pickers.js';
import { openConversationMenu } from './sidebar-menus.js';
import { unreadText } from './sidebar-row.js';
import { botTag, drawSymbol, guestTag, isWithGuest, kindOf, pictureOf } from './symbol.js';
import { View } from './view.js';

/** @typedef {import('../logic/entry.js').Entry} Entry */
/** @typedef {import('../logic/store.js').Conversation} Conversation */

/** The number of conversations that are listed at first, and added by each press of the button. */
const PAGE = 30;
/** More characters never fit into a row. */
const LONGEST = 200;

const minute = timeFormat({ timeStyle: 'short' });
const day = timeFormat({ day: 'numeric', month: 'short' });
const dayOfYear = timeFormat({ dateStyle: 'short' });

/** @param {Date} time @returns {string} */
function briefTime(time) {
  const now = new Date();
  if (time.toDateString() === now.toDateString()) return minute.format(time);
  return (time.getFullYear() === now.getFullYear() ? day : dayOfYear).format(time);
}

export class PrivatePage extends View {
  #limit = PAGE;
  #list = h('ul', { class: 'row-list' });
  #empty = emptyState('chat', t.frame.noPrivate, '', button(t.frame.begin, () => openPeople(this.client), 'primary'));
  #more = button('', () => this.#showMore(), 'quiet');
  #hear = (/** @type {Event} */ event) => this.#lines.hear(/** @type {CustomEvent} */ (event).detail);
  #lines;

  /** @param {import('../logic/client.js').Client} client */
  constructor(client) {
    super();
    this.client = client;
    this.#lines = new LastLines(client);
  }

  build() {
    const { client } = this;
    const begin = iconButton('plus', t.sidebar.talk, () => openPeople(client));
    this.className = 'pane';
    this.replaceChildren(pageHeader(client, 'chat', t.sidebar.people, begin), h('div', { class: 'page' }, this.#list, this.#more, this.#empty));
    client.addEventListener('heard', this.#hear);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.client.removeEventListener('heard', this.#hear);
    this.#lines.show([]);
  }

  update() {
    const all = this.client.store.list().people;
    const listed = all.slice(0, this.#limit);
    this.#lines.show(listed);
    reconcile(this.#list, listed, { key: ({ id }) => id, create: (conversation) => this.#drawRow(conversation) });
    this.#empty.hidden = all.length > 0 || !this.client.markers.hasAnswer;
    this.#more.hidden = all.length === listed.length;
    this.#more.textContent = t.sidebar.more(all.length - listed.length);
  }

  #showMore() {
    const first = this.#limit;
    this.#limit += PAGE;
    this.update();
    this.#list.children[first]?.querySelector('a')?.focus();
  }

  /** @param {Conversation} conversation @returns {HTMLElement} */
  #drawRow(conversation) {
    const { client } = this;
    const summary = summarize(client, conversation);
    const entry = this.#lines.of(conversation);
    const title = titleOf(conversation);
    const kind = kindOf(client, conversation);
    const time = entry && h('time', { dateTime: entry.timestamp }, briefTime(new Date(entry.timestamp)));
    const count = badge(summary.calls || conversation.unread, summary.calls > 0, unreadText(summary));
    const link = row({
      symbol: drawSymbol(kind, title, pictureOf(client, conversation)),
      title,
      tags: [botTag(kind), guestTag(isWithGuest(client, conversation))],
      // The space keeps the row's height until its line has arrived.
      detail: (entry && this.#lineOf(conversation, entry)) || '\u00a0',
      end: h('span', { class: 'when' }, time, count),
      href: routeTo(conversation.id, { thread: summary.marked.at(0) }),
      isUnread: summary.marked.length > 0,
    });
    return h('li', { 'data-id': conversation.id, ...onHold((element) => openConversationMenu(client, conversation, element)) }, link);
  }

  /** @param {Conversation} conversation @param {Entry} entry @returns {string} */
  #lineOf({ group }, entry) {
    if (entry.deleted) return t.timeline.deleted;
    if (entry.text_lost) return t.timeline.textLost;
    const text = summaryOf(gistOf(withLabels(entry, this.client), t.forwarding.mark), entry.files).slice(0, LONGEST);
    if (entry.own) return `${t.frame.you}: ${isolate(text)}`;
    return group ? `${this.client.people.inSentence(entry.from)}: ${isolate(text)}` : text;
  }
}

customElements.define('papo-private', PrivatePage);
