/** An account's e-mail address. Administrators set it, and its owner can erase it. */
import { button, h } from '../dom.js';
import { isolate } from '../logic/names.js';
import { fetchSuspensions } from '../logic/suspensions.js';
import { ask } from '../parts/ask.js';
import { confirm } from '../parts/dialog.js';
import { field, section } from '../parts/forms.js';
import { t } from '../settings.js';
import { explain } from './complaint.js';
import { addressInput } from './mail/address-input.js';
import { addressButton } from './mail/settings.js';
import { warning } from './page.js';
import { View } from './view.js';

const texts = t.accounts.email;

/** @param {import('../logic/client.js').Client} client @param {{user?: string, email?: string}} keys @returns {Promise<void>} */
async function save(client, keys) {
  await client.connection.ask('email', keys).catch(explain({ denied: t.logins.onlyOperator, bad_request: t.mail.invalid }));
  await client.people.fetch();
}

/** @type {import('./manage-person.js').Action} */
export async function editEmail(client, user) {
  const { people } = client;
  // Saving the empty field of an outdated list would erase the address.
  client.requireConnection();
  const [suspensions] = await Promise.all([fetchSuspensions(client), people.fetch()]);
  const input = addressInput('address', { value: people.get(user)?.email, autocomplete: 'off', autofocus: true });
  const question = { title: texts.title(people.inFull(user)), text: people.get(user)?.unclaimed ? texts.claims : texts.whoSees, action: t.save };
  const fields = [!!suspensions.get(user)?.address && warning(t.errors.address_suspended), field(texts.label, input, texts.hint)];
  return ask(question, fields, () => save(client, { user, email: input.value || undefined })).isDone;
}

/** The user's own address, if the account has one or the user can choose one. */
export class OwnEmail extends View {
  build() {
    this.client.people.refresh();
    this.client.mail.refresh();
  }

  render() {
    const { client } = this;
    const email = client.people.get(client.user)?.email;
    const choose = addressButton(client);
    if (!email && !choose) return [];
    const erase = async () => {
      if (await confirm({ title: texts.eraseTitle, text: choose ? t.mail.own.eraseText : texts.eraseText, action: texts.erase })) await save(client, {});
    };
    const action = email && button(texts.erase, () => client.attempt(erase()), '', { name: 'erase-email' });
    const { suspended, unconfirmed } = client.mail.state;
    const note = suspended ? email && warning(t.errors.address_suspended) : choose && unconfirmed && h('p', { class: 'hint' }, t.mail.own.unconfirmed);
    return [section({ title: texts.label, hint: texts.own, action, level: 'h3' }, email && h('p', null, isolate(email)), note, choose)];
  }
}

customElements.define('papo-own-email', OwnEmail);
