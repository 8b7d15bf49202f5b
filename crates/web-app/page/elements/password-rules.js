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
  const confirmOff = async () => {
    const { without_sign_on } = await connection.beforeWrite(() => connection.ask('login_rules'));
    const lockedOut = without_sign_on ? warning(texts.lockedOut(without_sign_on)) : undefined;
    return confirm({ title: `${texts.off}?`, text: texts.offText, action: texts.off }, lockedOut);
  };
  return answerOf(client, 'login_rules', ({ guarded = false, off = false }, renew) => {
    const save = (/** @type {object} */ keys) => connection.ask('password_rules', keys).then(renew);
    const isPossible = off || hasSignOn();
    const hint = isPossible ? texts.offHint : texts.offNeedsSignOn;
    const setGuarded = (/** @type {boolean} */ isOn) => save({ guarded: isOn });
    const setOff = async (/** @type {boolean} */ isOff) => (!isOff || (await confirmOff())) && save({ off: isOff });
    return [
      ruleSwitch({ name: 'passwords-guarded', label: texts.guard, hint: texts.guardHint, isOn: guarded }, setGuarded),
      ruleSwitch({ name: 'passwords-off', label: texts.off, hint, isOn: off, isFixed: !isPossible }, setOff),
    ];
  });
}
