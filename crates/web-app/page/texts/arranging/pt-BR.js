export default {
  favourites: 'Favoritas',
  muted: 'Silenciadas',
  /** @param {number} n */
  replies: (n) => (n === 1 ? '1 resposta nova' : `${n.toLocaleString('pt-BR')} respostas novas`),
  /** @param {number} unread @param {number} calling */
  beyond: (unread, calling) => `${unread} ${unread === 1 ? 'não lida' : 'não lidas'}${calling ? ` · ${calling} para você` : ''}`,
  edges: { up: 'Mostrar conversas não lidas mais acima', down: 'Mostrar conversas não lidas mais abaixo' },
  nothingElse: 'Não há mais nada para ler.',

  /** @param {string} name */
  options: (name) => `Opções de ${name}`,
  markRead: 'Marcar como lida',
  favourite: 'Adicionar às favoritas',
  unfavourite: 'Tirar das favoritas',
  /** @param {string} name */
  moveTo: (name) => `Mover para “${name}”`,
  /** @param {string} name */
  takeOut: (name) => `Tirar de “${name}”`,
  moveToNew: 'Mover para nova seção',
  mute: 'Silenciar',
  unmute: 'Deixar de silenciar',
  close: 'Fechar a conversa',
  readAndClose: 'Marcar como lida e fechar',
  reopen: 'Manter na lista',

  /** @param {string} name */
  sectionOptions: (name) => `Opções da seção ${name}`,
  newSection: 'Nova seção',
  name: 'Nome da seção',
  hint: 'Só você vê suas seções, em todos os seus aparelhos.',
  needsName: 'Dê um nome à seção.',
  nameTaken: 'Você já tem uma seção com esse nome. Escolha outro.',
  empty: 'Traga uma conversa pelo menu dela.',
  rename: 'Renomear a seção',
  up: 'Mover para cima',
  down: 'Mover para baixo',
  remove: 'Remover a seção',
  /** @param {string} name */
  removeTitle: (name) => `Remover a seção “${name}”?`,
  removeText: 'As conversas dela continuam na sua lista.',

  status: {
    title: 'Seu status',
    open: 'Definir um status',
    text: 'Status',
    hint: 'Aparece para quem escreve para você. Não pausa suas notificações.',
    presets: { meeting: '📅 Em reunião', lunch: '🍽️ No almoço', sick: '🤒 Doente', holiday: '🌴 De férias' },
    end: 'Mostrar',
    ends: { hour: 'Por uma hora', tomorrow: 'Até o fim do dia', monday: 'Até segunda-feira', chosen: 'Até a hora que eu escolher', never: 'Até eu apagar' },
    time: 'Data e hora',
    clear: 'Apagar o status',
    needsText: 'Escreva um status, ou escolha um.',
    needsFuture: 'Escolha uma data e hora no futuro.',
    /** @param {string} text @param {string} time */
    until: (text, time) => `${text} até ${time}`,
  },

  hours: {
    title: 'Horário de trabalho',
    open: 'Definir o horário de trabalho',
    hint: 'Fora deste horário, só os seus lembretes notificam. As mensagens novas continuam marcadas, e quem escreve para você vê quando seu horário começa. O horário pode passar da meia-noite.',
    always: 'Você recebe notificações a qualquer hora.',
    /** @param {string} hours */
    only: (hours) => `Você só recebe notificações no seu horário de trabalho: ${hours}.`,
    days: 'Dias',
    start: 'Das',
    end: 'Às',
    zone: 'Fuso horário',
    /** @param {string} zone */
    local: (zone) => `${zone} (este aparelho)`,
    clear: 'Notificar sempre',
    needsDay: 'Escolha pelo menos um dia.',
    outside: 'Fora do expediente',
    change: 'Alterar',
  },
};
