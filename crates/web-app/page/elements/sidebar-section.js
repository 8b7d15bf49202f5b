import { button, h, icon, iconButton, reconcile, redraw } from '../dom.js';
import { later } from '../later.js';
import { isolate } from '../logic/names.js';
import { splitRows, visibleRows } from '../logic/sections.js';
import { row } from '../parts/row.js';
import { CHANNELS } from '../route.js';
import { t } from '../settings.js';
import { setText } from './page.js';
import { drawRow, lookOf, looksSame } from './sidebar-row.js';

/** @typedef {import('../logic/sections.js').Section} Section */

/** The type under which a dragged row carries its conversation's id. */
const DRAGGED = 'application/x-papo-conversation';
/** So many rows are drawn at first, and so many more each time that the reader scrolls to their end. */
const DRAWN = 100;

/** A heading in the sidebar, and the conversations under it. */
export class SidebarSection extends HTMLElement {
  /** The rows that scrolling can reach. @type {import('../logic/sections.js').Row[]} */
  rows = [];

  #name = h('span', { class: 'name', dir: 'auto' });
  #list = h('ul');
  #empty = h('div', { class: 'vacancy' });
  #drawn = DRAWN;
  /** Stands for the rows that are not drawn yet. */
  #rest = button('', () => this.#drawMore(), 'link more');
  #fold;
  #options;
  #more;
  #browse = iconButton('plus', t.sidebar.browse, () => later.openChannels(this.#client));
  #client;

  /** @param {import('../logic/client.js').Client} client @param {Section} section */
  constructor(client, { key, id }) {
    super();
    this.#client = client;
    this.#fold = button([icon('forward'), this.#name], () => client.preferences.arrangement.toggleFold(key), 'fold');
    this.#options = id ? iconButton('more', '', () => later.openSectionMenu(client, id, header), { name: 'options', 'aria-haspopup': 'dialog' }) : undefined;
    this.#more = button('', () => later.openPeople(client), 'link more');
    this.setAttribute('role', 'group');
    const header = h('header', null, h('h2', null, this.#fold), this.#options,
      key === 'channels' && this.#browse,
      key === 'people' && iconButton('plus', t.sidebar.talk, () => later.openPeople(client)));
    this.append(header, this.#list, this.#rest, this.#more, this.#empty);
    new IntersectionObserver((changes) => changes.at(-1)?.isIntersecting && this.#drawMore()).observe(this.#rest);
    this.#list.addEventListener('dragstart', ({ target, dataTransfer }) =>
      target instanceof Element && dataTransfer?.setData(DRAGGED, target.closest('li')?.dataset.id ?? ''));
    if (key !== 'muted') this.#acceptDrops(key, id);
  }

  /**
   * @param {Section} section @param {boolean} isHeld whether the drawn rows must keep their places
   * @param {boolean} isExplained whether an empty section says why it is @returns {void}
   */
  draw({ key, name = TITLES[key], isFolded, rows }, isHeld, isExplained) {
    const client = this.#client;
    this.rows = visibleRows(rows, isHeld ? this.rows : []);
    const { drawn, rest } = splitRows(this.rows, this.#drawn, client.store.shown);
    this.#drawRest(rest);
    reconcile(this.#list, drawn.map((row) => lookOf(client, row)),
      { key: ({ conversation }) => conversation.id, isSame: looksSame, create: (look) => drawRow(client, look) });
    const left = isFolded ? 0 : rows.length - this.rows.length;
    this.#browse.toggleAttribute('hidden', client.guest);
    this.#more.toggleAttribute('hidden', !left);
    if (left) setText(this.#more, t.sidebar.more(left));
    redraw(this.#empty, isExplained && !isFolded && !rows.length && this.#drawEmpty(key));
    if (this.#fold.ariaExpanded !== String(!isFolded)) this.#fold.ariaExpanded = String(!isFolded);
    if (this.ariaLabel === name) return;
    this.ariaLabel = this.#name.textContent = name;
    if (this.#options) this.#options.title = this.#options.ariaLabel = t.arranging.sectionOptions(isolate(name));
  }

  /** The signs at the list's edges count these rows too. @param {import('../logic/sections.js').Row[]} rows @returns {void} */
  #drawRest(rows) {
    const unread = rows.filter(({ marked }) => marked.length);
    this.#rest.toggleAttribute('hidden', !rows.length);
    this.#rest.classList.toggle('undrawn', unread.length > 0);
    if (!rows.length) return;
    setText(this.#rest, t.sidebar.more(rows.length));
    Object.assign(this.#rest.dataset, { unread: unread.length, calls: unread.filter(({ calls }) => calls).length });
  }

  #drawMore() {
    this.#drawn += DRAWN;
    this.#client.changed();
  }

  /** An empty section offers the way to fill it. @param {string} key @returns {HTMLElement} */
  #drawEmpty(key) {
    const client = this.#client;
    if (key === 'people') return row({ symbol: 'plus', title: t.frame.begin, press: () => later.openPeople(client) });
    if (key === 'channels' && !client.guest) return row({ symbol: 'search', title: t.frame.browse, href: CHANNELS });
    return h('p', { class: 'empty' }, key === 'channels' ? t.sidebar.noChannels : t.arranging.empty);
  }

  /** @param {string} key @param {number} [id] @returns {void} */
  #acceptDrops(key, id = 0) {
    const client = this.#client;
    const { arrangement } = client.preferences;
    this.addEventListener('dragover', (event) => {
      if (!event.dataTransfer?.types.includes(DRAGGED)) return;
      event.preventDefault();
      this.classList.add('target');
    });
    this.addEventListener('dragleave', () => this.classList.remove('target'));
    this.addEventListener('drop', (event) => {
      this.classList.remove('target');
      const conversation = client.store.find(event.dataTransfer?.getData(DRAGGED) ?? '');
      if (!conversation) return;
      event.preventDefault();
      if (this.rows.some((row) => row.conversation === conversation)) return;
      client.attempt(key === 'favourites' ? arrangement.arrange(conversation, { favourite: true }) : arrangement.move(conversation, id));
    });
  }
}

/** The names of the sections that everybody has. @type {Record<string, string>} */
export const TITLES = {
  favourites: t.arranging.favourites, people: t.sidebar.people, channels: t.sidebar.channels, muted: t.arranging.muted,
};

customElements.define('papo-section', SidebarSection);
