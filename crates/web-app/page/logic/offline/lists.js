/** The user's lists, as far as the device has their messages. */
import { hasContent } from '../entry.js';
import { isFollowing } from '../following.js';
import { isMention, Progress } from '../progress.js';
import { isRoom } from '../store.js';

/** @typedef {import('../client.js').Client} Client */
/** @typedef {import('../collection.js').Listing} Listing */
/** @typedef {import('../entry.js').Entry} Entry */

/** Whether the page's counts have a message as unread, in its thread or in its conversation. @param {Client} client @param {Entry} entry @returns {boolean} */
export function isUnread(client, entry) {
  const places = entry.also_to_channel ? [undefined, entry.reply_to] : [entry.reply_to];
  return places.some((thread) => new Progress(client, client.store.get(entry.id), thread).isUnread(entry));
}

/** @param {Client} client @param {Entry} entry @returns {string | undefined} why a message calls the user, if it does */
function callOf(client, entry) {
  const { copy: { inbox }, markers, store } = client;
  const { index, id, own, reply_to } = entry;
  const isCounted = inbox.calls.includes(index);
  if (markers.reminders.includes(index)) return 'reminder';
  if (entry.quiet || (own && !isCounted)) return undefined;
  // In a thread, only a name calls somebody.
  if (isMention(reply_to ? { ...entry, mentions_all: false } : entry, client)) return 'mention';
  if (reply_to) return isCounted || inbox.threads.get(reply_to)?.following ? 'reply' : undefined;
  if (!isRoom(store.get(id))) return 'private';
  return isCounted ? 'mention' : undefined;
}

/** What each list says about a message, if it has it. @type {Record<string, (client: Client, entry: Entry) => Partial<Listing> | undefined>} */
const LISTS = {
  activity(client, entry) {
    const call = hasContent(entry) ? callOf(client, entry) : undefined;
    return call ? { call, unread: call === 'reminder' || isUnread(client, entry) } : undefined;
  },
  threads(client, { index, id, own, replies, repliers, last_reply }) {
    const takesPart = own || !!repliers?.includes(client.user) || !!client.store.get(id).threads.get(index)?.unread;
    const following = client.copy.inbox.threads.get(index)?.following ?? takesPart;
    return replies && isFollowing(client, { entries: [], thread: index, following }) ? { at: last_reply?.index ?? index } : undefined;
  },
  saved({ saved, markers }, { index }) {
    const saving = saved.of(index);
    return saving && { remind_at: saving.remindAt, ...(markers.reminders.includes(index) && { call: 'reminder', unread: true }) };
  },
};

/** @param {Client} client @param {string} service the read that the chat answers with the list @returns {Listing[]} the newest first */
export function listOnDevice(client, service) {
  const listed = client.copy.messages().flatMap((entry) => {
    const listing = LISTS[service](client, entry);
    return listing ? { index: entry.index, at: entry.index, ...listing } : [];
  });
  return listed.sort((a, b) => b.at - a.at);
}
