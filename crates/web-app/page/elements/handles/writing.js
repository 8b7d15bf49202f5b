/** Handles while a text is written. */
import { icon } from '../../dom.js';
import { memberCountOf } from '../../logic/members.js';
import { isolate } from '../../logic/names.js';
import { confirm } from '../../parts/dialog.js';
import { t } from '../../settings.js';

const texts = t.handles;

/** @param {import('../../logic/handles/handles.js').Handle} handle @returns {import('../suggestions.js').Suggestion} */
export const handleSuggestion = ({ handle, members }) =>
  ({ text: `@${handle} `, label: `@${handle}`, image: icon('people'), hint: members === undefined ? texts.team : texts.members(members) });

/**
 * Asks before the handles of a text call many people. The size of a channel that the user cannot read is unknown, and does not count.
 * @param {Pick<import('../sending.js').Destination, 'client' | 'conversation'>} place @param {string} text
 * @param {string} before the text that it replaces @param {number} most the people who need no question @returns {Promise<boolean>} whether it may be sent
 */
export async function confirmHandles({ client: { handles }, conversation }, text, before, most) {
  const earlier = handles.namedIn(before);
  const added = handles.namedIn(text).filter((one) => one.members && !earlier.includes(one));
  const people = Math.min(added.reduce((sum, { members = 0 }) => sum + members, 0), memberCountOf(conversation));
  const names = added.map(({ handle }) => isolate(`@${handle}`)).join(', ');
  return people <= most || confirm({ title: texts.callTitle, text: texts.callText(names, people), action: t.composer.send, isSafe: true });
}
