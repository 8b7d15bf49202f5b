import { h } from '../dom.js';
import { confirm } from '../parts/dialog.js';
import { ruleSwitch } from '../parts/inputs.js';
import { t } from '../settings.js';
import { warning } from './page.js';

const texts = t.logins.passwords;

/** The section of the settings in which administrators guard passwords, or turn them off. @param {import('../logic/client.js').Client} client @returns {HTMLElement} */
export function passwordRules(client) {
  const { connection } = client;
  const save = async (/** @type {object} */ keys) => {
    client.requireConnection();
    await connection.ask('password_rules', keys);
    return true;
  };
  const confirmOff = async () => {
    client.requireConnection();
    const { without_sign_on } = await connection.ask('login_rules');
    const lockedOut = without_sign_on ? warning(texts.lockedOut(without_sign_on)) : undefined;
    return confirm({ title: `${texts.off}?`, text: texts.offText, action: texts.off }, lockedOut);
  };
  const setOff = async (/** @type {boolean} */ off) => (!off || (await confirmOff())) && save({ off });
  const note = h('p', { class: 'hint' }, t.loading);
  /** @param {Record<string, any>} rules */
  const draw = (rules) => note.replaceWith(
    ruleSwitch({ name: 'passwords-guarded', label: texts.guard, hint: texts.guardHint, isOn: !!rules.guarded }, (guarded) => save({ guarded })),
    ruleSwitch({ name: 'passwords-off', label: texts.off, hint: texts.offHint, isOn: !!rules.off }, setOff));
  connection.ask('login_rules').then(draw, (failure) => note.replaceChildren(t.errorText(failure)));
  return h('section', null, h('h3', null, texts.title), note);
}
