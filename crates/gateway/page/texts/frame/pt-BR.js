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
  noPrivate: 'Nenhuma conversa particular ainda',
  browse: 'Ver os canais',
  begin: 'Começar uma conversa',
  searchTitle: 'Encontre tudo o que foi dito',
  searchText: 'Digite algumas palavras, ou filtre por pessoa, lugar ou data.',
  jump: 'Ir para um canal ou uma pessoa',
  you: 'Você',
  sheet: {
    /** @param {string} author @returns {string} */
    title: (author) => `Mensagem de ${author}`,
    select: 'Selecionar texto',
    selectHint: 'Toque e segure uma palavra para selecioná-la.',
    copyAddress: 'Copiar este endereço',
  },
  /** @param {number} problems @returns {string} */
  showHealth: (problems) => (problems === 1 ? 'Detalhes' : `${problems} problemas`),
};
