/** Says who somebody is, at their name or picture. */
import { button, h, icon } from '../dom.js';
import { later } from '../later.js';
import { isolate } from '../logic/names.js';
import { addressOfPhone, PROFILE_FIELDS } from '../logic/profiles.js';
import { go } from '../navigation.js';
import { openPopover } from '../parts/popover.js';
import { t } from '../settings.js';
import { statusParts } from './away-note.js';
import { avatar, drawSymbol } from './symbol.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/people.js').Person} Person */

const WIDTH = 300;
/** How often the local time is drawn again, in milliseconds. */
const TICK = 10_000;
const texts = t.messages.card;

/** @param {Person} person @returns {string} */
function rolesOf({ admin, guest, bot, removed }) {
  const roles = [admin && texts.admin, guest && texts.guest, bot && texts.bot, removed && texts.deactivated].filter(Boolean);
  return roles.join(' · ') || texts.member;
}

/** The time in a zone, with the weekday if that differs from the reader's. @param {string} timeZone @returns {string | undefined} */
function timeIn(timeZone) {
  const now = new Date();
  try {
    const isSameDay = now.toLocaleDateString('en', { timeZone }) === now.toLocaleDateString('en');
    return now.toLocaleString(t.locale, { timeZone, hour: 'numeric', minute: '2-digit', weekday: isSameDay ? undefined : 'short' });
  } catch {
    // An old browser may not know a new zone.
    return undefined;
  }
}

/** @param {string} name @param {Element} symbol @param {string} text @returns {HTMLElement} */
const fact = (name, symbol, text) => h('li', { 'data-fact': name }, symbol, h('span', null, text));

const FIELD_ICONS = /** @type {const} */ ({ title: 'briefcase', department: 'team', phone: 'handset' });

/** @param {Person} person @returns {HTMLElement[]} */
const drawProfile = ({ profile }) => PROFILE_FIELDS.flatMap((name) => {
  const value = profile?.[name];
  if (!value) return [];
  const [label, href] = [t.profiles.fields[name], name === 'phone' && addressOfPhone(value)];
  return h('li', { 'data-fact': name, title: label }, icon(FIELD_ICONS[name]), h('span', { class: 'spoken' }, `${label}: `),
    href ? h('a', { href, dir: 'ltr' }, value) : h('bdi', null, value));
});

class PersonCard extends View {
  #user;
  /** @type {string | undefined} */
  #zone;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;

  /** @param {Client} client @param {string} user */
  constructor(client, user) {
    super();
    this.client = client;
    this.#user = user;
  }

  build() {
    const { client } = this;
    client.presence.featured = [this.#user];
    this.#timer = setInterval(() => this.update(), TICK);
    this.#loadZone();
    // In a large chat, the signal of a new status reaches only those who share a channel with its person.
    client.people.refresh();
    client.changed();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearInterval(this.#timer);
    this.client.presence.featured = [];
  }

  render() {
    const { people } = this.client;
    const person = people.get(this.#user);
    if (!person) return [h('p', { class: 'hint' }, people.hasAnswer && people.lacks(this.#user) ? texts.unknown : t.loading)];
    const name = people.label(person.user);
    const picture = person.bot ? drawSymbol('bot', name, person.avatar) : avatar(name, person.avatar);
    const names = h('div', null,
      h('h3', { dir: 'auto' }, name),
      name !== person.user && h('p', { class: 'hint' }, isolate(`@${person.user}`)),
      h('p', { class: 'roles' }, rolesOf(person)));
    return [h('div', { class: 'identity' }, picture, names), h('ul', null, drawProfile(person), this.#drawFacts(person)), this.#drawButtons(person)];
  }

  /** @param {Person} person @returns {import('../dom.js').Child[]} */
  #drawFacts({ user, bot, owner, removed }) {
    const { client } = this;
    const { people, presence } = client;
    if (removed) return [];
    if (bot) return [owner && fact('owner', icon('person'), texts.owner(people.inSentence(owner)))];
    const isOnline = user === client.user || presence.online.has(user);
    const status = people.statusOf(user) && statusParts(client, people.statusOf(user));
    const time = this.#zone && timeIn(this.#zone);
    return [
      fact('presence', h('span', { class: isOnline ? 'dot is-online' : 'dot' }), isOnline ? t.online : texts.offline),
      status && fact('status', status.symbol, status.text),
      time && fact('time', icon('clock'), texts.localTime(time)),
    ];
  }

  /** @param {Person} person @returns {HTMLElement} */
  #drawButtons({ user, removed }) {
    const { client } = this;
    const isSelf = user === client.user;
    // The card closes first, so that the focus has returned when another dialog opens.
    const closeAnd = (/** @type {() => void} */ action) => () => {
      this.closest('dialog')?.close();
      action();
    };
    const label = removed ? texts.read : isSelf ? texts.notes : texts.write;
    return h('div', { class: 'buttons' },
      button([icon('chat'), label], closeAnd(() => go(`@${user}`)), removed ? '' : 'primary', { name: 'write', autofocus: true }),
      client.admin && button(texts.manage, closeAnd(() => later.openManagement(client, user)), '', { name: 'manage' }));
  }

  /** @returns {Promise<void>} */
  async #loadZone() {
    // The card is of use without the time.
    const answer = await this.client.connection.ask('local_time', { person: this.#user }).catch(() => undefined);
    this.#zone = answer?.time_zone;
    this.update();
  }
}

customElements.define('papo-person', PersonCard);

/** Opens a person's card. @param {Client} client @param {string} user @param {Element} anchor */
export function openPersonCard(client, user, anchor) {
  openPopover(anchor, { title: texts.title, width: WIDTH }, new PersonCard(client, user));
}
