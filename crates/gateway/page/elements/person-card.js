import { go } from '../route.js';

/** Opens a person's card. @param {import('../logic/client.js').Client} client @param {string} user @param {HTMLElement} anchor */
export function openPersonCard(client, user, anchor) {
  void [client, anchor];
  go(`@${user}`);
}
