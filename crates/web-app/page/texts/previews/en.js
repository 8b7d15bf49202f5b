/** @type {typeof import('./pt-BR.js').default} */
export default {
  title: 'Preview of the link',
  dismiss: 'Send without this preview',
  remove: 'Remove the preview',
  removeText: 'It is erased for everybody. The message and its link stay.',
};
