/** @type {typeof import('./pt-BR.js').default} */
export default {
  title: 'Administration',
  sections: {
    team: 'Team', people: 'People', invitations: 'Invitations', channels: 'Channels', programs: 'Programs', security: 'Security', storage: 'Storage',
    health: 'Health',
  },
  problems: (n) => (n === 1 ? '1 problem' : `${n} problems`),
};
