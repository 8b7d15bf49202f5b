/** @typedef {(name: string) => string} Named */
/** @typedef {(name: string, other: string) => string} Paired */

export default {
  refusals: {
    weak_password: 'Essa senha é fácil demais de adivinhar. Use ao menos 8 caracteres, e evite o seu nome, senhas comuns e sequências como 12345678.',
    passwords_off: 'As senhas estão desativadas neste chat. A entrada é pelo login único, e só o operador pode convidar alguém sem ele.',
    no_sign_on: 'Conecte antes a sua própria conta ao login único, senão você não conseguiria entrar de novo.',
    account_deactivated: 'Essa conta está desativada. Reative-a antes, se a pessoa puder voltar.',
    not_a_person: 'Este nome é de um bot, de um webhook ou das menções de um canal. Uma pessoa precisa de um convite para outro nome.',
    address_suspended: 'Este e-mail está suspenso, porque um invasor pode tê-lo definido. Troque-o ou apague-o. Se ele está certo, quem administra o chat pode restabelecê-lo na revisão da conta recuperada.',
    login_suspended: 'Este login está suspenso, porque um invasor pode tê-lo conectado. Se ele está certo, quem administra o chat pode restabelecê-lo na revisão da conta recuperada.',
    no_such_device: 'Esse aparelho não está mais na lista.',
    no_such_login: 'Esse login não está mais esperando. Peça à pessoa que tente entrar de novo.',
  },
  endedAccess: 'Uma conta desativada também não entra, como a de um convidado cujo acesso terminou. Nesse caso, fale com quem administra o chat.',
  onlyOperator: 'Só o operador pode fazer isso com outro administrador, ou enquanto o cadastro está fechado.',

  refused: {
    title: 'Logins recusados',
    hint: 'Estas pessoas tentaram o login único, e talvez já tenham conta. Se a conta não é de quem tentou, admita o login como outra pessoa.',
    /** @param {number} n @returns {string} */
    waiting: (n) => (n === 1 ? '1 login recusado' : `${n} logins recusados`),
    nameless: 'Alguém sem nome',
    verified: 'verificado',
    unverified: 'não verificado',
    /** @type {Record<string, Named>} */
    reasons: {
      in_use: (name) => `Corresponde à conta ${name}, que está em uso.`,
      unverified: (name) => `Corresponde à conta ${name}, mas sem prova.`,
      deactivated: (name) => `Corresponde à conta ${name}, que foi desativada.`,
      disconnected: (name) => `Já esteve conectado à conta ${name}.`,
      deleted: () => 'Corresponde a uma conta que foi apagada.',
      same_name: (name) => `Tem o mesmo nome que ${name}.`,
      ambiguous: () => 'Corresponde a várias contas.',
      other_person: (name) => `Corresponde à conta ${name}, que parece ser de outra pessoa.`,
    },
    /** @type {Record<string, string>} */
    remedies: {
      in_use: 'Se a conta é dessa pessoa, ela escolhe “Entrar e conectar” e digita a senha.',
      unverified: 'Se a conta é dessa pessoa, peça ao provedor que verifique o e-mail dela.',
      deactivated: 'Reative a conta se a pessoa pode voltar. Confira se não é alguém novo com o mesmo e-mail.',
      disconnected: 'Uma senha nova desconectou este login. A pessoa escolhe “Entrar e conectar” e digita essa senha.',
      deleted: 'Se a pessoa pode voltar, admita-a como outra pessoa. Se ela era convidada, torne-a convidada de novo.',
      same_name: 'Pergunte à pessoa se a conta é dela, e então conecte.',
      ambiguous: 'Pergunte à pessoa qual é a dela, e então conecte.',
      other_person: 'A conta tem outro login, como depois de uma troca de provedor. Pergunte à pessoa se a conta é dela, e então conecte.',
    },
    connect: 'Conectar',
    connectTitle: 'Conectar este login a uma conta?',
    connectText: 'Este login recebe a conta, com as mensagens privadas dela, no lugar do login único que ela tiver. O dono da conta é avisado.',
    noProof: 'O provedor não verificou nenhum e-mail deste login, então qualquer um pode ter digitado esses dados. Pergunte à pessoa se foi ela.',
    account: 'Conta',
    /** @type {Named} */
    connected: (name) => `O próximo login entra na conta de ${name}.`,
    ownAccount: 'Conecte a sua própria conta na seção “Login único”, junto ao seu perfil.',
    admit: 'Admitir como outra pessoa',
    admitText: 'O próximo login dessa pessoa cria uma conta nova e vazia. Só faça isso se ela ainda não tiver uma.',
    stillConnected: 'Este login ainda pertence a uma conta. Reative ou apague essa conta, ou conecte o login a outra.',
    admitted: 'O próximo login cria uma conta nova.',
    dismiss: 'Descartar',
  },

  doubles: {
    title: 'Possíveis contas duplicadas',
    hint: 'Desativar uma conta só alcança a outra se o par estiver confirmado.',
    /** @type {Paired} */
    pair: (name, other) => `${name} e ${other}`,
    /** @type {Record<string, string>} */
    reasons: { address: 'Mesmo e-mail', name: 'Nomes parecidos', administrator: 'Par feito por um administrador' },
    confirmed: 'confirmado',
    unconfirmed: 'não confirmado',
    /** @type {Named} */
    isRemoved: (name) => `a conta ${name} está desativada`,
    decide: 'Decidir',
    same: 'Mesma pessoa',
    sameText: 'Desativar uma das contas passa a desativar as duas. Se o diretório da empresa já desativou uma, a outra é desativada agora.',
    different: 'Pessoas diferentes',
    differentText: 'O par sai desta lista, e desativar uma das contas deixa a outra ativa.',
    /** @type {Named} */
    keep: (name) => `Manter só ${name}`,
    /** @type {Paired} */
    keepText: (name, other) => `A conta ${other} é desativada, e o login único dela passa a entrar em ${name}, com as mensagens privadas de lá. Nenhuma mensagem muda de lugar.`,
    /** @type {Named} */
    goesToo: (name) => `A conta ${name} é da mesma pessoa, e também é desativada.`,
    /** @type {Named} */
    stays: (name) => `A conta ${name} pode ser da mesma pessoa, e continua ativa.`,
  },

  sessions: {
    /** @type {Named} */
    title: (name) => `Encerrar todas as sessões de ${name}?`,
    text: 'As sessões, os tokens e as notificações terminam em todos os aparelhos, assim como os convites que a pessoa criou. Ela pode entrar de novo. Se um aparelho perdido guarda a senha, ou tem uma sessão no provedor de login, é preciso cuidar disso também.',
    /** @type {Named} */
    done: (name) => `Todas as sessões de ${name} foram encerradas.`,
  },

  factor: {
    /** @type {Named} */
    title: (name) => `Redefinir a verificação em duas etapas de ${name}?`,
    text: 'A senha basta para entrar na conta, até a pessoa configurar a verificação de novo. Confirme que o pedido veio dela.',
    /** @type {Named} */
    done: (name) => `A verificação em duas etapas de ${name} foi redefinida.`,
    byPassword: 'Desativar com a minha senha',
    byPasswordText: 'A sua senha basta por um dia depois de você usar o último código de recuperação.',
    tooLate: 'Esse dia já passou. Use um código do aplicativo, ou peça a um administrador para redefinir a sua verificação.',
  },

  passwords: {
    hint: 'Ao menos 8 caracteres. Algumas palavras dão uma boa senha.',
    guard: 'Aplicar a política de senhas em todo lugar',
    guardHint: 'Também no terminal e em outros programas, uma senha nova não pode ser fraca, e exige a atual. Programas antigos não conseguem mais alterar senhas.',
    off: 'Desativar as senhas',
    offHint: 'Todo mundo entra com o login único. Os tokens continuam funcionando.',
    offNeedsSignOn: 'É preciso configurar o login único antes, senão ninguém conseguiria entrar.',
    offText: 'Quem entrou com senha é desconectado, e isso pode incluir você. O operador pode deixar alguém voltar, com “papo invite”.',
    /** @param {number} n @returns {string} */
    lockedOut: (n) => (n === 1 ? '1 pessoa só tem senha, e ficará sem acesso.' : `${n} pessoas só têm senha, e ficarão sem acesso.`),
    areOff: 'Este chat usa o login único.',
    use: 'Usar uma senha',
    drop: 'Remover a minha senha',
    dropText: 'Você passa a entrar só com o login único. A sua verificação em duas etapas neste chat é removida, e os seus aparelhos podem ter de entrar de novo.',
    dropped: 'Sua senha foi removida.',
    disconnects: 'Usar este link desconecta o login único. Ele é recusado para essa pessoa até a conta ser conectada de novo.',
  },

  invitations: {
    title: 'Convites ativos',
    /** @type {Named} */
    by: (name) => (name ? `De ${name}` : 'Do operador'),
    /** @type {Named} */
    revoke: (name) => `Revogar o convite para ${name}`,
    revokeText: 'O link deixa de valer. Se o nome tem uma conta, ela fica como está.',
    /** @type {Named} */
    guestHint: (name) => `Este navegador está na conta de convidado ${name}. Um link para convidados acrescenta os canais dele a essa conta.`,
    /** @type {Named} */
    join: (name) => `Participar como ${name}`,
    ended: 'Este convite não vale mais',
    /** @param {number} n */
    reserved: (n) => `Reservas por e-mail: ${n.toLocaleString('pt-BR')}`,
    blockedLinks: 'Links que não funcionam agora',
    blocked: 'Convites que não funcionam agora',
    /** @type {Record<string, string>} */
    obstacles: {
      registration_closed: 'O cadastro está fechado',
      passwords_off: 'As senhas estão desativadas',
      account_protected: 'Agora só o operador pode convidar essa pessoa',
      places_reserved: 'As vagas livres estão reservadas para quem recebeu um e-mail',
    },
    notForGuest: 'Este link não acrescentou nenhum canal: ele não é para convidados, ou não vale mais. Fale com quem o mandou.',
  },

  notices: {
    title: 'Notificações da conta',
    dismiss: 'Entendi',
    /** @type {Record<string, Paired>} */
    kinds: {
      login_connected: (by) => `${by} conectou um login único à sua conta.`,
      address_changed: (by) => `${by} mudou o seu e-mail.`,
      sessions_ended: (by) => `${by} encerrou todas as suas sessões e os seus tokens.`,
      second_factor_reset: (by) => `${by} desativou a sua verificação em duas etapas. Você pode configurá-la de novo.`,
      address_suspended: () => 'O seu e-mail foi suspenso, porque outra pessoa pode tê-lo definido. Troque-o nas configurações, ou peça a quem administra o chat que o restabeleça.',
      login_suspended: () => 'O seu login único foi suspenso, porque outra pessoa pode tê-lo conectado. Se ele é seu, peça a quem administra o chat que o restabeleça.',
      admin_left: (_, user) => `${user} não administra mais o chat.`,
      link_ended: (_, user) => `Um link de convite deixou de valer, porque ${user} poderia voltar com ele.`,
    },
    newLink: 'Criar um link novo',
    newLinkTitle: 'Novo link de convite',
    newLinkText: 'Ele dá o mesmo acesso que o anterior. Mande-o para quem ainda não entrou.',
    /** @type {Named} */
    other: (by) => `${by} alterou a sua conta.`,
  },
};
