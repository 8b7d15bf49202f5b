import { button, h, icon, modifier } from '../dom.js';
import { FORMAT_NAMES, FORMATS } from '../logic/formatting.js';
import { LANGUAGES } from '../logic/language.js';
import { forgetDevice } from '../notifications.js';
import { confirm, openDialog } from '../parts/dialog.js';
import { field, form } from '../parts/forms.js';
import { TOKENS } from '../route.js';
import { logOutLater, session } from '../session.js';
import { change, changeLanguage, language, settings, t } from '../settings.js';
import { withCode } from './code.js';
import { complaint } from './complaint.js';
import { downloadLink } from './download.js';
import { dropPasswordButton } from './drop-password.js';
import { factorSection } from './factor-settings.js';
import { notificationSettings } from './notification-controls.js';
import { passwordRules } from './password-rules.js';
import { profileSection } from './profile.js';
import { retentionSection } from './retention.js';
import { ssoSection } from './sso.js';
import { openStatus } from './status-dialog.js';

export function openHelp() {
  const named = (/** @type {string} */ keys) => keys.replace(/mod (.)/, (_, key) => modifier(key));
  const formats = FORMAT_NAMES.map((name) => [`mod ${FORMATS[name].keys}`, t.writing.formats[name]]);
  openDialog({ title: t.help.title }, h('dl', { class: 'keys' },
    [...t.help.keys, ...t.writing.keys, ...formats].map(([keys, what]) => h('div', null, h('dt', null, named(keys)), h('dd', null, what)))));
}

/** @param {import('../logic/client.js').Client} client */
export function openSettings(client) {
  const { system, light, dark } = t.settings;
  const { status } = t.arranging;
  const me = client.people.get(client.user);
  const openTokens = () => {
    dialog.close();
    location.assign(TOKENS);
  };
  const dialog = openDialog({ title: t.settings.title }, h('div', { class: 'settings' },
    profileSection(client),
    client.features.hasActivity && h('section', null, h('h3', null, status.title), h('p', { class: 'hint' }, status.hint), button(status.open, () => openStatus(client))),
    notificationSettings(client),
    choice(t.settings.theme, [['', system], ['light', light], ['dark', dark]], settings.theme ?? '', (theme) =>
      change({ theme: /** @type {any} */ (theme || undefined) })),
    choice(t.settings.language, LANGUAGES, language, (chosen) => changeLanguage(/** @type {any} */ (chosen))),
    ssoSection(me, !me?.sso_only && client.features.offers('drop_password') && dropPasswordButton(client, () => dialog.close())),
    !me?.sso_only && !me?.bot && passwordForm(client.user),
    client.features.offers('second_factor') && !me?.bot && factorSection(client),
    client.admin && client.features.offers('password_rules') && passwordRules(client),
    h('section', null,
      h('h3', null, t.tokens.title), h('p', { class: 'hint' }, t.tokens.hint), button(t.tokens.open, openTokens, '', { name: 'tokens' })),
    client.features.offers('own_messages') && dataSection(client.user),
    retentionSection(client),
    h('div', { class: 'buttons' },
      button(t.settings.logoutAll, () => logout(client, '?all'), 'quiet'),
      button(t.settings.logout, () => logout(client, ''))),
  ));
}

/**
 * A choice among a few options, all of which are visible.
 * @param {string} label @param {string[][]} options @param {string} chosen @param {(value: string) => void} choose
 */
function choice(label, options, chosen, choose) {
  const radio = (/** @type {string} */ value) =>
    h('input', { type: 'radio', name: label, value, checked: value === chosen, onchange: () => choose(value) });
  return h('fieldset', null, h('legend', null, label), h('div', { class: 'segments' },
    options.map(([value, text]) => h('label', null, radio(value), h('span', null, text)))));
}

/** @param {string} user @returns {HTMLElement} */
function dataSection(user) {
  const { title, hint, download } = t.tokens.data;
  const link = downloadLink({ id: '', name: `papo-${user}.zip`, size: 0, type: 'application/zip' }, 'api/v1/own_data');
  return h('section', null, h('h3', null, title), h('p', { class: 'hint' }, hint), h('a', { class: 'save', ...link }, icon('download'), download));
}

/** @param {string} user */
function passwordForm(user) {
  // Password managers need the user name that belongs to the password.
  const name = h('input', { autocomplete: 'username', value: user, hidden: true });
  const [current, input] = ['current-password', 'new-password'].map((name) =>
    h('input', { name, type: 'password', autocomplete: name, required: true, maxLength: 1000 }));
  const hint = `${t.logins.passwords.hint} ${t.settings.passwordHint}`;
  const result = h('span', { role: 'status' }, hint);
  const save = async () => {
    result.textContent = hint;
    await withCode((code) => session('PUT', { current: current.value, password: input.value, code })).catch((error) => {
      if (error.reason !== 'wrong_password') throw error;
      current.select();
      throw complaint(t.settings.wrongPassword);
    });
    current.value = input.value = '';
    result.textContent = t.settings.passwordChanged;
  };
  return form(save, h('h3', null, t.settings.password), name, field(t.settings.currentPassword, current),
    field(t.settings.newPassword, h('span', { class: 'row' }, input, h('button', null, t.save)), result));
}

/**
 * Asks before a logout that would discard unsent texts or files.
 * @param {import('../logic/drawer.js').Drawer} drawer @param {{draft?: string}[]} [uploads] @returns {Promise<boolean>}
 */
export async function confirmLogout(drawer, uploads = []) {
  const drafts = new Set([...drawer.keys('draft:'), ...uploads.map(({ draft }) => `draft:${draft}`)]);
  const unsent = drawer.keys('outbox:').length + drafts.size;
  const question = { title: t.settings.logoutTitle, text: t.settings.unsent(unsent), action: t.settings.logout };
  return !unsent || confirm(question);
}

/**
 * Logs out, and deletes the user's data in this browser.
 * @param {import('../logic/client.js').Client} client @param {string} query
 */
async function logout(client, query) {
  if (!(await confirmLogout(client.drawer, client.uploads.inDraft()))) return;
  const failure = await session('DELETE', undefined, query).then(() => undefined, (error) => error);
  // The user must know that the other devices are still logged in.
  if (failure && query) return client.notice((t) => `${t.settings.notLoggedOut} ${t.errorText(failure)}`);
  if (failure) logOutLater();
  client.forget();
  await forgetDevice();
  // Without a connection, the page could not be loaded again.
  if (failure) return void client.dispatchEvent(new Event('logged_out'));
  history.replaceState(null, '', location.pathname + location.search);
  location.reload();
}
