export default {
  title: 'Seu trabalho',
  fields: { title: 'Cargo', department: 'Departamento', phone: 'Telefone' },
  whoSees: 'Os membros do chat veem estes campos, e podem buscar por eles. Os convidados não os veem.',
  saved: 'Salvo.',
  /** @param {string} name */
  titleOf: (name) => `Perfil de ${name}`,
};
