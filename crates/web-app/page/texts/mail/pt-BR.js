export default {
  title: 'E-mail',
  invalid: 'Este não é um endereço de e-mail válido. Ele deve ser como nome@example.org, com um só @ e sem espaços, vírgulas ou pontos duplos.',
  forgotten: {
    hint: 'Você recebe um e-mail com um link para escolher outra. Suas mensagens ficam.',
    account: 'Nome ou endereço de e-mail',
    send: 'Enviar o link',
    sent: 'Se esta conta está ativa e tem um endereço confirmado, um link está a caminho, e vale por uma hora. Contas com login único não o recebem. Se nada chegar, veja a pasta de spam, ou fale com quem administra o chat.',
    paste: 'Tenho um link de quem administra o chat',
    expired: 'Este link não vale mais',
    expiredHint: 'Um link vale uma vez, e por uma hora. Peça outro.',
    resetTitle: 'Escolha uma nova senha',
    resetHint: 'Suas mensagens ficam, e as sessões nos outros aparelhos terminam.',
  },
  links: {
    toChat: 'Ir para o chat',
    confirmTitle: 'Confirme seu endereço de e-mail',
    /** @param {string} name */
    confirmHint: (name) => `O endereço que recebeu este link passa a ser o da conta ${name}.`,
    logInHint: 'Antes, entre na conta que pediu este link.',
    confirm: 'Confirmar o endereço',
    another: 'Entrar em outra conta',
    confirmed: 'Seu endereço está confirmado',
    notAdopted: 'Seu endereço de e-mail não foi salvo. Você pode informá-lo no seu perfil.',
    stopTitle: 'Parar os e-mails sobre mensagens não lidas?',
    stopHint: 'Isso vale para a conta que recebeu o e-mail, e não é preciso entrar nela.',
    stop: 'Parar estes e-mails',
    stopped: 'Estes e-mails pararam',
    stoppedHint: 'Você pode reativá-los nas configurações, em Notificações.',
    badStop: 'Este link não funciona. Desative os e-mails nas configurações, em Notificações.',
  },
  own: {
    add: 'Informar um endereço',
    change: 'Alterar o endereço',
    unconfirmed: 'Se este endereço é seu, confirme-o, para que ele sirva para redefinir sua senha. Se não é, troque-o.',
    eraseText: 'Você deixa de receber e-mails, mesmo se esquecer a senha.',
    requestText: 'Um link vai para este endereço, para confirmar que é seu. Depois ele serve para redefinir sua senha.',
    requested: 'Veja seu e-mail',
    /** @param {string} email */
    requestedText: (email) => `Um link está a caminho de ${email}. Seu endereço muda quando você o confirmar por lá.`,
    /** @param {string} email */
    goesTo: (email) => `Os e-mails vão para ${email}.`,
    noAddress: 'Sua conta não tem endereço, por isso você não recebe e-mails.',
    askAdmin: 'Sua conta não tem endereço. Quem administra o chat pode informar um.',
    unread: 'Avisar por e-mail de menções e mensagens particulares não lidas',
    unreadHint: 'Você recebe um e-mail, e nenhum outro até voltar ao chat.',
  },
  admin: {
    off: 'O e-mail está desligado',
    offText: 'Com e-mail, o chat envia convites, links para senhas esquecidas e um aviso de menções não lidas.',
    turnOn: 'Para ligá-lo, quem opera o chat define `PAPO_SMTP_URL`, `PAPO_MAIL_FROM` e `PAPO_PAGE_URL` nos servidores (docs/optional-services.md#mail). Um ensaio de restauração nunca envia e-mails.',
    on: 'O e-mail está ligado',
    failing: 'Os e-mails não estão saindo',
    /** @param {string} reason */
    problem: (reason) => `A última tentativa falhou: ${reason}`,
    /** @param {number} n */
    waiting: (n) => (n === 1 ? '1 e-mail na fila.' : `${n.toLocaleString('pt-BR')} e-mails na fila.`),
    /** @param {string} when */
    lastSent: (when) => `O último saiu em ${when}.`,
    test: 'E-mail de teste',
    testing: 'Enviando…',
    testTaken: 'O servidor de e-mail aceitou a mensagem. Veja se ela chega.',
    /** @param {string} reason */
    testFailed: (reason) => `O e-mail não foi enviado: ${reason}`,
    testUnknown: 'O resultado é desconhecido. Envie outro teste.',
    failures: 'Últimas falhas',
  },
  invite: {
    title: 'Convidar por e-mail',
    hint: 'Cada pessoa escolhe o próprio nome. O e-mail vai no idioma desta página.',
    addresses: 'Endereços',
    addressesHint: 'Separe-os com vírgulas, espaços ou linhas.',
    role: 'Convite',
    members: 'Para membros',
    guestLink: 'Para convidados, crie antes um link para eles',
    send: 'Enviar os convites',
    /** @param {string} word */
    stray: (word) => `“${word}” não é um endereço de e-mail. Nada foi enviado.`,
    /** @param {number} n */
    queued: (n) => (n === 1 ? '1 convite está sendo enviado.' : `${n.toLocaleString('pt-BR')} convites estão sendo enviados.`),
    delivery: { waiting: 'E-mail na fila', sent: 'E-mail enviado', refused: 'E-mail recusado' },
    again: 'Reenviar',
    revokeText: 'Os links de todos os convites enviados a esta pessoa deixam de valer.',
    unknownAddress: 'Endereço desconhecido',
    deactivated: 'Este endereço é de uma conta desativada. Você pode reativá-la em Pessoas.',
    hasAccount: 'O endereço deste convite já tem uma conta. Entre nela, ou fale com quem administra o chat.',
    /** @param {string} name */
    oneTitle: (name) => `Convidar ${name}?`,
    /** @param {string} email */
    oneText: (email) => `O e-mail vai para ${email}. Quem o ler fica com esta conta e com as mensagens dela.`,
    imported: 'Pessoas que ainda não entraram',
    importedHint: 'Estas contas vieram de uma importação ou de um diretório, e não têm convite ativo por e-mail, ou o e-mail foi recusado.',
    /** @param {number} n */
    all: (n) => (n === 1 ? 'Convidar 1 pessoa' : `Convidar ${n.toLocaleString('pt-BR')} pessoas`),
    allText: 'Cada pessoa recebe um e-mail que leva à própria conta e às suas mensagens. Não é possível desfazer o envio.',
    /** @param {number} n */
    withoutAddress: (n) => (n === 1 ? '1 conta não tem endereço. Você pode informá-lo em Pessoas.' : `${n.toLocaleString('pt-BR')} contas não têm endereço. Você pode informá-los em Pessoas.`),
  },
  refusals: {
    mail_off: 'Este chat não envia e-mails. Fale com quem o administra.',
    no_address: 'Esta conta não tem endereço de e-mail confirmado.',
    too_many_mails: 'Foram pedidos e-mails demais. Tente de novo em uma hora.',
    bad_mail_link: 'Este link venceu, já foi usado, ou é de outra conta.',
    address_taken: 'Outra conta já tem este endereço de e-mail.',
    no_free_place: 'Este link não tem mais vaga: todas foram usadas, ou estão reservadas para quem recebeu um e-mail.',
    account_in_use: 'Esta conta já está em uso, e não precisa de convite.',
  },
};
