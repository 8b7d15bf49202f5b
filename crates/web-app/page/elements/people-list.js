import { button, h, reconcile, redraw } from '../dom.js';
import { isolate, personIn } from '../logic/names.js';
import { searchLoosely } from '../logic/text.js';
import { goTo } from '../navigation.js';
import { row } from '../parts/row.js';
import { INVITATIONS } from '../route.js';
import { t } from '../settings.js';
import { statusText } from './away-note.js';
import { filterField, page, pageHeader } from './page.js';
import { openPersonCard } from './person-card.js';
import { botTag, drawSymbol, guestTag, kindOfPerson } from './symbol.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/people.js').Person} Person */
/** @typedef {Person & {label: string}} Labelled */
/** @typedef {{person: Labelled, kind: import('./symbol.js').SymbolKind, status: string}} Item */

/** How often the list is fetched while it is shown, in milliseconds. */
const PAUSE = 15_000;
const byName = new Intl.Collator(t.locale, { numeric: true }).compare;

/** Lists the people of the chat. A row opens a person's card. */
export class PeopleList extends View {
  typed = '';
  /** The maximum number of people shown. */
  limit = 150;
  /** Selects the people to list. @type {(person: Person) => boolean | undefined} */
  includes = ({ removed }) => !removed;
  /** Whether it waits for the whole list in a large chat. Otherwise the chat searches for it. */
  needsAll = false;

  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;
  /** Sorting and searching thousands of people take too long to repeat at each change, so each result is kept with what it depends on. */
  #sorted = { version: -1, people: /** @type {Labelled[]} */ ([]) };
  #found = { typed: '', includes: this.includes, people: /** @type {Labelled[]} */ ([]) };
  /** The latest result of the chat's search, which stays until the next one arrives. @type {import('../logic/people.js').Found | undefined} */
  #result;
  #list = h('ul', { class: 'row-list ruled' });
  #note = h('p', { class: 'hint list-note', role: 'status' });

  build() {
    this.replaceChildren(this.#list, this.#note);
    this.refresh();
    this.#timer = setInterval(() => document.hidden || this.refresh(), PAUSE);
  }

  refresh() {
    this.client.people.refresh();
  }

  /** The part of a row that can change while the person stays the same. @param {string} user @returns {string} */
  statusOf(user) {
    return statusText(this.client.people.statusOf(user));
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearInterval(this.#timer);
    this.client.presence.listed = [];
  }

  update() {
    const { client } = this;
    const found = client.people.isPartial ? this.#search() : this.#find();
    const total = client.people.isPartial ? this.#result?.total : found.length;
    const shown = found.slice(0, this.limit);
    const items = shown.map((person) => ({ person, kind: kindOfPerson(client, person.user), status: this.statusOf(person.user) }));
    reconcile(this.#list, items, {
      key: ({ person }) => person.user,
      isSame: (item, before) => item.person === before.person && item.kind === before.kind && item.status === before.status,
      create: (item) => h('li', { 'data-user': item.person.user }, this.drawRow(item)),
    });
    redraw(this.#note, total === undefined ? t.loading : this.#noteFor(total));
    this.#watch(shown.map(({ user }) => user));
  }

  /** @param {Item} item @returns {HTMLElement} */
  drawRow({ person, kind, status }) {
    const { client } = this;
    const { user, label, guest, admin, owner, avatar } = person;
    const facts = [
      label !== user && isolate(`@${user}`), user === client.user && t.about.you, admin && t.team.people.admin,
      owner && t.tokens.botOf(client.people.inSentence(owner)), status,
    ];
    // The card opens at the name, since the row's far end may be half a screen away.
    const press = (/** @type {MouseEvent} */ { currentTarget }) => {
      const name = /** @type {HTMLElement} */ (currentTarget).querySelector('.name');
      openPersonCard(client, user, /** @type {HTMLElement} */ (name));
    };
    return row({
      symbol: drawSymbol(kind, label, avatar), title: label, tags: [guestTag(guest), botTag(kind)], detail: facts.filter(Boolean).join(' · '), press,
    }, { 'aria-haspopup': 'dialog' });
  }

  /** @returns {Labelled[]} */
  #search() {
    const { people } = this.client;
    if (this.needsAll) return [];
    const result = people.search({ query: personIn(this.typed), similar: true, limit: this.limit }) ?? this.#result;
    if (result !== this.#result || this.#sorted.version !== people.version) {
      const found = (result?.users ?? []).flatMap((user) => people.get(user) ?? []);
      this.#sorted = { version: people.version, people: found.map((person) => ({ ...person, label: people.label(person.user) })) };
    }
    this.#result = result;
    return this.#sorted.people;
  }

  /** @returns {Labelled[]} */
  #find() {
    const { people } = this.client;
    const { typed, includes } = this;
    const hasChanged = this.#sorted.version !== people.version;
    if (hasChanged) {
      const labelled = people.all().map((person) => ({ ...person, label: people.label(person.user) }));
      labelled.sort((a, b) => +!!a.removed - +!!b.removed || byName(a.label, b.label));
      this.#sorted = { version: people.version, people: labelled };
    }
    if (hasChanged || this.#found.typed !== typed || this.#found.includes !== includes) {
      const found = searchLoosely(this.#sorted.people.filter(includes), personIn(typed), ({ label, user, email = '' }) => `${label} ${user} ${email}`);
      this.#found = { typed, includes, people: found };
    }
    return this.#found.people;
  }

  /** @param {number} found @returns {string} */
  #noteFor(found) {
    if (found > this.limit) return t.about.more(found - this.limit);
    if (found) return '';
    if (!this.client.people.hasAnswer) return t.loading;
    return this.typed ? t.people.nothing : t.team.people.none;
  }

  /** Lets the chat say which of these people are online. @param {string[]} users */
  #watch(users) {
    const { presence } = this.client;
    if (users.length === presence.listed.length && users.every((user, n) => user === presence.listed[n])) return;
    presence.listed = users;
    this.client.changed();
  }
}

customElements.define('papo-people-list', PeopleList);

/** The directory of all people. @param {Client} client @returns {HTMLElement} */
export function peoplePage(client) {
  const list = Object.assign(new PeopleList(), { client });
  const invite = !client.guest && button(t.about.inviteButton, () => goTo(INVITATIONS), 'primary');
  return page(pageHeader(client, 'people', t.team.people.title, invite), filterField(list, t.people.search), list);
}
