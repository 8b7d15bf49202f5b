export default {
  mark: 'arquivo da equipe',
  sets: 'O arquivo da equipe define isto. A próxima aplicação dele desfaz uma mudança.',
  channel: 'O arquivo da equipe gerencia este canal.',
  members: 'O arquivo da equipe traz parte dos membros.',
  bot: 'O arquivo da equipe gerencia este bot. A próxima aplicação dele desfaz uma mudança no que ele define.',
  hook: 'O arquivo da equipe gerencia este webhook. A próxima aplicação dele desfaz uma mudança no que ele define.',
  tiesAgain: 'O arquivo da equipe vincula este grupo. A próxima aplicação dele refaz o vínculo.',
  needsToken: 'Este token vem do arquivo da equipe, que nunca reativa um token revogado. O operador terá de pôr um novo no lugar.',
};
