export default {
  name: 'Mensagem de voz',
  record: 'Gravar uma mensagem de voz',
  asking: 'Aguardando o microfone…',
  recording: 'Gravando',
  stop: 'Parar',
  discard: 'Descartar a gravação',
  unsent: 'Ainda não enviada',
  kept: 'A gravação parou. Ela ficou no rascunho em que você a começou.',
  cut: 'A gravação chegou ao limite e parou. O que você disse até ali foi guardado.',
  empty: 'Nada foi gravado. Aperte o microfone uma vez, fale e depois aperte Parar.',
  insecure: 'Os navegadores só liberam o microfone com HTTPS, que este endereço não tem. Peça isso a quem opera o chat, ou anexe uma gravação de outro aplicativo.',
  failed: 'Não foi possível ligar o microfone. Feche outros aplicativos que o usam e tente de novo.',
  /** By the names of the browser's errors. @type {Record<string, string>} */
  problems: {
    NotAllowedError: 'O microfone está bloqueado. Libere-o para este site nas configurações do navegador ou do aparelho e tente de novo.',
    NotFoundError: 'Nenhum microfone foi encontrado. Conecte um e tente de novo.',
    NotSupportedError: 'Este navegador não grava som. Anexe uma gravação de outro aplicativo.',
  },
};
