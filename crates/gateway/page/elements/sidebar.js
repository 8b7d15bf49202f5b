import { button, h, icon, iconButton, modifier, reconcile } from '../dom.js';
import { sectionsOf } from '../logic/sections.js';
import { isRoom } from '../logic/store.js';
import { ACTIVITY, AUDIT, CHANNELS, CLUSTER, INVITATIONS, PEOPLE, SAVED, THREADS } from '../route.js';
import { t } from '../settings.js';
import { statusText } from './away-note.js';
import { notificationOffer } from './notification-controls.js';
import { openSwitcher } from './pickers.js';
import { openSearch } from './search-page.js';
import { openHelp, openSettings } from './settings-dialog.js';
import { moveFocus, pressShortcut } from './sidebar-keys.js';
import { openNewSection } from './sidebar-menus.js';
import { drawPlace, looksSame } from './sidebar-row.js';
import { SidebarScroller } from './sidebar-scroller.js';
import { SidebarSection } from './sidebar-section.js';
import { openStatus } from './status-dialog.js';
import { avatar } from './symbol.js';
import { View } from './view.js';

/** @typedef {import('../logic/sections.js').Row} Row */
/** @typedef {import('./sidebar-row.js').Place} Place */

/** @param {string} href @param {string} name @param {Place['symbol']} symbol @returns {Place} */
const place = (href, name, symbol, count = 0) => ({ href, name, title: name, symbol, count, isShown: location.hash === href });

/** @param {HTMLElement} list @param {Place[]} places */
const drawPlaces = (list, places) => reconcile(list, places, { key: ({ href }) => href, create: drawPlace, isSame: looksSame });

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
  /** What the footer shows of the user, as JSON. */
  #drawnSelf = '';

  #places = h('div', { class: 'places' });
  #directories = h('div', { class: 'directories' });
  #sections = h('div', { onkeydown: moveFocus });
  #newSection = button([icon('plus'), t.arranging.newSection], () => openNewSection(this.client), 'quiet new-section');
  #scroller = new SidebarScroller([h('nav', { 'aria-label': t.sidebar.label }, this.#directories, this.#sections, this.#newSection), this.home], () => this.update());
  #self = button('', () => openStatus(this.client), 'self', { title: t.arranging.status.open, 'aria-haspopup': 'dialog' });
  #cluster = h('a', { href: CLUSTER, class: 'icon-button', title: t.sidebar.cluster, 'aria-label': t.sidebar.cluster }, icon('cluster'));
  #audit = h('a', { href: AUDIT, class: 'icon-button', title: t.audit.title, 'aria-label': t.audit.title }, icon('list'));

  build() {
    const { client } = this;
    this.replaceChildren(
      h('h1', null, 'Papo'),
      h('div', { class: 'finders' },
        button([icon('search'), t.search.submit], () => openSearch(client), 'jump', { name: 'search', title: `${t.search.title} (${modifier('G')})` }),
        button([t.sidebar.jump, h('kbd', null, modifier('K'))], () => openSwitcher(client), 'jump')),
      this.#places,
      this.#scroller.element,
      notificationOffer(client),
      h('footer', null, this.#self, this.#audit, this.#cluster,
        iconButton('help', t.sidebar.help, openHelp), iconButton('gear', t.sidebar.settings, () => openSettings(client))),
    );
    // In the capture phase, since fields and messages have their own uses for the arrows and Escape.
    addEventListener('keydown', (event) => pressShortcut(event, client, this.#rows), { capture: true, signal: this.#listening.signal });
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
    this.#drawPlaces();
    this.#drawFooter();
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
    this.#newSection.toggleAttribute('hidden', !client.features.hasActivity || !all.length);
    this.classList.toggle('without-conversations', !all.length);
  }

  /** Gives the focus back to a row or heading that `draw` moves, or else to the row that takes its place. @param {() => void} draw */
  #keepFocus(draw) {
    const focused = document.activeElement;
    if (!(focused instanceof HTMLElement) || !this.#sections.contains(focused)) return draw();
    const position = () => this.#rows.findIndex(({ conversation }) => conversation.id === focused.closest('li')?.dataset.id);
    const before = Math.max(0, position());
    const preventScroll = !focused.matches(':focus-visible');
    draw();
    if (document.activeElement === focused) return;
    const row = this.#sections.querySelectorAll('li')[position() < 0 ? Math.min(before, this.#rows.length - 1) : position()];
    (focused.isConnected ? focused : row?.querySelector('a'))?.focus({ preventScroll });
  }

  #drawPlaces() {
    const { features, markers, guest, accountNews } = this.client;
    const sum = (/** @type {'calls' | 'threadCalls'} */ key) => this.#rows.reduce((total, row) => total + row[key], 0);
    const threads = place(THREADS, t.threads.title, 'thread', sum('threadCalls'));
    const due = markers.reminders.length;
    const refused = accountNews.refusedLogins.length;
    drawPlaces(this.#places, features.hasActivity
      ? [place(ACTIVITY, t.activity.title, 'inbox', sum('calls') + due), threads, place(SAVED, t.activity.saved.title, 'bookmark', due)] : [threads]);
    drawPlaces(this.#directories, [
      { ...place(CHANNELS, t.sidebar.channels, 'search'), title: t.team.channels.title },
      { ...place(PEOPLE, t.arranging.people, 'people', refused), title: t.team.people.title, countText: t.logins.refused.waiting(refused) },
      { ...place(INVITATIONS, t.about.inviteButton, 'link'), title: t.team.invite.title },
    ].filter(({ href }) => !guest || href === PEOPLE));
  }

  #drawFooter() {
    const { people, user, admin, features } = this.client;
    this.#cluster.hidden = !admin;
    this.#cluster.ariaCurrent = location.hash === CLUSTER ? 'page' : null;
    this.#audit.hidden = !admin || !features.offers('audit');
    this.#audit.ariaCurrent = location.hash === AUDIT ? 'page' : null;
    const [name, picture, status] = [people.label(user), people.pictureOf(user), people.statusOf(user)];
    const drawn = JSON.stringify([name, picture, status, features.hasActivity]);
    if (drawn === this.#drawnSelf) return;
    this.#drawnSelf = drawn;
    this.#self.disabled = !features.hasActivity;
    this.#self.replaceChildren(avatar(name, picture), h('span', { class: 'lines' }, h('span', { class: 'name', dir: 'auto' }, name),
      features.hasActivity && h('span', { class: 'name hint' }, statusText(status) || t.arranging.status.open)));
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
