/** Keeps the unread counts between visits, so that a page without a network knows which messages they mean. They hold no text. */
import { counterOf, countersOf, recount } from '../unread.js';

/** @typedef {import('../store.js').Conversation} Conversation */
/**
 * @typedef {object} KeptCounts
 * @property {number} counted
 * @property {Conversation['late']} late
 * @property {[number, import('../unread.js').Cleared][]} cleared
 * @property {{root?: number, last: number, report: import('../unread.js').Report}[]} counters
 */

/** @param {Conversation} conversation @returns {KeptCounts | undefined} */
export function saveCounts(conversation) {
  const { counted, late } = conversation;
  if (!counted) return undefined;
  // An infinite index stands for a mark that was refused, or that the outbox keeps.
  const cleared = [...conversation.cleared].filter(([, { stored }]) => !stored || (stored > counted && stored < Infinity));
  const counters = countersOf(conversation)
    .filter(([root, { report }]) => !root || report.listed.length || report.unlisted.unread)
    .map(([root, { last, report }]) => ({ root, last, report }));
  return { counted, late, cleared, counters };
}

/** @param {any} list @param {(item: any) => unknown[]} numbersOf @returns {boolean} */
const hasNumbers = (list, numbersOf) => Array.isArray(list) && list.every((item) => item && numbersOf(item).every(Number.isInteger));

/** @param {any} saved @returns {saved is KeptCounts} */
function isIntact(saved) {
  return Number.isInteger(saved?.counted)
    && hasNumbers(saved.late, ({ index, at }) => [index, at])
    && hasNumbers(saved.cleared, (pair) => [pair[0], pair[1]?.asOf])
    && hasNumbers(saved.counters, ({ root = 0, last, report }) => [root, last, report?.upto, report?.unlisted?.unread])
    && saved.counters.every((/** @type {any} */ { report }) => hasNumbers(report.listed, ({ index }) => [index]));
}

/** @param {Conversation} conversation @param {unknown} saved */
export function loadCounts(conversation, saved) {
  if (!isIntact(saved)) return;
  Object.assign(conversation, { counted: saved.counted, late: saved.late, cleared: new Map(saved.cleared) });
  for (const { root, last, report } of saved.counters) {
    const counter = counterOf(conversation, root);
    const { upto, marked = 0 } = report;
    Object.assign(counter, { last, report: { ...report, isKept: true }, read: upto, marked, mark: Math.max(counter.mark, marked) });
    recount(conversation, root);
  }
}

/** Adopts the messages that another tab has read one by one, if it has the same counts. @param {Conversation} conversation @param {unknown} saved */
export function mergeCounts(conversation, saved) {
  if (!isIntact(saved) || saved.counted !== conversation.counted || !saved.cleared.length) return;
  conversation.cleared = new Map([...saved.cleared, ...conversation.cleared]);
  for (const [root] of countersOf(conversation)) recount(conversation, root);
}
