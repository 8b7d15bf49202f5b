/** What the keys do that work anywhere on the page. */
import { isMac, isTyping } from '../dom.js';
import { shortcutOf } from '../logic/keys.js';
import { goBack, goTo } from '../navigation.js';
import { ACTIVITY, CHANNELS, listOfAddress, PEOPLE, PRIVATE, routeTo, SAVED, THREADS, UNREADS } from '../route.js';
import { openDetails } from './details.js';
import { focusPane } from './panes.js';
import { openPeople, openSwitcher } from './pickers.js';
import { openSearch, searchIn } from './search-opening.js';
import { openSettings } from './settings-dialog.js';
import { openShortcuts } from './shortcuts.js';
import { openStatus } from './status-dialog.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** A shortcut that has no action now is left to the browser. @param {Client} client @returns {Record<import('../logic/keys.js').Shortcut, false | (() => unknown)>} */
function actionsOf(client) {
  const { store, reading } = client;
  const shown = !!store.shown && store.get(store.shown);
  const list = listOfAddress();
  return {
    switcher: () => openSwitcher(client),
    search: () => openSearch(client),
    searchHere: shown && (() => searchIn(client, shown)),
    unreads: () => goTo(UNREADS),
    activity: () => goTo(ACTIVITY),
    threads: () => goTo(THREADS),
    saved: () => goTo(SAVED),
    private: () => goTo(PRIVATE),
    write: () => openPeople(client),
    channels: !client.guest && (() => goTo(CHANNELS)),
    people: () => goTo(PEOPLE),
    details: shown && (() => openDetails(client, shown)),
    status: () => openStatus(client),
    settings: () => openSettings(client),
    firstUnread: shown && (() => reading.visits.get(store.panel ?? shown.feed)?.jumpToUnread()),
    closePanel: shown && !!(list ?? store.panel) && (() => goBack(list ?? routeTo(shown.id))),
    nextPane: () => focusPane(1),
    previousPane: () => focusPane(-1),
    help: openShortcuts,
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
