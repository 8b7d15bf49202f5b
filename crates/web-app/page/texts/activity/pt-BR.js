export default {
  title: 'Novidades',
  filter: 'Mostrar',
  unread: 'Não lidas',
  all: 'Todas',
  nothingYet: 'Nada para você ainda',
  nothing: 'Aqui aparecem menções, mensagens particulares e respostas para você.',
  nothingUnread: 'Você está em dia',
  showRead: 'Mostrar novidades anteriores',
  older: 'Mostrar mensagens mais antigas',
  /** @param {number} n */
  earlier: (n) => `Mostrar ${n} mensagens anteriores`,
  openWhole: 'Ir para a conversa',
  /** Why a message is listed. @type {Record<string, string>} */
  calls: { mention: 'Menção', private: 'Mensagem particular', reply: 'Respostas', reminder: 'Lembrete' },
  isRead: 'Lida',
  /** @param {number} n */
  arrivals: (n) => (n === 1 ? 'Mostrar 1 nova' : `Mostrar ${n} novas`),
  reply: 'Responder',
  /** @param {string} text */
  answered: (text) => `Você: ${text}`,
  markOne: 'Marcar como lida',
  markAll: 'Marcar tudo como lido',
  markAllHint: 'As outras mensagens dos seus canais continuam não lidas',
  actions: { more: 'Mais ações', unread: 'Marcar como não lida' },

  unreads: {
    title: 'Não lidas',
    nothing: 'Aqui aparecem as mensagens novas de todas as suas conversas.',
    /** @param {number} n */
    conversations: (n) => (n === 1 ? '1 conversa' : `${n} conversas`),
    /** @param {number} n */
    more: (n) => `Mostrar mais (${n})`,
    skip: 'Marcar todas como lidas',
    /** @param {string} name */
    restAtEnd: (name) => `As outras mensagens de ${name} continuam não lidas, no fim da lista.`,
    undo: 'Desfazer',
    question: 'Marcar como lido o que você não viu?',
    /** @param {number} n */
    hidden: (n) => `${n === 1 ? '1 mensagem para você ainda não aparece' : `${n} mensagens para você ainda não aparecem`} na lista.`,
    absent: 'Não lidas que não foram carregadas',
    hints: [['J K', 'Mover'], ['Enter', 'Abrir'], ['Esc', 'Marcar como lida'], ['Z', 'Desfazer']],
  },

  threads: {
    nothingYet: 'Nenhuma resposta ainda',
    follow: 'Seguir',
    unfollow: 'Deixar de seguir',
    followHint: 'As respostas que você segue aparecem em Novidades',
    /** @param {string} channel */
    alsoTo: (channel) => `Enviar também para ${channel}`,
    alsoToConversation: 'Enviar também para a conversa',
    alsoSent: 'Enviada também para o canal',
    alsoSentToConversation: 'Enviada também para a conversa',
    /** @param {string} root */
    replyTo: (root) => (root ? `Em resposta a: ${root}` : 'Em resposta a uma mensagem'),
    /** @param {string} name @param {string} when */
    lastReply: (name, when) => `Última de ${name}, ${when}`,
  },

  saved: {
    title: 'Salvas',
    nothingYet: 'Nada salvo ainda',
    nothing: 'Escolha “Salvar para depois” ou “Lembrar-me” no menu de uma mensagem. Só você vê esta lista.',
    save: 'Salvar para depois',
    unsave: 'Remover das salvas',
    remove: 'Remover',
    done: 'Salva para depois.',
    removed: 'Removida das salvas.',
    remind: 'Lembrar-me',
    change: 'Alterar lembrete',
    /** @param {number} n */
    inMinutes: (n) => `Em ${n} minutos`,
    /** @param {number} n */
    inHours: (n) => (n === 1 ? 'Em 1 hora' : `Em ${n} horas`),
    tomorrow: 'Amanhã',
    nextWeek: 'Semana que vem',
    chosen: 'Outro horário',
    set: 'Lembrar',
    past: 'Escolha um horário no futuro.',
    /** @param {string} when */
    willRemind: (when) => `Lembrete marcado para ${when}.`,
    cancel: 'Remover lembrete',
    cancelled: 'Lembrete removido. A mensagem continua salva.',
  },
};
