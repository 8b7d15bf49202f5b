/** Who may register, and whether clients without a key are let in. */
import { h, keep } from '../../dom.js';
import { textFor } from '../../logic/texts.js';
import { confirm } from '../../parts/dialog.js';
import { form } from '../../parts/forms.js';
import { checkbox, ruleSwitch } from '../../parts/inputs.js';
import { t } from '../../settings.js';
import { commandHint } from '../entrance.js';
import { chatNote } from '../team-file.js';
import { answerOf } from './answer.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** Changes the rules, and shows the new ones. @typedef {(keys: object) => Promise<void>} Save */

const texts = t.admin.security;

/** A rule's name and its explanation. @param {string} rule @returns {[string, string]} */
const ruleTexts = (rule) => textFor(texts.rules, rule) ?? [rule, ''];

/** The rules among which an administrator chooses. Only an operator closes registration. */
const CHOICES = ['auto', 'invite', 'open'];

/** @param {string} rule The rule in force. @param {Save} save @returns {HTMLElement} */
function registrationChoice(rule, save) {
  const radios = CHOICES.map((value) => h('input', { type: 'radio', name: 'registration', value, checked: value === rule, onchange: () => element.requestSubmit() }));
  const choose = async () => {
    const registration = radios.find((radio) => radio.checked)?.value ?? rule;
    if (registration === 'open' && !(await confirm(texts.confirmOpen))) return;
    await save({ registration });
  };
  const showRule = () => radios.forEach((radio) => (radio.checked = radio.value === rule));
  const options = radios.map((radio) => checkbox(radio, ...ruleTexts(radio.value)));
  const element = form(() => choose().finally(showRule), h('div', { class: 'choices', role: 'radiogroup', 'aria-label': texts.registration }, options));
  return element;
}

/** @param {boolean} isOn @param {boolean} isFixed @param {Save} save @returns {HTMLElement} */
function keylessSwitch(isOn, isFixed, save) {
  const { label, hint, fixed, question } = texts.keyless;
  const change = async (/** @type {boolean} */ keyless) => (!keyless || (await confirm(question))) && save({ keyless });
  return ruleSwitch({ name: 'keyless', label, hint: isFixed ? fixed : hint, isOn, isFixed }, change);
}

/** @param {string} rule @returns {HTMLElement} */
const fixedRegistration = (rule) => h('div', { 'data-registration': rule }, h('p', null, ruleTexts(rule).join('. ')), commandHint(texts.fixed));

/** @param {Client} client @returns {HTMLElement} */
export const admissionRules = (client) => answerOf(client, 'admission_rules', (rules, renew) => {
  const { registration, registration_fixed: isFixed } = rules;
  /** @type {Save} */
  const save = (keys) => client.connection.ask('admission', keys).then(renew);
  return [
    keep(`${registration} ${isFixed}`, isFixed ? fixedRegistration(registration) : registrationChoice(registration, save)),
    !isFixed && chatNote(client, 'registration'),
    keylessSwitch(rules.keyless, rules.keyless_fixed, save),
  ];
});
