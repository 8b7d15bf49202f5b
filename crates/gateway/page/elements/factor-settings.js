/** The second factor in the settings: the user's own, and for administrators whether the chat requires one. */
import { h } from '../dom.js';
import { ask } from '../parts/ask.js';
import { confirm, openDialog } from '../parts/dialog.js';
import { field, form } from '../parts/forms.js';
import { passwordInput, ruleSwitch } from '../parts/inputs.js';
import { askSession } from '../session.js';
import { t } from '../settings.js';
import { askCode } from './code.js';
import { explain } from './complaint.js';
import { factorSetup } from './factor-setup.js';

/** @typedef {import('../logic/client.js').Client} Client */

const texts = t.tokens.factor;

/** @param {Client} client @returns {HTMLElement} */
export function factorSection(client) {
  const title = h('h3', null, texts.title);
  const section = h('section', { class: 'factor-settings' }, title, h('p', { class: 'hint' }, t.loading));
  const turnOn = async () => {
    const proposal = await askSession('second_factor');
    if (!proposal.secret) return draw(proposal);
    const dialog = openDialog({ title: texts.title }, factorSetup(client.user, proposal, () => dialog.close()));
    // A stray click must not take the recovery codes away.
    dialog.addEventListener('mousedown', (event) => event.target === dialog && event.stopImmediatePropagation(), { capture: true });
    dialog.addEventListener('close', redraw);
  };
  const turnOff = () => askCode((code) => askSession('disable_second_factor', { code }), texts.disableTitle).then(redraw);
  /** @param {Record<string, any>} state */
  const draw = ({ enabled, required, available, recovery_codes_left = 0 }) => {
    const hint = enabled ? texts.isOn(recovery_codes_left) : available ? texts.hint : texts.needsPassword;
    section.replaceChildren(title, h('p', { class: 'hint' }, hint));
    if (enabled) section.append(form(turnOff, h('button', { name: 'factor-off' }, texts.disable)));
    else if (available) section.append(form(turnOn, h('button', { name: 'factor-on' }, texts.setUp)));
    // Chats take the password here since the cluster version that brought `drop_password`.
    if (enabled && !recovery_codes_left && client.features.offers('drop_password')) {
      section.append(form(() => turnOffByPassword().then(redraw), h('button', { name: 'factor-off-by-password' }, t.logins.factor.byPassword)));
    }
    if (client.admin) section.append(ruleSwitch({ name: 'factor-required', label: texts.require, hint: texts.requireHint, isOn: !!required }, setRequired));
  };
  const showFailure = (/** @type {any} */ error) => section.replaceChildren(title, h('p', { class: 'hint' }, t.errorText(error)));
  const redraw = () => askSession('second_factor').then(draw, showFailure).then(() => section.querySelector('button')?.focus());
  // Over the WebSocket, so that opening the settings does not count as a login.
  client.connection.ask('second_factor').then(draw, showFailure);
  return section;
}

/** @returns {Promise<boolean>} */
function turnOffByPassword() {
  const { byPasswordText, tooLate } = t.logins.factor;
  const input = Object.assign(passwordInput(), { autofocus: true });
  const submit = () => askSession('disable_second_factor', { password: input.value })
    .catch(explain({ wrong_password: t.settings.wrongPassword, code_required: tooLate }));
  return ask({ title: texts.disableTitle, text: byPasswordText, action: texts.disable }, field(t.settings.currentPassword, input), submit).isDone;
}

/** @param {boolean} isRequired @returns {Promise<boolean>} whether it was done */
async function setRequired(isRequired) {
  if (isRequired && !(await confirm({ title: texts.requireTitle, text: texts.requireText, action: texts.requireAction, isSafe: true }))) return false;
  await askSession('require_second_factor', { remove: !isRequired }).catch(explain({ second_factor_required: texts.ownFirst }));
  return true;
}
