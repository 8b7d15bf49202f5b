/** The ways to the search. */
import { isWithDeleted } from '../logic/store.js';
import { goTo } from '../navigation.js';
import { addressOfSearch } from '../route.js';
import { shownFilterFor } from './search-filters.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** What the field holds when the page opens next, if that is not the query. @type {WeakMap<Client, string>} */
export const begun = new WeakMap();

/** Goes to the search, and to the last results if there is no query. @param {Client} client @param {string} [query] */
export function openSearch(client, query) {
  if (query) client.search.start(query);
  client.search.opened = undefined;
  const page = /** @type {import('./search-page.js').SearchPage | null} */ (document.querySelector('papo-search'));
  if (page) page.selectField();
  else goTo(addressOfSearch(client.search.order));
}

/** Goes to the search, where the user adds words to the filter for a conversation. @param {Client} client @param {import('../logic/store.js').Conversation} conversation */
export function searchIn(client, conversation) {
  client.search.forget();
  // A deleted account has no name to filter by.
  begun.set(client, isWithDeleted(conversation) ? '' : `${shownFilterFor(client, conversation)} `);
  goTo(addressOfSearch(client.search.order));
}
