import { button, h, icon, isTouch, isTyping, redraw } from '../dom.js';
import { labelOf } from '../logic/store.js';
import { UnreadList } from '../logic/unread-list.js';
import { ask } from '../parts/ask.js';
import { badge, row, rowList } from '../parts/row.js';
import { routeTo, UNREADS } from '../route.js';
import { t } from '../settings.js';
import { ListPage, markButton } from './list-page.js';
import { emptyState } from './page.js';

/** @typedef {import('../logic/unread-group.js').UnreadGroup} UnreadGroup */

const texts = t.activity.unreads;

/** All unread messages, which the user marks as read one conversation after another. */
export class UnreadsPage extends ListPage {
  #tools = h('div', { class: 'tools' });
  #absent = h('div', { class: 'absent' });
  /** The position of the group that gets the focus as soon as it is drawn. @type {number | undefined} */
  #next = 0;
  #list;

  /** @param {import('../logic/client.js').Client} client */
  constructor(client) {
    const list = new UnreadList(client);
    super(list, {
      address: UNREADS,
      symbol: 'unreads',
      title: texts.title,
      drawEmpty: () => [!list.groups.length && emptyState('check', t.activity.nothingUnread, texts.nothing)],
      buttonsOf: (item) => [markButton(list.unreadIn(item) > 0, () => this.#mark(item.key))],
      drawBelow: (entry) => this.#drawFollowing(entry),
    });
    this.#list = list;
  }

  build() {
    super.build();
    this.timeline.prepend(this.#tools);
    this.timeline.append(h('p', { class: 'key-hints' }, Object.values(texts.hints).map(([key, what]) => h('span', null, h('kbd', null, key), what))));
    this.log.append(this.#absent);
    if (!isTouch()) this.log.focus();
  }

  /** A mark must cover what the user has looked at, so the rows also stay for the keyboard. */
  get isHeld() {
    const hasFocus = document.hasFocus() && !!this.log.querySelector('.rows:focus-within');
    const awaitsFocus = this.#next !== undefined && this.#list.entries.length > 0;
    return super.isHeld || hasFocus || awaitsFocus || !!this.client.store.shown;
  }

  update() {
    super.update();
    const { absent } = this.#list;
    redraw(this.#tools, this.#drawTools());
    redraw(this.#absent, absent.length > 0 && [h('h2', null, texts.absent), rowList(absent.map(drawAbsent))]);
    this.#focusNext();
  }

  showArrivals() {
    super.showArrivals();
    this.#goOnAt(0);
  }

  /** @returns {import('../dom.js').Child[]} */
  #drawTools() {
    const { groups, history } = this.#list;
    const unread = groups.filter((group) => group.unread > 0);
    const conversations = new Set(unread.map(({ conversation }) => conversation)).size;
    return [
      h('p', { class: 'hint name', role: 'status' }, conversations > 0 && texts.conversations(conversations)),
      button(texts.undo, () => this.#undo(), 'quiet', { name: 'undo', hidden: !history.length }),
      button([icon('check'), t.activity.markAll], () => this.#markWhole(groups), 'quiet', { name: 'mark-all', hidden: !conversations }),
    ];
  }

  /** Offers the messages that follow an item's last row. @param {import('../logic/entry.js').Entry} entry @returns {HTMLElement | undefined} */
  #drawFollowing({ listing }) {
    const { item, following = 0 } = listing ?? {};
    const group = this.#list.find(item);
    if (!group || following <= 0) return undefined;
    return h('p', { class: 'answer following' },
      button(texts.more(following), () => this.#showMore(group.key), 'unfold', { name: 'show-more' }),
      !group.isMuted && button(texts.skip, () => this.#markWhole([this.#list.find(item) ?? group]), 'unfold', { name: 'skip' }));
  }

  /** @param {string} key */
  #showMore(key) {
    // The button is about to go.
    this.log.querySelector('.following :focus')?.closest('article')?.focus({ preventScroll: true });
    this.#list.find(key)?.showMore();
    this.update();
  }

  /** @param {string | undefined} key */
  #mark(key) {
    const group = this.#list.find(key);
    if (!group) return this.#goOnAt(this.#next ?? 0);
    const position = this.#list.groups.indexOf(group);
    const { following = 0 } = this.#list.items.get(group.key) ?? {};
    const isLast = group === this.#list.groups.at(-1);
    this.#list.mark(group);
    if (following > 0 && !isLast) this.client.notice((t) => t.activity.unreads.restAtEnd(labelOf(group.conversation)));
    this.#goOnAt(position);
  }

  /** Asks first if that would clear messages for the user that have no row. @param {UnreadGroup[]} groups @returns {Promise<void>} */
  async #markWhole(groups) {
    const hidden = this.#list.hiddenCalls(groups);
    const mark = async () => {
      const position = Math.max(0, this.#list.groups.indexOf(groups[0]));
      this.#list.markWhole(groups);
      this.#goOnAt(position);
    };
    if (!hidden) return mark();
    await ask({ title: texts.question, text: texts.hidden(hidden), action: t.activity.markOne, isDangerous: true }, [], mark).isDone;
    this.#focusNext();
  }

  #undo() {
    const group = this.#list.undo();
    if (group) this.#goOnAt(this.#list.groups.indexOf(group));
  }

  /** @param {number} position of a group */
  #goOnAt(position) {
    this.#next = position;
    if (!position) this.goToTop();
    this.log.focus({ preventScroll: true });
    this.update();
  }

  #focusNext() {
    const { groups, items, loaded, isLoading } = this.#list;
    if (this.#next === undefined || loaded !== 'yes' || document.querySelector('dialog[open]')) return;
    const following = groups.slice(this.#next).find(({ key }) => items.has(key));
    if (!following && isLoading && this.#next < groups.length) return;
    const group = following ?? groups.findLast(({ key }) => items.has(key));
    this.#next = undefined;
    // The user may have gone elsewhere while the list was loading.
    if (group && (isTouch() || document.activeElement === this.log)) this.focusItem(group.key);
  }

  /** @param {KeyboardEvent} event @param {string | undefined} item the key of the item with the focus @returns {boolean} */
  pressKey(event, item) {
    const { key, shiftKey, altKey, repeat, target } = event;
    if (super.pressKey(event, item)) return true;
    if (repeat || altKey) return false;
    const isInList = !isTyping(target) && (!this.client.store.shown || this.timeline.matches(':focus-within'));
    if (key === 'Escape' && shiftKey) this.#markWhole(this.#list.groups);
    else if (!isInList || shiftKey) return false;
    else if (key === 'Escape') this.#mark(item);
    else if (key.toLowerCase() === 'z') this.#undo();
    else return false;
    return true;
  }
}

customElements.define('papo-unreads', UnreadsPage);

/** @param {UnreadGroup} group @returns {HTMLElement} */
function drawAbsent({ conversation, thread, unread }) {
  const end = [!!thread && icon('thread'), badge(unread, false, t.sidebar.unread(unread))];
  return row({ title: labelOf(conversation), href: routeTo(conversation.id, { thread }, UNREADS), end });
}
