/** The user's own choices about e-mail. */
import { button, h } from '../../dom.js';
import { addressesIn } from '../../logic/mail/addresses.js';
import { isolate } from '../../logic/names.js';
import { ask } from '../../parts/ask.js';
import { openDialog } from '../../parts/dialog.js';
import { field, section } from '../../parts/forms.js';
import { checkbox, passwordInput } from '../../parts/inputs.js';
import { askSession } from '../../session.js';
import { t } from '../../settings.js';
import { withCode } from '../code.js';
import { explain } from '../complaint.js';
import { Saver } from '../notification-parts.js';
import { View } from '../view.js';
import { addressInput } from './address-input.js';
import { mailLanguage } from './language.js';

const texts = t.mail.own;

/** @param {import('../../logic/client.js').Client} client @param {string} [value] what the form begins with @returns {Promise<void>} */
async function requestAddress(client, value) {
  const email = addressInput('address', { value, required: true, autofocus: true });
  const password = passwordInput();
  const request = () => withCode((code) => askSession('request_email', { email: email.value, password: password.value, language: mailLanguage(client), code }))
    .catch(explain({ wrong_password: t.settings.wrongPassword, bad_request: t.mail.invalid }));
  const fields = [field(t.accounts.email.label, email), field(t.settings.currentPassword, password)];
  if (!(await ask({ title: t.accounts.email.label, text: texts.requestText, action: t.mail.forgotten.send }, fields, request).isDone)) return;
  const [address = email.value] = addressesIn(email.value).addresses;
  openDialog({ title: texts.requested, kind: 'small' }, h('p', null, texts.requestedText(isolate(address))));
}

/** The button with which users set or confirm their own address, if they may. @param {import('../../logic/client.js').Client} client @returns {HTMLElement | false} */
export function addressButton(client) {
  const { state } = client.mail;
  const confirms = state.unconfirmed && !state.suspended;
  const label = confirms ? t.mail.links.confirm : state.email ? texts.change : texts.add;
  const request = () => requestAddress(client, confirms ? state.email : '');
  return !!state.enabled && !!state.may_choose && button(label, request, '', { name: 'request-email' });
}

/** Turns the mails about unread messages on and off. */
export class UnreadMailControl extends View {
  /** @type {Saver} */
  #saver = new Saver(this);
  /** What is being saved. */
  #wanted = false;

  build() {
    this.client.mail.refresh();
  }

  render() {
    const { client } = this;
    const { enabled, email, suspended, unread, may_choose } = client.mail.state;
    if (!enabled) return [];
    const checked = this.#saver.isBusy ? this.#wanted : unread;
    const onchange = () => {
      this.#wanted = !checked;
      this.#saver.save(client.mail.choose({ unread: !checked }));
    };
    const target = suspended ? t.recovery.suspendedAddress : texts.goesTo;
    const hint = email ? target(isolate(email)) : may_choose ? texts.noAddress : texts.askAdmin;
    return [section({ title: t.mail.title, hint, level: 'h3' },
      checkbox(h('input', { type: 'checkbox', name: 'unread-mail', checked, onchange }), texts.unread, texts.unreadHint),
      !email && addressButton(client),
      this.#saver.render())];
  }
}

customElements.define('papo-unread-mail', UnreadMailControl);
