export default {
  messages: 'Não lidas acima',
  mentions: 'Falam com você acima',
  held: 'Marcada como não lida',
  jump: 'Ver',
  jumpLabel: 'Ver o que não foi lido',
  markRead: 'Marcar como lidas',
};
