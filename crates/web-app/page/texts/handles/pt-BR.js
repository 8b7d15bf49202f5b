export default {
  title: 'Nome para menções',
  none: 'Um nome como @designers, que menciona os membros deste canal.',
  /** @param {string} handle */
  calls: (handle) => `${handle} menciona os membros deste canal.`,
  set: 'Definir',
  change: 'Alterar',
  text: 'Em qualquer conversa, ele avisa os membros deste canal que também estão nela.',
  hint: 'Uma palavra, como designers.',
  removeHint: 'Deixe vazio para remover o nome.',
  visible: 'Este canal é privado, mas todos os colegas veem este nome e podem usá-lo. Eles não veem o canal nem os membros.',
  invalid: 'Use uma só palavra, como designers. As que mencionam todo mundo, como todos e aqui, já estão em uso.',
  team: 'Os membros de um canal privado',
  /** @param {number} n */
  members: (n) => (n === 1 ? '1 membro' : `${n.toLocaleString('pt-BR')} membros`),
  callTitle: 'Avisar tanta gente?',
  /** @param {string} handles @param {number} n */
  callText: (handles, n) => `Com ${handles}, esta mensagem menciona até ${n.toLocaleString('pt-BR')} pessoas.`,
  more: 'Outras pessoas também não receberam notificação.',
  /** @param {string} name @param {string} handle */
  outside: (name, handle) => `${name} faz parte de ${handle}, mas não está nesta conversa, e não recebeu notificação.`,
  /** @param {string} handle */
  onlyHere: (handle) => `${handle} só avisa os membros que estão nesta conversa, e pode ser que nenhum esteja.`,
  /** @param {string} handle */
  namesake: (handle) => `${handle} menciona os membros de um canal, e não a pessoa com esse nome. Para mencionar a pessoa, digite @ e escolha na lista.`,
  scheduled: {
    /** @param {string} name */
    outside: (name) => `${name} não está nesta conversa, e não vai receber notificação da mensagem agendada.`,
    /** @param {string} text */
    nobody: (text) => `${text} não vai avisar ninguém aqui. Você ainda pode alterar a mensagem agendada.`,
  },
  all: {
    title: 'Nomes para menções',
    hint: 'Nenhuma pessoa ou bot pode ter um destes nomes. Libere o nome se alguém precisar dele.',
    hidden: 'Um canal privado',
    /** @param {string} name */
    setBy: (name) => `definido por ${name}`,
    free: 'Liberar',
    freeText: 'O canal perde o nome para menções, que pode ser usado de novo. O canal e as mensagens ficam.',
  },
  refusals: {
    no_such_handle: 'Nenhum canal tem mais este nome para menções.',
    handle_taken: 'Esse nome já está em uso. Escolha outra palavra.',
    too_many_handles: 'Já há 1.000 canais com um nome para menções. Remova algum antes.',
  },
};
