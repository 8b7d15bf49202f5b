export default {
  /** @param {string} time */
  asOf: (time) => `Você vê as conversas como estavam em: ${time}.`,
  notHere: 'Isto não está neste aparelho. Vai aparecer quando a conexão voltar.',
  noOlder: 'As mensagens anteriores vão aparecer quando a conexão voltar.',
};
