export default {
  title: 'Mensagens agendadas',
  place: 'Agendadas',
  later: 'Enviar depois',
  schedule: 'Agendar',
  presets: {
    hour: 'Em uma hora',
    today: 'Hoje de manhã',
    tomorrow: 'Amanhã de manhã',
    monday: 'Segunda de manhã',
  },
  time: 'Dia e hora',
  /** @param {string} zone */
  zone: (zone) => `Seu fuso horário é ${zone}.`,
  /** @param {string} when */
  twice: (when) => `Os relógios voltam, e este horário ocorre duas vezes. A mensagem sai ${when}.`,
  skipped: 'Nesse dia os relógios avançam e pulam este horário. Escolha outro.',
  needsTime: 'Escolha o dia e a hora.',
  /** @param {string} word */
  noCommand: (word) => `Não é possível agendar ${word}. Para agendar como texto, comece com /dizer.`,
  /** @param {string} name */
  offHours: (name) => `${name} está fora do horário de trabalho.`,
  /** @param {string} when */
  sendAt: (when) => `Enviar ${when}`,
  /** @param {number} n @param {string} when */
  waiting: (n, when) => (n === 1 ? `Uma mensagem está agendada para ${when}.` : `${n.toLocaleString('pt-BR')} mensagens estão agendadas, a primeira para ${when}.`),
  scheduling: 'Agendando…',
  awaitsConnection: 'Uma mensagem ainda não foi agendada. Esta página precisa de conexão antes do horário dela.',
  awaitsFiles: 'Uma mensagem será agendada quando os arquivos subirem. Deixe esta página aberta.',
  failed: 'Uma mensagem não foi agendada.',
  stuck: 'Um dos arquivos dela não subiu.',
  takeBack: 'Voltar para o campo',
  show: 'Ver',
  nothing: 'Nada está agendado',
  change: 'Alterar',
  changeTitle: 'Alterar a mensagem agendada',
  empty: 'Escreva algo, ou descarte a mensagem.',
  now: 'Enviar agora',
  nowTitle: 'Enviar esta mensagem agora?',
  withdraw: 'Descartar',
  withdrawTitle: 'Descartar esta mensagem?',
  withdrawText: 'Ela não será enviada, e o texto e os arquivos serão apagados.',
  gone: 'Esta mensagem já foi enviada, alterada ou descartada.',
  goneOrNoThread: 'Esta resposta já foi enviada, alterada ou descartada, ou a mensagem original foi apagada.',
  /** @param {string} place */
  returned: (place) => `Sua mensagem agendada para ${place} foi devolvida.`,
  returnedToYou: 'Sua mensagem agendada foi devolvida.',
  /** @param {number} n */
  returnedMany: (n) => `${n.toLocaleString('pt-BR')} das suas mensagens agendadas foram devolvidas, e não serão enviadas.`,
  /** @param {string} reason */
  otherReason: (reason) => `O chat a recusou (${reason}).`,
  /** Why a message was returned, where the usual sentence does not fit. @type {Record<string, string>} */
  reasons: {
    restored: 'O chat foi restaurado, por isso ela ficou retida. Veja se já foi enviada antes de enviar de novo.',
    channel_deleted: 'O canal dela foi apagado, por isso agora está endereçada a você. Copie o texto para enviá-lo em outro lugar.',
    archived: 'Esse canal está arquivado.',
    sessions_ended: 'Sua senha mudou ou todas as suas sessões foram encerradas, por isso ela ficou retida. Só a envie se foi você quem escreveu.',
    denied: 'Você não pode mais publicar lá.',
    not_a_member: 'Você não está mais nesse canal.',
    no_such_channel: 'Você não tem mais acesso a esse canal.',
    no_such_user: 'A conta de destino não existe mais.',
    no_such_message: 'A mensagem que ela respondia foi apagada.',
  },
  refusals: {
    time_has_passed: 'Este horário já passou. Escolha um no futuro.',
    too_many_scheduled: 'Você já tem 1.000 mensagens agendadas. Descarte alguma antes.',
  },
};
