/** @type {typeof import('./pt-BR.js').default} */
export default {
  refusals: {
    setup_ended: 'This chat has an administrator already, so the setup link no longer works.',
  },
  progress: 'Steps of the setup',
  steps: ['Account', 'Team', 'Invitation'],
  join: (team) => `Welcome to ${team}`,
  emptyChat: 'Nobody is here yet. To administer this chat, open the link that `papo setup` prints.',
  noAdmin: 'This chat has no administrator. To become one, open the link that `papo setup` prints.',
  ended: { title: 'This chat is set up already', hint: 'It has an administrator, who can invite you or give you that role.' },
  expired: { title: 'This setup link no longer works', hint: 'Run `papo setup` where the chat runs, and open the link that it prints.' },

  account: {
    title: 'Set up your chat',
    newHint: 'Create your account. It will administer this chat.',
    loginHint: 'Log in with the account that will administer this chat. Its password stays.',
    imported: 'If your account was imported, create it under that name. Its messages stay.',
    loggedIn: (name) => `You are logged in as ${name}.`,
    become: 'Become the administrator',
    another: 'Use another account',
    taken: 'This name has an account. If it is yours, log in. If it has no password yet, give it one in the terminal with /password.',
    used: 'This link has created an account already, or has ended. Log in with that account, or run “papo setup” for a new link.',
  },

  team: {
    title: 'Name your team',
    name: 'Name of the team',
    nameHint: 'Everybody in the chat sees it, and so do the people whom you invite.',
    needsName: 'Give the team a name.',
    saved: 'Saved.',
    picture: 'Picture',
    channel: 'First channel',
    channelHint: 'Everybody who comes starts there.',
    next: 'Continue',
    skip: 'Skip this step',
  },

  invite: {
    title: 'Invite your team',
    link: 'Send everybody this link',
    signOn: 'People log in there with single sign-on.',
    closed: 'Registration is closed in this chat. For each person, run `papo invite` where the chat runs, and send them the code with this page’s address.',
    open: [
      'Registration is open',
      'Anybody who reaches the chat can create an account, also without the link. To admit only invited people, restart it without `--registration open`.',
    ],
    plainHttp: [
      'Some things need HTTPS',
      'Over plain HTTP, nothing is encrypted, and Papo rings only in an open tab. The system’s notifications, recording voice messages, '
        + 'opening without a network and installing the app need HTTPS (docs/install.md#plain-http).',
    ],
    finish: 'Open the chat',
  },

  sharing: {
    twoSteps: 'Two steps give you a link that works on other computers.',
    restart: 'Restart the chat with this command',
    listen: 'Let the chat listen for other computers',
    howToListen: 'If it does not yet, start the gateway with `--listen 0.0.0.0:8080`, or put it behind a reverse proxy.',
    reach: (host) => `Everybody on your network can then reach it. ${host} works only on this computer.`,
    host: 'Enter the server’s address to get the link',
    hostHint: 'On Linux, `hostname -I` prints it.',
    refusedName: (address) => 'Without HTTPS, the chat refuses this name, so the link will not work yet. Enter the IP address instead, '
      + `or restart the chat with \`--page-url\` or \`PAPO_PAGE_URL\` set to ${address}`,
    example: 'For example, 192.168.1.20',
    copyCommand: 'Copy the command',
    localLink: 'Link for this computer only',
  },

  home: {
    begin: 'Get your team started.',
    teamStep: ['Name your team', 'Everybody sees the name at the top.'],
  },
};
