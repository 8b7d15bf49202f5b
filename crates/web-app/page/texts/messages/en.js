/** @type {typeof import('./pt-BR.js').default} */
export default {
  card: {
    title: 'Profile',
    admin: 'Administrator',
    member: 'Member',
    guest: 'Guest',
    bot: 'Bot',
    deactivated: 'Deactivated',
    offline: 'Offline',
    localTime: (time) => `${time} local time`,
    owner: (name) => `Belongs to ${name}`,
    write: 'Message',
    notes: 'Your notes',
    read: 'Conversation',
    manage: 'Manage',
    unknown: 'This account was deleted, or you cannot see it.',
  },

  saved: {
    mark: 'Saved',
    today: 'today',
    tomorrow: 'tomorrow',
    due: (day, time) => `Reminder due ${day} at ${time}`,
    wasDue: (day, time) => `Reminder was due ${day} at ${time}`,
  },

  dates: {
    title: 'Go to a date',
    today: 'Today',
    yesterday: 'Yesterday',
    week: 'A week ago',
    month: 'A month ago',
    beginning: 'The beginning',
    choose: 'Choose a date…',
    day: 'Date',
    go: 'Go',
    empty: 'This conversation has no messages yet.',
    nothingSince: 'Nothing was written since that day. This is the newest message.',
  },
};
