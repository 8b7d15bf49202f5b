import { withChanges } from '../logic/pending.js';
import { within } from '../logic/waits.js';
import { openMessageSheet } from './message-sheet.js';

/** How long the sheet waits to learn what the user may do in the hit's conversation, in milliseconds. */
const PATIENCE = 1000;

/**
 * Opens the sheet of a held result of the search.
 * @param {import('../logic/client.js').Client} client @param {HTMLElement} link the result @returns {Promise<void>}
 */
export async function openHitSheet(client, link) {
  const { store, search } = client;
  const currentHit = () => {
    const hit = search.hits.find(({ index }) => index === Number(link.dataset.index));
    return hit && withChanges([hit], client.writes(store.get(hit.id)), client.user)[0];
  };
  const id = currentHit()?.id;
  if (id && !store.get(id).may) await within(client.loadRights(id), PATIENCE);
  const hit = currentHit();
  if (!hit || !link.isConnected || document.querySelector('dialog[open]')) return;
  link.focus({ preventScroll: true });
  // The results stand in for a timeline. They have no editor, and no field for a quotation.
  const results = { client, feed: {}, nextElementSibling: null, entryOf: currentHit, focusField: () => {} };
  openMessageSheet(/** @type {import('./timeline.js').Timeline} */ (/** @type {unknown} */ (results)), hit, link, ['edit']);
}
