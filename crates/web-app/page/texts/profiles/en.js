/** @type {typeof import('./pt-BR.js').default} */
export default {
  title: 'Your work',
  fields: { title: 'Job title', department: 'Department', phone: 'Phone' },
  whoSees: 'The members of the chat see these fields, and can search by them. Guests do not see them.',
  saved: 'Saved.',
  titleOf: (name) => `Profile of ${name}`,
};
