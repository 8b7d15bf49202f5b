/** @type {typeof import('./pt-BR.js').default} */
export default {
  title: 'Details',
  tabs: { about: 'About', members: 'Members', files: 'Files', settings: 'Settings' },
  allNotifications: 'Notification settings',
  public: 'Public channel. Every member of the chat can read and join it.',
  isDefault: 'Newcomers join it when they create an account.',
  edit: 'Edit',
  editSubject: 'Edit the subject',
  subjectText: 'It is shown under the name of the conversation.',
  findMembers: 'Find members',
  person: 'Name',
  addText: 'They will also see the earlier messages.',
  showMore: 'Show more',
  noFiles: 'Nobody has sent a file here yet.',
  indexing: 'The search is still being prepared, so files may be missing.',
  showMessage: (file) => `Show in the conversation: ${file}`,
};
