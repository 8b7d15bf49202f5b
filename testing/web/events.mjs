/** Events as a gateway sends them to a page that understands `changed`, for tests of the page's logic. */

/** A new message. Only the whole message has its text and files. @param {{index: number, from: string, [key: string]: any}} keys */
export function posted({ text = '', files, tree, changed = [], ...record }) {
  const { index, from: user, timestamp, reply_to, mentions, mentions_all, request_id } = record;
  const whole = { index, user, message: text, files, tree, timestamp, reply_to, mentions, mentions_all, request_id, reactions: {}, replies: 0 };
  return { event: 'message', ...record, changed: [whole, ...changed], removed: [] };
}

/** Any other record: of `bia` in `geral`, unless the keys say otherwise. @param {number} index @param {string} service @param {object} [keys] */
export const happened = (index, service, keys) => ({ event: 'happened', channel: 'geral', from: 'bia', index, service, changed: [], removed: [], ...keys });

/** The new counts of one conversation: of `geral`, unless the keys have `with`. @param {number} index @param {object} [keys] */
export const counted = (index, keys) =>
  ({ event: 'counts', conversations: [{ index, ...(!keys?.with && { channel: 'geral' }), unread: 0, mentions: 0, upto: 0, last: 0, threads: [], ...keys }] });
