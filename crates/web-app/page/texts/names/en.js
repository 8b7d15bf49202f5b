/** @type {typeof import('./pt-BR.js').default} */
export default {
  takenBy: {
    person: 'A person has that name. Choose another one.',
    deactivated_person: 'A person whose account is deactivated has that name. Choose another one.',
    invited_person: 'That name is kept for a person who is invited. Choose another one, or revoke the invitation.',
    bot: 'A bot has that name. Choose another one.',
    webhook: 'A webhook has that name. Choose another one.',
    revoked_webhook: 'A revoked webhook had that name, and its messages keep it. Choose another one.',
    handle: 'That name is the handle that mentions the members of a channel. Choose another one.',
    channel: 'A channel has that name. Choose another one.',
    archived_channel: 'An archived channel has that name. Choose another one.',
    renamed_channel: 'That is a former name of a renamed channel, and still leads there. Choose another one.',
    group: 'A group conversation has that name. Choose another one.',
  },
  errors: {
    name_empty: 'Enter a name.',
    name_too_long: 'That name is too long. Use at most 64 letters.',
    name_edge: 'A name cannot begin or end with a space.',
    name_whitespace: 'Use only single spaces between the words of a name.',
    name_control: 'A name cannot have tabs, line breaks or other control characters.',
    name_invisible: 'That name has an invisible or unknown character. If you pasted it, type it instead.',
    name_colon: 'A name cannot have a colon.',
    name_reserved: 'Papo reserves that name for itself. Choose another one.',
    name_blank: 'A name needs at least one visible character.',
  },
};
