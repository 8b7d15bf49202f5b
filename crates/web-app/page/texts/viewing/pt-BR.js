import { isolate } from '../../logic/names.js';

export default {
  view: (/** @type {string} */ name) => `Ver ${isolate(name)}`,
  readOn: 'Continuar lendo',
  allFiles: (/** @type {number} */ n) => `Mostrar os ${n} arquivos`,
  fewerFiles: 'Mostrar menos arquivos',
  wrap: 'Quebrar linhas longas',
  copy: 'Copiar o texto',
  copyPart: 'Copiar a parte mostrada',
  lines: (/** @type {number} */ n) => (n === 1 ? '1 linha' : `${n.toLocaleString('pt-BR')} linhas`),
  cut: (/** @type {string} */ shown, /** @type {string} */ all) => `Os primeiros ${shown} de ${all}. Baixe o arquivo para ler o resto.`,
  notText: 'Este arquivo não é texto. Baixe-o para abrir.',
  gone: 'Este arquivo não está mais disponível.',
  noneNearby: 'Não há imagem nas mensagens mais próximas. Aperte de novo para buscar mais longe.',
  files: (/** @type {number} */ n, /** @type {string} */ names) => `${n === 1 ? '1 arquivo' : `${n} arquivos`}: ${names}`,
  reactions: (/** @type {number} */ n) => (n === 1 ? '1 reação' : `${n} reações`),
  more: 'Mais sobre esta conversa',
};
