/** Shows whom tying or untying a user group would move, before it is done. */
import { h } from '../../dom.js';
import { sortedByName } from '../../logic/finder/order.js';
import { isolate } from '../../logic/names.js';
import { labelOf } from '../../logic/store.js';
import { ask } from '../../parts/ask.js';
import { t } from '../../settings.js';
import { warning } from '../page.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../../logic/store.js').Conversation} Conversation */
/** @typedef {import('../../logic/user-groups/ties.js').Ties} Ties */

const texts = t.userGroups;

/** @param {Client} client @param {import('../../logic/user-groups/ties.js').TiePreview} preview @param {string} caption @returns {HTMLElement} */
function drawPreview({ people }, { users, total }, caption) {
  // The keyboard must be able to scroll a long list.
  const names = h('ul', { tabIndex: 0, 'aria-label': caption },
    sortedByName(users, (user) => people.label(user)).map((user) => h('li', { 'data-user': user }, people.inFull(user))),
    total > users.length && h('li', { class: 'hint' }, t.about.more(total - users.length)));
  return h('div', { class: 'tie-preview' }, h('h3', null, caption), total > 0 && names);
}

/** @param {Client} client @param {Conversation} channel @param {Ties} ties @param {import('../../logic/user-groups/ties.js').GroupName} name @returns {Promise<boolean>} */
export async function askToTie(client, channel, ties, name) {
  const preview = await ties.preview(name, false);
  const isPrivate = channel.isPrivate !== false;
  const title = texts.tieQuestion(isolate(name.group), labelOf(channel));
  return ask({ title, text: texts.tieText[name.source], action: texts.tie, isDangerous: isPrivate }, [
    drawPreview(client, preview, texts.entering(preview.total)),
    isPrivate && warning(name.source === 'scim' ? `${texts.opensHistory} ${texts.adminsDecide}` : texts.opensHistory),
  ], () => ties.change(name, false)).isDone;
}

/** @param {Client} client @param {Conversation} channel @param {Ties} ties @param {import('../../logic/user-groups/ties.js').Tie} tie @returns {Promise<boolean>} */
export async function askToUntie(client, channel, ties, tie) {
  const preview = await ties.preview(tie, true);
  const title = texts.untieQuestion(isolate(tie.group), labelOf(channel));
  return ask({ title, text: texts.untieText, action: texts.untie, isDangerous: true }, [
    drawPreview(client, preview, texts.leaving(preview.total)),
    !!tie.declared && warning(t.teamFile.tiesAgain),
  ], () => ties.change(tie, true)).isDone;
}
