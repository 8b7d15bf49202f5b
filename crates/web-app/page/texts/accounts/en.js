const list = new Intl.ListFormat('en');

/** @type {typeof import('./pt-BR.js').default} */
export default {
  unclaimed: 'has never logged in',
  secondFactor: 'uses a second factor',

  guest: {
    mark: 'Guest',
    explain: 'Guests see only their own channels, and the people in them.',
    warningTitle: 'Public channels are not secret.',
    warning: 'Anybody who reaches the chat’s ZeroMQ proxy, or can create an account, still reads them. Keep what guests must not see in private channels.',
    link: 'Guest access only',
    channels: 'The guests’ channels',
    addChannel: 'Add a channel',
    needsChannel: 'Add at least one channel for the guests.',
    end: 'Last day of access (optional)',
    newEndHint: 'Their last day as a guest has passed. Without a new one, they stay with no end date.',
    endHint: 'The account is deactivated when that day ends.',
    linkFor: (channels, end) => `For guests of ${list.format(channels) || 'channels that you cannot see'}${end && `, with access ${end}`}`,
    title: (name) => `Make ${name} a guest?`,
    keeps: 'This person stays in their present channels, but no longer owns any.',
    endTitle: (name) => `How long does ${name} stay?`,
    isGuest: (name, end) => `${name} is a guest ${end || 'with no end date'}.`,
    memberTitle: (name) => `Make ${name} a member?`,
    memberText: 'Members read all public channels, see everybody, and have no end date.',
    isMember: (name) => `${name} is a member now.`,
    noPassword: 'Anybody can use a name that has no password, so it cannot be a guest.',
    noOwner: (name) => `${name} is a guest, and cannot own a channel.`,
    self: (end) => `You are a guest of this chat${end && ` ${end}`}.`,
    noChannel: 'You are a guest, and in no channel at present. Ask the person who invited you to add you to one.',
    leave: 'As a guest, you will no longer see this channel, and cannot come back by yourself. Its owner or an administrator would have to add you.',
  },

  email: {
    title: (name) => `E-mail address of ${name}`,
    label: 'E-mail address',
    hint: 'Leave it empty to erase the address.',
    whoSees: 'Only this person, the administrators and the bots that they allow see it.',
    claims: 'The first single sign-on with this verified address gets the account and its messages.',
    own: 'Only you, the administrators and the bots that they allow see your e-mail address.',
    erase: 'Erase',
    eraseTitle: 'Erase your e-mail address?',
    eraseText: 'Only an administrator or your company’s directory can set it again.',
  },

  deactivate: {
    title: (name) => `Deactivate ${name}?`,
    text: 'Their sessions, password, tokens and notifications end at once. Their messages stay. You can reactivate the account later.',
    done: (name) => `${name} was deactivated.`,
  },

  handover: {
    admins: 'the administrators',
    role: 'They stop being an administrator.',
    channel: (name, heir) => `#${name} passes to ${heir}.`,
    abandoned: (name) => `Nobody is left who can own #${name}.`,
    hidden: (n) => `${n === 1 ? '1 private channel that you cannot see loses its' : `${n} private channels that you cannot see lose their`} owner.`,
    hook: (name, channel, heir) => `The webhook “${name}” goes on posting in #${channel}, and passes to ${heir}.`,
    bot: (name) => `The bot ${name} passes to the administrators.`,
    botToken: (name) => `The bot ${name} loses the tokens that this person made.`,
    tokens: (n) => `${n === 1 ? '1 token stops' : `${n} tokens stop`} working.`,
    links: (n) => `${n === 1 ? '1 invitation link that they made or used stops' : `${n} invitation links that they made or used stop`} working.`,
    nothing: 'No channel, webhook or bot passes to anybody else.',
  },

  reactivate: {
    title: (name) => `Reactivate ${name}?`,
    text: 'They return to their channels. The old password and tokens stay invalid.',
    bySso: 'They can use single sign-on again.',
    byLink: 'Next you get a link with which they choose a new password.',
    byOperator: 'Only the operator of the servers can make their link for a new password, with “papo invite”.',
    done: (name) => `${name} was reactivated.`,
  },

  deletion: {
    withMessages: 'Delete all its messages and files first',
    hint: 'They disappear for everybody, also in private conversations. This is not possible once the account is deleted.',
    deactivates: 'If you choose this, the account is deactivated at once.',
    askAdministrator: 'An administrator can delete all its messages, but only while the account exists.',
    waiting: 'The messages are being deleted, and the account is next. If you cancel or leave now, the messages still go, but the account stays until you delete it again.',
    stopped: (name) => `The account of ${name} was not deleted.`,
  },

  deleteMessages: {
    title: (name) => `Delete all messages of ${name}?`,
    text: 'Their messages and files disappear for everybody, in all channels and private conversations. This cannot be undone.',
    done: (name) => `The messages of ${name} are being deleted.`,
  },
};
