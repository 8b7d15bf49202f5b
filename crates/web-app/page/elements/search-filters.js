/** Help with the filters of a search: buttons that choose them, and their explanation. */
import { button, h, icon } from '../dom.js';
import { nameFilter } from '../logic/filters.js';
import { ALL_ACCOUNTS } from '../logic/finder/people.js';
import { isRoom } from '../logic/store.js';
import { openDialog } from '../parts/dialog.js';
import { field, form } from '../parts/forms.js';
import { t } from '../settings.js';
import { pickConversation, pickPerson } from './pickers.js';

/** @typedef {import('../logic/client.js').Client} Client */

/** @type {import('../logic/finder/people.js').PeopleScope} */
const AUTHORS = { kinds: [...ALL_ACCOUNTS, 'hook'] };

/** @param {import('../logic/store.js').Conversation} conversation @returns {string} */
export function filterFor(conversation) {
  const { isChannel, name, title } = conversation;
  return nameFilter(t.search.keys.in, isChannel ? '#' : '@', (isRoom(conversation) && title) || name);
}

/**
 * The same for the search field, where a group is named by its members.
 * @param {Client} client @param {import('../logic/store.js').Conversation} conversation
 */
export function shownFilterFor({ user, features }, conversation) {
  const { group, about } = conversation;
  // Until an upgrade from cluster version 5 is finished, a servidor may know a group only by its name.
  if (!group || !features.offers('suspensions')) return filterFor(conversation);
  const others = (about?.users ?? group).filter((member) => member !== user);
  // A single name would mean the private conversation with that person.
  const members = [...others, user, user].slice(0, Math.max(2, others.length));
  return nameFilter(t.search.keys.in, '@', members.join(',@'));
}

/** @param {Client} client @param {(filter: string) => void} add @returns {HTMLElement[]} */
export function filterButtons(client, add) {
  const { keys, filters } = t.search;
  const choosers = {
    from: () => pickPerson(client, filters.from.title, (user) => add(nameFilter(keys.from, '@', user)), AUTHORS),
    in: () => pickConversation(client, filters.in.title, (id, title) =>
      add(title ? nameFilter(keys.in, '#', title) : shownFilterFor(client, client.store.get(id)))),
    after: () => pickDate(filters.after.title, (date) => add(`${keys.after}:${date}`)),
    before: () => pickDate(filters.before.title, (date) => add(`${keys.before}:${date}`)),
  };
  return /** @type {const} */ (['from', 'in', 'after', 'before']).map((name) =>
    button([icon('plus'), filters[name].label], choosers[name], '', { name, title: filters[name].title, 'aria-haspopup': 'dialog' }));
}

/** @param {string} title @param {(date: string) => void} choose */
function pickDate(title, choose) {
  const input = h('input', { type: 'date', name: 'date', required: true, autofocus: true, min: '1970-01-01', max: '2200-12-31' });
  const submit = async () => {
    dialog.close();
    choose(input.value);
  };
  const dialog = openDialog({ title, kind: 'small' }, form(submit, field(t.search.date, input, t.search.dateHint),
    h('div', { class: 'buttons' }, button(t.cancel, () => dialog.close()), h('button', { class: 'primary' }, t.search.submit))));
}

/** What can be typed. @returns {HTMLElement} */
export const filterHelp = (/** @type {HTMLElement} */ summary) => h('section', { class: 'syntax' }, h('h2', null, t.search.help), summary,
  h('dl', { class: 'keys' }, Object.values(t.search.examples).map(([example, what]) => h('div', null, h('dt', null, h('code', null, example)), h('dd', null, what)))));
