import { button, h, icon, isTouch, reconcile } from '../dom.js';
import { afterFrame } from '../frame.js';
import { later } from '../later.js';
import { UnfinishedEdits } from '../logic/edits.js';
import { hasContent } from '../logic/entry.js';
import { awaitedIn, withChanges } from '../logic/pending.js';
import { isSame, keyOf, positionOf, rowsOf, rowStarts } from '../logic/rows.js';
import { withThreadDetails } from '../logic/thread-details.js';
import { listOfAddress } from '../route.js';
import { t } from '../settings.js';
import { clockVersion } from '../time.js';
import { keepControlFocus } from './blocks/blocks.js';
import { withControls } from './bot/controls.js';
import { callDetailsOf } from './calls/card.js';
import { createEditor } from './editor.js';
import { MessageActions } from './message-actions.js';
import { drawRow } from './message.js';
import { previewOf } from './previews/card.js';
import { savedStateOf } from './saved-mark.js';
import { Anchor } from './timeline-anchor.js';
import { createDayLabel } from './timeline-day.js';
import { drawIntro } from './timeline-intro.js';
import { measure, watchAttention } from './timeline-sight.js';
import { createUnreadBar } from './unread-bar.js';
import { View } from './view.js';

/** @typedef {import('../logic/entry.js').Entry} Entry */
/** @typedef {import('../logic/rows.js').Row} Row */
/**
 * What a timeline shows: a `Feed`, a `Collection`, or any other list with these properties.
 * @typedef {Pick<import('../logic/feed.js').Feed, 'entries' | 'loaded' | 'version' | 'failure' | 'reset'>
 *   & Partial<import('../logic/feed.js').Feed>
 *   & {address?: string, decorate?: (row: HTMLElement, entry: Entry) => void, drawHeading?: (item: string) => HTMLElement}} MessageList
 */
/**
 * The timeline of one conversation, which takes new messages.
 * @typedef {Timeline & {conversation: import('../logic/store.js').Conversation, feed: import('../logic/feed.js').Feed}} ConversationTimeline
 */

/** The number of rows shown at first, and added at a time. */
const STEP = 60;
/** The height of the lowest row, in pixels. */
const LOWEST_ROW = 26;
/** The maximum number of rows shown at once. Those far from the visible part are removed again. */
const MOST = 240;
/** More entries are added when fewer pixels than this are left to scroll. */
const AHEAD = 1200;
/** Within this many pixels, the user counts as being at the end. */
const NEAR = 40;

/**
 * A list of messages: a conversation, a thread, the pins, or messages from several conversations.
 *
 * Only the entries from `#from` to `#to` have elements. This range moves as the user scrolls, without moving what the user is looking at.
 */
export class Timeline extends View {
  /**
   * The conversation of all its messages, if they have one. Without it, the list is read from its top, and marks nothing as read.
   * @type {import('../logic/store.js').Conversation | undefined}
   */
  conversation;
  /** @type {MessageList} */
  // @ts-ignore: set right after the element is created.
  feed;
  /** Draws what an empty list says. @type {(() => import('../dom.js').Child[]) | undefined} */
  drawEmpty;

  /** By conversation and thread. @type {Map<string, UnfinishedEdits>} */
  #edits = new Map();
  /** The feed's version that the range belongs to. */
  #version = 0;
  /** The versions of the people and channels that the rows name, and of the clock. */
  #names = '';
  /** The entries that have elements, including the user's writes. @type {Entry[]} */
  #drawn = [];
  /** @type {{index: number, element: HTMLElement, focus: () => void, update: () => void} | undefined} */
  #editor;
  /** The position of the first entry shown. Null until the first update. @type {number | null} */
  #from = null;
  /** The position of the last entry shown. Infinite while new entries are shown as they arrive. */
  #to = Infinity;
  #isAtEnd = true;
  /** Whether only a screenful of rows is drawn, so that the device's copy shows sooner. The others follow after the next frame. */
  #isSparse = false;
  #height = 0;
  /** How far the list was scrolled when it was last looked at. */
  #top = 0;
  /** @type {any} */
  #quietTimer;
  #listening = new AbortController();
  #resizing = new ResizeObserver(() => {
    this.#keepPlace(() => {});
    this.#height = this.#log.clientHeight;
    this.#attend();
  });

  #intro = h('div', { class: 'intro' });
  #rows = h('div', { class: 'rows' });
  #log = h('div', { class: 'log', role: 'log', tabIndex: 0, 'aria-label': t.timeline.label, 'aria-relevant': 'additions' },
    this.#intro, this.#rows);
  #count = h('span', { class: 'badge calls' });
  #toNewest = button([icon('down'), h('span', { class: 'name' }, t.timeline.toNewest), this.#count], () => this.showNewest(), 'to-newest',
    { hidden: true, 'aria-label': t.timeline.toNewest });
  #actions = new MessageActions(this, this.#log);
  #bar = createUnreadBar(this);
  #day = createDayLabel(this.#log, this.#bar.element);
  #anchor = new Anchor(this.#log, this.#rows);

  /** Only conversations and threads have one. @returns {import('../logic/visit.js').Visit | undefined} */
  get visit() {
    return this.client.reading.visits.get(this.feed);
  }

  /** The address of the list that this is, or that this is shown beside. Threads then open beside that list. @returns {string | undefined} */
  get list() {
    return this.feed.address ?? listOfAddress();
  }

  /** Whether the user can go to a date here. Threads and lists are short. @returns {boolean} */
  get #hasDates() {
    return this.feed === this.conversation?.feed;
  }

  build() {
    this.#listening = new AbortController();
    this.visit?.resume();
    this.#isAtEnd &&= !!this.conversation;
    this.replaceChildren(this.#bar.element, this.#day.element, this.#log, this.#toNewest);
    const { signal } = this.#listening;
    if (this.feed.pinned) this.#log.ariaLabel = t.pins.title;
    this.#log.addEventListener('scroll', () => this.#scrolled(), { passive: true, signal });
    this.#day.element.disabled = !this.#hasDates;
    this.addEventListener('click', ({ target }) => this.#offerDates(/** @type {Element} */ (target)), { signal });
    if (this.conversation) watchAttention(this.client, () => this.#attend(), signal);
    this.#anchor.watchFolds(() => this.#scrolled(), signal);
    this.#resizing.observe(this.#log);
    this.#resizing.observe(this.#rows);
    this.#beQuiet();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#listening.abort();
    this.#resizing.disconnect();
  }

  update() {
    const { loaded, version } = this.feed;
    const { visit } = this;
    const start = visit?.start;
    const isFirst = loaded === 'yes' && (this.#from === null || version !== this.#version);
    if (loaded !== 'yes') [this.#from, this.#to] = [null, Infinity];
    this.#followHeights();
    // The event of a scroll comes only with the next frame.
    const { scrollTop, clientHeight } = this.#log;
    if (scrollTop < this.#top && clientHeight === this.#height) this.#isAtEnd = false;
    const begins = isFirst || (loaded === 'yes' && !!start);
    if (begins) this.#begin(start?.index);
    this.#keepPlace(() => this.#draw());
    if (begins && start?.index) this.#scrollTo(start.index, start.offset);
    if (begins && visit) visit.start = undefined;
    const unfinished = isFirst && !this.#editor && !!this.conversation && !this.conversation.ending
      && this.#drawn.find((entry) => hasContent(entry) && this.editsOf(entry).texts.has(entry.index));
    if (unfinished) this.edit(unfinished);
    if (loaded === 'yes') this.#scrolled();
    else this.#attend();
  }

  /** Shows the newest messages. */
  showNewest() {
    if (this.visit) this.visit.skipToEnd();
    else this.#from = null;
    this.update();
  }

  /** @param {string | undefined} key of a row @returns {Entry | undefined} */
  entryOf(key) {
    return this.#drawn.find((entry) => keyOf(entry) === key);
  }

  /** The unfinished edits that an entry's belongs to. @param {{id: string, reply_to?: number}} entry @returns {UnfinishedEdits} */
  editsOf({ id, reply_to }) {
    const thread = this.conversation ? this.feed.thread : reply_to;
    const edits = this.#edits.get(`${id}\n${thread}`) ?? new UnfinishedEdits(this.client.drawer, id, thread);
    this.#edits.set(`${id}\n${thread}`, edits);
    return edits;
  }

  /** Those of the timeline's own conversation. */
  get edits() {
    return this.editsOf({ id: this.conversation?.id ?? '' });
  }

  /** Focuses the field for new messages below, if there is one. */
  focusField() {
    this.nextElementSibling?.querySelector('textarea')?.focus();
  }

  focusLast() {
    this.#actions.focusMessage(null, -1);
  }

  /** Opens the editor for the user's last message. @returns {boolean} whether there is one that may be edited */
  editLast() {
    if (this.feed.newer || this.#to !== Infinity) return false;
    const entry = this.#drawn.findLast((entry) => entry.own && hasContent(entry));
    if (!entry || !this.client.may(this.client.store.get(entry.id), 'edit', entry)) return false;
    this.edit(entry);
    return true;
  }

  /** Replaces a message's row with a field for its text. @param {Entry} entry */
  edit(entry) {
    if (this.#editor?.index === entry.index) return this.#editor.focus();
    const { element, focus, update } = createEditor(this, entry, () => {
      this.#editor = undefined;
      this.editsOf(entry).set(entry.index);
      this.#keepPlace(() => this.#draw());
      if (!isTouch()) this.focusField();
    });
    this.#editor = { index: entry.index, element, focus, update };
    this.#keepPlace(() => this.#draw());
    focus();
    this.client.changed();
  }

  /** The unfinished edits whose editor is not shown, for example because the message is gone. @returns {[number, string][]} */
  strayEdits() {
    const isLoading = this.feed.loaded !== 'yes' && this.feed.loaded !== 'failed';
    return isLoading ? [] : [...this.edits.texts]
      .filter(([index]) => this.edits.isStored(index) && (index !== this.#editor?.index || !this.#editor.element.isConnected));
  }

  /** @param {Element} pressed */
  #offerDates(pressed) {
    const day = pressed.closest('[data-date]');
    if (day instanceof HTMLElement && this.conversation) later.openDateMenu(this.client, this.conversation, day);
  }

  /** Starts with the entries around an index, or with the newest. @param {number} [start] */
  #begin(start) {
    const { version } = this.feed;
    if (!this.conversation) return void ([this.#from, this.#to, this.#version] = [0, Infinity, version]);
    const entries = rowStarts(this.feed.entries);
    const first = start ? entries.findIndex(({ index }) => index >= start) : -1;
    this.#isSparse = !!this.feed.isOld && first < 0;
    if (this.#isSparse) this.#fillUp();
    const count = this.#isSparse ? Math.ceil(innerHeight / LOWEST_ROW) : STEP;
    const at = Math.max(0, Math.min(entries.length - count, first < 0 ? Infinity : first - STEP / 2));
    [this.#from, this.#to, this.#version, this.#isAtEnd] = [entries[at]?.index ?? 0, Infinity, version, first < 0];
    this.#beQuiet();
  }

  /** @returns {Promise<void>} */
  async #fillUp() {
    await afterFrame();
    this.#isSparse = false;
    if (this.isConnected) this.#scrolled();
  }

  /** Shows the first message from an index on. @param {number} index @param {number} [offset] of its bottom edge from the top of the list */
  #scrollTo(index, offset) {
    const row = [...this.#rows.querySelectorAll('article')].find(({ dataset }) => (this.entryOf(dataset.key)?.index ?? 0) >= index);
    const [box, log] = [(row ?? this.#rows.lastElementChild ?? this.#rows).getBoundingClientRect(), this.#log.getBoundingClientRect()];
    this.#log.scrollTop += offset === undefined ? box.top - log.top - log.height / 3 : box.bottom - log.top - offset;
    this.#height = this.#log.clientHeight;
  }

  /**
   * Shows the entries in the range. If there are too many, the range is reduced.
   * @param {boolean} keepsEnd whether the last entries stay
   */
  #draw(keepsEnd = this.#isAtEnd) {
    const { client, conversation, feed } = this;
    const { entries, thread, found } = feed;
    let drawn = entries.filter((entry) => positionOf(entry) >= (this.#from ?? 0) && positionOf(entry) <= this.#to);
    const starts = rowStarts(drawn);
    if (starts.length > MOST) {
      drawn = keepsEnd ? drawn.slice(drawn.indexOf(starts[starts.length - MOST])) : drawn.slice(0, drawn.indexOf(starts[MOST]));
      this.#from = positionOf(drawn[0]);
      if (!keepsEnd) this.#to = positionOf(drawn[drawn.length - 1]);
    }
    const conversationOf = (/** @type {Entry} */ { id }) => conversation ?? client.store.get(id);
    const writes = [...new Set(conversation ? [conversation] : drawn.map(conversationOf))].flatMap((one) => client.writes(one));
    const isApart = !conversation || feed.pinned;
    const hasEnd = this.#to === Infinity && !feed.newer && !isApart;
    const awaited = hasEnd ? awaitedIn(feed, writes, client.user, client.people.get(client.user)?.bot) : [];
    this.#drawn = withChanges([...drawn, ...awaited], writes, client.user);
    this.#editor?.update();
    const isOldest = drawn[0] === entries[0];
    const after = this.visit?.line ?? null;
    // The line is left out while the place where it belongs is not drawn.
    const line = (isOldest && !feed.older) || drawn[0]?.index <= (after ?? 0) + 1 ? after : null;
    const layout = { line, thread, isApart, hasDates: this.#hasDates, hasEnd, found, editing: this.#editor?.index, list: this.list, conversationOf };
    const place = conversation && !isApart && feed.loaded === 'yes' ? { conversation, thread } : undefined;
    const ephemerals = place && client.ephemerals.in(place.conversation, thread).filter((one) => (isOldest && !feed.older) || one.after >= drawn[0]?.index);
    const rows = withThreadDetails(rowsOf(this.#drawn, { ...layout, ephemerals }), client, feed)
      .map((row) => (place ? withControls(row, client, place) : row))
      .map((row) => (row.type === 'message' && !row.entry.deleted ? { ...row, ...callDetailsOf(client, row.entry) } : row))
      .map((row) => (row.type === 'message' && !row.entry.deleted ? { ...row, ...savedStateOf(client, row.entry.index), ...previewOf(client, row.entry) } : row));
    const create = (/** @type {Row} */ row) => {
      if (row.type === 'heading') return feed.drawHeading?.(row.item) ?? h('div');
      const element = row.type === 'editor' ? this.#editor?.element ?? h('div') : drawRow(row, client);
      if (row.type === 'message') feed.decorate?.(element, row.entry);
      return element;
    };
    const names = `${client.people.version} ${client.directory.version} ${client.emoji.version} ${client.handles.version} ${client.preferences.keywords.all} ${clockVersion()}`;
    const isRenamed = names !== this.#names;
    this.#names = names;
    keepControlFocus(this.#log,
      () => reconcile(this.#rows, rows, { key: (row) => row.key, create, isSame: isRenamed ? ({ type }) => type === 'editor' : isSame }));
    this.#actions.refresh();
    drawIntro(this.#intro, this, isOldest);
  }

  /** Rows grow and shrink by themselves, which must not count as scrolling. Other events may come before the observer reports it. */
  #followHeights() {
    if (!this.#anchor.restore(this.#isAtEnd)) return;
    const { scrollTop, scrollHeight, clientHeight } = this.#log;
    if (clientHeight === this.#height && scrollHeight - scrollTop - clientHeight >= NEAR) this.#isAtEnd = false;
    this.#top = scrollTop;
  }

  /** Makes a change without moving what the user is looking at. @param {() => void} change */
  #keepPlace(change) {
    this.#followHeights();
    const log = this.#log;
    const top = log.getBoundingClientRect().top;
    // The name of the first day stays on top when older messages are added, so it cannot serve as an anchor.
    const rows = this.#isAtEnd ? [] : [...this.#rows.querySelectorAll(':scope > :not(.day)')];
    // A message may lose the author's name above it, so its bottom edge is compared.
    const bottom = (/** @type {Element} */ row) => row.getBoundingClientRect().bottom;
    const visible = rows.filter((row) => bottom(row) > top);
    const places = visible.map(bottom);
    change();
    const anchor = visible.findIndex((row) => row.isConnected);
    if (this.#isAtEnd) log.scrollTop = log.scrollHeight;
    else if (anchor >= 0) log.scrollTop += bottom(visible[anchor]) - places[anchor];
    this.#top = log.scrollTop;
    this.#anchor.note();
  }

  #scrolled() {
    this.#followHeights();
    // If only the height of the list has changed, the user has not scrolled away from the end.
    if (this.#isAtEnd && this.#height !== this.#log.clientHeight) this.#log.scrollTop = this.#log.scrollHeight;
    const { scrollTop, scrollHeight, clientHeight } = this.#log;
    [this.#top, this.#height] = [scrollTop, clientHeight];
    this.#anchor.note();
    const below = scrollHeight - scrollTop - clientHeight;
    this.#isAtEnd = !!this.conversation && below < NEAR && this.#to === Infinity && !this.feed.newer;
    if (this.feed.loaded !== 'yes') return;
    if (scrollTop < AHEAD && !this.#isSparse) this.#extendUp();
    if (below < AHEAD && this.#to !== Infinity) this.#extendDown();
    else if (below < AHEAD && !this.feed.failure) this.feed.loadNewer?.();
    this.#attend();
  }

  #extendUp() {
    const { failure } = this.feed;
    const entries = rowStarts(this.feed.entries);
    // All entries of the range may have been deleted.
    const at = entries.findLastIndex((entry) => positionOf(entry) < (this.#from ?? 0)) + 1;
    if (at <= STEP && !failure) this.feed.loadOlder?.();
    if (at <= 0) return;
    this.#from = positionOf(entries[Math.max(0, at - STEP)]);
    this.#beQuiet();
    this.#keepPlace(() => this.#draw());
  }

  #extendDown() {
    const entries = rowStarts(this.feed.entries);
    const end = entries.findIndex((entry) => positionOf(entry) > this.#to) + STEP;
    this.#to = end < STEP || end >= entries.length ? Infinity : positionOf(entries[end]);
    this.#beQuiet();
    this.#keepPlace(() => this.#draw(true));
  }

  /** Keeps screen readers from announcing old messages when they appear. */
  #beQuiet() {
    this.#log.ariaLive = 'off';
    clearTimeout(this.#quietTimer);
    this.#quietTimer = setTimeout(() => (this.#log.ariaLive = 'polite'), 1000);
  }

  /** Reports what is on the screen, and shows what is unread above and below it. */
  #attend() {
    const { client, conversation, feed, visit } = this;
    if (!conversation) return;
    const isMain = feed === conversation.feed;
    // The panel is added next, and may cover this list before it is painted.
    if (isMain && client.store.panel && !this.parentElement?.nextElementSibling) return;
    const sight = { ...measure(this.#log, this.#bar.element, (key) => this.entryOf(key)), isAtEnd: this.#isAtEnd };
    if (isMain) client.store.attentive = sight.isAttended && sight.isAtEnd && feed.loaded === 'yes' && !feed.isOld;
    visit?.look(sight);
    const wasCovered = !this.#bar.element.hidden;
    this.#bar.update();
    this.#day.update(this.#isAtEnd);
    if (wasCovered && this.#bar.element.hidden) client.changed();
    this.#toNewest.hidden = this.#isAtEnd || feed.loaded !== 'yes';
    this.#count.textContent = String((isMain ? conversation : conversation.threads.get(feed.thread ?? 0))?.unread || '');
  }
}

customElements.define('papo-timeline', Timeline);
