/** @type {Record<string, string>} */
const problems = {
  view_too_large: 'é grande demais',
  invalid_view: 'não é válido',
  file_input: 'tem um campo para arquivos',
  rich_text_input: 'tem um campo para texto formatado',
  dialog: 'é um dos diálogos antigos do Slack',
};

export default {
  back: 'Voltar',
  sendAgain: 'Enviar de novo',
  unanswered: (/** @type {string} */ bot) => `${bot} não respondeu, mas pode ter recebido este formulário. Confira antes de enviar de novo.`,
  unexplained: (/** @type {string} */ bot) => `${bot} recebeu este formulário, mas não o aceitou. Envie de novo para ver o motivo.`,
  says: (/** @type {string} */ bot, /** @type {string} */ error) => `${bot} diz: ${error}`,
  problem: (/** @type {string} */ bot, /** @type {string} */ problem) =>
    `O Papo não consegue mostrar o que ${bot} enviou, porque ${problems[problem] ?? `precisa de ${problem}`}. Avise quem cuida do bot.`,
  ended: (/** @type {string} */ title, /** @type {boolean} */ wasSent) =>
    `O formulário “${title}” não está mais aberto.${wasSent ? ' O bot provavelmente acabou aceitando o envio.' : ''}`,
  aside: (/** @type {string} */ title, /** @type {string} */ bot) => `Você não terminou “${title}” para ${bot}.`,
  asideSent: (/** @type {string} */ title, /** @type {string} */ bot) => `“${title}” espera a resposta de ${bot}.`,
  resume: 'Continuar',
  keep: 'Manter',
  discard: 'Descartar',
  discardTitle: 'Descartar este formulário?',
  discardText: 'O que você preencheu vai se perder.',
  discardSent: (/** @type {string} */ bot) => `Você já o enviou, e ${bot} ainda pode processá-lo. Você não verá a resposta aqui.`,

  tabs: 'Abas do app',
  home: 'Início',
  messages: 'Mensagens',
  noHome: 'Ainda não há nada aqui',
  noHomeText: (/** @type {string} */ bot) => `${bot} não preencheu esta aba para você. O bot pode estar desconectado.`,

  apps: 'Apps',
  findApp: 'Procure um app ou um atalho',
  shortcuts: 'Atalhos dos apps',
  moreShortcuts: 'Mais atalhos…',
  findShortcut: 'Procure um atalho',
  nothing: 'Nada tem esse nome.',

  refusals: {
    no_such_view: 'O formulário não está mais aberto.',
    view_changed: 'O bot acabou de mudar o que mostra. Confira e tente de novo.',
    submission_waits: 'O formulário já foi enviado, e espera a resposta do bot.',
    invalid_values: 'Um dos valores não é permitido. Confira e tente de novo.',
    bot_cannot_read: 'O bot não pode ler esta conversa.',
  },
};
