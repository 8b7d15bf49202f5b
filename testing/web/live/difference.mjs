/** Reports a difference with the events that led to it. A race may not come again, and CI keeps only 12 lines of 400 characters. */
import { isDeepStrictEqual } from 'node:util';

const CONNECTION = ['login', 'offline', 'lost', 'caught_up', 'restored', 'marks_changed'];
const CONVERSATION = ['joined', 'left', 'member_joined', 'member_left', 'message', 'happened', 'read'];
const LINES = 5;
const EVENTS_PER_LINE = 12;

/**
 * Throws unless the page has the same as a fresh fetch.
 * @param {import('./tab.mjs').Tab} tab @param {string} id of the conversation @param {string} what @param {any} shown @param {any} fresh
 */
export function requireSame(tab, id, what, shown, fresh) {
  if (isDeepStrictEqual(shown, fresh)) return;
  const { store } = tab.client;
  const { joined, heard, counted, read, reached, marked } = store.find(id) ?? {};
  const lines = [
    `${id} differs in ${what}`,
    `page:  ${JSON.stringify(without(shown, fresh))}`,
    `fresh: ${JSON.stringify(without(fresh, shown))}`,
    `The page has ${JSON.stringify({ joined, heard, counted, read, reached, marked })} after these events:`,
  ];
  const events = tab.heard.flatMap((event) => describe(event, (keys) => store.idOf(keys) === id)).slice(-LINES * EVENTS_PER_LINE);
  while (events.length) lines.push(events.splice(0, EVENTS_PER_LINE).join(', '));
  throw new Error(lines.join('\n'));
}

/** Leaves out the keys in which two objects agree, except for the index. @param {any} one @param {any} other */
function without(one, other) {
  if (!one || !other) return one;
  return Object.fromEntries(Object.entries(one).filter(([key, value]) => key === 'index' || !isDeepStrictEqual(value, other[key])));
}

/** @param {Record<string, any>} keys of an event @param {(keys: object) => boolean} isHere @returns {string[]} nothing if it is irrelevant */
function describe(keys, isHere) {
  const { event, service = event, index, user, target, upto, thread = keys.reply_to, conversations } = keys;
  if (conversations) {
    const counts = conversations.find(isHere);
    if (!counts) return event === 'unread' ? [`unread ${index} (not listed)`] : [];
    return [`${event} ${counts.index ?? index} (${counts.unread} after ${counts.upto}; ${counts.threads.length} threads)`];
  }
  const isRelevant = CONNECTION.includes(event) || (CONVERSATION.includes(event) && isHere(keys));
  return isRelevant ? [[service, upto ?? index, user, target && `of ${target}`, thread && `in ${thread}`].filter(Boolean).join(' ')] : [];
}
