export default {
  /** @param {string} time */
  asOf: (time) => `Última atualização: ${time}.`,
  notHere: 'Não está neste aparelho',
  later: 'Isto vai aparecer quando a conexão voltar.',
  noOlder: 'As mensagens anteriores vão aparecer quando a conexão voltar.',
  noReplies: 'As respostas vão aparecer quando a conexão voltar.',
  partial: 'Isto é o que está no seu aparelho. O resto vai aparecer quando a conexão voltar.',
  mustBeOpen: 'Para enviar, deixe a página aberta ou reabra-a.',
  refused: 'Algo que estava esperando não foi enviado. Abra o chat para ver o motivo.',
};
