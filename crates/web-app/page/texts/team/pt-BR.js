const list = new Intl.ListFormat('pt-BR');
const either = new Intl.ListFormat('pt-BR', { type: 'disjunction' });
/** @param {string[]} names */
const someNames = (names) => list.format(names.length > 5 ? [...names.slice(0, 4), `mais ${names.length - 4}`] : names);

/** @typedef {(name: string) => string} Named */

export default {
  deletedAccount: '(conta apagada)',
  muted: 'Silenciada',
  someNames,
  /** @param {string[]} names */
  joined: (names) => `${someNames(names)} ${names.length > 1 ? 'entraram' : 'entrou'}`,

  home: {
    /** @type {Named} */
    greeting: (name) => `Boas-vindas, ${name}`,
    join: 'Entre em um canal, ou escreva para alguém da equipe.',
    channelStep: ['Crie o primeiro canal', 'Quem chegar depois pode começar por ele.'],
    invitationStep: ['Convide sua equipe', 'Um link basta para todo mundo.'],
    firstChannel: 'geral',
    channels: 'Canais deste chat',
    people: 'Quem está aqui',
  },

  profile: {
    title: 'Perfil',
    displayName: 'Nome de exibição',
    /** @type {Named} */
    hint: (user) => `Os outros o veem no lugar de “${user}”, que continua sendo seu nome para entrar.`,
    rules: 'Um nome de exibição tem no máximo 64 letras, e não tem dois-pontos.',
    /** @type {Named} */
    saved: (name) => `Salvo. Os outros veem você como “${name}”.`,
    /** @type {Named} */
    offer: (user) => `Os outros veem você como “${user}”.`,
    choose: 'Escolher um nome de exibição',
    decline: 'Manter este nome',
  },

  channels: {
    title: 'Todos os canais',
    none: 'Ainda não há nenhum canal.',
    empty: ['Nenhum canal ainda', 'Crie um para cada projeto ou assunto.'],
    noneHere: 'Não há nenhum canal assim.',
    needsName: 'Dê um nome ao canal.',
    join: 'Entrar',
    /** @type {Named} */
    joinNamed: (name) => `Entrar em #${name}`,
    default: 'Canal padrão',
    defaultHint: 'Quem criar uma conta de agora em diante já entra nele.',
  },

  announcements: {
    title: 'Anúncios',
    explain: 'Em um canal de anúncios, só algumas pessoas publicam, fixam mensagens e mudam o assunto. Todo mundo pode reagir e responder.',
    only: 'Só para anúncios',
    onlyHint: 'Quem cuida do canal e os webhooks dele sempre podem publicar.',
    posters: 'Quem mais pode publicar',
    note: 'Este canal é para anúncios. Todo mundo pode reagir e responder às mensagens.',
    /** @param {string[]} names */
    who: (names) => `Só ${list.format([...names, 'as pessoas que cuidam do canal'])} publicam aqui.`,
    /** @type {Named} */
    restricted: (name) => `${name} escolheu quem pode publicar anúncios aqui`,
    /** @type {Named} */
    opened: (name) => `${name} deixou todo mundo publicar aqui`,
  },

  abandoned: {
    title: 'Canais privados e grupos abandonados',
    hint: 'Não resta ninguém ativo neles. Você não pode lê-los, mas pode apagá-los.',
    /** @type {Named} */
    deleteNamed: (name) => `Apagar #${name}`,
    deleteText: 'As mensagens e os arquivos dele são apagados, também para quem tiver a conta reativada. Não dá para voltar atrás.',
  },

  people: {
    title: 'Todas as pessoas',
    none: 'Não há nenhuma conta assim.',
    admin: 'administra o chat',
    adminMark: 'Admin',
    removed: 'conta desativada',
    /** @type {Named} */
    manage: (name) => `Gerenciar ${name}`,
  },

  manage: {
    appoint: 'Adicionar à administração',
    /** @type {Named} */
    appointTitle: (name) => `Adicionar ${name} à administração?`,
    appointText: 'Quem administra convida e tira pessoas, redefine senhas, apaga contas e adiciona outras pessoas à administração.',
    /** @type {Named} */
    appointed: (name) => `${name} agora administra o chat.`,
    dismiss: 'Tirar da administração',
    /** @type {Named} */
    dismissTitle: (name) => `Tirar ${name} da administração?`,
    dismissText: 'A conta continua. Os links de convite que ela criou deixam de valer.',
    dismissSelf: 'Você não poderá voltar por conta própria. Os links de convite que você criou deixam de valer.',
    /** @type {Named} */
    dismissed: (name) => `${name} não administra mais o chat.`,
    byOperator: 'O operador nomeou essa pessoa. Você não pode tirá-la da administração.',
    dismissFirst: 'Para apagar a conta dessa pessoa ou redefinir a senha dela, tire-a antes da administração.',
    editProfile: 'Editar perfil',
    reset: 'Link para uma senha nova',
    review: 'Revisar acessos recentes',
    endSessions: 'Encerrar todas as sessões',
    resetFactor: 'Redefinir a verificação em duas etapas',
    readmit: 'Reativar',
    mailInvitation: 'Convidar por e-mail',
    claim: 'Link para o primeiro acesso',
    makeGuest: 'Tornar convidado',
    guestUntil: 'Alterar a data final',
    makeMember: 'Tornar membro',
    email: 'Alterar o e-mail',
    link: 'Link pessoal',
    /** @type {Named} */
    linkText: (name) => `Mande este link só para ${name}. Quem o abrir escolhe uma senha nova para a conta, o que encerra as sessões e os tokens dela. Ele vale uma vez, por 7 dias.`,
    remove: 'Desativar',
    cleanUp: 'Limpar depois de um abuso',
    deleteMessages: 'Apagar todas as mensagens',
    delete: 'Apagar a conta',
    /** @type {Named} */
    deleteTitle: (name) => `Apagar a conta de ${name}?`,
    deleteText: 'O nome é apagado, e qualquer pessoa poderá usá-lo. As mensagens que não forem apagadas antes continuam, sem nome. Não dá para voltar atrás.',
    /** @type {Named} */
    deleted: (name) => `A conta de ${name} foi apagada.`,
  },

  invite: {
    title: 'Convidar pessoas',
    linkTitle: 'Convidar com um link',
    linkHint: 'Quem o abrir pode criar uma conta.',
    namedTitle: 'Convidar uma pessoa pelo nome',
    namedHint: 'O link só cria uma conta com este nome. Ele vale uma vez, por 7 dias.',
    /** @type {Named} */
    hasAccount: (name) => `${name} já tem conta. Para uma senha nova, use Pessoas, na administração.`,
    uses: 'Para quantas pessoas',
    unlimited: 'Sem limite',
    expiry: 'Vale por',
    /** @param {number} days @returns {string} */
    lifetime: (days) => (days === 1 ? '1 dia' : days ? `${days} dias` : 'Sem prazo'),
    create: 'Criar link',
    /** @type {Named} */
    linkBy: (name) => `Link de ${name}`,
    open: 'Links ativos',
    none: 'Nenhum link ativo.',
    /** @param {number} used @param {number} [uses] */
    used: (used, uses) => (uses === undefined ? ['Ainda não foi usado', 'Usado 1 vez'][used] ?? `Usado ${used} vezes` : `Usos: ${used} de ${uses}`),
    /** @type {Named} */
    until: (time) => `até ${time}`,
    forever: 'sem prazo',
    revoke: 'Revogar',
    revokeTitle: 'Revogar este link?',
    revokeText: 'Ninguém mais cria uma conta com ele. Quem já criou continua no chat.',
    closed: 'O cadastro deste chat está fechado. Só o operador cria convites, com “papo invite”.',
    addressTitle: 'Mande este endereço para sua equipe',
    addressHint: 'Quem conseguir abri-lo pode criar uma conta.',
    address: 'Endereço do chat',
    onlyAdmins: 'Só quem administra este chat pode convidar pessoas',
    /** @param {string[]} names */
    ask: (names) => `Peça um link a ${either.format(names)}.`,
  },

  copy: { action: 'Copiar', done: 'Copiado.', failed: 'O navegador não deixa a página copiar. O texto está selecionado: copie-o você.' },

  /** @type {Record<'removed' | 'archived' | 'deleted' | 'unknown' | 'account' | 'unseen' | 'expelled', (place: string, by?: string) => string>} */
  ended: {
    removed: (place, by) => (by ? `${by} tirou você de ${place}.` : `Tiraram você de ${place}.`),
    archived: (place, by) => `${by} arquivou ${place}.`,
    deleted: (place) => `${place} foi apagado.`,
    unknown: (place) => `Você não está mais em ${place}: tiraram você, você saiu em outro aparelho, ou o canal foi apagado.`,
    account: () => 'A conta dessa pessoa foi apagada, por isso não dá mais para escrever a ela.',
    unseen: (name) => `Você não tem mais um canal em comum com ${name}, por isso não dá para escrever a essa pessoa.`,
    expelled: (name) => `A conta ${name} está desativada, e não recebe mensagens.`,
  },
};
