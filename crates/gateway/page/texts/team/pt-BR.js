export default {
  profile: {
    title: 'Perfil',
    displayName: 'Nome de exibição',
    hint: (/** @type {string} */ user) => `Os outros o veem no lugar de “${user}”, que continua sendo seu nome para entrar.`,
    rules: 'Um nome de exibição tem no máximo 64 letras, e não tem dois-pontos.',
    saved: (/** @type {string} */ name) => `Salvo. Os outros veem você como “${name}”.`,
  },
};
