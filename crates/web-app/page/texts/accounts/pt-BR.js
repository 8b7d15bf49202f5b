const list = new Intl.ListFormat('pt-BR');

/** @typedef {(...names: string[]) => string} Named */
/** @typedef {(n: number) => string} Counted */

export default {
  unclaimed: 'nunca entrou',
  secondFactor: 'usa segundo fator',

  guest: {
    mark: 'Convidado',
    explain: 'Convidados veem só os próprios canais, e as pessoas que estão neles.',
    warningTitle: 'Canais públicos não são secretos.',
    warning: 'Quem alcança o proxy ZeroMQ do chat, ou pode criar uma conta, ainda os lê. Deixe em canais privados o que convidados não devem ver.',
    link: 'Acesso limitado, como convidado',
    channels: 'Canais dos convidados',
    addChannel: 'Adicionar um canal',
    needsChannel: 'Adicione pelo menos um canal para os convidados.',
    end: 'Último dia de acesso (opcional)',
    newEndHint: 'O último dia dessa pessoa como convidada passou. Sem um novo, ela fica sem data final.',
    endHint: 'A conta é desativada no fim desse dia.',
    /** @param {string[]} channels @param {string} end */
    linkFor: (channels, end) => `Para convidados de ${list.format(channels) || 'canais que você não vê'}${end && `, com acesso ${end}`}`,
    /** @type {Named} */
    title: (name) => `Tornar ${name} convidado?`,
    keeps: 'Essa pessoa continua nos canais em que está, mas deixa de cuidar deles.',
    /** @type {Named} */
    endTitle: (name) => `Até quando ${name} fica?`,
    /** @type {Named} */
    isGuest: (name, end) => `${name} é convidado ${end || 'sem data final'}.`,
    /** @type {Named} */
    memberTitle: (name) => `Tornar ${name} membro?`,
    memberText: 'Membros leem todos os canais públicos, veem todo mundo e não têm data final.',
    /** @type {Named} */
    isMember: (name) => `${name} agora é membro.`,
    /** @type {Named} */
    noOwner: (name) => `${name} é convidado, e não pode cuidar de um canal.`,
    /** @type {Named} */
    self: (end) => `Você é convidado neste chat${end && ` ${end}`}.`,
    noPassword: 'Qualquer pessoa pode usar um nome sem senha, por isso ele não pode ser de um convidado.',
    noChannel: 'Você é convidado, e não está em nenhum canal agora. Peça a quem mandou o convite que adicione você a um.',
    leave: 'Como convidado, você deixa de ver este canal, e não volta por conta própria. Quem cuida do canal ou do chat teria de adicionar você.',
  },

  email: {
    /** @type {Named} */
    title: (name) => `E-mail de ${name}`,
    label: 'Endereço de e-mail',
    hint: 'Deixe em branco para apagar o endereço.',
    whoSees: 'Só essa pessoa, quem administra o chat e os bots autorizados o veem.',
    claims: 'O primeiro login único com este endereço verificado fica com a conta e as mensagens dela.',
    own: 'Só você, quem administra o chat e os bots autorizados veem seu e-mail.',
    erase: 'Apagar',
    eraseTitle: 'Apagar seu endereço de e-mail?',
    eraseText: 'Só quem administra o chat, ou o diretório da sua empresa, pode defini-lo de novo.',
  },

  deactivate: {
    /** @type {Named} */
    title: (name) => `Desativar a conta de ${name}?`,
    text: 'As sessões, a senha, os tokens e as notificações dessa pessoa terminam na hora. As mensagens continuam. Você pode reativar a conta depois.',
    /** @type {Named} */
    done: (name) => `A conta de ${name} foi desativada.`,
  },

  handover: {
    admins: 'a administração',
    role: 'Essa pessoa deixa de administrar o chat.',
    /** @type {Named} */
    channel: (name, heir) => `#${name} passa para ${heir}.`,
    /** @type {Named} */
    abandoned: (name) => `Não resta ninguém que possa cuidar de #${name}.`,
    /** @type {Counted} */
    hidden: (n) => `Essa pessoa deixa de cuidar de ${n === 1 ? '1 canal privado' : `${n} canais privados`} que você não vê.`,
    /** @type {Named} */
    hook: (name, channel, heir) => `O webhook “${name}” continua publicando em #${channel}, e passa para ${heir}.`,
    /** @type {Named} */
    bot: (name) => `O bot ${name} passa para a administração.`,
    /** @type {Named} */
    botToken: (name) => `O bot ${name} perde os tokens que essa pessoa criou.`,
    /** @type {Counted} */
    tokens: (n) => `${n === 1 ? '1 token deixa' : `${n} tokens deixam`} de valer.`,
    /** @type {Counted} */
    links: (n) => `${n === 1 ? '1 link de convite que essa pessoa criou ou usou deixa' : `${n} links de convite que essa pessoa criou ou usou deixam`} de valer.`,
    nothing: 'Nenhum canal, webhook ou bot passa para outra pessoa.',
  },

  reactivate: {
    /** @type {Named} */
    title: (name) => `Reativar a conta de ${name}?`,
    text: 'Essa pessoa volta aos canais dela. A senha e os tokens antigos continuam sem valer.',
    bySso: 'Ela pode usar o login único de novo.',
    byLink: 'Em seguida você recebe um link para ela escolher uma senha nova.',
    byOperator: 'Só o operador cria o link para a senha nova dela, com “papo invite”.',
    /** @type {Named} */
    done: (name) => `A conta de ${name} foi reativada.`,
  },

  deletion: {
    withMessages: 'Apagar antes todas as mensagens e os arquivos da conta',
    hint: 'Eles somem para todo mundo, também nas conversas particulares. Depois de apagar a conta, isso não é mais possível.',
    deactivates: 'Com esta opção, a conta é desativada na hora.',
    askAdministrator: 'Quem administra o chat pode apagar todas as mensagens da conta, mas só enquanto ela existir.',
    waiting: 'As mensagens estão sendo apagadas, e depois vem a conta. Se você cancelar ou sair agora, as mensagens somem mesmo assim, mas a conta fica até você apagá-la de novo.',
    /** @type {Named} */
    stopped: (name) => `A conta de ${name} não foi apagada.`,
  },

  deleteMessages: {
    /** @type {Named} */
    title: (name) => `Apagar todas as mensagens de ${name}?`,
    text: 'As mensagens e os arquivos dessa conta somem para todo mundo, em todos os canais e conversas particulares. Não dá para voltar atrás.',
    /** @type {Named} */
    done: (name) => `As mensagens de ${name} estão sendo apagadas.`,
  },
};
