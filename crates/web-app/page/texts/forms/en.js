/** @type {Record<string, string>} */
const problems = {
  view_too_large: 'it is too large',
  invalid_view: 'it is not valid',
  file_input: 'it has a field for files',
  rich_text_input: 'it has a field for formatted text',
  dialog: 'it is one of Slack’s older dialogs',
};

/** @type {typeof import('./pt-BR.js').default} */
export default {
  back: 'Back',
  sendAgain: 'Send again',
  unanswered: (bot) => `${bot} did not answer, but may have got this form. Check before you send it again.`,
  unexplained: (bot) => `${bot} got this form, but did not accept it. Send it again to see why.`,
  says: (bot, error) => `${bot} says: ${error}`,
  problem: (bot, problem) => `Papo cannot show what ${bot} sent, because ${problems[problem] ?? `it needs ${problem}`}. Tell the bot’s owner.`,
  ended: (title, wasSent) => `The form “${title}” is no longer open.${wasSent ? ' The bot has probably accepted it after all.' : ''}`,
  aside: (title, bot) => `You have not finished “${title}” for ${bot}.`,
  asideSent: (title, bot) => `“${title}” is waiting for ${bot} to answer.`,
  resume: 'Continue',
  keep: 'Keep',
  discard: 'Discard',
  discardTitle: 'Discard this form?',
  discardText: 'What you have entered will be lost.',
  discardSent: (bot) => `You have already sent it, and ${bot} may still act on it. You will not see the answer here.`,

  tabs: 'The app’s tabs',
  home: 'Home',
  messages: 'Messages',
  noHome: 'Nothing here yet',
  noHomeText: (bot) => `${bot} has not filled this tab for you. The bot may be offline.`,

  apps: 'Apps',
  findApp: 'Find an app or a shortcut',
  shortcuts: 'App shortcuts',
  moreShortcuts: 'More shortcuts…',
  findShortcut: 'Find a shortcut',
  nothing: 'Nothing has this name.',

  refusals: {
    no_such_view: 'The form is no longer open.',
    view_changed: 'The bot has just changed what it shows. Look at it, and try again.',
    submission_waits: 'The form was already sent, and is waiting for the bot.',
    invalid_values: 'One of the values is not allowed. Check them, and try again.',
    bot_cannot_read: 'The bot may not read this conversation.',
  },
};
