/** @type {typeof import('./pt-BR.js').default} */
export default {
  find: 'Search or jump to…',
  searchAll: 'Search the messages',
  invite: 'Invite people',
  newChannel: 'New channel',
  administration: 'Administration',
  self: 'Your status and settings',
  bar: 'Main screens',
  home: 'Home',
  private: 'Private',
  noPrivate: 'Your private conversations will be here.',
  you: 'You',
  showHealth: (problems) => (problems === 1 ? 'Details' : `${problems} problems`),
};
