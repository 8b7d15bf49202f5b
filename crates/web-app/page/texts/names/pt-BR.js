export default {
  /** The keys are the values of `taken_by` in a failure. @type {Record<string, string>} */
  takenBy: {
    person: 'Esse nome é de uma pessoa. Escolha outro.',
    deactivated_person: 'Esse nome é de uma pessoa cuja conta está desativada. Escolha outro.',
    invited_person: 'Esse nome está guardado para uma pessoa convidada. Escolha outro, ou revogue o convite.',
    bot: 'Esse nome é de um bot. Escolha outro.',
    webhook: 'Esse nome é de um webhook. Escolha outro.',
    revoked_webhook: 'Esse nome era de um webhook revogado, e continua nas mensagens dele. Escolha outro.',
    handle: 'Esse nome já serve para mencionar os membros de um canal. Escolha outro.',
    channel: 'Esse nome é de um canal. Escolha outro.',
    archived_channel: 'Esse nome é de um canal arquivado. Escolha outro.',
    renamed_channel: 'Esse é um nome antigo de um canal renomeado, e ainda leva a ele. Escolha outro.',
    group: 'Esse nome é de uma conversa em grupo. Escolha outro.',
  },
  /** The keys are the values of `name_error` in a failure. @type {Record<string, string>} */
  errors: {
    name_empty: 'Informe um nome.',
    name_too_long: 'Esse nome é longo demais. Use até 64 letras.',
    name_edge: 'Um nome não pode começar nem terminar com espaço.',
    name_whitespace: 'Use só espaços simples entre as palavras de um nome.',
    name_control: 'Um nome não pode ter tabulações, quebras de linha nem outros caracteres de controle.',
    name_invisible: 'Esse nome tem um caractere invisível ou desconhecido. Se você o colou, tente digitá-lo.',
    name_colon: 'Um nome não pode ter dois-pontos.',
    name_reserved: 'O Papo reserva esse nome para si. Escolha outro.',
    name_blank: 'Um nome precisa de pelo menos um caractere visível.',
  },
};
