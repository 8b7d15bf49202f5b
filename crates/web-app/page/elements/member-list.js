/** The members of a channel, in its details. */
import { button, h, reconcile, redraw } from '../dom.js';
import { isolate, personIn } from '../logic/names.js';
import { MOST_WATCHED } from '../logic/presence.js';
import { searchLoosely } from '../logic/text.js';
import { ask } from '../parts/ask.js';
import { field } from '../parts/forms.js';
import { personInput } from '../parts/inputs.js';
import { row } from '../parts/row.js';
import { t } from '../settings.js';
import { openPersonCard } from './person-card.js';
import { botTag, drawSymbol, guestTag, kindOfPerson } from './symbol.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */

/** The number of members that are listed at first, and that each press of a button adds. */
const PAGE = 100;
const texts = t.details;

export class MemberList extends View {
  #channel;
  #limit = PAGE;
  #filter = h('input', {
    type: 'search', name: 'filter', placeholder: texts.findMembers, 'aria-label': texts.findMembers, autocomplete: 'off', spellcheck: false,
    oninput: () => {
      this.#limit = PAGE;
      this.update();
    },
  });
  #summary = h('div', { class: 'summary' });
  #list = h('ul', { class: 'row-list members' });
  #end = h('div', { class: 'end' });
  /** Sorting and filtering thousands of names is too slow for every redraw. @type {{users?: string[], version?: number, result: string[]}} */
  #sorted = { result: [] };
  /** @type {{sorted?: string[], typed?: string, result: string[]}} */
  #found = { result: [] };
  /** @type {string[]} */
  #watched = [];
  /** The latest result of the chat's search, which stays until the next one arrives. @type {import('../logic/people.js').Found | undefined} */
  #result;

  /** @param {Conversation} channel */
  constructor(channel) {
    super();
    this.#channel = channel;
  }

  build() {
    this.className = 'sections';
    this.replaceChildren(this.#filter, this.#summary, this.#list, this.#end);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.client.presence.listed = [];
  }

  update() {
    const { client } = this;
    const channel = this.#channel;
    const found = channel.about?.unlisted ? this.#search() : this.#filterAll(channel.about?.users);
    const listed = found?.users.slice(0, this.#limit) ?? [];
    this.#watch(listed.slice(0, MOST_WATCHED));
    const add = client.may(channel, 'invite') && button(t.about.invite, () => openAddMember(client, channel), '', { name: 'add-member' });
    redraw(this.#summary, h('p', { class: 'hint', role: 'status' }, this.#describe(found?.total)), add);
    reconcile(this.#list, listed, { key: (user) => user, create: (user) => this.#drawMember(user) });
    redraw(this.#end, (found?.total ?? 0) > listed.length && button(texts.showMore, () => this.#showMore(), '', { name: 'more' }));
  }

  /** @param {number} [count] @returns {string} */
  #describe(count) {
    const { feed } = this.#channel;
    if (count === undefined) return feed.failure ? t.timeline.gone : t.loading;
    return count || !this.#filter.value ? t.about.members(count) : t.people.nothing;
  }

  /** Lets the chat search the members of a large channel, a page at a time. @returns {import('../logic/people.js').Found | undefined} */
  #search() {
    const keys = { query: personIn(this.#filter.value), channel: this.#channel.name, similar: true, limit: PAGE };
    const pages = Array.from({ length: this.#limit / PAGE }, (_, page) => this.client.people.search({ ...keys, offset: page * PAGE }));
    if (pages[0]) this.#result = { users: [...new Set(pages.flatMap((page) => page?.users ?? []))], total: pages[0].total };
    return this.#result;
  }

  /** @param {string[]} [users] @returns {import('../logic/people.js').Found | undefined} those that the filter leaves, in the order of their names */
  #filterAll(users) {
    const { people } = this.client;
    if (!users) return undefined;
    if (this.#sorted.users !== users || this.#sorted.version !== people.version) {
      const { compare } = new Intl.Collator(t.locale);
      const labelled = users.map((user) => ({ user, label: people.label(user) }));
      labelled.sort((a, b) => compare(a.label, b.label));
      this.#sorted = { users, version: people.version, result: labelled.map(({ user }) => user) };
    }
    const sorted = this.#sorted.result;
    const typed = this.#filter.value;
    if (this.#found.sorted !== sorted || this.#found.typed !== typed) {
      this.#found = { sorted, typed, result: searchLoosely(sorted, typed, (user) => `${people.label(user)} @${user}`) };
    }
    return { users: this.#found.result, total: this.#found.result.length };
  }

  /** Asks who of these people is online. @param {string[]} users @returns {void} */
  #watch(users) {
    if (users.length === this.#watched.length && users.every((user, n) => user === this.#watched[n])) return;
    this.#watched = users;
    this.client.presence.listed = users;
    this.client.changed();
  }

  /** @param {string} user @returns {HTMLElement} */
  #drawMember(user) {
    const { client } = this;
    const channel = this.#channel;
    const isOwner = !channel.group && user === channel.about?.owner;
    const isSelf = user === client.user;
    const note = [isSelf && t.about.you, isOwner && t.about.isOwner].filter(Boolean).join(', ');
    const mayRemove = client.may(channel, 'remove') && !isSelf && !isOwner;
    const label = texts.removeNamed(client.people.inSentence(user));
    const remove = mayRemove && button(texts.removeMember, () => this.#remove(user), '', { name: 'remove', 'aria-label': label });
    return h('li', null, personRow(client, user, note), remove);
  }

  /** @param {string} user @returns {void} */
  #remove(user) {
    // The button that has the focus is about to go.
    /** @type {HTMLElement | null} */ (this.closest('[role=tabpanel]'))?.focus({ preventScroll: true });
    this.client.attempt(this.client.change('remove', this.#channel.name, { user }));
  }

  /** @returns {void} */
  #showMore() {
    const firstNew = this.#limit;
    this.#limit += PAGE;
    this.update();
    /** @type {HTMLElement | undefined} */ (this.querySelectorAll('.members .list-row')[firstNew])?.focus();
  }
}

customElements.define('papo-members', MemberList);

/** A row that opens a person's card. @param {Client} client @param {string} user @param {string} [note] @returns {HTMLElement} */
export function personRow(client, user, note) {
  const { people } = client;
  const title = people.label(user);
  const kind = kindOfPerson(client, user);
  const status = people.statusOf(user)?.text;
  return row({
    symbol: drawSymbol(kind, title, people.pictureOf(user)),
    title,
    tags: [botTag(kind), guestTag(people.get(user)?.guest)],
    detail: status && isolate(status),
    end: note && h('span', { class: 'hint' }, note),
    press: ({ currentTarget }) => openPersonCard(client, user, /** @type {HTMLElement} */ (currentTarget)),
  }, { title: `@${user}`, 'data-user': user, 'aria-haspopup': 'dialog' });
}

/** Asks whom to add to a channel. @param {Client} client @param {Conversation} channel @returns {void} */
export function openAddMember(client, channel) {
  const members = new Set(channel.about?.users);
  const [input, suggestions] = personInput(client, 'invite', (user) => !members.has(user));
  input.autofocus = true;
  ask({ title: t.about.invite, text: texts.addText, action: t.about.addButton }, field(texts.person, h('span', null, input, suggestions)),
    () => client.change('invite', channel.name, { user: client.people.resolve(input.value) }));
}
