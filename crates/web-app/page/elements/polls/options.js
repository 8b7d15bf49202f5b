/** The options of a poll, under its question. */
import { button, h, icon } from '../../dom.js';
import { withMentions } from '../../logic/mention-names.js';
import { NUMBERS, votersOf } from '../../logic/polls/poll.js';
import { plainText } from '../../logic/tree.js';
import { t } from '../../settings.js';
import { drawTree } from '../formatted.js';

/** The most voters that an option names. A dialog lists all. */
const NAMED = 5;

const texts = t.polls;

/**
 * `MessageActions` handles the `data-action` of its buttons.
 * @param {import('../../logic/polls/poll.js').Poll} poll @param {import('../../logic/entry.js').Entry} entry
 * @param {import('../../logic/client.js').Client} client @returns {HTMLElement}
 */
export function drawPollOptions({ question, options }, entry, client) {
  const { people, store, user } = client;
  const votes = options.map(({ emoji }) => votersOf(entry, emoji));
  const total = new Set(votes.flat()).size;
  const mayVote = client.may(store.get(entry.id), 'react', entry);
  const items = options.map(({ emoji, words }, n) => {
    const voters = votes[n];
    const number = NUMBERS.indexOf(emoji) + 1;
    const isChosen = voters.includes(user);
    const names = voters.slice(0, NAMED).map((name) => people.inSentence(name)).join(', ');
    // The button covers its option, but cannot contain it: an option may have links.
    const vote = button(isChosen ? icon('check') : String(number), null, 'vote', {
      tabIndex: -1, disabled: !mayVote, 'data-action': 'toggle', 'data-emoji': emoji, 'aria-pressed': String(isChosen),
      'aria-label': `${number}. ${plainText(words)}, ${texts.votes(voters.length)}`,
    });
    const bar = h('span', { class: 'poll-bar' });
    bar.style.setProperty('--share', `${Math.round((100 * voters.length) / (total || 1))}%`);
    return h('li', null, vote,
      h('span', { class: 'text', dir: 'auto' }, drawTree(withMentions(words, entry, client), client)),
      h('span', { class: 'voters name' }, names, voters.length > NAMED && ` +${voters.length - NAMED}`),
      h('span', { class: 'poll-count', 'aria-hidden': 'true' }, String(voters.length)),
      bar);
  });
  return h('div', { class: 'poll', role: 'group', 'aria-label': plainText(question), 'aria-live': 'off' }, h('ul', null, items),
    h('p', { class: 'hint' }, total ? button(texts.voted(total), null, 'link', { tabIndex: -1, 'data-action': 'who' }) : texts.noVotes));
}
