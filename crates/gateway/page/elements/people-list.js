import { button, h, iconButton, reconcile } from '../dom.js';
import { isolate, personIn } from '../logic/names.js';
import { search } from '../logic/text.js';
import { go, INVITATIONS } from '../route.js';
import { t } from '../settings.js';
import { statusText } from './away-note.js';
import { Doubles } from './doubles.js';
import { accountFacts, openManagement } from './manage-person.js';
import { filterField, isEqual, page, pageHeader, setText } from './page.js';
import { RefusedLogins } from './refused-logins.js';
import { botTag, drawSymbol, guestTag, kindOfPerson } from './symbol.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/people.js').Person & {label: string, kind: import('./symbol.js').SymbolKind, manages: boolean}} Item */

/** How often the list is fetched while it is shown, in milliseconds. */
const PAUSE = 15_000;
const byName = new Intl.Collator(t.locale, { numeric: true }).compare;

/** Lists the people of the chat. Each can be written to. */
export class PeopleList extends View {
  typed = '';
  /** The maximum number of people shown. */
  limit = 150;
  /** Whether administrators manage people here, and see those who were removed. */
  manages = false;

  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;
  /** The sorted list, and the version of the people that it was made of. */
  #sorted = { version: -1, people: /** @type {(import('../logic/people.js').Person & {label: string})[]} */ ([]) };
  #list = h('ul', { class: 'listing' });
  #note = h('p', { class: 'hint', role: 'status' });

  build() {
    const { people } = this.client;
    this.replaceChildren(this.#list, this.#note);
    people.refresh();
    this.#timer = setInterval(() => document.hidden || people.refresh(), PAUSE);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearInterval(this.#timer);
    this.client.presence.listed = [];
  }

  update() {
    const { client } = this;
    const { people, presence } = client;
    const manages = this.manages && client.admin;
    if (this.#sorted.version !== people.version) {
      const labelled = people.all().map((person) => ({ ...person, label: people.label(person.user) }));
      this.#sorted = { version: people.version, people: labelled.sort((a, b) => +!!a.removed - +!!b.removed || byName(a.label, b.label)) };
    }
    const all = this.#sorted.people.filter(({ removed }) => manages || !removed);
    const found = search(all, personIn(this.typed), ({ label, user, email = '' }) => `${label} ${user} ${email}`);
    const items = found.slice(0, this.limit).map((person) => ({ ...person, manages, status: people.statusOf(person.user), kind: kindOfPerson(client, person.user) }));
    reconcile(this.#list, items, { key: ({ user }) => user, isSame: isEqual, create: (item) => this.#draw(item) });
    setText(this.#note, found.length > this.limit ? t.about.more(found.length - this.limit) : found.length ? '' : people.hasAnswer ? t.people.nothing : t.loading);
    const listed = items.map(({ user }) => user);
    if (isEqual(listed, presence.listed)) return;
    presence.listed = listed;
    client.changed();
  }

  /** @param {Item} item @returns {HTMLElement} */
  #draw(item) {
    const { user, label, kind, guest, removed, manages, owner, avatar, status } = item;
    const { client } = this;
    const facts = [isolate(`@${user}`), ...accountFacts(item),
      owner && t.tokens.botOf(client.people.inSentence(owner)), user === client.user && t.about.you, statusText(status)];
    return h('li', { 'data-user': user },
      button([drawSymbol(kind, label, avatar),
        h('span', { class: 'lines' }, h('span', { class: 'name', dir: 'auto' }, label),
          h('span', { class: 'hint' }, guestTag(guest), guest && ' ', facts.filter(Boolean).join(' · '))),
        botTag(kind), !removed && h('span', { class: 'write' }, t.team.people.write)], () => go(`@${user}`), 'entry'),
      manages && iconButton('gear', t.team.people.manage(isolate(label)), () => openManagement(client, user), { name: 'manage' }));
  }
}

customElements.define('papo-people-list', PeopleList);

/** The page of all people. @param {Client} client @returns {HTMLElement} */
export function peoplePage(client) {
  const list = Object.assign(new PeopleList(), { client, manages: true });
  const invite = !client.guest && button(t.about.inviteButton, () => location.assign(INVITATIONS), 'primary');
  const reviews = client.admin ? [new RefusedLogins(), new Doubles()].map((view) => Object.assign(view, { client })) : [];
  return page(pageHeader(client, 'people', t.team.people.title, invite), ...reviews, filterField(list, t.people.search), list);
}
