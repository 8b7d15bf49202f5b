import { button, h, icon, reconcile, redraw } from '../dom.js';
import { channelIn, isolate } from '../logic/names.js';
import { searchLoosely } from '../logic/text.js';
import { goAfter } from '../navigation.js';
import { row } from '../parts/row.js';
import { routeTo } from '../route.js';
import { t } from '../settings.js';
import { openCreation } from './create-channel.js';
import { emptyState, filterField, page, pageHeader } from './page.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/directory.js').Listing} Listing */

/** How often the list is fetched while it is shown, in milliseconds. */
const PAUSE = 5000;
const byName = new Intl.Collator(t.locale, { numeric: true }).compare;

/** @param {Listing} listing @returns {string} */
export const nameOf = ({ channel, title }) => title ?? channel;

/** Lists the channels that the user can see. Each can be looked at or joined. */
export class ChannelList extends View {
  typed = '';
  /** The maximum number of channels shown. */
  limit = 200;
  /** A short list begins with the largest channels, and the whole list is in the order of the names. */
  isWhole = false;
  /** Selects the channels to list. @type {(listing: Listing) => boolean | undefined} */
  includes = () => true;

  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;
  /** The sorted list, and the answer that it was made of. @type {{source?: Listing[], channels: Listing[]}} */
  #sorted = { channels: [] };
  /** The latest result of the chat's search, which stays until the next one arrives. @type {import('../logic/directory.js').Found | undefined} */
  #result;
  #list = h('ul', { class: 'row-list ruled' });
  #note = h('p', { class: 'hint list-note', role: 'status' });
  #empty = h('div');

  build() {
    const { directory } = this.client;
    this.replaceChildren(this.#list, this.#note, this.#empty);
    directory.refresh();
    this.#timer = setInterval(() => document.hidden || directory.poll(), PAUSE);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearInterval(this.#timer);
  }

  update() {
    const { store } = this.client;
    const result = this.#find();
    const found = result?.channels.filter(this.includes) ?? [];
    const items = found.slice(0, this.limit).map((listing) => ({ listing, isJoined: !!store.find(`#${listing.channel}`)?.joined }));
    reconcile(this.#list, items, {
      key: ({ listing }) => listing.channel,
      isSame: (item, before) => item.listing === before.listing && item.isJoined === before.isJoined,
      create: ({ listing, isJoined }) => h('li', { 'data-channel': listing.channel }, this.#drawRow(listing), this.drawControl(listing, isJoined)),
    });
    const isEmpty = this.isWhole && this.client.directory.channels?.length === 0;
    redraw(this.#note, !isEmpty && (result ? this.#noteFor(result.total) : t.loading));
    redraw(this.#empty, isEmpty && this.#drawEmpty());
  }

  /** @returns {import('../logic/directory.js').Found | undefined} */
  #find() {
    const { directory } = this.client;
    const query = channelIn(this.typed);
    if (directory.isPartial) {
      this.#result = directory.search({ query, similar: true, largest: !this.isWhole, limit: this.limit }) ?? this.#result;
      return this.#result;
    }
    const channels = searchLoosely(this.#sort().filter(this.includes), query, (listing) => `${nameOf(listing)} ${listing.subject ?? ''}`);
    return { channels, total: channels.length };
  }

  /** @returns {HTMLElement} */
  #drawEmpty() {
    const { client } = this;
    const [title, text] = t.team.channels.empty;
    if (client.guest) return emptyState('hash', title);
    return emptyState('hash', title, text, button(t.browse.createButton, () => openCreation(client, ''), '', { name: 'create-first' }));
  }

  /** What stands beside a channel's row. @param {Listing} listing @param {boolean} isJoined @returns {HTMLElement | false} */
  drawControl(listing, isJoined) {
    const { client } = this;
    const { channel, archived } = listing;
    if (isJoined) return h('span', { class: 'hint joined' }, icon('check'), h('span', null, t.browse.joined));
    const join = () => client.attempt(goAfter(client.change('join', channel), `#${channel}`));
    return !archived && button(t.team.channels.join, join, '', { name: 'join', 'aria-label': t.team.channels.joinNamed(isolate(nameOf(listing))) });
  }

  /** @param {Listing} listing @returns {HTMLElement} */
  #drawRow(listing) {
    const { channel, subject, members = 0, archived, announcements } = listing;
    const symbol = archived ? 'archive' : listing.private ? 'lock' : 'hash';
    const facts = [archived && t.browse.archived, t.about.members(members), announcements && t.team.announcements.title, subject && isolate(subject)];
    return row({ symbol, title: nameOf(listing), detail: facts.filter(Boolean).join(' · '), href: routeTo(`#${channel}`) });
  }

  /** @returns {Listing[]} */
  #sort() {
    const source = this.client.directory.channels;
    if (source !== this.#sorted.source) {
      const size = (/** @type {Listing} */ { members = 0 }) => (this.isWhole ? 0 : members);
      const channels = [...(source ?? [])];
      channels.sort((a, b) => +!!a.archived - +!!b.archived || size(b) - size(a) || byName(nameOf(a), nameOf(b)));
      this.#sorted = { source, channels };
    }
    return this.#sorted.channels;
  }

  /** @param {number} found @returns {string} */
  #noteFor(found) {
    const { channels, failure } = this.client.directory;
    if (!channels) return failure ? t.errorText(failure) : t.loading;
    if (found > this.limit) return t.about.more(found - this.limit);
    if (found) return '';
    if (this.typed) return t.browse.nothing;
    return channels.length ? t.team.channels.noneHere : t.team.channels.none;
  }
}

customElements.define('papo-channel-list', ChannelList);

/** The directory of all channels. @param {Client} client @returns {HTMLElement} */
export function channelsPage(client) {
  const list = Object.assign(new ChannelList(), { client, isWhole: true });
  const create = button(t.browse.createButton, () => openCreation(client, channelIn(list.typed)), 'primary', { name: 'create' });
  return page(pageHeader(client, 'hash', t.team.channels.title, create), filterField(list, t.browse.search), list);
}
