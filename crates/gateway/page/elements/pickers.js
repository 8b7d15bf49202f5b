import { button, h, icon } from '../dom.js';
import { titleOf } from '../logic/store.js';
import { fold } from '../logic/text.js';
import { go } from '../route.js';
import { t } from '../settings.js';
import { openDialog } from './dialog.js';
import { field, form } from './forms.js';
import { pick } from './picker.js';
import { kindOf } from './symbol.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('./picker.js').Item} Item */

/** The maximum number of other people in a private conversation. */
const MOST_OTHERS = 19;

const byName = new Intl.Collator(t.locale, { numeric: true }).compare;

/** @param {Client} client @param {import('../logic/store.js').Conversation} conversation @returns {Item} */
const itemOf = (client, conversation) => ({
  kind: kindOf(client, conversation),
  name: titleOf(conversation),
  hint: conversation.unread ? t.sidebar.unread(conversation.unread) : '',
  choose: () => go(conversation.id),
});

/** @param {string} name @returns {Item} */
const person = (name) => ({ kind: 'person', name, choose: () => go(`@${name}`) });

/**
 * Opens a dialog to switch to any conversation: first those with unread messages, then the most recent, then all other users.
 * @param {Client} client
 */
export function openSwitcher(client) {
  const { channels, people } = client.store.list();
  const known = [...channels, ...people].filter(({ id }) => id !== client.store.shown);
  known.sort((a, b) => +!!b.unread - +!!a.unread || b.last - a.last);
  const items = known.map((conversation) => itemOf(client, conversation));
  const { nothing, title, search } = t.switcher;
  const picker = pick({ title, placeholder: search, nothing, items });
  const names = new Set([client.store.shown, ...known.map(({ id }) => id)]);
  const others = (/** @type {string[]} */ users) => users.filter((name) => !names.has(`@${name}`)).map(person);
  client.users((users) => picker.update([...items, ...others(users)])).catch(() => {});
}

/** @param {Client} client */
export function openPeople(client) {
  const { nothing, title, search, several } = t.people;
  /** @type {Item[]} */
  const first = client.features.offers('group') ? [{ kind: 'plus', name: several, choose: () => openGroup(client) }] : [];
  const known = client.store.list().people.map((conversation) => itemOf(client, conversation));
  const picker = pick({ title, placeholder: search, nothing, items: [...first, ...known] });
  const names = new Set(known.map(({ name }) => name));
  client.users((users) => picker.update([...first, ...known, ...users.filter((name) => !names.has(name)).sort(byName).map(person)])).catch(() => {});
}

/** Opens a dialog to choose several people for a private conversation. @param {Client} client */
function openGroup(client) {
  /** @type {Set<string>} */
  const chosen = new Set();
  /** @type {string[]} */
  let others = [];
  const chips = h('div', { class: 'chips' });
  const start = h('button', { class: 'primary', disabled: true }, t.people.start);
  const submit = async () => go(await client.gather([...chosen]));
  const picker = pick({ title: t.people.several, placeholder: t.people.add, nothing: t.people.nothing, items: [] },
    form(submit, h('div', { class: 'buttons' }, chips, start)));

  /** @param {string} name */
  function toggle(name) {
    if (!chosen.delete(name)) chosen.add(name);
    draw();
    picker.dialog.querySelector('input')?.focus();
  }

  function draw() {
    const isTooMany = chosen.size > MOST_OTHERS;
    picker.update(others.filter((name) => !chosen.has(name)).map((name) => ({ kind: 'person', name, keepsOpen: true, choose: () => toggle(name) })));
    chips.replaceChildren(...[...chosen].map((name) => button([name, icon('close')], () => toggle(name), '', { 'aria-label': t.people.drop(name) })),
      isTooMany ? h('p', { class: 'error' }, t.people.tooMany(MOST_OTHERS)) : '');
    start.disabled = !chosen.size || isTooMany;
  }

  client.attempt(client.users((users) => {
    others = users.filter((name) => name !== client.user).sort(byName);
    draw();
  }));
}

/** Opens a dialog to find a channel or create one. @param {Client} client */
export async function openChannels(client) {
  let items = client.store.list().channels.map((channel) => ({ ...itemOf(client, channel), hint: t.browse.joined }));
  const { title, search, nothing, more, create, createNew } = t.browse;
  const picker = pick({
    title, placeholder: search, nothing, more, items,
    extra: (typed) => (items.some(({ name }) => fold(name) === fold(typed)) ? [] : [
      { kind: 'plus', name: typed ? create(typed) : createNew, choose: () => openCreation(client, typed) },
    ]),
  });
  /** @type {{channel: string, title?: string, archived: boolean, private: boolean, group: boolean}[]} */
  let channels;
  try {
    ({ channels } = await client.connection.ask('directory'));
  } catch (/** @type {any} */ error) {
    return client.notice((t) => t.errorText(error));
  }
  items = channels.filter(({ group }) => !group).map(({ channel, title, archived, private: isPrivate }) => {
    const known = client.store.find(`#${channel}`);
    return {
      kind: archived ? 'archive' : isPrivate || known?.isPrivate ? 'lock' : 'hash',
      name: title ?? channel,
      hint: archived ? t.browse.archived : known?.joined ? t.browse.joined : '',
      choose: () => go(`#${channel}`),
    };
  });
  picker.update(items.sort((a, b) => +(a.kind === 'archive') - +(b.kind === 'archive') || byName(a.name, b.name)));
}

/** @param {Client} client @param {string} name */
function openCreation(client, name) {
  const input = h('input', { name: 'channel', value: name, required: true, autofocus: !name, autocomplete: 'off', maxLength: 100 });
  const isPrivate = h('input', { type: 'checkbox' });
  const create = async () => {
    await client.create(input.value.trim(), isPrivate.checked);
    dialog.close();
    go(`#${input.value.trim()}`);
  };
  const dialog = openDialog({ title: t.browse.createNew, kind: 'small' }, form(create,
    field(t.browse.name, input),
    h('label', { class: 'check' }, isPrivate, h('span', null, t.browse.private, h('span', { class: 'hint' }, t.browse.privateHint))),
    h('div', { class: 'buttons' }, h('button', { class: 'primary', autofocus: !!name }, t.browse.createButton)),
  ));
}
