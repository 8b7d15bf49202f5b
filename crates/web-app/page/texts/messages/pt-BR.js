export default {
  card: {
    title: 'Perfil',
    admin: 'Administra o chat',
    member: 'Membro',
    guest: 'Convidado',
    bot: 'Bot',
    deactivated: 'Conta desativada',
    offline: 'Off-line',
    /** @param {string} time */
    localTime: (time) => `${time} no horário local`,
    /** @param {string} name */
    owner: (name) => `Pertence a ${name}`,
    write: 'Escrever',
    notes: 'Suas anotações',
    read: 'Conversa',
    manage: 'Gerenciar',
    unknown: 'Esta conta foi apagada, ou você não pode vê-la.',
  },

  saved: {
    mark: 'Salva',
    today: 'hoje',
    tomorrow: 'amanhã',
    /** @param {string} day @param {string} time */
    due: (day, time) => `Lembrete para ${day}, ${time}`,
    /** @param {string} day @param {string} time */
    wasDue: (day, time) => `Lembrete de ${day}, ${time}`,
  },

  dates: {
    title: 'Ir para uma data',
    today: 'Hoje',
    yesterday: 'Ontem',
    week: 'Uma semana atrás',
    month: 'Um mês atrás',
    beginning: 'O começo',
    choose: 'Escolher uma data…',
    day: 'Data',
    go: 'Ir',
    empty: 'Esta conversa ainda não tem mensagens.',
    nothingSince: 'Nada foi escrito desde esse dia. Esta é a mensagem mais recente.',
  },
};
