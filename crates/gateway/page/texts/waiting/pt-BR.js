export default {
  title: 'Ainda não enviado',
  show: 'Ver tudo',
  states: { connecting: 'Conectando…', offline: 'Sem conexão.', lost: 'O chat está se recuperando.' },
  notSent: 'O envio falhou.',
  /** @param {number} n */
  waiting: (n) => (n === 1 ? '1 ação espera o envio.' : `${n.toLocaleString('pt-BR')} ações esperam o envio.`),
  /** @param {number} n */
  failed: (n) => (n === 1 ? '1 ação falhou.' : `${n.toLocaleString('pt-BR')} ações falharam.`),
  nothing: 'Nada espera o envio',
  notDone: 'Uma ação que estava à espera falhou.',
  /** @param {string} what */
  waits: (what) => `À espera: ${what}`,
  withdraw: 'Desistir',
  withdrawing: 'Você desistiu. Isso se conclui quando houver conexão.',
  deleteText: 'Ela ainda não foi confirmada. Se já tiver chegado, será apagada lá também.',
  /** @param {string} place */
  inThread: (place) => `Respostas em ${place}`,
  kinds: {
    message: 'Mensagem',
    reply: 'Resposta',
    forward: 'Encaminhar',
    edit: 'Editar',
    delete: 'Apagar',
    detach: 'Remover um arquivo',
    /** @param {string} emoji */
    react: (emoji) => `Reagir com ${emoji}`,
    /** @param {string} emoji */
    unreact: (emoji) => `Retirar ${emoji}`,
    pin: 'Fixar',
    unpin: 'Desafixar',
    save: 'Salvar para depois',
    unsave: 'Tirar das salvas',
    remind: 'Criar um lembrete',
    unremind: 'Remover o lembrete',
    follow: 'Seguir as respostas',
    unfollow: 'Deixar de seguir as respostas',
    unread: 'Marcar como não lida',
    read: 'Marcar como lida',
  },
  refusals: {
    gone_meanwhile: 'A mensagem foi apagada nesse meio-tempo, ou você não pode mais lê-la.',
    target_restored: 'O chat voltou a um backup, então o que você tinha feito com uma mensagem não foi enviado. Faça de novo.',
    lookalike: 'O chat voltou a um backup, e tem uma mensagem sua com este texto. Confira antes de enviar de novo.',
    too_late: 'Você desistiu de algo que já tinha chegado, e que não pode ser desfeito.',
    unchecked: 'Aquilo de que você desistiu não será reenviado, mas pode ter chegado antes. Confira.',
  },
};
