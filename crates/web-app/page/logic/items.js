/** An item is what a list shows under one heading: some messages of one conversation or thread, in reading order. */

/** @typedef {import('./collection.js').Listing} Listing */
/** @typedef {import('./entry.js').Entry} Entry */
/** A message with what its list says about it. @typedef {{entry: Entry, listing: Listing}} Line */
/**
 * @typedef {object} Item
 * @property {string} key
 * @property {string} id  The id of its conversation.
 * @property {number} [thread]  The thread in which it opens.
 * @property {Line[]} lines
 * @property {number} folded  So many of its first lines are not shown.
 * @property {number} [following]  So many further messages come after its lines.
 */

/** A longer item is folded, so that one talkative colleague does not bury the others. */
const MOST_LINES = 5;
const LINES_WHEN_FOLDED = 3;

/** An item of one message. @param {Line} line @returns {Item} */
export function itemOf(line) {
  const { id, index, reply_to, replies } = line.entry;
  // A call is in the message itself, and is read in its conversation.
  const thread = reply_to ?? (replies && !line.listing.call ? index : undefined);
  return { key: String(index), id, thread, lines: [line], folded: 0 };
}

/**
 * Groups calls by their conversation or thread. The item with the newest call comes first. A reminder stays by itself.
 * @param {Line[]} lines the newest first @param {{isByDay: boolean, unfolded: Set<string>}} options @returns {Item[]}
 */
export function groupCalls(lines, { isByDay, unfolded }) {
  /** @type {Map<string, Item>} */
  const items = new Map();
  for (const line of lines) {
    const { id, index, reply_to, timestamp } = line.entry;
    const day = isByDay ? new Date(timestamp).toDateString() : '';
    const key = line.listing.call === 'reminder' ? String(index) : `${reply_to ?? 0} ${day} ${id}`;
    const item = items.get(key);
    if (item) item.lines.push(line);
    else items.set(key, { ...itemOf(line), key });
  }
  for (const item of items.values()) {
    item.lines.sort((a, b) => a.entry.index - b.entry.index);
    if (item.lines.length > MOST_LINES && !unfolded.has(item.key)) item.folded = item.lines.length - LINES_WHEN_FOLDED;
  }
  return [...items.values()];
}

/** @param {Item} item @param {import('./store.js').Store} store @returns {Listing[]} those of the lines that are shown */
export function listingsOf(item, store) {
  const shown = item.lines.slice(item.folded);
  const common = { item: item.key, isOpen: isOpen(item, store) };
  return shown.map(({ listing }, n) => {
    const isLast = n === shown.length - 1;
    return { ...listing, ...common, isFirst: n === 0, isLast, following: isLast ? item.following : undefined };
  });
}

/** Whether an item's conversation or thread is open. @param {Item} item @param {import('./store.js').Store} store @returns {boolean} */
export function isOpen({ id, thread, lines }, store) {
  if (id !== store.shown || thread !== store.panel?.thread) return false;
  // A conversation may have several items.
  const { found } = store.panel ?? store.get(id).feed;
  return !found || lines.some(({ entry }) => entry.index === found);
}
