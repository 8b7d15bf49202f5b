/** @type {typeof import('./pt-BR.js').default} */
export default {
  more: (count) => (count === 1 ? 'and 1 other conversation' : `and ${count} other conversations`),
  dismiss: 'Dismiss',
  plainHttp: 'Limited without HTTPS',
  sound: {
    title: 'Sound',
    label: 'Play a sound for new messages and reminders',
    hint: 'It plays in this browser, once you have clicked or typed in the page. The system’s notifications have their own sound.',
    play: 'Try the sound',
    refused: 'The browser played no sound. Allow sound for this page, and check the speakers.',
  },
};
