/** The members of a channel, in its details. */
import { button, h, reconcile, redraw } from '../dom.js';
import { ALL_ACCOUNTS, peopleFinder } from '../logic/finder/people.js';
import { memberCountOf } from '../logic/members.js';
import { isolate, personIn } from '../logic/names.js';
import { jobOf } from '../logic/profiles.js';
import { ask } from '../parts/ask.js';
import { row } from '../parts/row.js';
import { t } from '../settings.js';
import { FoundList } from './found-list.js';
import { filterField } from './page.js';
import { watchListed } from './people-list.js';
import { openPersonCard } from './person-card.js';
import { PersonInput } from './person-input.js';
import { botTag, deactivatedTag, drawSymbol, guestTag, kindOfPerson } from './symbol.js';
import { TieList } from './user-groups/ties.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */
/** @typedef {import('../logic/people.js').Person} Person */

const texts = t.details;

export class MemberList extends FoundList {
  list = h('ul', { class: 'row-list members' });

  #channel;
  /** @type {import('../logic/finder/finder.js').Finder<Person> | undefined} */
  #finder;
  #filter = filterField(this, texts.findMembers);
  #summary = h('div', { class: 'summary' });

  /** @param {Conversation} channel */
  constructor(channel) {
    super();
    this.#channel = channel;
  }

  build() {
    this.className = 'sections';
    this.replaceChildren(new TieList(this.client, this.#channel), this.#filter, this.#summary, this.list, this.end);
    this.keepCurrent(() => this.client.people.refresh());
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.client.presence.listed = [];
  }

  update() {
    const { client } = this;
    const channel = this.#channel;
    const isGone = !channel.about && !!channel.feed.failure;
    this.#finder ??= peopleFinder(client, { channel, kinds: ALL_ACCOUNTS, similar: true, byProfile: true });
    const found = isGone ? undefined : this.#finder.find(personIn(this.typed), this.wanted);
    const add = client.may(channel, 'invite') && button(t.about.invite, () => openAddMember(client, channel), '', { name: 'add-member' });
    redraw(this.#summary, h('p', { class: 'hint', role: 'status' }, found ? this.#describe(found) : t.timeline.gone), add);
    reconcile(this.list, found?.items ?? [], { key: ({ user }) => user, create: ({ user }) => this.#drawMember(user) });
    this.end.hidden = !found;
    if (found) this.drawEnd(found, '');
    watchListed(client, found?.items ?? []);
  }

  /** @param {import('../logic/finder/finder.js').Found<Person>} found @returns {string} */
  #describe({ total, isPartial }) {
    if (isPartial) return !this.typed && this.#channel.about ? t.about.members(memberCountOf(this.#channel)) : '';
    return total || !this.typed ? t.about.members(total) : t.people.nothing;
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
}

customElements.define('papo-members', MemberList);

/** A row that opens a person's card. @param {Client} client @param {string} user @param {string} [note] @returns {HTMLElement} */
export function personRow(client, user, note) {
  const { people } = client;
  const title = people.label(user);
  const kind = kindOfPerson(client, user);
  const status = people.statusOf(user)?.text;
  const { guest, removed } = people.get(user) ?? {};
  return row({
    symbol: drawSymbol(kind, title, people.pictureOf(user)),
    title,
    tags: [botTag(kind), guestTag(guest), deactivatedTag(removed)],
    detail: [jobOf(people.get(user)), status && isolate(status)].filter(Boolean).join(' · '),
    end: note && h('span', { class: 'hint' }, note),
    press: ({ currentTarget }) => openPersonCard(client, user, /** @type {HTMLElement} */ (currentTarget)),
  }, { title: `@${user}`, 'data-user': user, 'aria-haspopup': 'dialog' });
}

/** Asks whom to add to a channel. @param {Client} client @param {Conversation} channel @returns {void} */
export function openAddMember(client, channel) {
  const person = new PersonInput(client, 'invite', texts.person, { outside: channel });
  person.input.autofocus = true;
  ask({ title: t.about.invite, text: texts.addText, action: t.about.addButton }, person.element,
    async () => client.change('invite', channel.name, { user: await person.resolve() }));
}
