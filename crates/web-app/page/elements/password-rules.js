import { keep } from '../dom.js';
import { confirm } from '../parts/dialog.js';
import { ruleSwitch } from '../parts/inputs.js';
import { t } from '../settings.js';
import { answerOf } from './admin/answer.js';
import { warning } from './page.js';

const texts = t.logins.passwords;

/**
 * The switches with which administrators guard passwords, or turn them off.
 * @param {import('../logic/client.js').Client} client @param {() => boolean} hasSignOn @returns {HTMLElement}
 */
export function passwordRules(client, hasSignOn) {
  const { connection } = client;
  const save = async (/** @type {object} */ keys) => {
    await connection.ask('password_rules', keys);
    return true;
  };
  const confirmOff = async () => {
    const { without_sign_on } = await connection.beforeWrite(() => connection.ask('login_rules'));
    const lockedOut = without_sign_on ? warning(texts.lockedOut(without_sign_on)) : undefined;
    return confirm({ title: `${texts.off}?`, text: texts.offText, action: texts.off }, lockedOut);
  };
  const setGuarded = (/** @type {boolean} */ guarded) => save({ guarded });
  const setOff = async (/** @type {boolean} */ off) => (!off || (await confirmOff())) && save({ off });
  const offSwitch = (/** @type {boolean} */ isOn) => {
    const isPossible = isOn || hasSignOn();
    const rule = ruleSwitch({ name: 'passwords-off', label: texts.off, hint: isPossible ? texts.offHint : texts.offNeedsSignOn, isOn }, setOff);
    rule.querySelector('input')?.toggleAttribute('disabled', !isPossible);
    return keep(`off ${isPossible}`, rule);
  };
  return answerOf(client, 'login_rules', ({ guarded, off }) => [
    keep('guarded', ruleSwitch({ name: 'passwords-guarded', label: texts.guard, hint: texts.guardHint, isOn: !!guarded }, setGuarded)),
    offSwitch(!!off),
  ]);
}
