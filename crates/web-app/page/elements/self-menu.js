import { h, icon, isTouch, modifier } from '../dom.js';
import { menuItem, openMenu, SEPARATOR } from '../parts/menu.js';
import { row } from '../parts/row.js';
import { t } from '../settings.js';
import { statusParts } from './away-note.js';
import { logOut } from './logout.js';
import { PAUSES, pauseText } from './notification-parts.js';
import { openSettings } from './settings-dialog.js';
import { openShortcuts } from './shortcuts.js';
import { openStatus } from './status-dialog.js';

/** @typedef {import('../logic/client.js').Client} Client */

const texts = t.preferences.menu;

/** Opens the menu at the user's own name. @param {Client} client @param {HTMLElement} anchor @returns {void} */
export function openSelfMenu(client, anchor) {
  openMenu(anchor, [
    statusItem(client),
    pauseItem(client, anchor),
    SEPARATOR,
    menuItem('settings', 'gear', t.settings.title, () => openSettings(client)),
    !isTouch() && menuItem('help', 'keyboard', t.help.title, openShortcuts, h('kbd', null, modifier('/'))),
    SEPARATOR,
    menuItem('logout', 'leave', t.settings.logout, () => logOut(client)),
  ], client.people.label(client.user));
}

/** @param {Client} client @returns {HTMLElement} */
function statusItem(client) {
  const status = client.people.statusOf(client.user);
  const { symbol, text } = statusParts(client, status);
  const title = status ? texts.changeStatus : t.arranging.status.open;
  return row({ symbol, title, detail: text, press: () => openStatus(client) }, { 'data-action': 'status' });
}

/** @param {Client} client @param {HTMLElement} anchor @returns {HTMLElement} */
function pauseItem(client, anchor) {
  const { preferences } = client;
  if (preferences.isPaused) {
    return row({ symbol: 'bell', title: texts.resume, detail: pauseText(preferences), press: () => client.attempt(preferences.resume()) }, { 'data-action': 'resume' });
  }
  const lengths = PAUSES.map(({ name, label, seconds }) => menuItem(name, 'clock', label, () => client.attempt(preferences.pause(seconds()))));
  return menuItem('pause', 'bellOff', texts.pause, () => openMenu(anchor, lengths, texts.pause), icon('forward'));
}
