export default {
  /** @param {number} count @returns {string} */
  more: (count) => (count === 1 ? 'e mais 1 conversa' : `e mais ${count} conversas`),
  dismiss: 'Dispensar',
  plainHttp: 'Limitado sem HTTPS',
  sound: {
    title: 'Som',
    label: 'Tocar um som para novas mensagens e lembretes',
    hint: 'Ele toca neste navegador, depois que você clica ou digita na página. As notificações do sistema têm seu próprio som.',
    play: 'Testar o som',
    refused: 'O navegador não tocou o som. Permita o som nesta página, e confira os alto-falantes.',
  },
};
