import { isWithDeleted, labelOf, takesPart } from '../logic/store.js';
import { t } from '../settings.js';

/**
 * Says why a conversation has ended for the user.
 * @param {import('../logic/client.js').Client} client @param {import('../logic/store.js').Conversation} conversation
 * @returns {string} empty if it has not
 */
export function whyClosed({ people }, conversation) {
  const { ending, isChannel, name, joined, isArchived, about, may } = conversation;
  if (ending) return t.team.ended[ending.reason](labelOf(conversation), ending.reason === 'removed' ? people.inSentence(ending.by) : '');
  // Only a ban keeps somebody from joining an open channel, also one from before this browser's first visit.
  if (isChannel) return !joined && about && !isArchived && may && !takesPart(conversation) ? t.team.ended.removed(labelOf(conversation), '') : '';
  if (isWithDeleted(conversation)) return t.team.ended.account();
  return people.get(name)?.removed ? t.team.ended.expelled(labelOf(conversation)) : '';
}
