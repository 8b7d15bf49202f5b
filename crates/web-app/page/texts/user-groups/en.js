/** @param {number} n */
const people = (n) => `${n.toLocaleString('en')} people`;

/** @type {typeof import('./pt-BR.js').default} */
export default {
  title: 'User groups',
  hint: 'Their people are members of this channel.',
  none: 'A tied group keeps its people in this channel.',
  sources: { sso: 'Single sign-on', scim: 'Company directory', file: 'Team file' },
  tieGroup: 'Tie a group',
  tieTitle: 'Tie a user group',
  search: 'Find a group, or type its exact name',
  nothing: 'There is no group to list. Type the exact name of one.',
  exactName: (group) => `Use the name “${group}”`,
  tieQuestion: (group, channel) => `Tie “${group}” to ${channel}?`,
  tieText: {
    sso: 'People are in the channel while they are in this group of single sign-on. A change counts from their next login.',
    scim: 'People are in the channel while they are in this group of the company directory.',
    file: 'People are in the channel while they are in this group of the team file.',
  },
  entering: (n) => (n === 0 ? 'Nobody enters now' : n === 1 ? '1 person enters now' : `${people(n)} enter now`),
  opensHistory: 'This channel is private. Everybody in the group, and everybody who joins it later, can read the channel’s whole history.',
  adminsDecide: 'Administrators can change the directory’s groups, and so let anybody in.',
  tie: 'Tie',
  untie: 'Untie',
  untieNamed: (group) => `Untie ${group}`,
  untieQuestion: (group, channel) => `Untie “${group}” from ${channel}?`,
  untieText: 'People leave if only this group has brought them. Nobody is banned.',
  leaving: (n) => (n === 0 ? 'Nobody leaves' : n === 1 ? '1 person leaves' : `${people(n)} leave`),
  tied: (from, group) => `${from} tied ${group ? `the user group “${group}”` : 'a user group'} to the channel`,
  untied: (from, group) => `${from} untied ${group ? `the user group “${group}”` : 'a user group'} from the channel`,
  refusals: {
    no_such_group: 'There is no user group with that name. Check its name and its source.',
    group_exists: 'A user group with that name exists already.',
    too_many_groups: 'A channel can be tied to 20 user groups, and the chat can have 10,000. Remove one first.',
  },
};
