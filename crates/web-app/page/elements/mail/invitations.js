/** Invitations by e-mail: for addresses, for one account that nobody has used, and for all such accounts. */
import { button, h, redraw } from '../../dom.js';
import { addressesIn } from '../../logic/mail/addresses.js';
import { isolate } from '../../logic/names.js';
import { ask } from '../../parts/ask.js';
import { field, form, section } from '../../parts/forms.js';
import { checkbox } from '../../parts/inputs.js';
import { ADMIN, INVITATIONS } from '../../route.js';
import { t } from '../../settings.js';
import { complaint } from '../complaint.js';
import { endText, usageText } from '../guests.js';
import { whyNoInvitation } from '../invitations-page.js';
import { mailLanguage } from './language.js';

/** @typedef {import('../../logic/client.js').Client} Client */

const texts = t.mail.invite;
/** The refusals that concern one address. After any other, the rest of a list would fail too. @type {Record<string, string>} */
const OF_ADDRESS = {
  bad_request: t.mail.invalid,
  address_taken: t.errors.address_taken,
  account_deactivated: texts.deactivated,
  no_free_place: t.errors.no_free_place,
};

/** @param {Client} client @param {object} keys @returns {Promise<void>} */
async function invite(client, keys) {
  await client.connection.ask('mail_invitation', { ...keys, language: mailLanguage(client) }).catch((failure) => Promise.reject(whyNoInvitation(client, failure)));
}

/** @param {Client} client @param {import('../../logic/invitation.js').Invitation} invitation @returns {Promise<void>} */
export async function sendAgain(client, { newcomer, email, link_id, user }) {
  await invite(client, newcomer ? { email, link_id } : { user });
  client.notice(() => texts.queued(1));
}

/** @type {import('../manage-person.js').Action} */
export function inviteAccount(client, user) {
  const { people } = client;
  const question = { title: texts.oneTitle(people.inFull(user)), text: texts.oneText(isolate(people.get(user)?.email ?? '')), action: t.composer.send };
  return ask(question, [], () => invite(client, { user }).then(() => client.notice(() => texts.queued(1)))).isDone;
}

/** @param {Client} client @param {{uninvited: number, without_address: number}} status @param {() => void} sent @returns {HTMLElement | false} */
export function importedSection(client, { uninvited, without_address }, sent) {
  const inviteAll = () => ask({ title: `${texts.all(uninvited)}?`, text: texts.allText, action: texts.send }, [], async () => {
    await invite(client, { everybody: true });
    client.notice(() => texts.queued(uninvited));
    sent();
  });
  return uninvited + without_address > 0 && section({ title: texts.imported, hint: texts.importedHint },
    uninvited > 0 && button(texts.all(uninvited), inviteAll, '', { name: 'invite-everybody' }),
    without_address > 0 && h('p', { class: 'hint' }, texts.withoutAddress(without_address)));
}

/** Leads from the invitation links to this form. @param {Client} client @returns {HTMLElement | false} */
export const mailInvitationsLink = ({ mail }) => !!mail.state.enabled && h('p', null, h('a', { href: `${ADMIN}/email` }, texts.title));

/** The form for pasted addresses. Those that were not invited stay in its field. */
export class AddressForm {
  #input = h('textarea', { name: 'addresses', class: 'lines-input', rows: 3, required: true, autocapitalize: 'none', spellcheck: false });
  #roles = h('fieldset', { class: 'mail-roles' });
  #result = h('div', { class: 'mail-result', role: 'status' });
  /** The chosen link for guests. It stays chosen when it ends, so that no guest is invited as a member. @type {number | undefined} */
  #link;
  #client;
  #sent;

  /** @param {Client} client @param {() => void} sent is called after each list */
  constructor(client, sent) {
    this.#client = client;
    this.#sent = sent;
    this.element = section({ title: texts.title, hint: texts.hint }, form(() => this.#submit(), field(texts.addresses, this.#input, texts.addressesHint),
      this.#roles, h('p', null, h('button', { class: 'primary', name: 'invite-addresses' }, texts.send)), this.#result));
  }

  /** @param {import('../admin/invitations.js').Link[]} links the open ones */
  offer(links) {
    /** @param {number | undefined} id @param {string} label @param {string} hint */
    const role = (id, label, hint) => checkbox(h('input', { type: 'radio', name: 'role', checked: id === this.#link, onchange: () => (this.#link = id) }), label, hint);
    const guests = links.flatMap((link) => {
      const { id, guest_of, guest_until } = link;
      if (!guest_of) return [];
      return role(id, t.accounts.guest.linkFor(guest_of.map((name) => `#${isolate(name)}`), endText(guest_until)), usageText(link));
    });
    redraw(this.#roles, h('legend', null, texts.role), role(undefined, texts.members, ''), guests,
      h('p', { class: 'hint' }, h('a', { href: INVITATIONS }, texts.guestLink)));
  }

  /** @returns {Promise<void>} */
  async #submit() {
    const { addresses, stray } = addressesIn(this.#input.value);
    redraw(this.#result);
    if (stray.length) throw complaint(texts.stray(isolate(stray[0])));
    const link_id = this.#link;
    const left = new Set(addresses);
    const refused = [];
    this.#input.readOnly = true;
    try {
      for (const email of addresses) {
        const refusal = await invite(this.#client, { email, link_id }).catch((failure) => OF_ADDRESS[failure.reason] ?? Promise.reject(failure));
        if (refusal) refused.push(h('p', { class: 'failure' }, `${isolate(email)}: ${refusal}`));
        else left.delete(email);
        this.#input.value = [...left].join('\n');
      }
    } finally {
      this.#input.readOnly = false;
      this.#sent();
      redraw(this.#result, left.size < addresses.length && h('p', null, texts.queued(addresses.length - left.size)), refused);
    }
  }
}
