const ONLY_OPEN = 'As notificações só chegam com esta página aberta';

export default {
  title: 'Notificações',
  /** @param {string} conversation @returns {string} */
  of: (conversation) => `Notificações: ${conversation}`,
  notifyOf: 'Notificar sobre',
  levels: { all: 'Tudo', mentions: 'Menções', none: 'Nada' },
  levelHints: {
    all: 'Todas as mensagens desta conversa.',
    mentions: 'Menções, suas palavras-chave e respostas onde você participa.',
    none: 'Silencia a conversa, até as menções. As mensagens ainda são marcadas como novas.',
  },
  usual: 'padrão',

  channels: {
    title: 'Padrão dos canais',
    hints: {
      all: 'Toda mensagem e resposta notifica você.',
      mentions: 'Menções, suas palavras-chave e respostas onde você participa notificam você.',
      none: 'Os canais ficam silenciados, até para menções e palavras-chave.',
    },
    exceptions: 'Um canal com escolha própria fica com ela.',
    /** @param {string} level @returns {string} */
    follow: (level) => `Padrão (${level})`,
    followHint: 'Segue o seu padrão para todos os canais.',
  },

  keywords: {
    title: 'Palavras-chave',
    hint: 'Estas palavras e expressões contam como menções. Só você as vê.',
    label: 'Novas palavras-chave, separadas por vírgulas',
    example: 'ex.: orçamento, Projeto Ipê',
    add: 'Adicionar',
    yours: 'Uma das suas palavras-chave',
    /** @param {string} keyword @returns {string} */
    remove: (keyword) => `Remover ${keyword}`,
    /** @param {number} most @returns {string} */
    tooMany: (most) => `Você pode ter até ${most} palavras-chave.`,
    /** @param {string} keyword @param {number} most @returns {string} */
    tooLong: (keyword, most) => `“${keyword}” tem mais de ${most} caracteres. Separe as palavras-chave com vírgulas.`,
    /** @param {string} keyword @returns {string} */
    noWord: (keyword) => `“${keyword}” precisa de uma letra, um algarismo ou um emoji.`,
    /** @param {string} keyword @returns {string} */
    link: (keyword) => `“${keyword}” é um link. Palavras-chave não são procuradas em endereços.`,
  },

  offer: 'Ativar as notificações',
  limited: 'Notificações limitadas',
  notNow: 'Agora não',
  turnOn: 'Ativar neste aparelho',
  turnOff: 'Desativar neste aparelho',
  retry: 'Tentar de novo',

  refusals: { no_subscription: 'Nenhum aparelho seu recebe notificações com o Papo fechado. Ative-as em um antes.' },
  test: {
    title: 'Teste seus aparelhos',
    hint: 'Uma notificação push não toca em um celular no silencioso, e pode atrasar. O Papo não substitui um pager.',
    send: 'Enviar um teste',
    sent: 'O teste está a caminho de todos os seus aparelhos. Ele demora tanto quanto a notificação de uma mensagem.',
  },

  pause: 'Pausar em todos os seus aparelhos',
  halfHour: '30 minutos',
  hour: '1 hora',
  morning: 'Até amanhã de manhã',
  untilResumed: 'Até eu retomar',
  paused: 'Notificações pausadas',
  /** @param {string} time @returns {string} */
  pausedUntil: (time) => `Notificações pausadas até ${time}`,
  pausedShort: 'Pausadas',
  resume: 'Retomar',

  states: {
    insecure: 'Este endereço usa HTTP simples, então deixe o Papo aberto em uma aba: ele toca um som e marca seu ícone. '
      + 'É preciso HTTPS para receber notificações do sistema, gravar mensagens de voz, abrir sem rede e instalar o aplicativo. '
      + 'Peça um endereço https:// a quem cuida do chat.',
    home_screen: 'No iPhone e no iPad, as notificações só funcionam pela Tela de Início. Toque em Compartilhar, depois em Adicionar à Tela de Início, e abra o Papo por lá.',
    unsupported: 'Este navegador não mostra notificações. Use outro, ou atualize este; iPhone e iPad precisam da versão 16.4 ou mais nova.',
    blocked: 'As notificações desta página estão bloqueadas. Permita-as nas configurações do navegador ou do aparelho. Janelas anônimas podem bloqueá-las sempre.',
    unasked: 'Desativadas neste aparelho. Ative-as para saber de mensagens particulares, menções e respostas.',
    unanswered: 'O navegador ainda não permitiu as notificações. Tente de novo e escolha Permitir. A pergunta dele pode ser um ícone na barra de endereço.',
    off: 'Desativadas neste aparelho. Seus outros aparelhos não mudam.',
    checking: 'Ativadas com esta página aberta. Conferindo se também chegam com ela fechada…',
    subscribed: 'As notificações estão ativadas neste aparelho, mesmo com a página fechada.',
    no_worker: 'As notificações não chegam com a página fechada, e celulares não mostram nenhuma: o navegador recusou o service worker. '
      + 'Isso acontece em janelas anônimas, com os dados do site bloqueados, e se ele não confia no certificado.',
    no_push_service: `${ONLY_OPEN}: este navegador não tem serviço de push.`,
    subscription_failed: `${ONLY_OPEN}: o navegador não conseguiu se inscrever no serviço de push dele. `
      + 'Esse serviço pode estar desativado nas configurações do navegador, ou bloqueado pela rede.',
    push_off: `${ONLY_OPEN}: quem cuida do chat desativou o push.`,
    bad_endpoint: `${ONLY_OPEN}: o chat recusa o serviço de push deste navegador, porque o endereço dele é privado ou não é HTTPS.`,
    not_stored: `${ONLY_OPEN}: o chat não conseguiu guardar este aparelho. A página continua tentando.`,
  },
};
