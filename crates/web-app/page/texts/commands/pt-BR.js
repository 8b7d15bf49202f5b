export default {
  commands: {
    remind: ['/lembrar', 'Criar um lembrete: ligar para Ana em 20 minutos'],
    status: ['/status', 'Definir ou limpar seu status'],
    pause: ['/pausar', 'Pausar as notificações: 30m, até 15h ou desligar'],
    mute: ['/silenciar', 'Silenciar esta conversa ou estas respostas'],
    unmute: ['/dessilenciar', 'Deixar de silenciar'],
    away: ['/ausente', 'Avisar que você está ausente'],
    active: ['/voltei', 'Limpar seu status'],
    who: ['/quem', 'Listar os membros'],
    star: ['/favoritar', 'Pôr nos favoritos ou tirar de lá'],
    people: ['/pessoas', 'Listar todas as pessoas'],
    saved: ['/salvas', 'Ver suas mensagens salvas'],
    settings: ['/configurações', 'Abrir as configurações'],
    rename: ['/renomear', 'Renomear este canal'],
    remove: ['/remover', 'Remover alguém deste canal'],
    archive: ['/arquivar', 'Arquivar este canal'],
  },
  /** @param {string} word */
  alone: (word) => `Não escreva nada depois de ${word}. Para enviar como texto, comece com /dizer.`,
  /** @param {string} word */
  onlyName: (word) => `Escreva só um nome depois de ${word}.`,
  /** @param {string} word */
  onlyConversation: (word) => `Escreva só ${word}, ou acrescente um #canal ou um @nome.`,
  /** @param {string} name */
  noChannel: (name) => `Você não está em nenhum canal com o nome ${name}.`,
  /** @param {string} place */
  muted: (place) => `Você silenciou ${place}.`,
  /** @param {string} place */
  unmuted: (place) => `Você deixou de silenciar ${place}.`,
  followed: 'Você segue estas respostas.',
  unfollowed: 'Você deixou de seguir estas respostas.',
  /** @param {string} place */
  starred: (place) => `${place} está nos favoritos.`,
  /** @param {string} place */
  unstarred: (place) => `${place} saiu dos favoritos.`,
  /** @param {string} name @param {string} place */
  removeTitle: (name, place) => `Remover ${name} de ${place}?`,
  remind: {
    title: 'Novo lembrete',
    text: 'Texto',
    own: 'Só você recebe este lembrete.',
    /** @param {string} place */
    other: (place) => `O texto será enviado para ${place} nesse horário, como uma mensagem sua.`,
    needsTime: 'Não entendi qual horário futuro você quer. Escolha abaixo.',
    needsText: 'Escreva o texto do lembrete.',
    once: 'Lembretes não se repetem, então nenhum foi criado. Diga um horário só, como “segunda às 9h”. Ponha entre aspas um texto que só parece uma repetição.',
    /** @param {string} place @param {string} when */
    scheduled: (place, when) => `Sua mensagem para ${place} está agendada para ${when}.`,
  },
  status: {
    away: 'Ausente',
    /** @param {string} status */
    set: (status) => `Seu status: ${status}`,
    cleared: 'Seu status foi apagado.',
    /** @param {number} most */
    tooLong: (most) => `Um status pode ter no máximo ${most} caracteres.`,
  },
  pause: {
    /** @param {string} word */
    usage: (word) => `Não entendi por quanto tempo. Tente “${word} 30m”, “${word} até 15h” ou “${word} desligar”.`,
    ended: 'As notificações voltaram.',
  },
  reaction: {
    /** @param {string} name */
    unknown: (name) => `Não existe emoji com o nome ${name}. Para enviar como texto, comece com /dizer.`,
    noMessage: 'Não havia mensagem para reagir quando você começou a digitar, ou ela foi apagada depois.',
    unsent: 'A última mensagem ainda não foi enviada. Reaja quando ela for.',
  },
};
