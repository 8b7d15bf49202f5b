const list = new Intl.ListFormat('pt-BR');

export default {
  title: 'Buscar mensagens',
  submit: 'Buscar',
  placeholder: 'Buscar mensagens e arquivos',
  here: 'Buscar nesta conversa',
  typed: 'Buscar isto nas mensagens',
  close: 'Fechar a busca',
  results: 'Resultados da busca',
  back: (/** @type {string} */ query) => `Voltar aos resultados de “${query}”`,
  searching: 'Buscando…',
  found: (/** @type {number} */ n, /** @type {boolean} */ hasMore) =>
    `${n === 1 ? '1 resultado' : `${n.toLocaleString('pt-BR')} resultados`}${hasMore ? ' até aqui' : ''}${n > 1 ? ', do mais novo ao mais antigo' : ''}`,
  more: 'Mostrar mais',
  older: 'Buscar nas mensagens mais antigas',
  nothing: (/** @type {string} */ query) => `Nada encontrado para “${query}”. Confira como se escreve, ou use menos palavras.`,
  nothingYet: (/** @type {string} */ query) => `Nada encontrado para “${query}” até aqui.`,
  unknown: (/** @type {string[]} */ filters) =>
    `Não há pessoa nem conversa sua para ${list.format(filters.map((filter) => `“${filter}”`))}. Confira o nome, ou escolha-o nos botões acima.`,
  badDates: (/** @type {string[]} */ filters) => `Não há data em ${list.format(filters.map((filter) => `“${filter}”`))}. Escreva-a como 31/12/2026.`,
  unsupported: (/** @type {string[]} */ filters) =>
    `O Papo não filtra por ${list.format(filters.map((filter) => `“${filter}”`))}. Use um dos filtros abaixo, ou aspas para buscar esse texto.`,
  indexing: (/** @type {number} */ percent) => `O índice da busca ainda está sendo montado (${percent} %). Até lá, buscar mensagens antigas demora mais.`,
  offline: 'Sem conexão. A busca continua assim que ela voltar.',
  failed: 'A busca falhou.',
  inThread: 'Resposta',
  privateWith: (/** @type {string} */ name) => `Conversa com ${name}`,

  keys: { from: 'de', in: 'em', after: 'depois', before: 'antes' },
  filters: {
    from: { label: 'De', title: 'Mensagens de uma pessoa' },
    in: { label: 'Em', title: 'Mensagens em uma conversa' },
    after: { label: 'Depois', title: 'Mensagens depois de um dia' },
    before: { label: 'Antes', title: 'Mensagens antes de um dia' },
  },
  findConversation: 'Buscar conversas',
  date: 'Dia',
  dateHint: 'O próprio dia fica de fora.',

  help: 'Como buscar',
  helpText: 'A busca acha mensagens e nomes de arquivos com todas as palavras, também como começo ou em outras formas. Maiúsculas e acentos não importam.',
  examples: [
    ['"bom dia"', 'Exatamente estas palavras, nesta ordem'],
    ['bug OU erro -teste', 'Uma das palavras, mas não a que tem o sinal de menos'],
    ['de:@ana', 'De uma pessoa; de:eu acha as suas'],
    ['em:#geral', 'Num canal; em:@ana na conversa com uma pessoa'],
    ['menciona:eu', 'Com uma menção; para:mim inclui as mensagens privadas'],
    ['em:31/12/2026', 'Por dia, mês ou ano; também depois:ontem e antes:março'],
    ['tem:link', 'Também tem:arquivo, tem:imagem, tem:reação, tem:👍 e ext:pdf'],
    ['é:fixada', 'Também é:salva, é:resposta e é:privada'],
  ],
};
