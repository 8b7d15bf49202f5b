export default {
  open: 'Adicionar emoji',
  title: 'Emojis personalizados',
  choose: 'Escolher uma imagem',
  pictureHint: 'Imagens grandes são reduzidas. Um GIF pode ter até 1 MiB.',
  preview: 'A imagem escolhida',
  needsPicture: 'Escolha uma imagem antes.',
  name: 'Nome',
  nameHint: 'Todos no chat, inclusive convidados, poderão usá-lo como :nome:.',
  badName: "Use só letras, dígitos, _, -, + ou '. Cabem 100 letras sem acento, ou 33 japonesas.",
  add: 'Adicionar',
  filter: 'Buscar por nome ou pessoa',
  nothing: 'Nenhum emoji foi encontrado.',
  /** @param {number} n */
  more: (n) => `Há mais ${n.toLocaleString('pt-BR')}. Digite um nome para buscar.`,
  remove: 'Remover',
  /** @param {string} code */
  removeOne: (code) => `Remover ${code}`,
  removal: 'A imagem é apagada para todos. Mensagens e reações passam a mostrar o nome.',
};
