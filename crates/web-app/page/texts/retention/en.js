/** @param {number} days */
const age = (days) => (days === 1 ? '1 day' : `${days.toLocaleString('en')} days`);

/** @type {typeof import('./pt-BR.js').default} */
export default {
  title: 'Message retention',
  change: 'Change',
  changeFully: 'Change retention',
  brief: (days) => `Kept for ${age(days)}`,
  here: (days) => (days ? `Messages and files here are erased after ${age(days)}.` : 'Messages and files here are kept forever.'),
  byChat: 'That applies to the whole chat.',
  ofChat: (days) => (days ? `In the whole chat, messages and files are erased after ${age(days)}.`
    : 'Messages and files are kept forever, unless a channel sets a limit.'),
  event: (from, days) => `${from} ${days ? `set messages to be erased after ${age(days)}` : 'removed the channel’s retention limit'}`,

  titleOf: (name) => `Retention in ${name}`,
  titleOfChat: 'Retention in the whole chat',
  explainChannel: 'This applies to all messages and files of this channel, and all members see the limit.',
  explainChat: 'This applies to all channels and private conversations, and everybody sees the limit. A channel can have a shorter one.',
  keep: 'Keep forever',
  likeChat: (days) => `Follow the chat’s limit (${age(days)})`,
  erase: 'Erase after a time',
  days: 'Age in days',
  shorter: 'If the chat’s limit is shorter, that one applies.',

  confirmTitle: (days) => `Erase everything older than ${age(days)}?`,
  confirmText: (place, before, days) =>
    `${place ? `In ${place}` : 'In all channels and private conversations'}, the messages and files from before ${before} will be erased now, `
    + `for everybody, even pinned ones. Newer ones follow once they are ${age(days)} old. This cannot be undone.`,
  confirmAction: 'Erase old messages',
};
