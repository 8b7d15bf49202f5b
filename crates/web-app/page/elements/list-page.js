import { button, h, icon, isTouch, isTyping, redraw } from '../dom.js';
import { isOpen } from '../logic/items.js';
import { labelOf } from '../logic/store.js';
import { textFor } from '../logic/texts.js';
import { goBack, goTo, router } from '../navigation.js';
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
/** @typedef {(PagedList | import('../logic/unread-list.js').UnreadList) & Partial<Pick<PagedList, 'isPaused' | 'resume' | 'unfolded'>>} List */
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

  /** @param {List} list @param {Options} options */
  constructor(list, { address, symbol, title, drawEmpty, buttonsOf, drawBelow }) {
    super();
    const { client } = list;
    /** @param {HTMLElement} row @param {Entry} entry */
    const decorate = (row, entry) => {
      const { item, unread, isLast, isOpen: isCurrent } = entry.listing ?? {};
      row.dataset.item = item;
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
    // The start page appears by itself, and must not take the focus.
    if (location.hash === this.address && !router.isRevisit && !isTouch()) this.log.focus();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#listening.abort();
  }

  /** Whether the rows must stay where they are. @returns {boolean} */
  get isHeld() {
    // A finger gives no warning, so a row that it has touched counts.
    const isPointedAt = document.hasFocus() && (this.#isPointedAt || (isTouch() && !!this.timeline.querySelector('.rows:focus-within')));
    return isPointedAt || this.log.scrollTop > 0 || !!this.log.querySelector('textarea') || !!document.querySelector('dialog[open]');
  }

  update() {
    this.#showBeside();
    this.#draw(this.isHeld);
  }

  /** Moves the focus to an item's heading, and shows as much of the item as fits. @param {string | undefined} key */
  focusItem(key) {
    const rows = [...this.log.querySelectorAll('.rows > *')].filter((row) => key && this.#itemAt(row) === key);
    rows.at(-1)?.scrollIntoView({ block: 'nearest' });
    rows.at(0)?.scrollIntoView({ block: 'nearest' });
    rows.at(0)?.querySelector('a')?.focus({ preventScroll: true });
  }

  /** @param {Element} element @returns {string | undefined} the key of the item that it is in */
  #itemAt(element) {
    return element.closest('[data-item]')?.getAttribute('data-item') ?? undefined;
  }

  goToTop() {
    // Near its end, the timeline would drop the first rows again.
    this.log.scrollTop = 0;
    this.list.version += 1;
  }

  showArrivals() {
    this.goToTop();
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
    redraw(this.#footer, list.isPaused && button(t.activity.older, () => list.resume?.(), '', { name: 'older' }));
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
    else if (!isTouch()) this.#focusClosed();
  }

  /** Returns the focus to the item that was open. Its heading is already redrawn, but its listings still say so. */
  #focusClosed() {
    const closed = this.list.entries.find(({ listing }) => listing?.isOpen)?.listing?.item;
    const link = [...this.log.querySelectorAll('a')].find((one) => closed && this.#itemAt(one) === closed);
    (link ?? this.log).focus({ preventScroll: true });
  }

  /** @param {Item['lines'][number]} line @returns {string[]} */
  #reasonsOf({ entry, listing: { call } }) {
    if (!call || call === 'private') return [];
    const { handles, preferences } = this.client;
    const keywords = call === 'mention' && !handles.callsUser(entry.mentions) ? preferences.keywords.foundIn(entry, this.client) : [];
    return keywords.length ? keywords.map(t.quoted) : [textFor(t.activity.calls, call) ?? ''];
  }

  /** Names an item's conversation, and says why it is listed. @param {Item} item @returns {HTMLElement} */
  #drawHeading(item) {
    const { store } = this.client;
    const { key, id, lines, folded } = item;
    const conversation = store.get(id);
    const isCurrent = isOpen(item, store);
    const unread = this.list.unreadIn(item);
    // The name of the other person stands above their lines.
    const isNamedBelow = !conversation.isChannel && !lines[folded].entry.own;
    const reasons = [...new Set(lines.flatMap((line) => this.#reasonsOf(line)))];
    const link = h('a', { class: 'origin', href: this.addressOf(item), 'aria-current': isCurrent ? 'true' : null },
      h('strong', { class: 'name' }, isNamedBelow ? t.activity.calls.private : labelOf(conversation)),
      isNamedBelow && h('span', { class: 'spoken' }, labelOf(conversation)),
      reasons.length > 0 && h('span', { class: 'name why' }, reasons.join(' · ')),
      unread > 0 && h('span', { class: 'count' }, t.threads.unread(unread)));
    const unfold = () => {
      this.list.unfolded?.add(key);
      this.#draw(true);
      this.log.focus({ preventScroll: true });
    };
    return h('div', { class: isCurrent ? 'item-heading current' : 'item-heading', 'data-item': key, 'aria-live': 'off' },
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
  #press(event) {
    if (event.defaultPrevented || event.isComposing || document.querySelector('dialog[open]')) return;
    if (event.target instanceof Element && this.pressKey(event, this.#itemAt(event.target))) event.preventDefault();
  }

  /** @param {KeyboardEvent} event @param {string | undefined} item the key of the item with the focus @returns {boolean} whether the key was used */
  pressKey(event, item) {
    if (event.shiftKey || event.altKey || event.ctrlKey || event.metaKey) return false;
    const target = /** @type {Element} */ (event.target);
    const key = event.key.toLowerCase();
    const keys = [...this.list.items.keys()];
    const position = keys.indexOf(item ?? '');
    if (key === 'escape' && this.#beside) goBack(this.address);
    else if (!this.timeline.contains(target) || isTyping(target) || target.closest('papo-composer')) return false;
    else if (key === 'enter' && target.matches('article')) this.#open(target);
    else if (key === 'j') this.focusItem(keys[position + 1]);
    else if (key === 'k') this.focusItem(keys[Math.max(0, position - 1)]);
    else if (key === 'm' && !event.repeat) this.#pressMarkButton(item);
    else if (key === 'n') this.showArrivals();
    else return false;
    return true;
  }

  /** @param {string | undefined} item */
  #pressMarkButton(item) {
    const buttons = [...this.log.querySelectorAll('button')];
    buttons.find((one) => one.name === 'mark-read' && this.#itemAt(one) === item)?.click();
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
