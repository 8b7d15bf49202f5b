/** @type {typeof import('./pt-BR.js').default} */
export default {
  profile: {
    title: 'Profile',
    displayName: 'Display name',
    hint: (user) => `Others see it instead of “${user}”, which stays your name for logging in.`,
    rules: 'A display name has at most 64 letters, and no colon.',
    saved: (name) => `Saved. Others see you as “${name}”.`,
  },
};
