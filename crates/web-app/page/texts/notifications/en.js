const ONLY_OPEN = 'Notifications come only while this page is open';

export default {
  title: 'Notifications',
  /** @param {string} conversation @returns {string} */
  of: (conversation) => `Notifications: ${conversation}`,
  notifyOf: 'Notify me of',
  levels: { all: 'Everything', mentions: 'Mentions', none: 'Nothing' },
  levelHints: {
    all: 'Every message in this conversation.',
    mentions: 'Mentions, your keywords, and replies in your threads.',
    none: 'Mutes the conversation, even mentions. Messages are still marked as new.',
  },
  usual: 'default',

  channels: {
    title: 'Default for channels',
    hints: {
      all: 'Every message and reply notifies you.',
      mentions: 'Mentions, your keywords and replies in your threads notify you.',
      none: 'Channels are muted, even for mentions and keywords.',
    },
    exceptions: 'A channel with a choice of its own keeps it.',
    /** @param {string} level @returns {string} */
    follow: (level) => `Default (${level})`,
    followHint: 'Follows your default for all channels.',
  },

  keywords: {
    title: 'Keywords',
    hint: 'These words and phrases count as mentions. Only you see them.',
    label: 'New keywords, separated by commas',
    example: 'e.g. outage, Project Apollo',
    add: 'Add',
    yours: 'One of your keywords',
    /** @param {string} keyword @returns {string} */
    remove: (keyword) => `Remove ${keyword}`,
    /** @param {number} most @returns {string} */
    tooMany: (most) => `You can have up to ${most} keywords.`,
    /** @param {string} keyword @param {number} most @returns {string} */
    tooLong: (keyword, most) => `“${keyword}” has more than ${most} characters. Separate keywords with commas.`,
    /** @param {string} keyword @returns {string} */
    noWord: (keyword) => `“${keyword}” needs a letter, a digit or an emoji.`,
    /** @param {string} keyword @returns {string} */
    link: (keyword) => `“${keyword}” is a link. Keywords are not looked for in addresses.`,
  },

  offer: 'Turn on notifications',
  limited: 'Notifications are limited',
  notNow: 'Not now',
  turnOn: 'Turn on for this device',
  turnOff: 'Turn off for this device',
  retry: 'Try again',

  refusals: { no_subscription: 'None of your devices gets notifications while Papo is closed. Turn them on for one first.' },
  test: {
    title: 'Test your devices',
    hint: 'Web push cannot override a silenced phone, and may arrive late. Papo replaces no pager.',
    send: 'Send a test',
    sent: 'The test is on its way to all your devices. It takes as long as the notification of a message.',
  },

  pause: 'Pause on all your devices',
  halfHour: '30 minutes',
  hour: '1 hour',
  morning: 'Until tomorrow morning',
  untilResumed: 'Until I resume',
  paused: 'Notifications paused',
  /** @param {string} time @returns {string} */
  pausedUntil: (time) => `Notifications paused until ${time}`,
  pausedShort: 'Paused',
  resume: 'Resume',

  states: {
    insecure: 'This address uses plain HTTP, so keep Papo open in a tab: it plays a sound and marks its icon. '
      + 'The system’s notifications, recording voice messages, opening without a network and installing the app need HTTPS. '
      + 'Ask the person who runs the chat for an https:// address.',
    home_screen: 'On iPhone and iPad, notifications work only from the Home Screen. Tap Share, then Add to Home Screen, and open Papo from there.',
    unsupported: 'This browser cannot show notifications. Use another one, or update it; iPhone and iPad need version 16.4 or later.',
    blocked: 'Notifications are blocked for this page. Allow them in the settings of the browser or the device. Private windows may always block them.',
    unasked: 'Off on this device. Turn them on to be notified of private messages, mentions and replies.',
    unanswered: 'The browser has not allowed notifications yet. Try again and choose Allow. Its question may be an icon in the address bar.',
    off: 'Off on this device. Your other devices are not affected.',
    checking: 'On while this page is open. Checking whether they also reach a closed page…',
    subscribed: 'Notifications are on for this device, also when the page is closed.',
    no_worker: 'Notifications cannot reach a closed page, and phones show none at all: the browser has refused the service worker. '
      + 'It does so in private windows, with blocked site data, and if it does not trust the certificate.',
    no_push_service: `${ONLY_OPEN}: this browser has no push service.`,
    subscription_failed: `${ONLY_OPEN}: the browser could not subscribe at its push service. `
      + 'That service may be turned off in the browser’s settings, or blocked by the network.',
    push_off: `${ONLY_OPEN}: the person who runs the chat has turned push off.`,
    bad_endpoint: `${ONLY_OPEN}: the chat refuses this browser’s push service, because its address is private or not HTTPS.`,
    not_stored: `${ONLY_OPEN}: the chat could not store this device. The page keeps trying.`,
  },
};
