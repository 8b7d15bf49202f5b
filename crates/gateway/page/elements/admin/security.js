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
import { answerOf } from './answer.js';

/** @typedef {import('../../logic/client.js').Client} Client */

const texts = t.admin.security;

/** Registration is a setting of the servers, so the page can only say how to change it. @param {string} registration @returns {HTMLElement} */
function registrationPart(registration) {
  const other = registration === 'invite' ? 'open' : 'invite';
  const settings = [
    ['make run', `make run ARGS="--registration ${other}"`],
    ['papo local', `papo local --registration ${other}`],
    ['Compose', `echo PAPO_REGISTRATION=${other} >> .env && docker compose up -d`],
    ['Helm', `helm upgrade papo helm/papo --reset-then-reuse-values --set servidor.settings.registration=${other} --set gateway.settings.registration=${other}`],
  ];
  const ways = settings.map(([way, command]) => h('div', null, h('dt', null, way), h('dd', null, h('code', null, command))));
  return section({ title: texts.registration },
    h('p', { 'data-registration': registration }, texts.modes[registration]),
    h('details', { class: 'how' }, h('summary', null, texts.changeTo[other]), h('dl', null, ways)));
}

/** @param {boolean} isRequired @returns {Promise<boolean>} whether it was done */
async function requireFactor(isRequired) {
  const { requireTitle, requireText, requireAction, ownFirst } = t.tokens.factor;
  if (isRequired && !(await confirm({ title: requireTitle, text: requireText, action: requireAction, isSafe: true }))) return false;
  await askSession('require_second_factor', { remove: !isRequired }).catch(explain({ second_factor_required: ownFirst }));
  return true;
}

/** @param {Client} client @returns {HTMLElement} */
function factorPart(client) {
  const { title, require: label, requireHint: hint } = t.tokens.factor;
  const rule = (/** @type {boolean} */ isOn) => keep('required', ruleSwitch({ name: 'factor-required', label, hint, isOn }, requireFactor));
  return section({ title }, answerOf(client, 'second_factor', ({ required }) => [rule(!!required)]));
}

/** @param {Client} client @returns {HTMLElement} */
function devicesPart(client) {
  const allowCopies = async (/** @type {boolean} */ isOn) => {
    await client.team.setCopiesOff(!isOn);
    return true;
  };
  const { title, label, hint } = texts.copies;
  const rule = (/** @type {boolean} */ isOn) => keep('copies', ruleSwitch({ name: 'device-copies', label, hint, isOn }, allowCopies));
  return section({ title }, answerOf(client, 'team', ({ device_copies_off }) => [rule(!device_copies_off)]));
}

class SecuritySection extends View {
  registration = 'open';
  /** The name of the provider of single sign-on. @type {string | undefined} */
  #provider;

  build() {
    this.classList.add('sections');
    withProvider((provider) => {
      this.#provider = provider?.label;
      this.client.changed();
    });
  }

  render() {
    const { client } = this;
    return [
      keep('registration', registrationPart(this.registration)),
      client.features.offers('password_rules') && keep('passwords', section({ title: texts.passwords }, passwordRules(client, () => !!this.#provider))),
      client.features.offers('require_second_factor') && keep('factor', factorPart(client)),
      section({ title: t.sso.title }, h('p', null, this.#provider ? texts.signOn(this.#provider) : texts.noSignOn)),
      client.features.offers('device_copies') && keep('devices', devicesPart(client)),
    ];
  }
}

customElements.define('papo-admin-security', SecuritySection);

/** @param {Client} client @param {string} registration @returns {HTMLElement} */
export const securitySection = (client, registration) => Object.assign(new SecuritySection(), { client, registration });
