/** The section Security: the rules for getting into the chat, and for what devices keep of it. */
import { h, keep } from '../../dom.js';
import { confirm } from '../../parts/dialog.js';
import { section } from '../../parts/forms.js';
import { ruleSwitch } from '../../parts/inputs.js';
import { askSession } from '../../session.js';
import { t } from '../../settings.js';
import { withProvider } from '../../sso.js';
import { explain } from '../complaint.js';
import { passwordRules } from '../password-rules.js';
import { View } from '../view.js';
import { admissionRules } from './admission.js';
import { answerOf } from './answer.js';

/** @typedef {import('../../logic/client.js').Client} Client */

const texts = t.admin.security;

/** @param {boolean} isRequired @returns {Promise<void>} */
async function requireFactor(isRequired) {
  const { requireTitle, requireText, requireAction, ownFirst } = t.tokens.factor;
  if (isRequired && !(await confirm({ title: requireTitle, text: requireText, action: requireAction, isSafe: true }))) return;
  await askSession('require_second_factor', { remove: !isRequired }).catch(explain({ second_factor_required: ownFirst }));
}

/** @param {Client} client @returns {HTMLElement} */
function factorPart(client) {
  const { title, require: label, requireHint: hint } = t.tokens.factor;
  return section({ title }, answerOf(client, 'second_factor', ({ required }, renew) =>
    [ruleSwitch({ name: 'factor-required', label, hint, isOn: !!required }, (isOn) => requireFactor(isOn).then(renew))]));
}

/** @param {Client} client @returns {HTMLElement} */
function devicesPart(client) {
  const { title, label, hint } = texts.copies;
  return section({ title }, answerOf(client, 'team', ({ device_copies_off: isOff }, renew) =>
    [ruleSwitch({ name: 'device-copies', label, hint, isOn: !isOff }, (isOn) => client.team.setCopiesOff(!isOn).then(renew))]));
}

class SecuritySection extends View {
  /** The name of the provider of single sign-on. @type {string | undefined} */
  #provider;

  build() {
    this.classList.add('sections');
    this.keepCurrent(() => withProvider((provider) => {
      this.#provider = provider?.label;
      this.client.changed();
    }));
  }

  render() {
    const { client } = this;
    return [
      client.features.offers('admission') && keep('admission', section({ title: texts.registration }, admissionRules(client))),
      keep('passwords', section({ title: texts.passwords }, passwordRules(client, () => !!this.#provider))),
      keep('factor', factorPart(client)),
      section({ title: t.sso.title }, h('p', null, this.#provider ? texts.signOn(this.#provider) : texts.noSignOn)),
      keep('devices', devicesPart(client)),
    ];
  }
}

customElements.define('papo-admin-security', SecuritySection);

/** @param {Client} client @returns {HTMLElement} */
export const securitySection = (client) => Object.assign(new SecuritySection(), { client });
