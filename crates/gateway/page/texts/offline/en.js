/** @type {typeof import('./pt-BR.js').default} */
export default {
  asOf: (time) => `You see the conversations as of ${time}.`,
  notHere: 'This is not on this device. It will appear when the connection is back.',
  noOlder: 'Earlier messages will appear when the connection is back.',
};
