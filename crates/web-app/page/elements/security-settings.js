/** The tab of the settings for how the user logs in, and for what leaves the chat in their name. */
import { button, h, keep } from '../dom.js';
import { fetchSuspensions } from '../logic/suspensions.js';
import { goTo } from '../navigation.js';
import { ask } from '../parts/ask.js';
import { field, section } from '../parts/forms.js';
import { TOKENS } from '../route.js';
import { session } from '../session.js';
import { t } from '../settings.js';
import { withProvider } from '../sso.js';
import { withCode } from './code.js';
import { complaint } from './complaint.js';
import { DeviceList } from './device-list.js';
import { downloadLink } from './download.js';
import { tokenChoice } from './ended-tokens.js';
import { FactorSettings } from './factor-settings.js';
import { logOut } from './logout.js';
import { ssoSection } from './sso.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */

const texts = t.preferences;

export class SecuritySettings extends View {
  /** Closes the settings. */
  close = () => {};
  /** @type {import('../sso.js').Provider | null} */
  #provider = null;
  #isLoginSuspended = false;

  build() {
    this.className = 'sections divided';
    withProvider((provider) => {
      this.#provider = provider;
      this.update();
      if (provider) this.client.attempt(this.#fetchSuspension());
    });
  }

  /** @returns {Promise<void>} */
  async #fetchSuspension() {
    this.#isLoginSuspended = !!(await fetchSuspensions(this.client)).get(this.client.user)?.login;
    this.update();
  }

  render() {
    const { client } = this;
    const { features } = client;
    const me = client.people.get(client.user);
    const openTokens = () => {
      this.close();
      goTo(TOKENS);
    };
    const download = downloadLink({ id: '', name: `papo-${client.user}.zip`, size: 0, type: 'application/zip' }, 'api/v1/own_data');
    return [
      !me?.sso_only && !me?.bot && setting(texts.password, button(texts.password.action, () => client.attempt(changePassword(client)), '', { name: 'change-password' })),
      this.#provider && ssoSection(client, this.#provider, this.#isLoginSuspended),
      !me?.bot && keep(`factor ${!me?.sso_only}`, Object.assign(new FactorSettings(), { client })),
      features.hasAnswer && keep('devices', Object.assign(new DeviceList(), { client })),
      setting(texts.devices, button(texts.devices.action, () => logOut(client, { everywhere: true }), '', { name: 'logout-all' })),
      setting(texts.tokens, button(texts.tokens.action, openTokens, '', { name: 'tokens' })),
      setting(texts.data, h('a', { class: 'button', 'data-action': 'own-data', ...download }, texts.data.action)),
    ];
  }
}

customElements.define('papo-security', SecuritySettings);

/**
 * A setting with one short button. Screen readers get the button's `label`, which makes sense without the title.
 * @param {{title: string, hint?: string, label: string}} words @param {HTMLElement} action @returns {HTMLElement}
 */
function setting({ title, hint, label }, action) {
  action.setAttribute('aria-label', label);
  return section({ title, hint, action, level: 'h3' });
}

/** @param {Client} client @returns {Promise<void>} */
async function changePassword(client) {
  const tokens = await tokenChoice(client);
  // Password managers need the user name that belongs to the password.
  const name = h('input', { autocomplete: 'username', value: client.user, hidden: true });
  const secret = { type: 'password', required: true, maxLength: 1000 };
  const current = h('input', { name: 'current-password', autocomplete: 'current-password', autofocus: true, ...secret });
  const next = h('input', { name: 'new-password', autocomplete: 'new-password', ...secret });
  const keys = () => ({ current: current.value, password: next.value, keep_tokens: tokens?.keep.checked });
  const save = () => withCode((code) => session('PUT', { ...keys(), code })).catch((error) => {
    if (error.reason !== 'wrong_password') throw error;
    current.select();
    throw complaint(t.settings.wrongPassword);
  });
  const question = { title: texts.password.label, text: t.settings.passwordHint, action: t.save };
  const fields = [name, field(t.settings.currentPassword, current), field(t.settings.newPassword, next, t.logins.passwords.hint)];
  if (await ask(question, [...fields, !!tokens && tokens.element], save).isDone) client.notice((t) => t.settings.passwordChanged);
}
