/** @type {typeof import('./pt-BR.js').default} */
export default {
  menu: { changeStatus: 'Change your status', pause: 'Pause notifications', resume: 'Resume notifications' },
  tabs: { profile: 'Profile', notifications: 'Notifications', appearance: 'Appearance', security: 'Security', usage: 'Usage' },
  thisDevice: 'This device',
  theme: 'Theme',
  themes: { system: 'System', light: 'Light', dark: 'Dark' },
  rows: 'Rows of messages',
  densities: { comfortable: 'Comfortable', compact: 'Compact' },
  password: { title: 'Password', action: 'Change', label: 'Change password' },
  factorHint: 'Logging in then also takes a code from your phone.',
  devices: { title: 'Log out everywhere', hint: 'Your tokens end too, unless you keep them.', action: 'Log out', label: 'Log out everywhere' },
  tokens: { title: 'Tokens and bots', hint: 'For the terminal, and for programs.', action: 'Manage', label: 'Manage tokens and bots' },
  data: { title: 'Your data', hint: 'Your profile, messages and files, as a zip file.', action: 'Download', label: 'Download my data' },
};
