/** Decides which conversations the sidebar lists, in which order, and where they lead. */
import { callsOf, isRoom } from './store.js';

/** @typedef {import('./client.js').Client} Client */
/** @typedef {import('./store.js').Conversation} Conversation */
/**
 * What is unread in a conversation and its threads. Of a muted one, only mentions are marked.
 * @typedef {object} Summary
 * @property {Conversation} conversation
 * @property {boolean} isMuted
 * @property {number} replies
 * @property {number} mentions
 * @property {number} calls  The messages that are meant for the user.
 * @property {number} threadCalls  Those of them that are replies.
 * @property {number[]} marked  The marked threads in ascending order, after 0 if the conversation itself is marked.
 */
/** `drafts` are threads, or 0, as in `marked`. @typedef {Summary & {drafts: number[], isVisible: boolean}} Row */
/** Only the user's own sections have an `id` and a `name`. @typedef {{key: string, id?: number, name?: string, isFolded: boolean, rows: Row[]}} Section */

/** The number of private conversations that are listed even if nothing waits in them. More would push the channels off the screen. */
const RECENT = 8;

/** @param {Client} client @param {Conversation} conversation @returns {Summary} */
export function summarize(client, conversation) {
  const isMuted = client.isMuted(conversation);
  const counted = isMuted ? 'mentions' : 'unread';
  const marked = conversation[counted] ? [0] : [];
  let [replies, mentions, threadCalls] = [0, conversation.mentions, 0];
  for (const [root, thread] of conversation.threads) {
    replies += thread.unread;
    mentions += thread.mentions;
    threadCalls += thread[counted];
    if (thread[counted]) marked.push(root);
  }
  const calls = threadCalls + (isMuted ? conversation.mentions : callsOf(conversation));
  return { conversation, isMuted, replies, mentions, calls, threadCalls, marked: marked.sort((a, b) => a - b) };
}

/** Ranks calls over other unread messages, and those over the rest. Muted conversations come last. @param {Summary} summary @returns {number} */
export const urgencyOf = ({ calls, marked, isMuted }) => (calls ? 3 : marked.length ? 2 : isMuted ? 0 : 1);

/** The keys of the drafts that have a text or a file. @param {Pick<Client, 'drawer' | 'uploads'>} client @returns {string[]} */
export const draftKeys = ({ drawer, uploads }) =>
  [...drawer.keys('draft:').map((key) => key.slice('draft:'.length)), ...uploads.inDraft().map(({ draft }) => draft)];

/** @param {Client} client @returns {Map<Conversation | undefined, number[]>} */
function findDrafts({ drawer, uploads, store }) {
  const begun = draftKeys({ drawer, uploads });
  const drafts = new Map();
  for (const [id, thread] of begun.sort().map((draft) => draft.split('\n'))) {
    const conversation = store.find(id);
    drafts.set(conversation, [...drafts.get(conversation) ?? [], Number(thread) || 0]);
  }
  return drafts;
}

/** @param {Client} client @returns {Section[]} */
export function sectionsOf(client) {
  const { store, preferences: { arrangement } } = client;
  const own = arrangement.sections.map((section) => ({ ...section, key: String(section.id) }));
  /** @type {Map<string, Section>} */
  const sections = new Map([{ key: 'favourites' }, ...own, { key: 'people' }, { key: 'channels' }, { key: 'muted' }]
    .map((section) => [section.key, { ...section, isFolded: arrangement.isFolded(section.key), rows: [] }]));
  const { channels, people } = store.list();
  const allDrafts = findDrafts(client);
  // A conversation that has ended stays within reach until its draft is discarded.
  const ended = [...allDrafts.keys()].flatMap((conversation) => (conversation?.ending ? conversation : []));
  const open = new Set(client.directory.channels?.filter((one) => !one.private && !one.archived).map(({ channel }) => channel));
  for (const conversation of new Set([...channels, ...people, ...ended])) {
    const [summary, drafts] = [summarize(client, conversation), allDrafts.get(conversation) ?? []];
    const isShown = conversation.id === store.shown;
    // A channel whose details are unknown may be a private conversation, unless the directory has it.
    const isUnknown = isRoom(conversation) && conversation.isPrivate === null && !conversation.ending && !open.has(conversation.name);
    const isPutAway = !isShown && (arrangement.isClosed(conversation) || (conversation.isArchived && !drafts.length));
    if ((isUnknown || isPutAway) && !conversation.unread && !summary.replies) continue;
    const { favourite, section: id } = arrangement.of(conversation);
    const usual = summary.isMuted ? 'muted' : isRoom(conversation) ? 'channels' : 'people';
    const { key, rows, isFolded } = /** @type {Section} */ (sections.get(favourite ? 'favourites' : String(id)) ?? sections.get(usual));
    const hasRoom = !isFolded && (key !== 'people' || rows.length < RECENT);
    rows.push({ ...summary, drafts, isVisible: hasRoom || isShown || summary.marked.length > 0 || drafts.length > 0 });
  }
  const depth = (/** @type {Row} */ { isMuted, calls }) => (isMuted ? (calls ? 1 : 2) : 0);
  for (const { rows } of sections.values()) rows.sort((a, b) => depth(a) - depth(b));
  return [...sections.values()].filter(({ key, rows }) => rows.length || (key !== 'favourites' && key !== 'muted'));
}

/** The visible rows. Those of `held` stay visible, and keep their order. @param {Row[]} rows @param {Row[]} [held] @returns {Row[]} */
export function visibleRows(rows, held = []) {
  const present = new Map(rows.map((row) => [row.conversation, row]));
  const kept = held.flatMap(({ conversation }) => present.get(conversation) ?? []);
  const isKept = new Set(kept);
  let next = 0;
  return rows.filter((row) => row.isVisible || isKept.has(row)).map((row) => (isKept.has(row) ? kept[next++] : row));
}

/**
 * Divides rows into the first ones and the rest. If the shown conversation is among the rest, it is drawn on top: at the end, scrolling to
 * it would bring further rows.
 * @param {Row[]} rows @param {number} count @param {string | null} shown @returns {{drawn: Row[], rest: Row[]}}
 */
export function splitRows(rows, count, shown) {
  const later = rows.slice(count);
  const lifted = later.filter(({ conversation }) => conversation.id === shown);
  return { drawn: [...lifted, ...rows.slice(0, count)], rest: later.filter((row) => !lifted.includes(row)) };
}

/**
 * The place before or after the shown one. The list's ends are joined.
 * @param {Row[]} rows @param {import('./store.js').Store} store @param {1 | -1} step @param {boolean} unreadOnly also visits threads
 * @returns {{id: string, thread: number} | undefined}
 */
export function neighbour(rows, { shown, panel }, step, unreadOnly) {
  const open = (unreadOnly && panel?.thread) || 0;
  const places = rows.flatMap(({ conversation: { id }, marked }) => {
    const threads = !unreadOnly ? [0] : id === shown ? [...new Set([...marked, open])].sort((a, b) => a - b) : marked;
    return threads.map((thread) => ({ id, thread }));
  });
  const from = places.findIndex(({ id, thread }) => id === shown && thread === open);
  if (from < 0) return places.at(step > 0 ? 0 : -1);
  return places.length > 1 ? places.at((from + step) % places.length) : undefined;
}
