/** The keys are the gateway's causes of a failed login. @type {Record<string, string>} */
const failures = {
  not_configured: 'Single sign-on is not set up in this chat. Log in with a password.',
  foreign_origin: 'A proxy in front of the chat changes the Host header. The chat’s operator must pass it on unchanged, with its port (docs/proxies.md).',
  rate_limited: 'Too many logins come from your network. Wait a moment and try again.',
  provider_down: 'The login provider does not answer. Try again in a while. Passwords still work, if this chat allows them.',
  provider_untrusted: 'The chat does not trust the login provider’s certificate. The chat’s operator finds the details in the gateway’s log.',
  misconfigured: 'The settings of the chat and the login provider do not match. The chat’s operator finds the details in the gateway’s log.',
  refused: 'The login was cancelled or refused at the provider. Try again, or ask its administrator for access.',
  state_lost: 'This login took too long, was already used, or began in another browser. Try again, with cookies allowed for this site.',
  clock: 'The clocks of the chat and the login provider differ by more than a minute. The chat’s operator must set them right.',
  not_in_group: 'You are not in the group that may use this chat. Ask the login provider’s administrator to add you.',
  too_many_groups: 'You are in so many groups that the login provider leaves them out. Ask its administrator to send only the groups of this chat.',
  removed: 'Your login matches an account that was deactivated or deleted. Ask an administrator of this chat, and tell them if you are new here.',
  connect_first: 'You seem to have an account here already. Log in with its password once to connect it, or ask an administrator to connect it.',
  address_unverified: 'An account here has your e-mail address, but the login provider has not verified that it is yours. Verify it there, or ask an administrator of this chat.',
  ask_administrator: 'You may have an account here already. Ask an administrator of this chat to look at your login under People, and then try again.',
  login_suspended: 'This login was suspended when an account was recovered. If it is yours, ask an administrator of this chat to reinstate it.',
  unavailable: 'The chat did not answer. Try again in a few seconds.',
  session_ended: 'Your session ended before the account was connected. Log in with your password, and connect it again.',
  already_connected: 'That login already belongs to another account of this chat. Use that account, or ask an administrator to keep only one of the two.',
};

/** @type {typeof import('./pt-BR.js').default} */
export default {
  failures,
  enter: (label) => `Log in with ${label}`,
  enterAndConnect: 'Log in and connect',
  or: 'or with a password',
  title: 'Single sign-on',
  connect: (label) => `Connect to ${label}`,
  connectHint: (label) => `Then you can log in to this account with ${label}, too.`,
  connected: (label) => `You can log in to this account with ${label}.`,
  confirm: {
    title: 'Is this your login?',
    text: 'Whoever has this login will be able to enter your account. If it is not yours, cancel, and log out at the provider first.',
    action: 'Connect',
  },
  expired: 'Your session has expired. What you write will be sent once it is renewed.',
  pushes: {
    goOn: 'This device is still notified of new messages, without their content.',
    stop: 'Log out and stop that',
    stopped: 'This device gets no more notifications.',
  },
  justConnected: 'Your account is now connected to the login provider.',
};
