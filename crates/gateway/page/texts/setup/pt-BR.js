export default {
  refusals: {
    setup_ended: 'Este chat já tem um administrador, e por isso o link de configuração não vale mais.',
  },
  progress: 'Passos da configuração',
  steps: ['Conta', 'Equipe', 'Convite'],
  /** @param {string} team @returns {string} */
  join: (team) => `Boas-vindas à equipe ${team}`,
  emptyChat: 'Ainda não há ninguém aqui. Para administrar este chat, abra o link que `papo setup` mostra.',
  noAdmin: 'Este chat não tem administrador. Para assumir esse papel, abra o link que `papo setup` mostra.',
  ended: { title: 'Este chat já está configurado', hint: 'Ele tem um administrador, que pode convidar você ou lhe dar esse papel.' },
  expired: { title: 'Este link de configuração não vale mais', hint: 'Execute `papo setup` onde o chat roda, e abra o link que ele mostra.' },

  account: {
    title: 'Configure seu chat',
    newHint: 'Crie sua conta. Ela vai administrar este chat.',
    loginHint: 'Entre com a conta que vai administrar este chat. A senha dela não muda.',
    imported: 'Se sua conta foi importada, crie-a com o mesmo nome. As mensagens ficam.',
    /** @param {string} name @returns {string} */
    loggedIn: (name) => `Você entrou como ${name}.`,
    become: 'Assumir a administração',
    another: 'Usar outra conta',
    taken: 'Este nome já tem conta. Se ela é sua, entre. Se ainda não tem senha, dê-lhe uma no terminal, com /senha.',
    used: 'Este link já criou uma conta, ou não vale mais. Entre com essa conta, ou execute “papo setup” para ter outro link.',
  },

  team: {
    title: 'Dê um nome à sua equipe',
    name: 'Nome da equipe',
    nameHint: 'Todos no chat o veem, e também quem você convidar.',
    needsName: 'Dê um nome à equipe.',
    saved: 'Salvo.',
    picture: 'Imagem',
    afterUpgrade: 'A equipe pode ter nome e imagem quando a atualização for concluída.',
    channel: 'Primeiro canal',
    channelHint: 'Quem chegar começa por ele.',
    guard: 'Exigir boas senhas também em programas',
    guardHint: 'As senhas atuais continuam valendo. Programas antigos talvez não consigam trocá-las.',
    next: 'Continuar',
    skip: 'Pular este passo',
  },

  invite: {
    title: 'Convide sua equipe',
    link: 'Mande este link para todos',
    signOn: 'Lá as pessoas entram pelo login único.',
    closed: 'O cadastro deste chat está fechado. Para cada pessoa, execute `papo invite` onde o chat roda, e mande a ela o código com o endereço desta página.',
    finish: 'Abrir o chat',
  },

  sharing: {
    /** @param {string} host @returns {string} */
    onlyHere: (host) => `Só este computador consegue abrir ${host}.`,
    restart: 'Para deixar os outros entrarem, reinicie o chat com este comando:',
    everybody: 'Todos na sua rede passam a alcançar a página.',
    host: 'Em que endereço os outros alcançam o chat?',
    hostAfterRestart: 'Depois, informe o endereço deste computador',
    hostHint: 'No Linux, `hostname -I` o mostra.',
    example: 'Por exemplo, 192.168.1.20',
    copyCommand: 'Copiar o comando',
    localLink: 'Link só para este computador',
  },

  home: {
    begin: 'Poucos passos, e sua equipe está conversando.',
    teamStep: ['Dê um nome à sua equipe', 'Todos veem o nome no alto da página.'],
  },
};
