/** @type {typeof import('./pt-BR.js').default} */
export default {
  messages: 'Unread messages above',
  mentions: 'Unread mentions above',
  held: 'Marked as unread',
  jump: 'Jump',
  jumpLabel: 'Jump to what is unread',
  markRead: 'Mark as read',
};
