/** What the keys do that work anywhere on the page. */
import { isMac, isTyping } from '../dom.js';
import { later } from '../later.js';
import { shortcutOf } from '../logic/keys.js';
import { goBack, goTo } from '../navigation.js';
import { ACTIVITY, CHANNELS, listOfAddress, PEOPLE, PRIVATE, routeTo, SAVED, THREADS, UNREADS } from '../route.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** A shortcut that has no action now is left to the browser. @param {Client} client @returns {Record<import('../logic/keys.js').Shortcut, false | (() => unknown)>} */
function actionsOf(client) {
  const { store, reading } = client;
  const shown = !!store.shown && store.get(store.shown);
  const list = listOfAddress();
  return {
    switcher: () => later.openSwitcher(client),
    search: () => later.openSearch(client),
    searchHere: shown && (() => later.searchIn(client, shown)),
    unreads: () => goTo(UNREADS),
    activity: () => goTo(ACTIVITY),
    threads: () => goTo(THREADS),
    saved: () => goTo(SAVED),
    private: () => goTo(PRIVATE),
    write: () => later.openPeople(client),
    channels: !client.guest && (() => goTo(CHANNELS)),
    people: () => goTo(PEOPLE),
    details: shown && (() => later.openDetails(client, shown)),
    status: () => later.openStatus(client),
    settings: () => later.openSettings(client),
    firstUnread: shown && (() => reading.visits.get(store.panel ?? shown.feed)?.jumpToUnread()),
    closePanel: shown && !!(list ?? store.panel) && (() => goBack(list ?? routeTo(shown.id))),
    nextPane: () => later.focusPane(1),
    previousPane: () => later.focusPane(-1),
    help: later.openShortcuts,
  };
}

/** @param {KeyboardEvent} event @param {Client} client @returns {void} */
export function pressNavigationKey(event, client) {
  const shortcut = event.key === '?' && !isTyping(event.target) ? 'help' : shortcutOf(event, isMac(), isTyping(event.target));
  const action = shortcut && !event.defaultPrevented && actionsOf(client)[shortcut];
  if (!action) return;
  const isDialogOpen = !!document.querySelector('dialog[open]');
  // A second Ctrl K would lead to the browser's address bar.
  if (!isDialogOpen || shortcut === 'switcher') event.preventDefault();
  if (!isDialogOpen) action();
}
