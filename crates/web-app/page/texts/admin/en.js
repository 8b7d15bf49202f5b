/** @type {typeof import('./pt-BR.js').default} */
export default {
  title: 'Administration',
  sections: {
    team: 'Team', people: 'People', invitations: 'Invitations', channels: 'Channels', programs: 'Programs', security: 'Security', storage: 'Storage',
    health: 'Health',
  },
  problems: (n) => (n === 1 ? '1 problem' : `${n} problems`),
  show: 'Show',

  people: {
    search: 'Find by name or e-mail address',
    filters: { all: 'All', admins: 'Administrators', guests: 'Guests', bots: 'Bots', unused: 'Unused', deactivated: 'Deactivated' },
  },

  channels: {
    filters: { all: 'All', default: 'Default', private: 'Private', archived: 'Archived' },
    hint: 'Newcomers join the default channels. You see only the private channels that you are in.',
    default: 'Default',
    defaultNamed: (name) => `Default for newcomers: #${name}`,
    unarchive: 'Unarchive',
  },

  programs: {
    hooksHint: 'Addresses through which other tools post to a channel.',
    addHook: 'Add a webhook',
    noHooks: 'None of the channels that you can see has a webhook.',
    hooksLater: 'Until the upgrade of the chat is finished, look for webhooks in the settings of their channels.',
    tokens: 'Personal tokens',
    tokensHint: 'People see only their own. Ending somebody’s sessions, under People, also revokes their tokens.',
  },

  security: {
    registration: 'Registration',
    rules: {
      auto: ['By invitation', 'People need an invitation. Programs that hold a key of the servers, such as the operator’s terminal, need none.'],
      invite: ['By invitation, without exceptions', 'Programs and terminals need an invitation too.'],
      open: ['Open', 'Anybody who reaches the chat can create an account.'],
      closed: ['Closed', 'Only the operator of the servers can invite people.'],
    },
    fixed: 'The operator has set this with `--registration` or `PAPO_REGISTRATION`.',
    confirmOpen: {
      title: 'Open registration?',
      text: 'Anybody who reaches the chat can then create an account, and read all public channels with their history.',
      action: 'Open registration',
    },
    keyless: {
      label: 'Let in clients without a key',
      hint: 'The course project’s clients need this. Any program that reaches the ZeroMQ ports can then read public channels and write in them.',
      fixed: 'The operator has set this with --mode or PAPO_MODE.',
      question: {
        title: 'Let in clients without a key?',
        text: 'Any program that reaches the ZeroMQ ports can then read public channels with their history, without an account.',
        action: 'Let them in',
      },
    },
    passwords: 'Passwords',
    signOn: (label) => `People can log in with ${label}.`,
    noSignOn: 'Not set up. The operator can add a provider (docs/single-sign-on.md).',
    copies: {
      title: 'Devices',
      label: 'Keep recent messages on people’s devices',
      hint: 'Papo then opens faster, and also offline. If you turn this off, each device erases its copy the next time it connects. Drafts and waiting messages stay.',
    },
  },

  storage: {
    files: 'Files',
    total: (used, quota) => `${used}${quota && ` of ${quota}`} used`,
    fileLimit: (size) => `A file can have up to ${size}.`,
    noFiles: 'This chat takes no new files.',
    accountLimit: (size) => `An account can use up to ${size}.`,
    largest: 'Whose files take the room',
    emoji: (n) => (n ? `The chat has ${n.toLocaleString('en')}.` : 'The chat has none yet.'),
    manageEmoji: 'Manage',
  },
};
