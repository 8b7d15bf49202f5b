import { button, h, icon } from '../dom.js';
import { channelIn, isolate, personIn } from '../logic/names.js';
import { summarize, urgencyOf } from '../logic/sections.js';
import { isRoom, isWithDeleted, titleOf } from '../logic/store.js';
import { fold } from '../logic/text.js';
import { within } from '../logic/waits.js';
import { go, goTo } from '../navigation.js';
import { form } from '../parts/forms.js';
import { addressOfSearch } from '../route.js';
import { t } from '../settings.js';
import { shortcutItems } from './bot/shortcuts.js';
import { openCreation } from './create-channel.js';
import { pick } from './picker.js';
import { unreadText } from './sidebar-row.js';
import { isWithGuest, kindOf, pictureOf } from './symbol.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('./picker.js').Item} Item */

/** The maximum number of other people in a private conversation. */
const MOST_OTHERS = 19;
/** How long Enter waits for a search in a large chat, in milliseconds. */
const PATIENCE = 3000;
/** So many known people fill a picker in which nothing is typed. */
const ENOUGH_PEOPLE = 50;

const byName = new Intl.Collator(t.locale, { numeric: true }).compare;

/** @param {Client} client @param {import('../logic/store.js').Conversation} conversation @returns {Item} */
function itemOf(client, conversation) {
  const { id, name, group, isChannel } = conversation;
  const title = titleOf(conversation);
  const summary = summarize(client, conversation);
  const [thread] = summary.marked;
  const account = !isChannel && title !== name && !isWithDeleted(conversation) ? isolate(`@${name}`) : '';
  const hint = summary.marked.length ? unreadText(summary) : summary.isMuted ? t.team.muted : account;
  const [kind, picture, guest] = [kindOf(client, conversation), pictureOf(client, conversation), isWithGuest(client, conversation)];
  return { key: id, kind, picture, guest, name: title, alias: group ? `${group.join(', ')},` : name, hint, choose: () => go(id, { thread }) };
}

/**
 * Everybody who can log in, by name. In a large chat, these are only the people that the page has met or found.
 * @param {Client} client @param {string} typed @returns {(Item & {alias: string})[]}
 */
function peopleOf({ people }, typed) {
  const isWanted = typed.trim() ? channelIn(typed) === typed.trim().normalize() : people.all().length < ENOUGH_PEOPLE;
  if (isWanted) people.seek(personIn(typed), { similar: true });
  return people.active().map(({ user, bot, guest, avatar: picture }) => {
    const name = people.label(user);
    /** @type {Item['kind']} */
    const kind = bot ? 'bot' : 'person';
    return { key: `@${user}`, kind, picture, guest, name, alias: user, hint: name === user ? '' : isolate(`@${user}`), choose: () => go(`@${user}`) };
  }).sort((a, b) => byName(a.name, b.name));
}

/**
 * The channels of the directory that a typed text may mean, and their number if those are not all.
 * @param {Client} client @param {string} typed @returns {import('../logic/directory.js').Found}
 */
function listingsFor({ directory }, typed) {
  const query = channelIn(typed);
  const { channels = [], isPartial } = directory;
  if (!isPartial || personIn(typed) !== typed.trim().normalize()) return { channels, total: 0 };
  if (!query) return { channels, total: directory.total };
  const found = directory.search({ query, similar: true }) ?? { channels: directory.lastFound, total: 0 };
  return { channels: found.channels, total: found.total > found.channels.length ? found.total : 0 };
}

/** The channels that the user can see, by name, and the archived ones last. @param {Client} client @param {string} typed @returns {Item[]} */
function channelsOf(client, typed) {
  const { store } = client;
  const joined = store.list().channels.filter(isRoom).map((channel) => ({ ...itemOf(client, channel), hint: channel.isArchived ? t.browse.archived : t.browse.joined }));
  /** @type {Item[]} */
  const listed = listingsFor(client, typed).channels.map(({ channel, title, archived, private: isPrivate, members }) => ({
    key: `#${channel}`, kind: archived ? 'archive' : isPrivate ? 'lock' : 'hash', name: title ?? channel, alias: channel,
    hint: archived ? t.browse.archived : members ? t.about.members(members) : '', choose: () => go(`#${channel}`),
  }));
  return distinct([...joined, ...listed]).sort((a, b) => +(a.kind === 'archive') - +(b.kind === 'archive') || byName(a.name, b.name));
}

/**
 * The channels that the user can read and that are not archived, the people, and the user's groups.
 * @param {Client} client @param {(kind: import('../logic/blocks/layout.js').ConversationKind) => boolean} isWanted @param {string} typed
 * @returns {Item[]}
 */
export function conversationsByKind(client, isWanted, typed) {
  const own = Object.values(client.store.list()).flat();
  const ids = new Set(own.map(({ id }) => id));
  const channels = channelsOf(client, typed).filter(({ kind, key = '' }) => (kind === 'hash' ? isWanted('public') : kind === 'lock' && isWanted('private') && ids.has(key)));
  const people = peopleOf(client, typed).filter(({ kind }) => isWanted(kind === 'bot' ? 'bots' : 'people'));
  const groups = own.filter(({ group }) => group && isWanted('groups')).map((group) => itemOf(client, group));
  return [...channels, ...people, ...groups];
}

/** Keeps the first item of each key. @param {Item[]} items @returns {Item[]} */
function distinct(items) {
  const seen = new Set();
  return items.filter(({ key }) => !seen.has(key?.toLowerCase()) && seen.add(key?.toLowerCase()));
}

/**
 * Opens a picker whose items follow the lists of people and channels.
 * @param {Client} client @param {Omit<Parameters<typeof pick>[0], 'items'>} options @param {(typed: string) => Item[]} list
 * @param {HTMLElement} [footer] @returns {ReturnType<typeof pick>}
 */
export function pickLive(client, options, list, footer) {
  const { people, directory } = client;
  let typed = '';
  /** @param {string} text */
  const fetch = (text) => {
    typed = text;
    if (!people.isPartial && !directory.isPartial) return undefined;
    picker.update(list(typed));
    if (client.connection.state !== 'online') return undefined;
    return within(Promise.all([people.searched(), directory.searched()]), PATIENCE).then(update);
  };
  const picker = pick({ ...options, items: list(typed), fetch }, footer);
  // Items must not move under the pointer with every message.
  const versions = () => `${people.version} ${directory.version}`;
  let drawn = versions();
  const update = () => {
    if (drawn !== versions()) picker.update(list(typed));
    drawn = versions();
  };
  client.addEventListener('change', update);
  picker.dialog.addEventListener('close', () => client.removeEventListener('change', update));
  return picker;
}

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
  pickLive(client, { title: t.switcher.title, placeholder: t.frame.find, nothing: t.switcher.nothing, extra },
    (typed) => distinct([
      ...known.map(({ conversation }) => itemOf(client, conversation)), ...channelsOf(client, typed), ...peopleOf(client, typed), ...shortcutItems(client),
    ]));
  client.people.refresh();
  client.directory.refresh();
}

/** @param {Client} client @param {string} query */
function searchFor(client, query) {
  if (query) client.search.start(query);
  goTo(addressOfSearch(client.search.order));
}

/** @param {Client} client @param {string} title @param {(user: string) => void} choose */
export function pickPerson(client, title, choose) {
  const { nothing, search } = t.people;
  pickLive(client, { title, placeholder: search, nothing }, (typed) => peopleOf(client, typed).map((item) => ({ ...item, choose: () => choose(item.alias) })));
  client.people.refresh();
}

/** Offers the channels that are not archived. @param {Client} client @param {string} title @param {(name: string) => void} choose */
export function pickChannel(client, title, choose) {
  const { nothing, search, more } = t.browse;
  pickLive(client, { title, placeholder: search, nothing, more, total: (typed) => listingsFor(client, typed).total },
    (typed) => channelsOf(client, typed).filter(({ kind }) => kind !== 'archive').map((item) => ({ ...item, choose: () => choose(item.name) })));
  client.directory.refresh();
}

/** @param {Client} client @param {string} title @param {(id: string, title?: string) => void} choose gets a title only for a channel */
export function pickConversation(client, title, choose) {
  const list = (/** @type {string} */ typed) => [
    ...channelsOf(client, typed).map((item) => ({ ...item, choose: () => choose(item.key ?? '', item.name) })),
    ...client.store.list().people.filter((one) => !isWithDeleted(one)).map((conversation) => ({ ...itemOf(client, conversation), choose: () => choose(conversation.id) })),
  ];
  pickLive(client, { title, placeholder: t.search.findConversation, nothing: t.switcher.nothing }, list);
  client.directory.refresh();
}

/**
 * Offers where a message can go, the most recent conversations first.
 * @param {Client} client @param {string} title @param {(id: string) => void} choose @returns {HTMLDialogElement}
 */
export function pickRecipient(client, title, choose) {
  const recent = () => Object.values(client.store.list()).flat().filter((one) => !isWithDeleted(one)).sort((a, b) => b.last - a.last);
  /** @param {string} typed */
  const list = (typed) => distinct([...recent().map((conversation) => itemOf(client, conversation)), ...channelsOf(client, typed), ...peopleOf(client, typed)])
    .filter(({ kind }) => kind !== 'archive').map((item) => ({ ...item, choose: () => choose(item.key ?? '') }));
  const { dialog } = pickLive(client, { title, placeholder: t.search.findConversation, nothing: t.switcher.nothing }, list);
  client.people.refresh();
  client.directory.refresh();
  return dialog;
}

/** @param {Client} client */
export function openPeople(client) {
  const { nothing, title, search, several } = t.people;
  /** @type {Item[]} */
  const first = client.guest ? [] : [{ kind: 'plus', name: several, choose: () => openGroup(client) }];
  pickLive(client, { title, placeholder: search, nothing },
    (typed) => distinct([...first, ...client.store.list().people.map((conversation) => itemOf(client, conversation)), ...peopleOf(client, typed)]));
  client.people.refresh();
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
  /** @returns {Item[]} */
  const others = (typed = '') => peopleOf(client, typed).filter(({ alias }) => alias !== client.user && !chosen.has(alias))
    .map((item) => ({ ...item, keepsOpen: true, choose: () => toggle(item.alias) }));
  const picker = pickLive(client, { title: t.people.several, placeholder: t.people.add, nothing: t.people.nothing }, others,
    form(submit, h('div', { class: 'buttons' }, chips, start)));

  /** @param {string} user */
  function toggle(user) {
    if (!chosen.delete(user)) chosen.add(user);
    const isTooMany = chosen.size > MOST_OTHERS;
    const chip = (/** @type {string} */ one) =>
      button([people.inSentence(one), icon('close')], () => toggle(one), '', { 'aria-label': t.people.drop(people.inSentence(one)) });
    picker.update(others());
    chips.replaceChildren(...[...chosen].map(chip), isTooMany ? h('p', { class: 'error' }, t.people.tooMany(MOST_OTHERS)) : '');
    start.disabled = !chosen.size || isTooMany;
    picker.dialog.querySelector('input')?.focus();
  }
}

/** Opens a dialog to find a channel or create one. @param {Client} client */
export function openChannels(client) {
  const { title, search, nothing, more, create, createNew } = t.browse;
  /** @param {string} typed @returns {Item[]} */
  const extra = (typed) => {
    const wanted = channelIn(typed);
    if (channelsOf(client, typed).some(({ name, alias = name }) => [name, alias].map(fold).includes(fold(wanted)))) return [];
    return [{ key: 'create', kind: 'plus', name: wanted ? create(isolate(wanted)) : createNew, choose: () => openCreation(client, wanted) }];
  };
  const total = (/** @type {string} */ typed) => listingsFor(client, typed).total;
  pickLive(client, { title, placeholder: search, nothing, more, extra, total }, (typed) => channelsOf(client, typed));
  client.directory.refresh();
}
