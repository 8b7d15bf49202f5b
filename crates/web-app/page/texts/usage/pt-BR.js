/** @param {number} n @param {string} one @param {string} many */
const count = (n, one, many) => `${n.toLocaleString('pt-BR')} ${n === 1 ? one : many}`;

/** @typedef {(name: string) => string} Named */

export default {
  refusals: {
    disk_quota: 'Suas mensagens e seus arquivos ocupam todo o espaço que uma conta pode ter. Apague algumas mensagens longas ou arquivos.',
    memory_quota: 'Você já criou tudo o que uma conta pode criar. Apague canais, bots, webhooks ou arquivos de que não precisa mais.',
    write_quota: 'Sua conta e os programas dela escreveram demais nos últimos tempos. Um pouco de espaço volta a cada hora. Ler e apagar ainda funcionam.',
    share_quota: 'Você tem metade de todos os nomes para menções, comandos ou emojis personalizados que cabem no chat. Remova alguns antes.',
    names_full: 'O chat não tem espaço para mais nomes. Quem o administra pode apagar canais ou contas, ou o operador pode dar mais memória.',
    disk_full: 'O disco do chat está cheio, e nada pode ser acrescentado. Apagar ainda funciona, e libera espaço. Avise quem administra o chat.',
  },

  meters: { disk: 'Disco', memory: 'Memória', writes: 'Escrita recente' },
  channels: (/** @type {number} */ n) => count(n, 'canal', 'canais'),
  bots: (/** @type {number} */ n) => count(n, 'bot ou webhook', 'bots e webhooks'),
  files: (/** @type {number} */ n) => count(n, 'arquivo', 'arquivos'),

  own: {
    hint: 'Cada conta tem limites, para que nenhuma esgote o chat. Seus bots e webhooks contam como seus.',
    hints: {
      disk: 'Mensagens longas e arquivos. Apagá-los devolve o espaço.',
      memory: 'Canais, grupos, bots, webhooks e arquivos. Apagá-los devolve o espaço.',
      writes: 'Tudo o que você envia ou muda. Um pouco de espaço volta a cada hora.',
    },
  },

  heaviest: {
    title: 'Uso por conta',
    hint: 'As contas mais perto de algum limite, cada uma com seus bots e webhooks. Escolha uma para limpar o que ela deixou.',
    none: 'Ninguém ocupa espaço ainda.',
    showAll: (/** @type {number} */ n) => `Mostrar todas as ${n}`,
    groups: { deleted: 'Contas apagadas', anonymous: 'Clientes sem login' },
    clearing: 'em limpeza',
    /** @type {Named} */
    onDisk: (size) => `${size} em disco`,
  },

  cleanUp: {
    /** @type {Named} */
    title: (name) => `Limpar o que ${name} deixou?`,
    text: 'Escolha o que fazer. O que for apagado não volta.',
    action: 'Limpar',
    steps: {
      deactivate: ['Desativar a conta', 'As sessões e os tokens terminam na hora. Você pode reativá-la depois.'],
      delete_messages: ['Apagar todas as mensagens e os arquivos', 'Eles somem para todo mundo, também nas conversas particulares.'],
      delete_creations: ['Apagar o que a conta criou', 'Seus bots, webhooks, nomes para menções e emojis, e seus canais em que ninguém mais escreveu.'],
      forget: ['Apagar a conta', 'O nome é apagado, e qualquer pessoa pode usá-lo.'],
    },
    nothing: 'Escolha pelo menos um passo.',
    /** @type {Named} */
    begun: (name) => `A limpeza do que ${name} deixou começou.`,
    deletedTitle: 'Limpar o que as contas apagadas deixaram?',
    deletedText: 'Os canais e grupos delas em que ninguém mais escreveu são apagados. Não dá para voltar atrás.',
  },
};
