import { button, h, icon, keep, redraw } from '../dom.js';
import { ActivityList } from '../logic/paged-list.js';
import { isRoom } from '../logic/store.js';
import { goTo } from '../navigation.js';
import { ACTIVITY, routeTo } from '../route.js';
import { t } from '../settings.js';
import { Composer } from './composer.js';
import { itemButton, ListPage, readButton } from './list-page.js';
import { emptyState } from './page.js';

/** @typedef {import('../logic/entry.js').Entry} Entry */
/** @typedef {import('../logic/items.js').Item} Item */

/** What is new for the user. Showing it marks nothing as read. */
export class ActivityPage extends ListPage {
  /** The message that has the reply field. @type {number | undefined} */
  #replying;
  /** What the user has answered here, by message. @type {Map<number, string>} */
  #answers = new Map();
  #tools = h('div', { class: 'tools' });
  #list;

  /** @param {import('../logic/client.js').Client} client */
  constructor(client) {
    const list = new ActivityList(client);
    super(list, {
      address: ACTIVITY,
      symbol: 'inbox',
      title: t.activity.title,
      drawEmpty: () => this.#drawEmpty(),
      buttonsOf: (item) => this.#buttonsOf(item),
      drawBelow: (entry) => this.#drawAnswer(entry),
    });
    this.#list = list;
  }

  build() {
    super.build();
    this.timeline.prepend(this.#tools);
  }

  update() {
    // The conversation beside the list has a field of its own, which may hold the same draft.
    if (this.#replying && this.client.store.shown) {
      this.#list.redraw(this.#replying);
      this.#replying = undefined;
    }
    super.update();
    const { loaded, entries, unreadOnly } = this.#list;
    const hadFocus = this.#tools.matches(':focus-within');
    redraw(this.#tools, this.#drawTools());
    // The filter is only hidden, since the way back from a search sets it before the list has loaded.
    this.#tools.hidden = unreadOnly === undefined || (loaded === 'yes' && !entries.length);
    if (hadFocus && (this.#tools.hidden || !this.#tools.matches(':focus-within'))) this.log.focus();
  }

  showArrivals() {
    this.#setReplying(undefined);
    super.showArrivals();
  }

  #drawEmpty() {
    if (!this.#list.unreadOnly) return [emptyState('inbox', t.activity.nothingYet, t.activity.nothing)];
    const showAll = () => {
      this.#filter(false);
      this.log.focus();
    };
    return [emptyState('check', t.activity.nothingUnread, '', button(t.activity.showRead, showAll, '', { name: 'show-all' }))];
  }

  /** @param {Item} item */
  #buttonsOf(item) {
    const { entry } = item.lines[item.lines.length - 1];
    const isReplying = entry.index === this.#replying;
    const reply = () => {
      if (this.client.store.shown) goTo(routeTo(entry.id, { thread: this.#threadOfAnswer(entry) }, this.address));
      else this.#setReplying(isReplying ? undefined : entry.index);
    };
    return [itemButton('thread', t.activity.reply, reply, { name: 'answer', 'aria-expanded': String(isReplying) }), readButton(this.client, item)];
  }

  /** @param {Entry} entry */
  #drawAnswer(entry) {
    if (entry.index === this.#replying) return h('div', { class: 'answer', 'aria-live': 'off' }, this.#createComposer(entry));
    const answer = this.#answers.get(entry.index);
    return answer ? h('div', { class: 'answer' }, h('p', { class: 'hint name' }, t.activity.answered(answer))) : undefined;
  }

  /** @returns {import('../dom.js').Child[]} */
  #drawTools() {
    const { unreadOnly, items } = this.#list;
    const filters = /** @type {const} */ (['unread', 'all']).map((value) => {
      const isUnread = value === 'unread';
      const radio = h('input', { type: 'radio', name: 'activity', value, checked: isUnread === unreadOnly, onchange: () => this.#filter(isUnread) });
      return h('label', null, radio, h('span', null, t.activity[value]));
    });
    const hasUnread = this.client.waiting() > 0 || [...items.values()].some((item) => this.#list.unreadIn(item));
    return [
      h('div', { class: 'segments', role: 'radiogroup', 'aria-label': t.activity.filter }, filters),
      hasUnread && button([icon('check'), t.activity.markAll], () => this.#markAllRead(), 'quiet', { name: 'mark-all', title: t.activity.markAllHint }),
    ];
  }

  /** @param {boolean} unreadOnly */
  #filter(unreadOnly) {
    this.#replying = undefined;
    Object.assign(this.#list, { unreadOnly }).reset();
    this.update();
  }

  #markAllRead() {
    this.#setReplying(undefined);
    this.client.attempt(this.#list.markAllRead());
  }

  /** @param {KeyboardEvent} event @param {string | undefined} item the key of the item with the focus @returns {boolean} */
  pressKey(event, item) {
    if (event.key !== 'Escape' || !event.shiftKey || event.altKey || event.ctrlKey || event.metaKey) return super.pressKey(event, item);
    if (!event.repeat) this.#markAllRead();
    return true;
  }

  /** @param {number | undefined} index */
  #setReplying(index) {
    // The field that has the focus is about to go.
    if (!index) this.log.querySelector('papo-composer')?.closest('article')?.focus({ preventScroll: true });
    for (const changed of [this.#replying, index]) if (changed) this.#list.redraw(changed);
    this.#replying = index;
    this.update();
    const field = this.log.querySelector('papo-composer');
    field?.querySelector('textarea')?.focus({ preventScroll: true });
    field?.scrollIntoView({ block: 'nearest' });
  }

  /** An answer goes where its message is. In a channel, which may have moved on, it begins a thread. @param {Entry} entry */
  #threadOfAnswer({ id, index, reply_to }) {
    return reply_to ?? (isRoom(this.client.store.get(id)) ? index : undefined);
  }

  /** @param {Entry} entry */
  #createComposer(entry) {
    const { client } = this;
    const conversation = client.store.get(entry.id);
    const thread = this.#threadOfAnswer(entry);
    const close = () => this.#setReplying(undefined);
    const sent = (/** @type {string} */ summary) => {
      this.#answers.set(entry.index, summary);
      // A folded line was not on the screen, and another mention in a channel is not answered in this thread.
      const answered = this.#list.entries.filter((line) => line.listing?.item === entry.listing?.item && this.#threadOfAnswer(line) === thread);
      for (const line of answered) if (line.listing?.unread) client.markers.markOne(line);
      close();
    };
    return keep('composer', Object.assign(new Composer(), { client, destination: { client, conversation, thread, sent, close } }));
  }
}

customElements.define('papo-activity', ActivityPage);
