/** @type {typeof import('./pt-BR.js').default} */
export default {
  asOf: (time) => `Last updated: ${time}.`,
  notHere: 'Not on this device',
  later: 'This will appear when the connection is back.',
  noOlder: 'Earlier messages will appear when the connection is back.',
  noReplies: 'The replies will appear when the connection is back.',
  partial: 'This is what your device has. The rest will appear when the connection is back.',
  mustBeOpen: 'To send, keep this page open or reopen it.',
  refused: 'Something that was waiting was not sent. Open the chat to see why.',
};
