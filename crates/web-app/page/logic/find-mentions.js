const PAGE = 100;
/** Counts stop at 1000 too. */
const MOST_PAGES = 10;

/**
 * Finds the unread mentions of a conversation or thread, the oldest first. The counts name only those among its newest messages.
 * @param {import('./client.js').Client} client @param {{id: string, thread?: number}} place @returns {Promise<number[]>}
 */
export async function findMentions({ connection, store }, { id, thread }) {
  const found = [];
  let before;
  for (let left = MOST_PAGES; left > 0; left--) {
    const { messages, more, next } = await connection.askOnce('activity', { unread: true, before, limit: PAGE });
    for (const message of messages) {
      const isHere = store.find(store.idOf(message) ?? '')?.id === id && message.reply_to === thread;
      if (isHere && message.call === 'mention') found.push(message.index);
    }
    if (!more) break;
    before = next;
  }
  return found.sort((a, b) => a - b);
}
