/** The user's own second factor, in the settings. */
import { button } from '../dom.js';
import { ask } from '../parts/ask.js';
import { field, section } from '../parts/forms.js';
import { passwordInput } from '../parts/inputs.js';
import { askSession } from '../session.js';
import { t } from '../settings.js';
import { askCode } from './code.js';
import { explain } from './complaint.js';
import { openFactorSetup } from './factor-setup.js';
import { View } from './view.js';

const texts = t.tokens.factor;

export class FactorSettings extends View {
  /** The chat's answer to `second_factor`. @type {Record<string, any> | undefined} */
  #state;
  #failure = '';
  #isBusy = false;

  build() {
    this.className = 'factor-settings';
    // Over the WebSocket, so that opening the settings does not count as a login.
    this.keepCurrent(() => this.#isBusy || this.#show(this.client.connection.ask('second_factor')));
  }

  render() {
    const caption = /** @type {const} */ ({ title: texts.title, level: 'h3' });
    if (!this.#state) return [section({ ...caption, hint: this.#failure || t.loading })];
    const { enabled, available, recovery_codes_left = 0 } = this.#state;
    if (!enabled && !available) return [section({ ...caption, hint: texts.needsPassword })];
    if (!enabled) return [section({ ...caption, hint: t.preferences.factorHint, action: this.#button('factor-on', texts.setUp, () => this.#turnOn()) })];
    const turnOff = () => askCode((code) => askSession('disable_second_factor', { code }), texts.disableTitle);
    return [section({ ...caption, hint: texts.isOn(recovery_codes_left), action: this.#button('factor-off', texts.disable, turnOff) },
      !recovery_codes_left && this.#button('factor-off-by-password', t.logins.factor.byPassword, turnOffByPassword))];
  }

  /** @param {string} name @param {string} label @param {() => Promise<unknown>} change @returns {HTMLElement} */
  #button(name, label, change) {
    return button(label, () => this.client.attempt(this.#run(change)), '', { name });
  }

  /** @param {() => Promise<unknown>} change @returns {Promise<void>} */
  async #run(change) {
    // A second press must not open a second dialog.
    if (this.#isBusy) return;
    this.#isBusy = true;
    await change().finally(() => (this.#isBusy = false));
    await this.#show(askSession('second_factor'));
    this.querySelector('button')?.focus();
  }

  /** @param {Promise<Record<string, any>>} answer @returns {Promise<void>} */
  async #show(answer) {
    try {
      this.#state = await answer;
    } catch (/** @type {any} */ failure) {
      this.#state = undefined;
      this.#failure = t.errorText(failure);
    }
    this.update();
  }

  /** @returns {Promise<void>} once the dialog has closed */
  async #turnOn() {
    const proposal = await askSession('second_factor');
    if (proposal.secret) await openFactorSetup(this.client.user, proposal);
  }
}

customElements.define('papo-factor', FactorSettings);

/** @returns {Promise<boolean>} */
function turnOffByPassword() {
  const { byPasswordText, tooLate } = t.logins.factor;
  const input = Object.assign(passwordInput(), { autofocus: true });
  const submit = () => askSession('disable_second_factor', { password: input.value })
    .catch(explain({ wrong_password: t.settings.wrongPassword, code_required: tooLate }));
  return ask({ title: texts.disableTitle, text: byPasswordText, action: texts.disable }, field(t.settings.currentPassword, input), submit).isDone;
}
