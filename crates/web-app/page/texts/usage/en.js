/** @param {number} n @param {string} one @param {string} many */
const count = (n, one, many) => `${n.toLocaleString('en')} ${n === 1 ? one : many}`;

/** @type {typeof import('./pt-BR.js').default} */
export default {
  refusals: {
    disk_quota: 'Your messages and files take all the room that one account may have. Delete some long messages or files.',
    memory_quota: 'You have created as much as one account may. Delete channels, bots, webhooks or files that you no longer need.',
    write_quota: 'Your account and its programs have written too much lately. Some room returns every hour. Reading and deleting still work.',
    share_quota: 'You have half of all the handles, commands or custom emoji that the chat can hold. Remove some first.',
    names_full: 'The chat has no room for more names. An administrator can delete channels or accounts, or the operator can add memory.',
    disk_full: 'The chat’s disk is full, so nothing can be added. Deleting still works, and frees room. Tell an administrator.',
  },

  meters: { disk: 'Disk', memory: 'Memory', writes: 'Recent writing' },
  channels: (n) => count(n, 'channel', 'channels'),
  bots: (n) => count(n, 'bot or webhook', 'bots and webhooks'),
  files: (n) => count(n, 'file', 'files'),

  own: {
    hint: 'Each account has limits, so that none can use up the chat. Your bots and webhooks count as yours.',
    hints: {
      disk: 'Long messages and files. Deleting them gives the room back.',
      memory: 'Channels, groups, bots, webhooks and files. Deleting them gives the room back.',
      writes: 'Everything that you send or change. Some room returns every hour.',
    },
  },

  heaviest: {
    title: 'Who uses the room',
    hint: 'The accounts closest to one of their limits, each with its bots and webhooks. Choose one to clean up after it.',
    none: 'Nobody uses any room yet.',
    showAll: (n) => `Show all ${n}`,
    groups: { deleted: 'Deleted accounts', anonymous: 'Clients without a login' },
    clearing: 'being cleaned up',
    onDisk: (size) => `${size} on disk`,
  },

  cleanUp: {
    title: (name) => `Clean up after ${name}?`,
    text: 'Choose what to do. What is deleted cannot be brought back.',
    action: 'Clean up',
    steps: {
      deactivate: ['Deactivate the account', 'Its sessions and tokens end at once. You can reactivate it later.'],
      delete_messages: ['Delete all its messages and files', 'They disappear for everybody, also in private conversations.'],
      delete_creations: ['Delete what it has created', 'Its bots, webhooks, handles and emoji, and its channels in which nobody else has written.'],
      forget: ['Delete the account', 'The name is erased, and anybody can take it.'],
    },
    nothing: 'Choose at least one step.',
    begun: (name) => `The clean-up after ${name} has begun.`,
    deletedTitle: 'Clean up after deleted accounts?',
    deletedText: 'Their channels and groups in which nobody else has written are deleted. This cannot be undone.',
  },
};
