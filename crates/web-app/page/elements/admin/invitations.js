import { button, h, keep } from '../../dom.js';
import { isolate, personIn } from '../../logic/names.js';
import { textFor } from '../../logic/texts.js';
import { confirm } from '../../parts/dialog.js';
import { field, form, section } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { complaint } from '../complaint.js';
import { endText, GuestOptions, usageText } from '../guests.js';
import { whyNoInvitation } from '../invitations-page.js';
import { mailInvitationsLink } from '../mail/invitations.js';
import { NamedInvitations } from '../named-invitations.js';
import { momentText } from '../page.js';
import { linkField, loopbackNotice } from '../sharing.js';
import { View } from '../view.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/**
 * An open link, as the service `invitations` reports it.
 * @typedef {{id: number, invitation: string, by: string, expires?: string, uses?: number, used: number, reserved?: number,
 *   guest_of?: string[], guest_until?: string, obstacle?: string}} Link
 */

const DAY = 24 * 3600;
/** The lifetimes to choose from, in days. A link with 0 never expires. */
const LIFETIMES = [1, 7, 30, 0];

/** Creates, lists and revokes invitations. */
class Links extends View {
  /** @type {Link[]} */
  #links = [];
  #note = t.loading;
  /** The invitation for one name that was just created. It cannot be shown again later. */
  #personal = '';

  build() {
    this.keepCurrent(() => this.#fetch());
  }

  render() {
    const { client } = this;
    const texts = t.team.invite;
    const notice = loopbackNotice(() => this.update());
    const links = [...this.#links].reverse();
    const [active, blocked] = [links.filter(({ obstacle }) => !obstacle), links.filter(({ obstacle }) => obstacle)];
    const list = (/** @type {Link[]} */ some) => h('ul', { class: 'links' }, some.map((link) => this.#draw(link)));
    return [
      notice && keep('notice', notice),
      section({ title: texts.linkTitle, hint: texts.linkHint },
        keep('link', this.#linkForm()),
        mailInvitationsLink(client),
        section({ title: texts.open, level: 'h3' }, h('p', { class: 'hint', role: 'status' }, this.#note), list(active)),
        blocked.length > 0 && section({ title: t.logins.invitations.blockedLinks, level: 'h3' }, list(blocked))),
      section({ title: texts.namedTitle, hint: texts.namedHint },
        keep('named', this.#namedForm()),
        this.#personal && linkField('personal-link', t.team.manage.link, this.#personal)),
      keep('list', Object.assign(new NamedInvitations(), { client })),
    ];
  }

  /** @returns {Promise<void>} */
  async #fetch() {
    try {
      this.#links = (await this.client.connection.ask('invitations')).invitations;
      this.#note = this.#links.some(({ obstacle }) => !obstacle) ? '' : t.team.invite.none;
      await /** @type {NamedInvitations | null} */ (this.querySelector('papo-named-invitations'))?.refresh();
    } catch (/** @type {any} */ failure) {
      this.#note = t.errorText(failure);
    }
    this.update();
  }

  /** @param {string} service @param {object} [keys] @returns {Promise<any>} */
  #create(service, keys) {
    return this.client.connection.ask(service, keys).catch((failure) => Promise.reject(whyNoInvitation(this.client, failure)));
  }

  /** Moves the focus to a new link. @param {string} selector of its input */
  #focus(selector) {
    const input = this.querySelector(selector);
    const control = input?.closest('details')?.querySelector('summary') ?? input?.nextElementSibling;
    if (control instanceof HTMLElement) control.focus();
  }

  /** @returns {HTMLElement} */
  #linkForm() {
    const texts = t.team.invite;
    const uses = h('input', { name: 'uses', type: 'number', min: 1, max: 100_000, inputMode: 'numeric', placeholder: texts.unlimited });
    const days = h('select', { name: 'days' }, LIFETIMES.map((value) => h('option', { value, selected: value === 7 }, texts.lifetime(value))));
    const guests = Object.assign(new GuestOptions(), { client: this.client });
    const create = async () => {
      const keys = { uses: uses.value ? Number(uses.value) : undefined, expires_in: Number(days.value) * DAY, ...guests.keys() };
      await this.#create('invitation_link', keys);
      await this.#fetch();
      this.#focus('.links input');
    };
    const submit = h('button', { class: 'primary', name: 'create' }, texts.create);
    return form(create, guests, h('div', { class: 'link-options' }, field(texts.uses, uses), field(texts.expiry, days), submit));
  }

  /** @returns {HTMLElement} */
  #namedForm() {
    const { people } = this.client;
    const texts = t.team.invite;
    const show = (/** @type {string} */ invitation) => {
      this.#personal = invitation;
      this.update();
    };
    const name = h('input', { name: 'invited', required: true, maxLength: 200, dir: 'auto', autocomplete: 'off', oninput: () => show('') });
    const create = async () => {
      const user = personIn(name.value);
      await this.client.connection.beforeWrite(() => people.fetch().then(() => people.learn([user])));
      const person = people.get(user);
      if (person?.bot) throw complaint(t.names.takenBy.bot);
      // Whoever got the link could take over that account.
      if (person && (!person.unclaimed || person.removed)) throw complaint(texts.hasAccount(people.inFull(user)));
      const { invitation } = await this.#create('invitation', { for: user });
      show(invitation);
      this.#focus('[name=personal-link]');
      this.#fetch();
    };
    return form(create, field(t.login.name, h('span', { class: 'row' }, name, h('button', { name: 'create-named' }, texts.create))));
  }

  /** @param {Link} link @returns {HTMLElement} */
  #draw(link) {
    const { id, invitation, by, expires, guest_of, guest_until, obstacle } = link;
    const { client } = this;
    const texts = t.team.invite;
    const revoke = async () => {
      if (!(await confirm({ title: texts.revokeTitle, text: texts.revokeText, action: texts.revoke }))) return;
      await client.connection.ask('revoke_invitation', { id }).finally(() => this.#fetch());
    };
    const label = texts.linkBy(client.people.inSentence(by));
    const why = obstacle && (textFor(t.logins.invitations.obstacles, obstacle) ?? obstacle);
    return h('li', { class: 'card' },
      why ? h('p', null, `${label} · ${why}`) : linkField(`invitation-${id}`, label, invitation),
      guest_of && h('p', { class: 'for-guests' }, t.accounts.guest.linkFor(guest_of.map((name) => `#${isolate(name)}`), endText(guest_until))),
      h('div', { class: 'usage' },
        h('span', null, usageText(link), ' · ', expires ? texts.until(momentText(expires)) : texts.forever),
        button(texts.revoke, () => client.attempt(revoke()), 'danger quiet', { name: 'revoke' })));
  }
}

customElements.define('papo-links', Links);

/** @param {Client} client @returns {HTMLElement} */
export const invitationsSection = (client) => Object.assign(new Links(), { client, className: 'sections' });
