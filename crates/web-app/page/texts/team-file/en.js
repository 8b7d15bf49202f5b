/** @type {typeof import('./pt-BR.js').default} */
export default {
  mark: 'team file',
  sets: 'The team file sets this. Its next run undoes a change.',
  channel: 'The team file manages this channel.',
  members: 'The team file brings some of the members.',
  bot: 'The team file manages this bot. Its next run undoes a change to what it sets.',
  hook: 'The team file manages this webhook. Its next run undoes a change to what it sets.',
  tiesAgain: 'The team file ties this group. Its next run ties it again.',
  needsToken: 'This token comes from the team file, which never revives a revoked one. An operator must then give the file a new token.',
};
