import { button, h, reconcile } from '../dom.js';
import { areSame } from '../logic/finder/finder.js';
import { peopleFinder } from '../logic/finder/people.js';
import { isolate, personIn } from '../logic/names.js';
import { MOST_WATCHED } from '../logic/presence.js';
import { jobOf } from '../logic/profiles.js';
import { goTo } from '../navigation.js';
import { row } from '../parts/row.js';
import { INVITATIONS } from '../route.js';
import { t } from '../settings.js';
import { statusText } from './away-note.js';
import { FoundList } from './found-list.js';
import { filterField, page, pageHeader } from './page.js';
import { openPersonCard } from './person-card.js';
import { botTag, drawSymbol, guestTag, kindOfPerson } from './symbol.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/people.js').Person} Person */
/** @typedef {{person: Person, label: string, kind: import('./symbol.js').SymbolKind, status: string}} Item */

/** Lists the people of the chat. A row opens a person's card. */
export class PeopleList extends FoundList {
  limit = 150;
  /** @type {import('../logic/finder/finder.js').Finder<Person> | undefined} */
  finder;

  build() {
    this.replaceChildren(this.list, this.end);
    this.keepCurrent(() => this.refresh());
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
    this.client.presence.listed = [];
  }

  update() {
    const { client } = this;
    this.finder ??= peopleFinder(client, { similar: true, byProfile: true }, this.limit);
    const found = this.finder.find(personIn(this.typed), this.wanted);
    const items = found.items.map((person) =>
      ({ person, label: client.people.label(person.user), kind: kindOfPerson(client, person.user), status: this.statusOf(person.user) }));
    reconcile(this.list, items, {
      key: ({ person }) => person.user,
      isSame: (item, before) => areSame(Object.values(item), Object.values(before)),
      create: (item) => h('li', { 'data-user': item.person.user }, this.drawRow(item)),
    });
    this.drawEnd(found, this.typed ? t.people.nothing : t.team.people.none);
    watchListed(client, found.items);
  }

  /** @param {Item} item @returns {HTMLElement} */
  drawRow({ person, label, kind, status }) {
    const { client } = this;
    const { user, guest, admin, owner, avatar } = person;
    const facts = [
      label !== user && isolate(`@${user}`), user === client.user && t.about.you, admin && t.team.people.admin,
      owner && t.tokens.botOf(client.people.inSentence(owner)), jobOf(person), status,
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
}

customElements.define('papo-people-list', PeopleList);

/**
 * Lets the chat say which of these people are online. Of a long list it watches the end, where the user is.
 * @param {Client} client @param {Person[]} shown
 */
export function watchListed(client, shown) {
  const users = shown.slice(-MOST_WATCHED).map(({ user }) => user);
  if (areSame(users, client.presence.listed)) return;
  client.presence.listed = users;
  client.changed();
}

/** The directory of all people. @param {Client} client @returns {HTMLElement} */
export function peoplePage(client) {
  const list = Object.assign(new PeopleList(), { client });
  const invite = !client.guest && button(t.about.inviteButton, () => goTo(INVITATIONS), 'primary');
  return page(pageHeader(client, 'people', t.team.people.title, invite), filterField(list, t.people.search), list);
}
