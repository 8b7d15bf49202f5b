/** The user's own settings. What applies to the whole chat is in the administration. */
import { h } from '../dom.js';
import { openDialog } from '../parts/dialog.js';
import { field } from '../parts/forms.js';
import { segments } from '../parts/inputs.js';
import { tabs } from '../parts/tabs.js';
import { change, changeLanguage, language, LANGUAGES, settings, t } from '../settings.js';
import { AnyHourSettings } from './any-hour.js';
import { KeywordSettings } from './keyword-settings.js';
import { UnreadMailControl } from './mail/settings.js';
import { ChannelDefault, DeviceStatus, PauseControl } from './notification-parts.js';
import { profileSettings } from './profile.js';
import { SecuritySettings } from './security-settings.js';
import { SoundControl } from './sound-control.js';
import { TestPush } from './test-push.js';
import { ownUsage } from './usage.js';
import { WorkingHoursControl } from './working-hours.js';

/** @typedef {import('../logic/client.js').Client} Client */

const texts = t.preferences;

/** @param {Client} client @param {'profile' | 'notifications' | 'appearance' | 'security' | 'usage'} [tab] @returns {void} */
export function openSettings(client, tab) {
  const close = () => dialog.close();
  const dialog = openDialog({ title: t.settings.title, kind: 'large' }, tabs(t.settings.title, [
    { name: 'profile', label: texts.tabs.profile, create: () => profileSettings(client) },
    { name: 'notifications', label: texts.tabs.notifications, create: () => notificationSettings(client) },
    { name: 'appearance', label: texts.tabs.appearance, create: appearanceSettings },
    { name: 'security', label: texts.tabs.security, create: () => Object.assign(new SecuritySettings(), { client, close }) },
    { name: 'usage', label: texts.tabs.usage, create: () => ownUsage(client) },
  ], tab));
  dialog.classList.add('settings');
}

/** @param {Client} client @returns {HTMLElement} */
function notificationSettings(client) {
  const views = [new DeviceStatus(), new TestPush(), new SoundControl(), new ChannelDefault(), new KeywordSettings(), new PauseControl(),
    new WorkingHoursControl(), new AnyHourSettings(), new UnreadMailControl()];
  return h('div', { class: 'sections divided notifications' }, views.map((view) => Object.assign(view, { client })));
}

/** @returns {HTMLElement[]} */
function appearanceSettings() {
  const { system, light, dark } = texts.themes;
  const themes = [['', system], ['light', light], ['dark', dark]];
  const densities = [['', texts.densities.comfortable], ['compact', texts.densities.compact]];
  const languages = h('select', { name: 'language', onchange: () => changeLanguage(languages.value) },
    LANGUAGES.map(([value, name]) => h('option', { value, lang: value, selected: value === language }, name)));
  return [
    segments({ name: 'theme', label: texts.theme, options: themes, chosen: settings.theme ?? '' },
      (theme) => change({ theme: /** @type {any} */ (theme || undefined) })),
    segments({ name: 'rows', label: texts.rows, options: densities, chosen: settings.rows ?? '' },
      (rows) => change({ rows: rows === 'compact' ? rows : undefined })),
    field(t.settings.language, languages),
  ];
}
