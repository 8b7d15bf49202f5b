export default {
  /** @param {string} time */
  asOf: (time) => `Última atualização: ${time}.`,
  notHere: 'Não está neste aparelho',
  later: 'Isto vai aparecer quando a conexão voltar.',
  noOlder: 'As mensagens anteriores vão aparecer quando a conexão voltar.',
  noReplies: 'As respostas vão aparecer quando a conexão voltar.',
};
