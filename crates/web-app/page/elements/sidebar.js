import { button, h, icon, modifier, reconcile } from '../dom.js';
import { later } from '../later.js';
import { sectionsOf } from '../logic/sections.js';
import { isRoom } from '../logic/store.js';
import { t } from '../settings.js';
import { notificationOffer } from './notification-offer.js';
import { PlaceRows } from './places.js';
import { SidebarFooter, SidebarHeader } from './sidebar-header.js';
import { moveFocus, pressShortcut } from './sidebar-keys.js';
import { SidebarScroller } from './sidebar-scroller.js';
import { SidebarSection } from './sidebar-section.js';
import { View } from './view.js';

/** @typedef {import('../logic/sections.js').Row} Row */

/** A phone, upright or on its side, has room for only one line that does not scroll. */
const compact = matchMedia('(max-width: 720px), (max-height: 520px)');

/** Lists the user's channels and private conversations. */
export class Sidebar extends View {
  /** What a phone shows with the conversations, since it has no room beside them. */
  home = h('div', { class: 'home' });

  #listening = new AbortController();
  /** The rows in the order in which they are drawn. @type {Row[]} */
  #rows = [];
  /** The version of the arrangement that is drawn. */
  #version = -1;
  /** The conversation whose row was last scrolled into sight. @type {string | null} */
  #revealed = null;

  #header = new SidebarHeader();
  #places = new PlaceRows();
  #footer = new SidebarFooter();
  #field = button([icon('search'), h('span', { class: 'name' }, t.frame.find), h('kbd', null, modifier('K'))], () => later.openSwitcher(this.client), 'jump');
  #sections = h('div', { onkeydown: moveFocus });
  #scroller = new SidebarScroller([h('nav', { 'aria-label': t.sidebar.label }, this.#sections), this.home], () => this.update());

  build() {
    const { client } = this;
    const { signal } = this.#listening;
    for (const view of [this.#header, this.#places, this.#footer]) view.client = client;
    this.#places.className = 'places';
    this.replaceChildren(this.#header, this.#scroller.element, notificationOffer(client));
    this.#arrange();
    compact.addEventListener('change', () => this.#arrange(), { signal });
    // In the capture phase, since fields and messages have their own uses for the arrows and Escape.
    addEventListener('keydown', (event) => pressShortcut(event, client, this.#rows), { capture: true, signal });
  }

  #arrange() {
    const isCompact = compact.matches;
    this.#header.isCompact = isCompact;
    this.#header.update();
    if (isCompact) {
      this.#field.remove();
      this.#footer.remove();
      this.#sections.before(this.#places);
    } else {
      this.#header.after(this.#field, this.#places);
      this.append(this.#footer);
    }
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#listening.abort();
  }

  update() {
    const { client } = this;
    const { version } = client.preferences.arrangement;
    // What the user arranges or folds takes effect at once, even under the pointer.
    const isHeld = this.#scroller.isHeld && version === this.#version;
    this.#version = version;
    this.#scroller.redraw(() => this.#keepFocus(() => this.#drawSections(isHeld)), isHeld);
    this.#revealShown();
  }

  /** @param {boolean} isHeld */
  #drawSections(isHeld) {
    const { client } = this;
    const sections = sectionsOf(client);
    reconcile(this.#sections, sections, { key: ({ key }) => key, create: (section) => new SidebarSection(client, section), isSame: () => true });
    const elements = /** @type {SidebarSection[]} */ ([...this.#sections.children]);
    const all = sections.flatMap(({ rows }) => rows);
    sections.forEach((section, n) => {
      const areElsewhere = !section.id && all.some(({ conversation }) => isRoom(conversation) === (section.key === 'channels'));
      elements[n].draw(section, isHeld, !areElsewhere && client.connection.state !== 'connecting');
    });
    this.#rows = elements.flatMap(({ rows }) => rows);
    this.classList.toggle('without-conversations', !all.length);
  }

  /** Gives the focus back to a row or heading that `draw` moves, or else to the row that takes its place. @param {() => void} draw */
  #keepFocus(draw) {
    const focused = document.activeElement;
    if (!(focused instanceof HTMLElement) || !this.#sections.contains(focused)) return draw();
    const drawn = () => [...this.#sections.querySelectorAll('li')];
    const position = () => drawn().findIndex(({ dataset }) => dataset.id === focused.closest('li')?.dataset.id);
    const before = Math.max(0, position());
    const preventScroll = !focused.matches(':focus-visible');
    draw();
    if (document.activeElement === focused) return;
    const row = drawn()[position() < 0 ? Math.min(before, drawn().length - 1) : position()];
    (focused.isConnected ? focused : row?.querySelector('a'))?.focus({ preventScroll });
  }

  /** Scrolls to a conversation that was opened in another way than by its row. */
  #revealShown() {
    const { shown } = this.client.store;
    if (shown === this.#revealed) return;
    const row = this.#sections.querySelector('.shown');
    this.#revealed = row ? shown : null;
    if (!row?.matches(':hover')) row?.scrollIntoView({ block: 'nearest' });
  }
}

customElements.define('papo-sidebar', Sidebar);
