import { sizeText } from '../../logic/files/display.js';
import { isolate } from '../../logic/names.js';

const size = (bytes = 0) => sizeText(bytes, 'pt-BR');

/** Why an upload has ended. @type {Record<string, (failure: import('../../logic/files/transfer.js').UploadFailure) => string>} */
const reasons = {
  file_too_large: ({ limit }) => (limit ? `Grande demais: um arquivo pode ter até ${size(limit)}.` : 'Este chat não aceita arquivos.'),
  account_quota: ({ limit, free }) => `Seus arquivos podem ocupar ${size(limit)}, e o espaço livre é de ${size(free)}. Apague mensagens com arquivos para liberar espaço.`,
  chat_quota: ({ limit, free }) => `Os arquivos do chat podem ocupar ${size(limit)}, e o espaço livre é de ${size(free)}. Fale com quem administra o chat.`,
  no_room: () => 'Os discos do chat não têm mais espaço para arquivos. Fale com quem administra o chat.',
  too_many_files: () => 'O chat tem tantos arquivos quantos cabem na memória dele. Fale com quem administra o chat.',
  bucket_failed: () => 'O armazenamento de arquivos do chat não responde. Tente de novo, ou avise quem opera o chat.',
  too_many_uploads: () => 'Você tem 100 arquivos que ainda não foram enviados. Envie ou remova alguns antes.',
  no_such_file: () => 'O chat não tem mais esse arquivo: o que não é enviado vence depois de algumas horas.',
  interrupted: () => 'A página foi fechada antes do fim do envio.',
  evicted: () => 'Este aparelho não tem mais o arquivo.',
  unreadable: () => 'Não consegui ler o arquivo. Ele mudou, foi movido ou é uma pasta.',
  location: () => 'Este arquivo pode revelar onde foi feito, e não consigo remover essa informação.',
  canvas: ({ limit }) => `A proteção deste navegador contra rastreamento me impede de reduzir a imagem. Permita que este site leia dados de canvas, ou escolha um JPEG ou PNG de até ${size(limit)}.`,
  proxy_limit: () => 'Um proxy recusa pedidos de 512 KiB. Quem opera o chat pode resolver (docs/proxies.md).',
};

export default {
  size,
  why: (/** @type {import('../../logic/files/transfer.js').UploadFailure} */ failure) => /** @type {string | undefined} */ (reasons[failure.reason ?? '']?.(failure)),
  failed: (/** @type {string} */ name, /** @type {string} */ why) => `${isolate(name)}: ${why}`,
  attach: 'Anexar arquivos',
  attached: 'Arquivos anexados',
  drop: 'Solte para anexar',
  nowhere: 'Para enviar um arquivo, abra uma conversa em que você pode escrever.',
  behindDialog: 'Para anexar um arquivo, feche esta janela antes.',
  folder: (/** @type {string} */ name) => `${isolate(name)} é uma pasta. Compacte-a, ou escolha os arquivos dela.`,
  tooMany: (/** @type {number} */ most) => `Uma mensagem pode ter até ${most} arquivos. Envie os outros na próxima.`,
  unsendable: 'Um arquivo não pode ser enviado assim. Resolva isso, ou remova-o.',

  preparing: 'Preparando…',
  queued: 'Na fila…',
  stalled: 'Aguardando conexão',
  stayOpen: 'Deixe esta página aberta: o aparelho não consegue guardar este arquivo.',
  elsewhere: 'Sendo enviado em outra aba…',
  progress: (/** @type {number} */ sent, /** @type {number} */ all) => `${size(sent)} de ${size(all)}`,
  location: { removed: 'localização removida', possible: 'pode revelar a localização' },
  remove: (/** @type {string} */ name) => `Remover ${isolate(name)}`,
  chooseAgain: 'Escolher de novo',
  anyway: 'Anexar mesmo assim',
  held: 'Vai ser enviada quando os arquivos chegarem.',
  stuck: 'Não enviada: um arquivo não chegou.',
  takeBack: 'Cancelar o envio',
  takenBack: 'A mensagem não foi enviada. Ela voltou ao seu rascunho.',

  deleteText: 'A mensagem e os arquivos dela somem para todos, e não dá para voltar atrás.',
  open: (/** @type {string} */ name) => `Ampliar ${isolate(name)}`,
  download: 'Baixar',
  downloadNamed: (/** @type {string} */ name) => `Baixar ${isolate(name)}`,
  share: 'Salvar ou compartilhar',
  fetching: (/** @type {number} */ bytes) => `Baixando ${size(bytes)}…`,
  fetched: 'O arquivo está pronto.',
  lost: 'Este arquivo se perdeu. É preciso enviá-lo de novo.',
  notFetched: 'Não deu para baixar o arquivo. Tente de novo.',
  notShared: 'Não deu para compartilhar o arquivo. Abra o chat no Safari para baixá-lo.',
  notShown: 'Não dá para mostrar esta imagem aqui.',
  notLoaded: 'Vai carregar quando houver conexão.',
  notPlayed: 'Este navegador não conseguiu tocar o arquivo. Baixe-o.',
  previous: 'Imagem anterior',
  next: 'Próxima imagem',
  zoom: 'Tamanho real',
  position: (/** @type {number} */ n, /** @type {number} */ all) => `${n} de ${all}`,

  incoming: {
    title: 'Compartilhar com…',
    hint: 'Nada é enviado até você apertar Enviar.',
    leftOut: (/** @type {number} */ count, /** @type {number} */ bytes) =>
      `${count === 1 ? 'Um arquivo ficou' : `${count} arquivos ficaram`} de fora. Dá para compartilhar ${size(bytes)} por vez.`,
    undecided: 'Escolha uma conversa, ou aperte Fechar para descartar o que você compartilhou.',
    gone: 'O que você compartilhou não está mais aqui. Compartilhe de novo.',
    problems: {
      empty: 'O outro app não compartilhou nada que o Papo aceite.',
      failed: 'Este aparelho não conseguiu guardar o que você compartilhou. Anexe ou cole na conversa.',
      foreign: 'Outro site tentou compartilhar algo com o Papo. Isso foi ignorado.',
      missed: 'O Papo não estava pronto para receber o que você compartilhou. Compartilhe de novo, ou anexe na conversa.',
    },
  },

  portrait: {
    choose: 'Escolher uma foto',
    replace: 'Alterar foto',
    remove: 'Remover a foto',
    saving: 'Salvando a foto…',
    saved: 'A foto foi salva.',
    removed: 'A foto foi removida.',
    unreadable: 'Este navegador não lê esse arquivo como imagem. Escolha um JPEG, PNG ou WebP.',
  },
};
