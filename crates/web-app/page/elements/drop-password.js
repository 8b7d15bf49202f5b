import { ask } from '../parts/ask.js';
import { field } from '../parts/forms.js';
import { passwordInput } from '../parts/inputs.js';
import { askSession } from '../session.js';
import { t } from '../settings.js';
import { withCode } from './code.js';
import { explain } from './complaint.js';

const texts = t.logins.passwords;

/** Lets somebody with single sign-on remove their password. @param {import('../logic/client.js').Client} client @returns {Promise<void>} */
export async function dropPassword(client) {
  // The chat needs none while passwords are off.
  const input = Object.assign(passwordInput(), { required: false, autofocus: true });
  const password = field(t.settings.currentPassword, input);
  const drop = () => withCode((code) => askSession('drop_password', { password: input.value || undefined, code }))
    .catch(explain({ password_required: t.settings.needsPassword, wrong_password: t.settings.wrongPassword }));
  if (!(await ask({ title: `${texts.drop}?`, text: texts.dropText, action: texts.drop, isDangerous: true }, password, drop).isDone)) return;
  client.people.refresh();
  client.notice(() => texts.dropped);
}
