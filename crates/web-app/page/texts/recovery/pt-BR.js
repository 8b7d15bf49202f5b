/** @typedef {(name: string) => string} Named */

export default {
  suspends: 'Os e-mails e os logins que ela definiu nos últimos 30 dias são suspensos, também os de outras pessoas. Você os revisa em seguida.',
  /** @type {Named} */
  title: (name) => `Acessos dados por ${name}`,
  hint: 'Isto foi feito com esta conta nos últimos 30 dias, ou por meio dela. Se outra pessoa a usou, confira cada item.',
  nothing: 'Esta conta não deu nenhum acesso nesse período.',
  suspended: 'Suspensos',
  suspendedHint: 'Estes e-mails não recebem nada, e estes logins são recusados. Troque ou apague o e-mail que a pessoa não reconhece, e restabeleça só o que é dela.',
  ownHint: 'Se estão certos, peça a quem administra o chat que os restabeleça. Você pode apagar o seu e-mail, ou escolher outro nas configurações.',
  working: 'Não suspensos',
  workingHint: 'Isto continua valendo até que alguém o encerre. Se ninguém reconhece um item, revogue-o ou remova-o, desative a conta, tire a pessoa da administração ou apague o bot. Consulte na auditoria uma configuração alterada.',
  /** @type {Record<string, (user: string, channel: string) => string>} */
  kinds: {
    address: (user) => `E-mail de ${user}`,
    login: (user) => `Login único de ${user}`,
    password: (user) => `Senha nova de ${user}`,
    second_factor: (user) => `Mudança na verificação em duas etapas de ${user}`,
    account: (user) => `Conta de ${user}`,
    role: (user) => `${user} administra o chat`,
    bot: (user) => `Bot ${user}`,
    hook: (user, channel) => `Webhook ${user} em ${channel}`,
    member: (user, channel) => `${user} em ${channel}`,
    link: () => 'Link de convite que esta conta pôde copiar',
  },
  /** @type {Named} */
  suspendedAddress: (address) => `E-mail suspenso: ${address}`,
  suspendedLogin: 'Login único suspenso',
  throughAddress: 'Ela foi redefinida por um e-mail desta lista, e um invasor pode conhecê-la. Recupere esta conta também.',
  /** @type {Named} */
  linkBy: (name) => `por um link de ${name}, que esta conta pôde copiar`,
  replaced: 'já substituído',
  /** @type {Named} */
  by: (name) => `por ${name}`,
  /** @type {(n: number) => string} */
  hidden: (n) => `${n === 1 ? 'Mais 1 item é' : `Mais ${n} itens são`} de canais privados que você não vê. O operador vê tudo com “papo review”.`,
  more: 'Mostrar mais',
  manage: 'Gerenciar',
  revoke: 'Revogar',
  remove: 'Remover',
  replace: 'Trocar',
  erase: 'Apagar',
  recover: 'Recuperar',
  /** @type {Named} */
  recoverTitle: (name) => `Recuperar também a conta de ${name}?`,
  recoverText: 'As sessões e os tokens dessa pessoa terminam, e os e-mails e os logins que ela definiu nos últimos 30 dias são suspensos.',
  thenLink: 'Em seguida você recebe um link para uma senha nova. Mande-o logo, porque a senha atual vale até que ele seja usado.',
  thenOperator: 'A senha atual vale até que o operador a redefina com “papo invite”.',
  /** @type {Record<string, string>} */
  questions: {
    hook: 'Revogar este webhook?',
    link: 'Revogar este link de convite?',
    member: 'Remover esta pessoa do canal?',
    address: 'Apagar este e-mail?',
  },
  reinstate: 'Restabelecer',
  reinstateAddress: 'Restabelecer este e-mail?',
  reinstateLogin: 'Restabelecer este login?',
  /** @type {(n: number) => string} */
  reinstateAll: (n) => `Restabelecer estes ${n} e-mails`,
  reinstateText: 'Quem controla um e-mail ou um login pode entrar na conta, e ler as mensagens privadas dela.',
};
