/** @type {typeof import('./pt-BR.js').default} */
export default {
  open: 'Add emoji',
  title: 'Custom emoji',
  choose: 'Choose a picture',
  pictureHint: 'Large pictures are scaled down. A GIF can have up to 1 MiB.',
  preview: 'The chosen picture',
  needsPicture: 'Choose a picture first.',
  name: 'Name',
  nameHint: 'Everybody in the chat, including guests, can then use it as :name:.',
  badName: "Use only letters, digits, _, -, + or '. A name can have 100 plain letters, or 33 Japanese ones.",
  add: 'Add',
  filter: 'Find by name or person',
  nothing: 'No emoji was found.',
  more: (n) => `${n.toLocaleString('en')} more. Type a name to search.`,
  remove: 'Remove',
  removeOne: (code) => `Remove ${code}`,
  removal: 'The picture is erased for everybody. Messages and reactions then show its name.',
};
