import { sizeText } from '../../logic/files/display.js';
import { isolate } from '../../logic/names.js';

const size = (bytes = 0) => sizeText(bytes, 'en');

/** Why an upload has ended. @type {Record<string, (failure: import('../../logic/files/transfer.js').UploadFailure) => string>} */
const reasons = {
  file_too_large: ({ limit }) => (limit ? `Too large: a file can have at most ${size(limit)}.` : 'This chat takes no files.'),
  account_quota: ({ limit, free }) => `Your files may take ${size(limit)}, and ${size(free)} is left. Delete messages with files to make room.`,
  chat_quota: ({ limit, free }) => `The chat’s files may take ${size(limit)}, and ${size(free)} is left. Ask an administrator of the chat.`,
  no_room: () => 'The chat’s disks have no more room for files. Ask an administrator of the chat.',
  too_many_files: () => 'The chat has as many files as its memory holds. Ask an administrator of the chat.',
  bucket_failed: () => 'The chat’s storage for files does not answer. Try again, or tell the chat’s operator.',
  too_many_uploads: () => 'You have 100 files that are not sent yet. Send or remove some first.',
  no_such_file: () => 'The chat no longer has this file: what is not sent expires after some hours.',
  interrupted: () => 'The page was closed before the upload ended.',
  evicted: () => 'This device no longer has the file.',
  unreadable: () => 'I could not read the file. It has changed or moved, or it is a folder.',
  location: () => 'This file may reveal where it was made, and I cannot remove that.',
  canvas: ({ limit }) => `This browser’s protection against fingerprinting keeps me from scaling the picture. Allow this site to read canvas data, or choose a JPEG or PNG of at most ${size(limit)}.`,
  proxy_limit: () => 'A proxy refuses requests of 512 KiB. The chat’s operator can fix that (docs/proxies.md).',
};

/** @type {typeof import('./pt-BR.js').default} */
export default {
  size,
  why: (failure) => reasons[failure.reason ?? '']?.(failure),
  failed: (name, why) => `${isolate(name)}: ${why}`,
  attach: 'Attach files',
  attached: 'Attached files',
  drop: 'Drop to attach',
  nowhere: 'To send a file, open a conversation in which you can write.',
  behindDialog: 'To attach a file, close this dialog first.',
  folder: (name) => `${isolate(name)} is a folder. Compress it, or choose the files in it.`,
  tooMany: (most) => `A message can have at most ${most} files. Send the others in the next one.`,
  unsendable: 'A file cannot be sent as it is. Fix that, or remove it.',

  preparing: 'Preparing…',
  queued: 'Waiting…',
  stalled: 'Waiting for a connection',
  stayOpen: 'Keep this page open: the device cannot store this file.',
  elsewhere: 'Uploading in another tab…',
  progress: (sent, all) => `${size(sent)} of ${size(all)}`,
  location: { removed: 'location removed', possible: 'may reveal its location' },
  remove: (name) => `Remove ${isolate(name)}`,
  chooseAgain: 'Choose it again',
  anyway: 'Attach it anyway',
  held: 'Will be sent when its files are uploaded.',
  stuck: 'Not sent: a file was not uploaded.',
  takeBack: 'Cancel sending',
  takenBack: 'The message was not sent. It is back in your draft.',

  deleteText: 'The message and its files disappear for everybody. This cannot be undone.',
  open: (name) => `Enlarge ${isolate(name)}`,
  download: 'Download',
  downloadNamed: (name) => `Download ${isolate(name)}`,
  share: 'Save or share',
  fetching: (bytes) => `Downloading ${size(bytes)}…`,
  fetched: 'The file is ready.',
  lost: 'This file is lost. It must be sent again.',
  notFetched: 'The file could not be downloaded. Try again.',
  notShared: 'The file could not be shared. Open the chat in Safari to download it.',
  notShown: 'This picture cannot be shown here.',
  notLoaded: 'It will load when there is a connection.',
  notPlayed: 'This browser could not play the file. Download it.',
  previous: 'Previous picture',
  next: 'Next picture',
  zoom: 'Actual size',
  position: (n, all) => `${n} of ${all}`,

  incoming: {
    title: 'Share to…',
    hint: 'Nothing is sent until you press Send.',
    leftOut: (count, bytes) => `${count === 1 ? 'One file was' : `${count} files were`} left out. You can share ${size(bytes)} at a time.`,
    undecided: 'Choose a conversation, or press Close to discard what you shared.',
    gone: 'What you shared is no longer here. Share it again.',
    problems: {
      empty: 'The other app shared nothing that Papo can take.',
      failed: 'This device could not store what you shared. Attach or paste it in the conversation instead.',
      foreign: 'Another site tried to share something to Papo. It was ignored.',
      missed: 'Papo was not ready for what you shared. Share it again, or attach it in the conversation.',
    },
  },

  portrait: {
    choose: 'Choose a picture',
    replace: 'Change the picture',
    remove: 'Remove the picture',
    saving: 'Saving the picture…',
    saved: 'The picture is saved.',
    removed: 'The picture is removed.',
    unreadable: 'This browser cannot read that file as a picture. Choose a JPEG, PNG or WebP.',
  },
};
