/** What the user saw when they acted. A request carries it as `expect`, and the chat refuses the request if it no longer holds. */

/** @typedef {import('../outbox.js').Write} Write */
/** @typedef {{id?: string, private?: boolean, as_of?: number, link?: string, revision?: number}} Expectation */
/** What tells a conversation from a namesake, and whether it is a private channel. @typedef {Pick<Expectation, 'id' | 'private'>} Identity */
/** @typedef {'channel_replaced' | 'user_replaced' | 'made_public'} PlaceChange */

/** The reasons which say that a text might have had other readers than its author saw. */
export const PLACE_CHANGES = ['channel_replaced', 'user_replaced', 'made_public', 'history_changed'];

/** Whether a write was refused because its message has a newer text. @param {Write} [write] @returns {boolean} */
export const isOvertaken = (write) => write?.failure?.reason === 'text_changed';

/** Whether a write was refused because its conversation has changed. @param {Write} write @returns {boolean} */
export const isMisplaced = ({ failure }) => PLACE_CHANGES.includes(failure?.reason ?? '');

/** The keys that add an expectation to a request. There are none if it is empty. @param {Expectation} expectation @returns {{expect?: Expectation}} */
export function expecting(expectation) {
  const given = Object.entries(expectation).filter(([, value]) => value);
  return given.length ? { expect: Object.fromEntries(given) } : {};
}

/** @param {Identity} seen @param {Identity} present @param {boolean} isChannel @returns {PlaceChange | undefined} */
export function changeBetween(seen, present, isChannel) {
  if (seen.id && seen.id !== present.id) return isChannel ? 'channel_replaced' : 'user_replaced';
  return seen.private && !present.private ? 'made_public' : undefined;
}

/** Recognizes a text without keeping a copy, which would outlast its deletion. This is FNV-1a. @param {string | null} [text] @returns {number} */
export function fingerprintOf(text) {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text ?? '')) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash;
}

/**
 * The details of an action that depends on the text which an entry shows.
 * @param {import('../entry.js').Entry} entry @returns {{link?: string, revision?: number}}
 */
export function textSeenIn({ link, asOf, changes = [] }) {
  // An edit of the user hides the stored text, which may have changed beneath it.
  const edit = changes.findLast((write) => write.request.service === 'edit' && !isOvertaken(write));
  return { link, revision: edit?.index ?? edit?.request.expect?.revision ?? asOf };
}
