export default {
  create: 'Criar uma enquete',
  question: 'Pergunta',
  options: 'Opções, uma por linha',
  hint: 'Todos veem quem votou, e podem escolher várias opções.',
  needsQuestion: 'Uma enquete precisa de uma pergunta.',
  needsOptions: 'Uma enquete tem de 2 a 10 opções.',
  /** @param {string} words */
  stray: (words) => `“${words}” está fora das aspas. Aqui as enquetes nunca são anônimas, e não têm limite de votos.`,
  /** @param {number} n */
  votes: (n) => (n === 1 ? '1 voto' : `${n.toLocaleString('pt-BR')} votos`),
  /** @param {number} n */
  voted: (n) => (n === 1 ? '1 pessoa votou' : `${n.toLocaleString('pt-BR')} pessoas votaram`),
  noVotes: 'Ainda sem votos. Todos veem quem vota.',
  /** @param {string} option */
  repeated: (option) => `“${option}” aparece duas vezes. As opções precisam ser diferentes.`,
  endTitle: 'Transformar a enquete em texto comum?',
  endText: 'Uma enquete tem 📊 e a pergunta na primeira linha, e depois de 2 a 10 linhas, cada uma começando com um número diferente, como 1️⃣.',
  questionTitle: 'Alterar uma pergunta que já tem votos?',
  questionText: 'Os votos ficam, e vão parecer respostas à nova pergunta. Para perguntar outra coisa, crie uma nova enquete.',
  editTitle: 'Alterar opções que já têm votos?',
  /** @type {(option: string) => string} */
  votesLost: (option) => `Os votos em “${option}” deixam de contar.`,
  /** @type {(from: string, to: string) => string} */
  votesMoved: (from, to) => `Os votos em “${from}” passam a valer para “${to}”.`,
  /** @type {(option: string) => string} */
  votesInherited: (option) => `Os votos de uma opção removida passam a valer para “${option}”.`,
};
