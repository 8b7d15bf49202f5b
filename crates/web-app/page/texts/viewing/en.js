import { isolate } from '../../logic/names.js';

/** @type {typeof import('./pt-BR.js').default} */
export default {
  view: (name) => `View ${isolate(name)}`,
  readOn: 'Read on',
  allFiles: (n) => `Show all ${n} files`,
  fewerFiles: 'Show fewer files',
  wrap: 'Wrap long lines',
  copy: 'Copy the text',
  copyPart: 'Copy the part that is shown',
  lines: (n) => (n === 1 ? '1 line' : `${n.toLocaleString('en')} lines`),
  cut: (shown, all) => `The first ${shown} of ${all}. Download the file for the rest.`,
  notText: 'This file is not text. Download it to open it.',
  gone: 'This file is no longer available.',
  noneNearby: 'No picture in the nearest messages. Press again to look further.',
  files: (n, names) => `${n === 1 ? '1 file' : `${n} files`}: ${names}`,
  reactions: (n) => (n === 1 ? '1 reaction' : `${n} reactions`),
  more: 'More about this conversation',
};
