/** @type {typeof import('./pt-BR.js').default} */
export default {
  title: 'Handle',
  none: 'A name such as @designers, which calls this channel’s members.',
  calls: (handle) => `${handle} calls this channel’s members.`,
  set: 'Set',
  change: 'Change',
  text: 'In any conversation, it notifies those members of this channel who are there too.',
  hint: 'One word, such as designers.',
  removeHint: 'Leave it empty to remove the handle.',
  visible: 'This channel is private, but all colleagues see its handle and can use it. They do not see the channel or its members.',
  invalid: 'Use one word, such as designers. Words that call everybody, such as all and here, are taken.',
  team: 'The members of a private channel',
  members: (n) => (n === 1 ? '1 member' : `${n.toLocaleString('en')} members`),
  callTitle: 'Notify so many people?',
  callText: (handles, n) => `With ${handles}, this message calls up to ${n.toLocaleString('en')} people.`,
  more: 'More people were not notified.',
  outside: (name, handle) => `${name} belongs to ${handle}, but is not in this conversation, and was not notified.`,
  refusals: {
    handle_taken: 'An account or another channel has this name already.',
    too_many_handles: 'The chat has 1,000 handles already. Remove one first.',
  },
};
