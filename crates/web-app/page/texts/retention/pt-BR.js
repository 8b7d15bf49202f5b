/** @param {number} days */
const age = (days) => (days === 1 ? '1 dia' : `${days.toLocaleString('pt-BR')} dias`);

export default {
  title: 'Retenção de mensagens',
  change: 'Alterar',
  changeFully: 'Alterar a retenção',
  brief: (/** @type {number} */ days) => `Retenção: ${age(days)}`,
  here: (/** @type {number} */ days) =>
    (days ? `Aqui, mensagens e arquivos são apagados após ${age(days)}.` : 'Aqui, mensagens e arquivos ficam guardados para sempre.'),
  byChat: 'Isso vale para o chat inteiro.',
  ofChat: (/** @type {number} */ days) => (days ? `Em todo o chat, mensagens e arquivos são apagados após ${age(days)}.`
    : 'Mensagens e arquivos ficam guardados para sempre, a não ser que um canal defina um prazo.'),
  event: (/** @type {string} */ from, /** @type {number} */ days) =>
    `${from} ${days ? `definiu que as mensagens são apagadas após ${age(days)}` : 'tirou o prazo de retenção do canal'}`,

  titleOf: (/** @type {string} */ name) => `Retenção em ${name}`,
  titleOfChat: 'Retenção no chat inteiro',
  explainChannel: 'Vale para todas as mensagens e arquivos deste canal, e todos os membros veem o prazo.',
  explainChat: 'Vale para todos os canais e conversas particulares, e todos veem o prazo. Um canal pode ter um prazo menor.',
  keep: 'Guardar para sempre',
  likeChat: (/** @type {number} */ days) => `Seguir o prazo do chat (${age(days)})`,
  erase: 'Apagar após um prazo',
  days: 'Prazo em dias',
  shorter: 'Se o prazo do chat for menor, vale o do chat.',

  confirmTitle: (/** @type {number} */ days) => `Apagar tudo o que tem mais de ${age(days)}?`,
  confirmText: (/** @type {string | undefined} */ place, /** @type {string} */ before, /** @type {number} */ days) =>
    `${place ? `Em ${place}` : 'Em todos os canais e conversas particulares'}, as mensagens e os arquivos de antes de ${before} serão apagados agora, `
    + `para todos, mesmo os fixados. Os mais novos, assim que tiverem ${age(days)}. Não dá para desfazer.`,
  confirmAction: 'Apagar mensagens antigas',
};
