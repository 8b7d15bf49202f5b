import { button, h, icon, reconcile, redraw } from '../dom.js';
import { channelFinder, nameOf } from '../logic/finder/channels.js';
import { channelIn, isolate } from '../logic/names.js';
import { goAfter } from '../navigation.js';
import { row } from '../parts/row.js';
import { routeTo } from '../route.js';
import { t } from '../settings.js';
import { openCreation } from './create-channel.js';
import { FoundList } from './found-list.js';
import { emptyState, filterField, page, pageHeader } from './page.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/directory.js').Listing} Listing */

/** Lists the channels that the user can see. Each can be looked at or joined. */
export class ChannelList extends FoundList {
  limit = 200;
  /** A short list begins with the largest channels, and the whole list is in the order of the names. */
  isWhole = false;
  /** @type {import('../logic/finder/finder.js').Finder<Listing> | undefined} */
  finder;

  #empty = h('div');

  build() {
    const { directory } = this.client;
    this.replaceChildren(this.list, this.end, this.#empty);
    directory.refresh();
    this.keepCurrent(() => directory.poll());
  }

  update() {
    const { client } = this;
    this.finder ??= channelFinder(client, { bySubject: true, similar: true, largest: !this.isWhole }, this.limit);
    const found = this.finder.find(channelIn(this.typed), this.wanted);
    const items = found.items.map((listing) => ({ listing, isJoined: !!client.store.find(`#${listing.channel}`)?.joined }));
    reconcile(this.list, items, {
      key: ({ listing }) => listing.channel,
      isSame: (item, before) => item.listing === before.listing && item.isJoined === before.isJoined,
      create: ({ listing, isJoined }) => h('li', { 'data-channel': listing.channel }, this.#drawRow(listing), this.drawControl(listing, isJoined)),
    });
    const hasNone = client.directory.channels?.length === 0;
    const ifNone = this.typed ? t.browse.nothing : hasNone ? t.team.channels.none : t.team.channels.noneHere;
    this.drawEnd(found, hasNone && this.isWhole ? '' : ifNone);
    redraw(this.#empty, hasNone && this.isWhole && this.#drawEmpty());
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
    const { channel, subject, members, archived, announcements } = listing;
    const symbol = archived ? 'archive' : listing.private ? 'lock' : 'hash';
    const size = members !== undefined && t.about.members(members);
    const facts = [archived && t.browse.archived, size, announcements && t.team.announcements.title, subject && isolate(subject)];
    return row({ symbol, title: nameOf(listing), detail: facts.filter(Boolean).join(' · '), href: routeTo(`#${channel}`) });
  }
}

customElements.define('papo-channel-list', ChannelList);

/** The directory of all channels. @param {Client} client @returns {HTMLElement} */
export function channelsPage(client) {
  const list = Object.assign(new ChannelList(), { client, isWhole: true });
  const create = button(t.browse.createButton, () => openCreation(client, channelIn(list.typed)), 'primary', { name: 'create' });
  return page(pageHeader(client, 'hash', t.team.channels.title, create), filterField(list, t.browse.search), list);
}
