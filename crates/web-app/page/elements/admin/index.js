/** The frame of the administration: the list of its sections, and the one that the address selects. */
import { h, icon, keep } from '../../dom.js';
import { goBack, redirect } from '../../navigation.js';
import { row, rowList } from '../../parts/row.js';
import { ADMIN, HOME } from '../../route.js';
import { t } from '../../settings.js';
import { backButton, pageHeader } from '../page.js';
import { View } from '../view.js';
import { SECTIONS } from './sections.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('./sections.js').Section} Section */

/** Where the list has no room beside a section, it is a screen of its own. admin.css has the same width. */
const narrow = matchMedia('(max-width: 1040px)');

/** @param {Section} section @returns {string} */
const addressOf = ({ path }) => `${ADMIN}/${path}`;

class Administration extends View {
  #address = location.hash;
  /** Each address gets a new screen, which takes over the focus from the one before. */
  #inheritsFocus = !!document.activeElement?.closest('papo-admin');
  #resized = () => this.update();

  connectedCallback() {
    super.connectedCallback();
    narrow.addEventListener('change', this.#resized);
    if (!this.#inheritsFocus) return;
    const next = this.querySelector('nav [aria-current]') ?? this.querySelector('.page, nav a');
    /** @type {HTMLElement | null} */ (next)?.focus();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    narrow.removeEventListener('change', this.#resized);
    // The user has lost the role. Going elsewhere also closes the administration's dialogs.
    if (!this.client.admin && location.hash === this.#address) redirect(HOME);
  }

  render() {
    const offered = SECTIONS.filter(({ isOff }) => !isOff?.());
    const named = offered.find((section) => addressOf(section) === this.#address);
    if (narrow.matches) return [named ? this.#pane(named) : this.#list(offered)];
    const chosen = named ?? offered[0];
    return [this.#list(offered, chosen), this.#pane(chosen)];
  }

  /** @param {Section[]} sections @param {Section} [chosen] @returns {HTMLElement} */
  #list(sections, chosen) {
    const { client } = this;
    const rows = sections.map((section) => {
      const { symbol, title, path, mark } = section;
      const end = [mark?.(client), narrow.matches && icon('forward')];
      return row({ symbol, title, end, href: addressOf(section), isCurrent: section === chosen }, { 'data-section': path });
    });
    const header = keep('header', pageHeader(client, 'shield', t.admin.title));
    return h('div', { class: 'pane admin-list' }, header, h('nav', { 'aria-label': t.admin.title }, rowList(rows)));
  }

  /** @param {Section} section @returns {HTMLElement} */
  #pane({ path, title, create }) {
    // The shown pane stays, so its content need not be created again at each change.
    if (this.querySelector(`:scope > [data-identity="${path}"]`)) return keep(path, h('div'));
    const { client } = this;
    const back = backButton(client, t.admin.title, () => goBack(ADMIN));
    const header = h('header', null, back, h('div', { class: 'title' }, h('h1', null, title)));
    const page = h('div', { class: 'page', tabIndex: 0, role: 'region', 'aria-label': title }, create(client));
    return keep(path, h('div', { class: 'pane admin-section' }, header, page));
  }
}

customElements.define('papo-admin', Administration);

/**
 * The screen of the administration that the address selects, if any.
 * @param {Client} client @returns {HTMLElement | undefined}
 */
export function adminPage(client) {
  const moved = SECTIONS.find(({ formerly }) => formerly === location.hash);
  if (moved) {
    redirect(addressOf(moved));
    return h('div');
  }
  const isInside = location.hash === ADMIN || location.hash.startsWith(`${ADMIN}/`);
  return isInside ? Object.assign(new Administration(), { client }) : undefined;
}
