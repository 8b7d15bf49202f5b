import { button, h, icon } from '../dom.js';
import { UNARCHIVED } from '../logic/finder/channels.js';
import { channelIn, isolate } from '../logic/names.js';
import { summarize, urgencyOf } from '../logic/sections.js';
import { isWithDeleted } from '../logic/store.js';
import { fold } from '../logic/text.js';
import { go, goTo } from '../navigation.js';
import { form } from '../parts/forms.js';
import { addressOfSearch } from '../route.js';
import { t } from '../settings.js';
import { shortcutItems } from './bot/shortcuts.js';
import { openCreation } from './create-channel.js';
import { conversationItem, Offers } from './offers.js';
import { pick } from './picker.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('./picker.js').Item} Item */

/** The maximum number of other people in a private conversation. */
const MOST_OTHERS = 19;

/** @param {Client} client @param {import('../logic/store.js').Conversation[]} conversations @returns {() => Item[]} */
const itemsOf = (client, conversations) => () => conversations.map((conversation) => conversationItem(client, conversation));

/**
 * Opens a dialog to switch to any conversation: first those with calls or other unread messages, then the most recent, the muted ones,
 * and all other channels and people. The shortcuts of apps come last.
 * @param {Client} client
 */
export function openSwitcher(client) {
  const { channels, people } = client.store.list();
  const { shown } = client.store;
  const rank = (/** @type {import('../logic/sections.js').Summary} */ one) => (one.conversation.id === shown ? (one.marked.length ? 0.5 : -1) : urgencyOf(one));
  const known = [...channels, ...people].map((conversation) => summarize(client, conversation))
    .sort((a, b) => rank(b) - rank(a) || b.conversation.last - a.conversation.last);
  /** @param {string} typed @returns {Item[]} */
  const extra = (typed) => (/^[#@]/.test(typed)
    ? [] : [{ key: 'search', kind: 'search', name: typed ? t.search.typed : t.frame.searchAll, choose: () => searchFor(client, typed) }]);
  const first = itemsOf(client, known.map(({ conversation }) => conversation));
  const offers = new Offers(client, { first, channels: {}, people: {}, last: () => shortcutItems(client) });
  pick({ title: t.switcher.title, placeholder: t.frame.find, nothing: t.switcher.nothing, extra, offers });
}

/** @param {Client} client @param {string} query */
function searchFor(client, query) {
  if (query) client.search.start(query);
  goTo(addressOfSearch(client.search.order));
}

/**
 * @param {Client} client @param {string} title @param {(user: string) => void} choose
 * @param {import('../logic/finder/people.js').PeopleScope} [people]
 */
export function pickPerson(client, title, choose, people = {}) {
  const offers = new Offers(client, { people, adapt: ({ name, alias = name }) => ({ choose: () => choose(alias) }) });
  pick({ title, placeholder: t.people.search, nothing: t.people.nothing, offers });
}

/** Offers the channels that are not archived. @param {Client} client @param {string} title @param {(name: string) => void} choose */
export function pickChannel(client, title, choose) {
  const offers = new Offers(client, { channels: { kinds: UNARCHIVED }, adapt: ({ name }) => ({ choose: () => choose(name) }) });
  pick({ title, placeholder: t.browse.search, nothing: t.browse.nothing, offers });
}

/** @param {Client} client @param {string} title @param {(id: string, title?: string) => void} choose gets a title only for a channel */
export function pickConversation(client, title, choose) {
  const own = client.store.list().people.filter((one) => !isWithDeleted(one));
  /** @param {Item} item */
  const adapt = ({ key = '', name }) => ({ choose: () => choose(key, own.some(({ id }) => id === key) ? undefined : name) });
  const offers = new Offers(client, { first: itemsOf(client, own), channels: {}, adapt });
  pick({ title, placeholder: t.search.findConversation, nothing: t.switcher.nothing, offers });
}

/**
 * Offers where a message can go, the most recent conversations first.
 * @param {Client} client @param {string} title @param {(id: string) => void} choose @returns {HTMLDialogElement}
 */
export function pickRecipient(client, title, choose) {
  const recent = Object.values(client.store.list()).flat().filter((one) => !isWithDeleted(one) && !one.isArchived);
  recent.sort((a, b) => b.last - a.last);
  const first = () => recent.map((conversation) => conversationItem(client, conversation)).filter(({ removed }) => !removed);
  const adapt = (/** @type {Item} */ { key = '' }) => ({ choose: () => choose(key) });
  const offers = new Offers(client, { first, channels: { kinds: UNARCHIVED }, people: {}, adapt });
  return pick({ title, placeholder: t.search.findConversation, nothing: t.switcher.nothing, offers }).dialog;
}

/** @param {Client} client */
export function openPeople(client) {
  const { nothing, title, search, several } = t.people;
  /** @type {Item[]} */
  const group = client.guest ? [] : [{ key: 'several', kind: 'plus', name: several, choose: () => openGroup(client) }];
  const own = itemsOf(client, client.store.list().people);
  pick({ title, placeholder: search, nothing, offers: new Offers(client, { first: () => [...group, ...own()], people: {} }) });
}

/** Opens a dialog to choose several people for a private conversation. @param {Client} client */
function openGroup(client) {
  const { people } = client;
  /** @type {Set<string>} */
  const chosen = new Set();
  const chips = h('div', { class: 'chips' });
  const start = h('button', { class: 'primary', disabled: true }, t.people.start);
  const submit = async () => {
    const id = await client.gather([...chosen]);
    if (picker.dialog.open) go(id);
  };
  /** @param {Item} item */
  const adapt = ({ name, alias = name }) => ({ keepsOpen: true, isChosen: chosen.has(alias), choose: () => toggle(alias) });
  const offers = new Offers(client, { people: { others: true }, adapt });
  const picker = pick({ title: t.people.several, placeholder: t.people.add, nothing: t.people.nothing, offers },
    form(submit, h('div', { class: 'buttons' }, chips, start)));

  /** @param {string} user */
  function toggle(user) {
    if (!chosen.delete(user)) chosen.add(user);
    const isTooMany = chosen.size > MOST_OTHERS;
    const chip = (/** @type {string} */ one) =>
      button([people.inSentence(one), icon('close')], () => toggle(one), '', { 'aria-label': t.people.drop(people.inSentence(one)) });
    picker.update();
    chips.replaceChildren(...[...chosen].map(chip), isTooMany ? h('p', { class: 'error' }, t.people.tooMany(MOST_OTHERS)) : '');
    start.disabled = !chosen.size || isTooMany;
    picker.dialog.querySelector('input')?.focus();
  }
}

/** Opens a dialog to find a channel or create one. @param {Client} client */
export function openChannels(client) {
  const { title, search, nothing, create, createNew } = t.browse;
  /** @param {string} typed @param {Item[]} offered @returns {Item[]} */
  const extra = (typed, offered) => {
    const wanted = channelIn(typed);
    if (offered.some(({ name, alias = name }) => [name, alias].map(fold).includes(fold(wanted)))) return [];
    return [{ key: 'create', kind: 'plus', name: wanted ? create(isolate(wanted)) : createNew, choose: () => openCreation(client, wanted) }];
  };
  pick({ title, placeholder: search, nothing, extra, offers: new Offers(client, { channels: {} }) });
}
