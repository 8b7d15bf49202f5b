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
  findConversation: 'Procurar conversas',
  date: 'Dia',
  dateHint: 'O próprio dia fica de fora.',

  help: 'Como buscar',
  helpText: 'A busca acha mensagens e nomes de arquivos com todas as palavras. Maiúsculas e acentos não importam.',
  examples: [
    ['"bom dia"', 'Estas palavras, nesta ordem'],
    ['orça*', 'Palavras que começam assim'],
    ['de:@ana', 'De uma pessoa; de:eu acha as suas'],
    ['em:#geral', 'Num canal; em:@ana na conversa com uma pessoa'],
    ['depois:ontem', 'Depois de um dia, um mês (2026-03) ou um ano'],
    ['antes:31/12/2026', 'Antes de um dia, um mês ou um ano'],
  ],
};
