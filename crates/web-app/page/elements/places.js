/** The screens that are no conversation: rows in the sidebar, and the bar at the bottom of a phone. */
import { h, icon } from '../dom.js';
import { summarize } from '../logic/sections.js';
import { isListed, isRoom } from '../logic/store.js';
import { badge, row } from '../parts/row.js';
import { ACTIVITY, addressOfSearch, isTab, listOfAddress, PRIVATE, SAVED, THREADS, UNREADS } from '../route.js';
import { t } from '../settings.js';
import { appsRow } from './bot/shortcuts.js';
import { scheduledRow } from './scheduled/list.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {{href: string, title: string, symbol: Parameters<typeof icon>[0], count: number, isUnread?: boolean}} Place */

/** Sums up what is meant for the user, and the places with anything unread. @param {Client} client @returns {{all: number, replies: number, direct: number, marked: number}} */
function countCalls(client) {
  const sums = { all: 0, replies: 0, direct: 0, marked: 0 };
  for (const conversation of client.store.conversations.values()) {
    if (!isListed(conversation)) continue;
    const { calls, threadCalls, marked } = summarize(client, conversation);
    sums.all += calls;
    sums.marked += marked.length;
    sums.replies += threadCalls;
    if (!isRoom(conversation)) sums.direct += calls;
  }
  return sums;
}

/** @param {Client} client @returns {Record<'activity' | 'unreads' | 'threads' | 'saved' | 'private', Place>} */
function placesOf(client) {
  const { all, replies, direct, marked } = countCalls(client);
  const due = client.markers.reminders.length;
  return {
    activity: { href: ACTIVITY, title: t.activity.title, symbol: 'inbox', count: all + due },
    unreads: { href: UNREADS, title: t.activity.unreads.title, symbol: 'unreads', count: 0, isUnread: marked > 0 },
    threads: { href: THREADS, title: t.threads.title, symbol: 'thread', count: replies },
    saved: { href: SAVED, title: t.activity.saved.title, symbol: 'bookmark', count: due },
    private: { href: PRIVATE, title: t.frame.private, symbol: 'chat', count: direct },
  };
}

/** @param {Place} place @returns {HTMLElement | false} */
const countOf = ({ count }) => badge(count, true, t.sidebar.unread(count));

/** The rows above the conversations. */
export class PlaceRows extends View {
  render() {
    const { activity, unreads, threads, saved } = placesOf(this.client);
    const places = [activity, unreads, threads, saved];
    // The bare address shows Activity beside the sidebar.
    const shown = document.querySelector('papo-activity') ? ACTIVITY : listOfAddress();
    const rows = places.map((place) => row({ ...place, end: countOf(place), isCurrent: shown === place.href, isUnread: place.isUnread ?? place.count > 0 }));
    return [...rows, scheduledRow(this.client), appsRow(this.client)];
  }
}

/** The bar at the bottom of a phone. */
export class BottomBar extends View {
  render() {
    const places = placesOf(this.client);
    /** @type {Place[]} */
    const tabs = [
      { href: '#/', title: t.frame.home, symbol: 'home', count: 0 },
      places.private,
      places.activity,
      { href: addressOfSearch(this.client.search.order), title: t.search.submit, symbol: 'search', count: 0 },
    ];
    const shown = isTab(location.hash) && location.hash.length > 2 ? location.hash : '#/';
    const links = tabs.map((tab) => h('a', { href: tab.href, 'aria-current': shown === tab.href ? 'page' : null },
      icon(tab.symbol), h('span', { class: 'name' }, tab.title), countOf(tab)));
    return [h('nav', { 'aria-label': t.frame.bar }, links)];
  }
}

customElements.define('papo-places', PlaceRows);
customElements.define('papo-bottom-bar', BottomBar);
