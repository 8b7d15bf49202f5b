/** Which screens the back key passes. A trail lists their addresses, and ends with the one that is shown. */
import { ADMIN, HOME, isSearch, isTab, linkOfAddress, listOfAddress, placeOfAddress, routeTo, SETUP } from '../route.js';

/** @typedef {string[]} Trail */

/** @param {string} address @param {string} parent @returns {boolean} */
const isWithin = (address, parent) => `${address}/`.startsWith(`${parent}/`);

/** A link to a message only stands in for its conversation until the chat has named that. @param {Trail} trail @returns {Trail} */
const withoutLink = (trail) => (linkOfAddress(trail.at(-1) ?? '') ? trail.slice(0, -1) : trail);

/** What the last conversation was opened from. @param {Trail} trail @returns {Trail} */
const beforeConversation = (trail) => trail.slice(0, trail.findLastIndex((address) => !placeOfAddress(address)) + 1);

/** A wide screen has the history of any web page. @param {Trail} trail @param {string} address @returns {Trail} */
function openOnWideScreen(trail, address) {
  const kept = withoutLink(trail).filter((earlier) => isWithin(address, SETUP) || !isWithin(earlier, SETUP));
  return kept.at(-1) === address ? kept : [...kept, address];
}

/** A phone's trail is the way up from a screen. @param {Trail} trail @param {string} address @returns {Trail} */
function openOnPhone(trail, address) {
  const kept = withoutLink(trail).filter((earlier) => !isWithin(earlier, SETUP));
  if (kept.at(-1) === address) return kept;
  if (address === HOME) return [HOME];
  // An invitation has no slash. The page is loaded again for it.
  if (linkOfAddress(address) || !address.startsWith(HOME)) return [...kept, address];
  if (isSearch(address)) return [...beneathSearch(kept), address];
  if (placeOfAddress(address)) return [...beneathConversation(kept, address), address];
  const parent = [ADMIN, SETUP].find((one) => address.startsWith(`${one}/`));
  return parent ? [HOME, parent, address] : [HOME, address];
}

/** The search is a tab, unless it begins on another screen. It takes the place of an earlier search. @param {Trail} trail @returns {Trail} */
function beneathSearch(trail) {
  if (isTab(trail.at(-1) ?? HOME)) return [HOME];
  const earlier = trail.findIndex(isSearch);
  return earlier < 0 ? trail : [...beforeConversation(trail.slice(0, earlier)), ...trail.slice(earlier + 1)];
}

/** A conversation takes the place of the one before. @param {Trail} trail @param {string} address @returns {Trail} */
function beneathConversation(trail, address) {
  const { id = null, panel } = placeOfAddress(address) ?? {};
  const list = listOfAddress(address);
  const conversation = routeTo(id, undefined, list);
  const origin = list ? [HOME, list] : beforeConversation(trail);
  // A list opens a thread without its conversation, and so do the results of a search.
  const isListed = !!list || isSearch(origin.at(-1) ?? HOME);
  const passesConversation = !!panel && (!isListed || trail.includes(conversation));
  return passesConversation ? [...origin, conversation] : origin;
}

/** The trail after going to an address. @param {Trail} trail @param {string} address @param {boolean} isPhone @returns {Trail} */
export function afterOpening(trail, address, isPhone) {
  if (!isPhone) return openOnWideScreen(trail, address);
  // The trail may have begun at a link, or on a wider screen.
  return [...trail, address].reduce(openOnPhone, [HOME]);
}

/** The trail after an address has taken the place of the shown one. @param {Trail} trail @param {string} address @param {boolean} isPhone @returns {Trail} */
export const afterReplacing = (trail, address, isPhone) => afterOpening(trail.slice(0, -1), address, isPhone);

/**
 * The trail after a back arrow, a close button or Escape. On a phone they do what the back key does.
 * @param {Trail} trail @param {string} address where they lead on a wide screen @param {boolean} isPhone @returns {Trail}
 */
export function afterClosing(trail, address, isPhone) {
  const shown = withoutLink(trail);
  if (!isPhone) return afterReplacing(shown, address, false);
  return shown.reduce(openOnPhone, [HOME]).filter((earlier, position, all) => earlier === HOME || position < all.length - 1);
}

/** The trail after returning to a screen that may lie several steps back. @param {Trail} trail @param {string} address @param {boolean} isPhone @returns {Trail} */
export function afterReturning(trail, address, isPhone) {
  const origin = beforeConversation(withoutLink(trail));
  return origin.at(-1) === address ? origin : afterReplacing(trail, address, isPhone);
}

/** The trail after the user has left, deleted or closed the shown conversation. @param {Trail} trail @param {boolean} isPhone @returns {Trail} */
export function afterLeaving(trail, isPhone) {
  const id = placeOfAddress(trail.at(-1))?.id;
  const kept = trail.slice(0, trail.findLastIndex((address) => !id || placeOfAddress(address)?.id !== id) + 1);
  return isPhone && id ? kept.reduce(openOnPhone, [HOME]) : afterOpening(kept, HOME, isPhone);
}
