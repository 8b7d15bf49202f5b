import { openSettings } from './settings-dialog.js';

/** Opens the menu at the user's own name. @param {import('../logic/client.js').Client} client @param {HTMLElement} anchor */
export function openSelfMenu(client, anchor) {
  void anchor;
  openSettings(client);
}
