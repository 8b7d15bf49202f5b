export default {
  find: 'Buscar ou ir para…',
  searchAll: 'Buscar nas mensagens',
  invite: 'Convidar pessoas',
  newChannel: 'Novo canal',
  administration: 'Administração',
  self: 'Seu status e suas configurações',
  bar: 'Telas principais',
  home: 'Início',
  private: 'Particulares',
  noPrivate: 'Suas conversas particulares vão aparecer aqui.',
  you: 'Você',
  /** @param {number} problems @returns {string} */
  showHealth: (problems) => (problems === 1 ? 'Detalhes' : `${problems} problemas`),
};
