import { button, h, icon } from '../dom.js';
import { withoutLostVotes } from '../logic/polls/poll.js';
import { giversOf, groupsOf } from '../logic/reactions.js';
import { openDialog } from '../parts/dialog.js';
import { onHold } from '../parts/hold.js';
import { t } from '../settings.js';
import { drawEmoji } from './picture.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/entry.js').Entry} Entry */
/** @typedef {import('../logic/reactions.js').ReactionGroup} ReactionGroup */

/** Mixed skin tones are shown as none. @param {ReactionGroup} group @param {Client} client */
function drawFace({ emoji, variants }, { emoji: custom }) {
  const file = custom.fileOf(emoji);
  return h('span', { class: !file && emoji.startsWith(':') ? 'name' : null }, drawEmoji(variants.length === 1 ? variants[0] : emoji, file));
}

/** `MessageActions` handles the `data-action` of its buttons. @param {Entry} entry @param {Client} client */
export function drawReactions(entry, client) {
  const { user, people } = client;
  const chips = groupsOf(entry).map((group) => {
    const names = giversOf(entry, group);
    return button([drawFace(group, client), String(group.count)], null, 'reaction', {
      tabIndex: -1, title: t.reactions.given(t.fewNames(names.map((name) => people.inSentence(name)), 20, 15), group.emoji), 'aria-pressed': String(names.includes(user)),
      'data-action': 'toggle', 'data-emoji': group.emoji, ...onHold(() => showWhoReacted(client, entry, group.emoji)),
    });
  });
  const add = { tabIndex: -1, title: t.actions.react, 'aria-label': t.actions.react, 'data-action': 'react' };
  return chips.length > 0 && h('div', { class: 'reactions', 'aria-live': 'off' }, chips, button(icon('smile'), null, 'add-reaction', add));
}

/** Lists who gave each reaction. @param {Client} client @param {Entry} entry @param {string} [wanted] the emoji that is scrolled into sight */
export function showWhoReacted(client, entry, wanted) {
  const groups = groupsOf(withoutLostVotes(entry));
  const rows = groups.map((group) => h('div', null,
    h('dt', { class: 'reaction' }, drawFace(group, client), String(group.count)),
    h('dd', null, giversOf(entry, group).map((name) => client.people.inSentence(name)).join(', '))));
  openDialog({ title: t.reactions.who, kind: 'small' }, h('dl', { class: 'givers' }, rows));
  rows[groups.findIndex(({ emoji }) => emoji === wanted)]?.scrollIntoView({ block: 'nearest' });
}
