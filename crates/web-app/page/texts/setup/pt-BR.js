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
    nameHint: 'Aparece para todos no chat e para quem você convidar.',
    needsName: 'Dê um nome à equipe.',
    saved: 'Salvo.',
    picture: 'Imagem',
    channel: 'Primeiro canal',
    channelHint: 'Quem chegar começa por ele.',
    next: 'Continuar',
    skip: 'Pular este passo',
  },

  invite: {
    title: 'Convide sua equipe',
    link: 'Mande este link para todos',
    signOn: 'Lá as pessoas entram pelo login único.',
    closed: 'O cadastro deste chat está fechado. Para cada pessoa, execute `papo invite` onde o chat roda, e mande a ela o código com o endereço desta página.',
    open: [
      'O cadastro está aberto',
      'Quem acessa o chat pode criar uma conta, mesmo sem o link. Para admitir só quem tem convite, reinicie-o sem `--registration open`.',
    ],
    plainHttp: [
      'Alguns recursos precisam de HTTPS',
      'Em HTTP simples, nada é criptografado, e o Papo só toca em uma aba aberta. É preciso HTTPS para receber notificações do sistema, '
        + 'gravar mensagens de voz, abrir sem rede e instalar o aplicativo (docs/install.md#plain-http).',
    ],
    finish: 'Abrir o chat',
  },

  sharing: {
    twoSteps: 'Em dois passos você tem um link que funciona em outros computadores.',
    restart: 'Reinicie o chat com este comando',
    listen: 'Abra o chat para outros computadores',
    howToListen: 'Se ainda não fez isso, inicie o gateway com `--listen 0.0.0.0:8080` ou coloque-o atrás de um proxy reverso.',
    /** @param {string} host @returns {string} */
    reach: (host) => `Assim, todos na sua rede podem acessá-lo. ${host} só funciona neste computador.`,
    host: 'Informe o endereço do servidor para gerar o link',
    hostHint: 'No Linux, descubra com `hostname -I`.',
    /** @param {string} address @returns {string} */
    refusedName: (address) => 'Sem HTTPS, o chat recusa este nome, e o link ainda não funciona. Informe o endereço IP, '
      + `ou reinicie o chat com \`--page-url\` ou \`PAPO_PAGE_URL\` igual a ${address}`,
    example: 'Por exemplo, 192.168.1.20',
    copyCommand: 'Copiar o comando',
    localLink: 'Link só para este computador',
  },

  home: {
    begin: 'Prepare o chat para a sua equipe.',
    teamStep: ['Dê um nome à sua equipe', 'Todos veem o nome no alto da página.'],
  },
};
