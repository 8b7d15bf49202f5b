/** @typedef {(name: string) => string} Named */

export default {
  title: 'Administração',
  sections: {
    team: 'Equipe', people: 'Pessoas', invitations: 'Convites', channels: 'Canais', programs: 'Programas', security: 'Segurança', storage: 'Armazenamento',
    health: 'Saúde',
  },
  problems: (/** @type {number} */ n) => (n === 1 ? '1 problema' : `${n} problemas`),
  show: 'Mostrar',

  people: {
    search: 'Buscar por nome ou e-mail',
    /** @type {Record<string, string>} */
    filters: { all: 'Todas', admins: 'Administradores', guests: 'Convidados', bots: 'Bots', unused: 'Sem uso', deactivated: 'Desativadas' },
  },

  channels: {
    /** @type {Record<string, string>} */
    filters: { all: 'Todos', default: 'Padrão', private: 'Privados', archived: 'Arquivados' },
    hint: 'Quem chega já entra nos canais padrão. Você só vê os canais privados em que está.',
    default: 'Padrão',
    /** @type {Named} */
    defaultNamed: (name) => `Padrão para quem chega: #${name}`,
    unarchive: 'Desarquivar',
  },

  programs: {
    hooksHint: 'Endereços pelos quais outras ferramentas publicam em um canal.',
    addHook: 'Adicionar webhook',
    noHooks: 'Nenhum dos canais que você vê tem um webhook.',
    hooksLater: 'Até a atualização do chat terminar, procure os webhooks nas configurações dos canais.',
    tokens: 'Tokens pessoais',
    tokensHint: 'Cada pessoa só vê os seus. Encerrar as sessões de alguém, em Pessoas, também revoga os tokens dessa pessoa.',
  },

  security: {
    registration: 'Cadastro',
    /** @type {Record<string, string[]>} */
    rules: {
      auto: ['Por convite', 'As pessoas precisam de convite. Programas que têm uma chave dos servidores, como o terminal do operador, não precisam.'],
      invite: ['Por convite, sem exceções', 'Programas e terminais também precisam de convite.'],
      open: ['Aberto', 'Quem acessa o chat pode criar uma conta.'],
      closed: ['Fechado', 'Só o operador dos servidores pode convidar.'],
    },
    fixed: 'O operador definiu isso com `--registration` ou `PAPO_REGISTRATION`.',
    confirmOpen: {
      title: 'Abrir o cadastro?',
      text: 'Quem acessa o chat poderá criar uma conta e ler todos os canais públicos, com o histórico.',
      action: 'Abrir o cadastro',
    },
    keyless: {
      label: 'Admitir clientes sem chave',
      hint: 'Os clientes do projeto da disciplina precisam disso. Qualquer programa que alcance as portas ZeroMQ poderá ler os canais públicos e escrever neles.',
      fixed: 'O operador definiu isso com --mode ou PAPO_MODE.',
      question: {
        title: 'Admitir clientes sem chave?',
        text: 'Qualquer programa que alcance as portas ZeroMQ poderá ler os canais públicos, com o histórico, sem ter conta.',
        action: 'Admitir',
      },
    },
    passwords: 'Senhas',
    /** @type {Named} */
    signOn: (label) => `As pessoas podem entrar com ${label}.`,
    noSignOn: 'Não está configurado. O operador pode adicionar um provedor (docs/single-sign-on.md).',
    copies: {
      title: 'Aparelhos',
      label: 'Guardar as mensagens recentes nos aparelhos das pessoas',
      hint: 'Assim o Papo abre mais rápido, e também sem conexão. Se você desativar, cada aparelho apaga a sua cópia na próxima vez que se conectar. Os rascunhos e as mensagens em espera ficam.',
    },
  },

  storage: {
    files: 'Arquivos',
    /** @param {string} used @param {string} quota */
    total: (used, quota) => `${used}${quota && ` de ${quota}`} em uso`,
    /** @type {Named} */
    fileLimit: (size) => `Um arquivo pode ter até ${size}.`,
    noFiles: 'Este chat não aceita arquivos novos.',
    /** @type {Named} */
    accountLimit: (size) => `Uma conta pode usar até ${size}.`,
    largest: 'Quem ocupa o espaço',
    emoji: (/** @type {number} */ n) => (n ? `O chat tem ${n.toLocaleString('pt-BR')}.` : 'O chat ainda não tem nenhum.'),
    manageEmoji: 'Gerenciar',
  },
};
