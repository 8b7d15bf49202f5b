/** @type {typeof import('./pt-BR.js').default} */
export default {
  toggle: 'Formatting and preview',
  formatting: 'Formatting',
  formats: {
    bold: 'Bold', italic: 'Italic', strike: 'Strikethrough', link: 'Link', list: 'Bulleted list', numbers: 'Numbered list', quote: 'Quote',
    code: 'Code', block: 'Code block',
  },
  inCode: 'Text in a block of code cannot be formatted.',
  preview: 'Preview',
  emptyPreview: 'Your message appears here as the others will see it.',
  noPreview: 'This text has no preview.',
  previewFailed: 'The preview is not available now.',

  tooLong: (n) => `The message is too long by ${n.toLocaleString('en')} ${n === 1 ? 'character' : 'characters'}.`,
  attachPaste: 'Attach the pasted text as a file',
  attachAll: 'Attach it as a file',
  fileName: 'text',
  stays: 'Your text is still here.',
  noFilesInEdit: 'An edit cannot add a file. Send that in a new message.',
  nowhere: 'There is no field for that text here. Choose a field, or a conversation in which you can write.',
  correcting: 'You are editing your last message. Enter saves, Esc cancels.',
  notCorrected: 'The message that you were editing is no longer here. You can send this text as a new one.',

  call: 'Start a call',
  callHint: 'Start a call. Anybody with the link can join.',
  callText: (address) => `📞 Join the call: ${address}`,
  noCalls: 'This chat has no meeting service. Its operator can set one (docs/calls.md).',

  commands: {
    call: ['/call', 'Start a call'],
    message: ['/msg', 'Write to somebody in private'],
    search: ['/search', 'Search all messages'],
    join: ['/join', 'Join a channel'],
    leave: ['/leave', 'Leave this channel'],
    invite: ['/invite', 'Add somebody to this channel'],
    subject: ['/topic', 'Show or change the subject'],
    me: ['/me', 'Say what you are doing'],
    shrug: ['/shrug', 'Add ¯\\_(ツ)_/¯'],
    say: ['/say', 'Send a command as text'],
    help: ['/help', 'Show the shortcuts'],
  },
  keys: [['mod Shift V', 'Paste as plain text'], ['/', 'At the start of a message: list the commands']],
};
