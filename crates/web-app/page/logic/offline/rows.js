/** What the device's copy stores: one row for each recent conversation, under its id, one for the `Inbox`, and one for the chat as a whole. */

/** @typedef {import('../feed.js').Tail & {may: import('../store.js').Conversation['may']}} ConversationRow */
/**
 * @typedef {object} ChatRow
 * @property {number} format
 * @property {number} time  When the page was last in contact with the chat.
 * @property {import('../../session.js').Session} session  What the gateway said about the user. It holds no secret.
 * @property {import('../features.js').Offer} features
 * @property {string} [team]
 * @property {any} saved  Which messages the user has saved.
 * @property {number[]} [reminders]  The messages whose reminders are due.
 * @property {import('../people.js').Person[]} people  Those whom the copy names, where the whole list is too long to keep.
 */
/**
 * @typedef {object} InboxRow
 * @property {import('../entry.js').Entry[]} messages
 * @property {number[]} calls
 * @property {{root: number, id: string, following: boolean}[]} threads
 * @property {{id: string, may: ConversationRow['may']}[]} rights
 */
/** @typedef {{chat: ChatRow, inbox?: InboxRow, conversations: Map<string, ConversationRow>}} Rows */

export const CHAT = 'chat';
export const INBOX = 'inbox';
/** A copy in another format is not read. The chat has all of it, so nothing is lost. */
export const FORMAT = 1;
/** A copy is not opened after so long without contact, in milliseconds. Its session has ended by then. */
export const LIFETIME = 30 * 24 * 3600_000;
/** The most characters of JSON for the entries of one conversation. */
export const MOST_CHARACTERS = 200_000;

/** Drops the oldest entries that exceed the limit of a row. @param {import('../feed.js').Tail} tail @returns {import('../feed.js').Tail} */
export function bounded(tail) {
  let size = 0;
  const start = 1 + tail.entries.findLastIndex((entry) => {
    size += JSON.stringify(entry).length;
    return size > MOST_CHARACTERS;
  });
  return start ? { ...tail, entries: tail.entries.slice(start), older: true } : tail;
}

/** @param {any} entry @returns {boolean} */
const isEntry = (entry) => Number.isInteger(entry?.index) && typeof entry.from === 'string' && Date.parse(entry.timestamp) >= 0;

/** @param {any} may @returns {boolean} */
const areRights = (may) => may === null || ['own', 'others', 'departed', 'here'].every((key) => Array.isArray(may?.[key]));

/** @param {any} row @returns {boolean} */
const isConversationRow = (row) => Array.isArray(row?.entries) && row.entries.every(isEntry) && areRights(row.may);

/** @param {any} row @returns {boolean} */
function isInboxRow(row) {
  const lists = [row?.messages, row?.threads, row?.rights];
  if (![...lists, row?.calls].every(Array.isArray) || !lists.flat().every((item) => typeof item?.id === 'string')) return false;
  return row.messages.every(isEntry) && row.rights.every((/** @type {any} */ { may }) => areRights(may));
}

/** @param {any} row @param {string} user @returns {boolean} */
function isChatRow(row, user) {
  if (row?.format !== FORMAT || row.session?.user !== user || !Array.isArray(row.features?.services)) return false;
  return Array.isArray(row.people) && row.people.every((/** @type {any} */ person) => typeof person?.user === 'string');
}

/**
 * Returns what can be shown of the stored rows.
 * @param {Map<string, any>} stored @param {string} user @returns {Rows | undefined} nothing if the copy is missing, damaged or too old
 */
export function readRows(stored, user) {
  const chat = stored.get(CHAT);
  if (!isChatRow(chat, user) || !(Date.now() - chat.time < LIFETIME)) return undefined;
  const inbox = isInboxRow(stored.get(INBOX)) ? stored.get(INBOX) : undefined;
  return { chat, inbox, conversations: new Map([...stored].filter(([, row]) => isConversationRow(row))) };
}
