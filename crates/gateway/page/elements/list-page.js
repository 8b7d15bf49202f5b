import { button, h, icon, isTouch, redraw } from '../dom.js';
import { isOpen } from '../logic/items.js';
import { labelOf } from '../logic/store.js';
import { goBack, goTo } from '../navigation.js';
import { addressOfMessage, routeTo } from '../route.js';
import { t } from '../settings.js';
import { pageHeader } from './page.js';
import { Panel } from './panel.js';
import { Timeline } from './timeline.js';
import { UncalledBar } from './uncalled.js';
import { View } from './view.js';

/** @typedef {import('../dom.js').Child} Child */
/** @typedef {import('../logic/entry.js').Entry} Entry */
/** @typedef {import('../logic/items.js').Item} Item */
/** @typedef {import('../logic/paged-list.js').PagedList} PagedList */
/** @typedef {Parameters<typeof icon>[0]} IconName */
/**
 * @typedef {object} Options
 * @property {string} address
 * @property {IconName} symbol
 * @property {string} title
 * @property {() => Child[]} drawEmpty  What an empty list says.
 * @property {(item: Item) => Child[]} [buttonsOf]  The buttons in an item's heading.
 * @property {(entry: Entry) => HTMLElement | undefined} [drawBelow]  What belongs under a message.
 */

/** What does something of its own when it is pressed in a message. */
const CONTROLS = 'a, button, [data-action], audio, video, papo-composer, .actions';

/**
 * A list of messages from several conversations, and beside it the conversation of the pressed item. While the user works in the list, new
 * messages wait behind a button, so that no row moves.
 */
export class ListPage extends View {
  #isPointedAt = false;
  #arrivals = h('div', { class: 'list-news' });
  #footer = h('div', { class: 'list-footer' });
  /** @type {Panel | undefined} */
  #beside;
  #listening = new AbortController();
  #buttonsOf;

  /** @param {PagedList} list @param {Options} options */
  constructor(list, { address, symbol, title, drawEmpty, buttonsOf, drawBelow }) {
    super();
    const { client } = list;
    /** @param {HTMLElement} row @param {Entry} entry */
    const decorate = (row, entry) => {
      const { unread, isLast, isOpen: isCurrent } = entry.listing ?? {};
      row.classList.toggle('unread', !!unread);
      row.classList.toggle('last', !!isLast);
      row.classList.toggle('current', !!isCurrent);
      row.append(drawBelow?.(entry) ?? '');
    };
    const drawHeading = (/** @type {string} */ key) => this.#drawHeading(/** @type {Item} */ (list.items.get(key)));
    this.client = client;
    this.list = list;
    this.address = address;
    this.#buttonsOf = buttonsOf;
    this.header = pageHeader(client, symbol, title);
    this.timeline = Object.assign(new Timeline(), { client, feed: Object.assign(list, { address, decorate, drawHeading }), drawEmpty });
  }

  /** The address that opens an item beside the list. @param {Item} item @param {Entry} [entry] the message to show @returns {string} */
  addressOf({ id, thread, lines, folded }, entry = (lines.find(({ listing }) => listing.unread) ?? lines[folded]).entry) {
    const opensAtMessage = !!entry.link && thread !== entry.index;
    return opensAtMessage ? addressOfMessage(entry.link ?? '', this.address) : routeTo(id, { thread }, this.address);
  }

  build() {
    const { client, timeline } = this;
    const { signal } = this.#listening;
    client.addEventListener('heard', (event) => this.list.hear(/** @type {CustomEvent} */ (event).detail), { signal });
    this.classList.add('list-page');
    this.dataset.address = this.address;
    this.replaceChildren(h('div', { class: 'pane list-pane' }, this.header, timeline, Object.assign(new UncalledBar(), { client })));
    timeline.prepend(this.#arrivals);
    this.log.append(this.#footer);
    /** @param {PointerEvent} event */
    const point = ({ target, pointerType }) => {
      this.#isPointedAt = pointerType !== 'touch' && !!(/** @type {Element} */ (target).closest('.rows, .arrivals'));
    };
    timeline.addEventListener('pointermove', point);
    timeline.addEventListener('pointerleave', (event) => {
      point(event);
      if (this.list.arrivals) client.changed();
    });
    // In the capture phase, since a control may leave its message when it is pressed.
    timeline.addEventListener('click', ({ target }) => this.#open(/** @type {Element} */ (target)), { capture: true });
    document.addEventListener('keydown', (event) => this.#press(event), { signal });
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#listening.abort();
  }

  update() {
    // A finger gives no warning, so a row that it has touched counts.
    const isPointedAt = document.hasFocus() && (this.#isPointedAt || (isTouch() && !!this.timeline.querySelector('.rows:focus-within')));
    this.#showBeside();
    this.#draw(isPointedAt || this.log.scrollTop > 0 || !!this.log.querySelector('textarea') || !!document.querySelector('dialog[open]'));
  }

  showArrivals() {
    // Near its end, the timeline would drop the first rows again.
    this.log.scrollTop = 0;
    this.list.version += 1;
    this.#draw(false);
    this.log.focus();
  }

  /** The element in which the list scrolls. */
  get log() {
    return /** @type {HTMLElement} */ (this.timeline.querySelector('.log'));
  }

  /** @param {boolean} isHeld */
  #draw(isHeld) {
    const { list } = this;
    list.update(isHeld);
    this.timeline.update();
    // A timeline keeps its first visible row in place, which would hide those that are added above it.
    if (!isHeld) this.log.scrollTop = 0;
    redraw(this.#arrivals, list.arrivals > 0 && button(t.activity.arrivals(list.arrivals), () => this.showArrivals(), 'primary arrivals'));
    redraw(this.#footer, list.isPaused && button(t.activity.older, () => list.resume(), '', { name: 'older' }));
  }

  /** Shows the conversation or thread that the address selects. */
  #showBeside() {
    const { client } = this;
    const { store } = client;
    const conversation = store.shown ? store.get(store.shown) : undefined;
    const feed = conversation && (store.panel ?? conversation.feed);
    if (feed === this.#beside?.timeline.feed) return;
    this.#beside?.remove();
    this.#beside = conversation && feed && new Panel(client, conversation, feed, this.address);
    if (this.#beside) this.append(this.#beside);
    else if (!isTouch()) /** @type {HTMLElement} */ (this.log.querySelector('.origin[aria-current]') ?? this.log).focus({ preventScroll: true });
  }

  /** Names an item's conversation, and says why it is listed. @param {Item} item @returns {HTMLElement} */
  #drawHeading(item) {
    const { store } = this.client;
    const { key, id, lines, folded } = item;
    const conversation = store.get(id);
    const isCurrent = isOpen(item, store);
    const calls = [...new Set(lines.flatMap(({ listing }) => listing.call ?? []))];
    const unread = this.list.unreadIn(item);
    // The name of the other person stands above their lines.
    const isNamedBelow = !conversation.isChannel && !lines[folded].entry.own;
    const reasons = calls.filter((call) => call !== 'private').map((call) => t.activity.calls[call]);
    const link = h('a', { class: 'origin', href: this.addressOf(item), 'aria-current': isCurrent ? 'true' : null },
      h('strong', { class: 'name' }, isNamedBelow ? t.activity.calls.private : labelOf(conversation)),
      isNamedBelow && h('span', { class: 'spoken' }, labelOf(conversation)),
      reasons.length > 0 && h('span', { class: 'name why' }, reasons.join(' · ')),
      unread > 0 && h('span', { class: 'count' }, t.threads.unread(unread)));
    const unfold = () => {
      this.list.unfolded.add(key);
      this.#draw(true);
      this.log.focus({ preventScroll: true });
    };
    return h('div', { class: isCurrent ? 'item-heading current' : 'item-heading', 'aria-live': 'off' },
      link,
      h('div', { class: 'item-buttons' }, this.#buttonsOf?.(item)),
      folded > 0 && h('p', null, button(t.activity.earlier(folded), unfold, 'unfold', { name: 'earlier' })));
  }

  /** Opens a message in its conversation, unless the press was meant for a part of it. @param {Element} pressed */
  #open(pressed) {
    if (pressed.closest(CONTROLS) || (getSelection()?.type === 'Range' && !pressed.matches(':focus-visible'))) return;
    const entry = this.timeline.entryOf(pressed.closest('article')?.dataset.key);
    const item = this.list.items.get(entry?.listing?.item ?? '');
    if (entry && item) goTo(this.addressOf(item, entry));
  }

  /** @param {KeyboardEvent} event */
  #press({ key, target, shiftKey, defaultPrevented, isComposing }) {
    if (defaultPrevented || isComposing || shiftKey || document.querySelector('dialog[open]')) return;
    if (key === 'Escape' && this.#beside) goBack(this.address);
    if (key === 'Enter' && target instanceof Element && target.matches('.list-pane article')) this.#open(target);
  }
}

customElements.define('papo-list', ListPage);

/** A narrow list shows only its icon. @param {IconName} symbol @param {string} label @param {(() => void) | null} press @param {object} options */
export const itemButton = (symbol, label, press, options) => button([icon(symbol), h('span', null, label)], press, 'quiet', { title: label, ...options });

/** The button stays when nothing is unread, and so keeps the focus. @param {boolean} isUnread @param {() => void} markRead */
export function markButton(isUnread, markRead) {
  if (!isUnread) return itemButton('check', t.activity.isRead, null, { name: 'mark-read', 'aria-disabled': 'true', tabIndex: -1 });
  return itemButton('check', t.activity.markOne, markRead, { name: 'mark-read' });
}

/** Marks the calls of an item as read. @param {import('../logic/client.js').Client} client @param {Item} item */
export function readButton({ markers }, { lines }) {
  const unread = lines.filter(({ listing }) => listing.unread);
  return markButton(unread.length > 0, () => unread.forEach(({ entry }) => markers.markOne(entry)));
}
