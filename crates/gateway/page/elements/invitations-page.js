import { button, h, reconcile } from '../dom.js';
import { isLoopback, shellWord } from '../logic/addresses.js';
import { isolate, personIn } from '../logic/names.js';
import { confirm } from '../parts/dialog.js';
import { field, form } from '../parts/forms.js';
import { addressOfInvitation, addressOfPage } from '../route.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { copyField } from './copy.js';
import { endText, GuestOptions } from './guests.js';
import { NamedInvitations } from './named-invitations.js';
import { isEqual, momentText, page, pageHeader, setText, warning } from './page.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/**
 * An open link, as the service `invitations` reports it.
 * @typedef {{id: number, invitation: string, by: string, expires?: string, uses?: number, used: number, guest_of?: string[], guest_until?: string}} Link
 */

/** How often the links are fetched while they are shown, in milliseconds. */
const PAUSE = 5000;
const DAY = 24 * 3600;
/** The lifetimes to choose from, in days. A link with 0 never expires. */
const LIFETIMES = [1, 7, 30, 0];

/** Warns if the page's address, and so every link, opens only on this computer. @returns {HTMLElement | false} */
export const loopbackWarning = () => isLoopback(location.hostname) && warning(t.team.invite.loopback(location.hostname));

/** An administrator is refused an invitation only if registration is closed. @param {Client} client @param {{reason?: string}} failure @returns {unknown} */
export const whyNoInvitation = (client, failure) =>
  (failure.reason === 'denied' && client.admin ? complaint(t.team.invite.closed) : failure);

/** Creates, lists and revokes invitation links. */
class Links extends View {
  /** @type {Link[] | undefined} */
  #links;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;
  #list = h('ul', { class: 'links' });
  #named = new NamedInvitations();
  #note = h('p', { class: 'hint', role: 'status' }, t.loading);

  build() {
    const texts = t.team.invite;
    this.replaceChildren(this.#linkForm(), h('section', null, h('h2', null, texts.open), this.#note, this.#list), this.#namedForm(),
      Object.assign(this.#named, { client: this.client }));
    this.#fetch();
    this.#timer = setInterval(() => document.hidden || this.#fetch(), PAUSE);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearInterval(this.#timer);
  }

  update() {
    const items = (this.#links ?? []).map((link) => ({ ...link, by: this.client.people.inSentence(link.by) })).reverse();
    reconcile(this.#list, items, { key: ({ id }) => String(id), isSame: isEqual, create: (link) => this.#draw(link) });
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    try {
      this.#links = (await this.client.connection.ask('invitations')).invitations;
      await this.#named.fetch();
      setText(this.#note, this.#links?.length ? '' : t.team.invite.none);
    } catch (/** @type {any} */ failure) {
      setText(this.#note, t.errorText(failure));
    }
    this.update();
  }

  /** @param {string} service @param {object} [keys] */
  #create(service, keys) {
    return this.client.connection.ask(service, keys).catch((failure) => Promise.reject(whyNoInvitation(this.client, failure)));
  }

  #linkForm() {
    const texts = t.team.invite;
    const uses = h('input', { name: 'uses', type: 'number', min: 1, max: 100_000, inputMode: 'numeric', placeholder: texts.unlimited });
    const days = h('select', { name: 'days', id: 'field-days' }, LIFETIMES.map((value) => h('option', { value, selected: value === 7 }, texts.lifetime(value))));
    const submit = h('button', { class: 'primary', name: 'create' }, texts.create);
    const guests = Object.assign(new GuestOptions(), { client: this.client });
    const create = async () => {
      const keys = { uses: uses.value ? Number(uses.value) : undefined, expires_in: Number(days.value) * DAY, ...guests.keys() };
      submit.disabled = true;
      await this.#create('invitation_link', keys).finally(() => (submit.disabled = false));
      await this.#fetch();
      /** @type {HTMLElement | null} */ (this.#list.querySelector('.copy'))?.focus();
    };
    return h('section', { class: 'card' }, h('h2', null, texts.linkTitle), h('p', { class: 'hint' }, texts.linkHint),
      form(create, guests, h('div', { class: 'options' },
        field(texts.uses, uses), h('div', { class: 'field' }, h('label', { htmlFor: days.id }, texts.expiry), days), submit)));
  }

  #namedForm() {
    const { people } = this.client;
    const texts = t.team.invite;
    const name = h('input', { name: 'invited', required: true, maxLength: 200, dir: 'auto', autocomplete: 'off', oninput: () => result.replaceChildren() });
    const result = h('div');
    const create = async () => {
      const user = personIn(name.value);
      await people.fetch();
      const person = people.get(user);
      // Whoever got the link could take over that account.
      if (person && (!person.unclaimed || person.removed)) throw complaint(texts.hasAccount(people.inFull(user)));
      const { invitation } = await this.#create('invitation', { for: user });
      result.replaceChildren(copyField('personal-link', t.team.manage.link, addressOfInvitation(invitation)));
      result.querySelector('button')?.focus();
      this.#fetch();
    };
    return h('details', null, h('summary', null, texts.namedTitle), h('div', { class: 'card' },
      form(create, field(t.login.name, h('span', { class: 'row' }, name, h('button', null, texts.create)), texts.namedHint)), result));
  }

  /** @param {Link} link @returns {HTMLElement} */
  #draw({ id, invitation, by, expires, uses, used, guest_of, guest_until }) {
    const { client } = this;
    const texts = t.team.invite;
    const revoke = async () => {
      if (!(await confirm({ title: texts.revokeTitle, text: texts.revokeText, action: texts.revoke }))) return;
      await client.connection.ask('revoke_invitation', { id }).finally(() => this.#fetch());
    };
    return h('li', { class: 'card' }, copyField(`invitation-${id}`, texts.linkBy(by), addressOfInvitation(invitation)),
      guest_of && h('p', { class: 'for-guests' }, t.accounts.guest.linkFor(guest_of.map((name) => `#${isolate(name)}`), endText(guest_until))),
      h('div', { class: 'usage' },
        h('span', null, texts.used(used, uses), ' · ', expires ? texts.until(momentText(expires)) : texts.forever),
        button(texts.revoke, () => client.attempt(revoke()), 'danger quiet', { name: 'revoke' })));
  }
}

customElements.define('papo-links', Links);

/** What somebody who is no administrator can do to bring people in. @param {Client} client @param {string} registration @returns {(HTMLElement | false)[]} */
function adviceFor({ user, people }, registration) {
  const texts = t.team.invite;
  const admins = people.active().filter(({ admin }) => admin).map((admin) => people.inSentence(admin.user));
  const [before, between, after] = texts.becomeAdmin;
  return [
    registration === 'open'
      ? h('section', { class: 'card' }, h('h2', null, texts.addressTitle), h('p', { class: 'hint' }, texts.addressHint), copyField('address', texts.address, addressOfPage()))
      : h('section', { class: 'card' }, h('h2', null, texts.onlyAdmins), admins.length > 0 && h('p', null, texts.ask(admins))),
    !admins.length && h('p', { class: 'hint' },
      before, h('code', null, `papo invite --admin ${shellWord(user)}`), between, h('code', null, addressOfInvitation('')), after),
  ];
}

/** The page for inviting people to the chat. @param {Client} client @param {string} registration @returns {HTMLElement} */
export const invitationsPage = (client, registration) => page(pageHeader(client, 'link', t.team.invite.title),
  (client.admin || registration === 'open') && loopbackWarning(),
  ...(client.admin ? [Object.assign(new Links(), { client })] : adviceFor(client, registration)));
