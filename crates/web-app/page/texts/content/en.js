export default {
  copyCode: 'Copy the code',
  copySource: 'Copy the text',
  notCopied: 'The browser does not let the page copy. Select the text, and copy it yourself.',
  unfold: 'Show more',
  fold: 'Show less',
  done: 'Done',
  notDone: 'Not done',
};
