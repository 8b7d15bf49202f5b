/** @type {typeof import('./pt-BR.js').default} */
export default {
  create: 'Create a poll',
  question: 'Question',
  options: 'Options, one on each line',
  hint: 'Everybody sees who voted, and can choose several options.',
  needsQuestion: 'A poll needs a question.',
  needsOptions: 'A poll has 2 to 10 options.',
  stray: (words) => `“${words}” is outside the quotes. Polls here are never anonymous, and have no limit of votes.`,
  votes: (n) => (n === 1 ? '1 vote' : `${n.toLocaleString('en')} votes`),
  voted: (n) => (n === 1 ? '1 person has voted' : `${n.toLocaleString('en')} people have voted`),
  noVotes: 'No votes yet. Everybody sees who votes.',
  repeated: (option) => `“${option}” is there twice. Each option must be different.`,
  endTitle: 'Turn the poll into plain text?',
  endText: 'A poll has 📊 and its question on the first line, and then 2 to 10 lines that each begin with a different number, such as 1️⃣.',
  editTitle: 'Change options that have votes?',
  editText: 'A vote stays with its number, so it will count for whatever you write there.',
};
