export default {
  title: 'Administração',
  sections: {
    team: 'Equipe', people: 'Pessoas', invitations: 'Convites', channels: 'Canais', programs: 'Programas', security: 'Segurança', storage: 'Armazenamento',
    health: 'Saúde',
  },
  problems: (/** @type {number} */ n) => (n === 1 ? '1 problema' : `${n} problemas`),
};
