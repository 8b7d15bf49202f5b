export default {
  toggle: 'Formatação e prévia',
  formatting: 'Formatação',
  formats: {
    bold: 'Negrito', italic: 'Itálico', strike: 'Riscado', link: 'Link', list: 'Lista com marcadores', numbers: 'Lista numerada', quote: 'Citação',
    code: 'Código', block: 'Bloco de código',
  },
  inCode: 'O texto de um bloco de código não pode ser formatado.',
  preview: 'Prévia',
  emptyPreview: 'Sua mensagem aparece aqui como os outros vão vê-la.',
  noPreview: 'Este texto não tem prévia.',
  previewFailed: 'A prévia não está disponível agora.',

  /** @param {number} n */
  tooLong: (n) => `A mensagem tem ${n.toLocaleString('pt-BR')} ${n === 1 ? 'caractere' : 'caracteres'} a mais do que cabe.`,
  attachPaste: 'Anexar o texto colado como arquivo',
  attachAll: 'Anexar como arquivo',
  fileName: 'texto',
  stays: 'Seu texto continua aqui.',
  noFilesInEdit: 'Uma edição não pode acrescentar um arquivo. Envie-o em uma nova mensagem.',
  nowhere: 'Aqui não há campo para esse texto. Escolha um campo, ou uma conversa em que você possa escrever.',
  correcting: 'Você está editando sua última mensagem. Enter salva, Esc cancela.',
  notCorrected: 'A mensagem que você editava não está mais aqui. Você pode enviar este texto como uma nova.',

  call: 'Iniciar uma chamada',
  callHint: 'Iniciar uma chamada. Qualquer pessoa com o link pode entrar.',
  /** @param {string} address */
  callText: (address) => `📞 Entre na chamada: ${address}`,
  noCalls: 'Este chat não tem serviço de chamadas. Quem o opera pode definir um (docs/optional-services.md#calls).',

  newcomer: {
    added: (/** @type {string} */ name) => `${name} entrou no canal, e recebeu a notificação da sua mensagem.`,
    joined: (/** @type {string} */ name) => `${name} entrou depois da sua mensagem, e não recebeu notificação.`,
    notify: (/** @type {string} */ name) => `Avisar ${name}`,
    notified: (/** @type {string} */ name) => `${name} recebeu a notificação da sua mensagem.`,
  },
  commands: {
    call: ['/chamada', 'Iniciar uma chamada'],
    poll: ['/enquete', 'Criar uma enquete'],
    message: ['/msg', 'Escrever em particular'],
    search: ['/buscar', 'Buscar em todas as mensagens'],
    join: ['/entrar', 'Entrar em um canal'],
    leave: ['/sair-do-canal', 'Sair deste canal'],
    invite: ['/convidar', 'Adicionar alguém a este canal'],
    subject: ['/assunto', 'Ver ou alterar o assunto'],
    me: ['/eu', 'Dizer o que você está fazendo'],
    shrug: ['/shrug', 'Acrescentar ¯\\_(ツ)_/¯'],
    say: ['/dizer', 'Enviar um comando como texto'],
    help: ['/ajuda', 'Mostrar atalhos, formatação e comandos'],
  },
  keys: [
    ['mod U', 'Anexar um arquivo'],
    ['mod Shift \\', 'Reagir à última mensagem'],
    ['Tab / Shift Tab', 'No início de um item de lista: aumentar ou diminuir o recuo'],
    ['mod Shift V', 'Colar como texto simples'],
    ['/', 'No início da mensagem: listar os comandos'],
  ],
};
