import { hasContent, isStatus } from './entry.js';

/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {import('./bots/ephemerals.js').Ephemeral} Ephemeral */
/**
 * A row of the timeline. Rows with the same key share an element, even if their content has changed.
 * @typedef {{key: string, type: 'day', date: Date, hasMenu?: boolean} | {key: string, type: 'line'} | {key: string, type: 'replies', count: number}
 *   | {key: string, type: 'event', entry: Entry} | {key: string, type: 'members', entry: Entry, users: string[]} | {key: string, type: 'editor'}
 *   | {key: string, type: 'heading', item: string} | {key: string, type: 'ephemeral', message: Ephemeral}
 *   | {key: string, type: 'message', entry: Entry, first: boolean, isFound: boolean, replies: number, unread: number,
 *      reacts: boolean, isLatestOwn?: boolean, list?: string}} Row
 */
/**
 * @typedef {object} Layout
 * @property {number | null} [line]  Entries after this index are new.
 * @property {number} [thread]  The first message, if the entries are a thread.
 * @property {boolean} [isApart]  Whether the messages do not follow each other, and so form no groups.
 * @property {boolean} [hasDates]  Whether the lines between days lead to other dates.
 * @property {boolean} [hasEnd]  Whether the entries include the newest ones.
 * @property {number} [found]  The message that a link has led to.
 * @property {number} [editing]  The message that the user is editing.
 * @property {string} [list]  The address of the list beside which links open.
 * @property {Ephemeral[]} [ephemerals]  The messages for this user alone that belong among the entries, in order.
 * @property {(entry: Entry) => import('./store.js').Conversation} conversationOf
 */

/**
 * The key of a message's row. One's own keep it when they are stored. Others could use the same request id.
 * @param {Entry} entry
 */
export const keyOf = (entry) => (entry.own && entry.request_id) || String(entry.index);

/** What the entries of a list are sorted by. @param {Entry} entry */
export const positionOf = ({ position, index }) => position ?? index;

/** @param {Entry} entry */
const isStored = ({ index, write }) => index !== Infinity || !!write?.index;

/** Messages of one author within this time are shown as a group. */
const GROUP = 5 * 60_000;

/** Whether a message comes too late for a group. A list has no lines between days. @param {Date} time @param {Date} start */
const isLater = (time, start) => time.getTime() - start.getTime() > GROUP || time.toDateString() !== start.toDateString();

/** @param {Entry} entry */
const changesMembers = ({ service = '' }) => ['join', 'invite', 'remove'].includes(service);

/** Joins share a line, and so do the people whom one person adds, or removes. @param {Entry} entry @param {Entry} [before] */
const sharesLine = (entry, before) => changesMembers(entry) && entry.service === before?.service && (entry.service === 'join' || entry.from === before?.from);

/** The entries that begin a row. Hundreds of joins may share one, so entries say little about height. @param {Entry[]} entries @returns {Entry[]} */
export const rowStarts = (entries) => entries.filter((entry, n) => !sharesLine(entry, entries[n - 1]));

/**
 * Turns entries into rows: groups messages by author and changes of members that follow each other, and adds a line between days and one before the new messages.
 * @param {Entry[]} entries @param {Layout} layout @returns {Row[]}
 */
export function rowsOf(entries, { line = null, thread, isApart, hasDates, hasEnd, found, editing, list, ephemerals = [], conversationOf }) {
  /** @type {Row[]} */
  const rows = [];
  let day = '';
  /** In a list of several conversations, the key of the current item. @type {string | undefined} */
  let item;
  /** The first message of the current group. @type {Entry | undefined} */
  let group;
  let drawsLine = line !== null;
  const latestOwn = hasEnd ? entries.findLast((entry) => entry.own && !entry.service && hasContent(entry) && isStored(entry)) : undefined;

  /** Adds a row that ends the group. @param {Row} row */
  const separate = (row) => {
    rows.push(row);
    group = undefined;
  };

  let placed = 0;
  /** @param {number} index */
  const addEphemeralsBefore = (index) => {
    for (; ephemerals[placed]?.after < index; placed++) separate({ key: ephemerals[placed].key, type: 'ephemeral', message: ephemerals[placed] });
  };

  for (const entry of entries) {
    const { index, service, from, replies = 0 } = entry;
    const date = new Date(entry.timestamp);
    const { threads, may } = conversationOf(entry);
    const unread = threads.get(index)?.unread ?? 0;
    addEphemeralsBefore(index);
    if (entry.listing?.item) {
      if (item !== entry.listing.item) separate({ key: `heading ${entry.listing.item}`, type: 'heading', item: entry.listing.item });
      item = entry.listing.item;
    } else if (day !== date.toDateString()) {
      day = date.toDateString();
      separate({ key: `day ${day}`, type: 'day', date, hasMenu: hasDates });
    }
    if (drawsLine && line !== null && index > line && !service && !entry.quiet) {
      separate({ key: 'line', type: 'line' });
      drawsLine = false;
    }
    const previous = rows.at(-1);
    const member = service === 'join' ? from : entry.user ?? '';
    if (previous?.type === 'members' && sharesLine(entry, previous.entry)) previous.users.push(member);
    else if (changesMembers(entry)) separate({ key: String(index), type: 'members', entry, users: [member] });
    else if (service) separate({ key: String(index), type: 'event', entry });
    else if (index === editing && hasContent(entry)) separate({ key: `editor ${index}`, type: 'editor' });
    else {
      // Each alert has its own time and its own thread.
      const first = group?.from !== from || (!thread && isStatus(entry)) || !group.bot !== !entry.bot || (!thread && group.reply_to !== entry.reply_to)
        || isLater(date, new Date(group.timestamp));
      if (first && (item || !isApart)) group = entry;
      const counts = thread ? { replies: 0, unread: 0 } : { replies, unread };
      const marks = { isFound: index === found, isLatestOwn: entry === latestOwn, list };
      rows.push({ key: keyOf(entry), type: 'message', entry, first, reacts: !!may?.others.includes('react'), ...marks, ...counts });
    }
    if (index === thread) separate({ key: 'replies', type: 'replies', count: replies });
  }
  if (hasEnd) addEphemeralsBefore(Infinity);
  for (const row of rows) if (row.type === 'members') row.users = [...new Set(row.users)];
  return rows;
}

/** Whether a row looks the same as before. @param {Row} row @param {Row} before */
export function isSame(row, before) {
  if (row.type === 'members') return JSON.stringify(row) === JSON.stringify(before);
  // A heading shows more than its row holds.
  if (row.type === 'heading') return false;
  // An editor keeps what the user has typed.
  return row.type === 'editor' || Object.entries(row).every(([key, value]) => value === /** @type {any} */ (before)[key]);
}
