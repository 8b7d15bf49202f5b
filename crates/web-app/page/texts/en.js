import accounts from './accounts/en.js';
import activity from './activity/en.js';
import arranging from './arranging/en.js';
import attention from './attention/en.js';
import audit from './audit/en.js';
import blocks from './blocks/en.js';
import bots from './bots/en.js';
import calls from './calls/en.js';
import customEmoji from './emoji/en.js';
import devices from './devices/en.js';
import everyday from './commands/en.js';
import files from './files/en.js';
import handles from './handles/en.js';
import keys from './keys/en.js';
import logins from './logins/en.js';
import mail from './mail/en.js';
import names from './names/en.js';
import notifications from './notifications/en.js';
import onCall from './on-call/en.js';
import polls from './polls/en.js';
import previews from './previews/en.js';
import profiles from './profiles/en.js';
import reading from './reading/en.js';
import recovery from './recovery/en.js';
import repeats from './repeats/en.js';
import retention from './retention/en.js';
import scheduled from './scheduled/en.js';
import search from './search/en.js';
import sso from './sso/en.js';
import team from './team/en.js';
import teamFile from './team-file/en.js';
import tokens from './tokens/en.js';
import usage from './usage/en.js';
import userGroups from './user-groups/en.js';
import admin from './admin/en.js';
import details from './details/en.js';
import frame from './frame/en.js';
import health from './health/en.js';
import messages from './messages/en.js';
import preferences from './settings/en.js';
import offline from './offline/en.js';
import setup from './setup/en.js';
import forms from './forms/en.js';
import forwarding from './forwarding/en.js';
import viewing from './viewing/en.js';
import voice from './voice/en.js';
import waiting from './waiting/en.js';
import writing from './writing/en.js';
import content from './content/en.js';

/** @param {number} n @param {string} one @param {string} many */
const count = (n, one, many) => (n === 1 ? `1 ${one}` : `${n.toLocaleString('en')} ${many}`);
const list = new Intl.ListFormat('en');
const keepsTrying = 'I keep trying; what you write will be sent afterwards.';

/** What went wrong, and what to do. The keys are the `reason`s of the gateway. @type {Record<string, string>} */
const errors = {
  ...tokens.factor.refusals,
  ...bots.refusals,
  ...forms.refusals,
  ...notifications.refusals,
  ...handles.refusals,
  ...mail.refusals,
  ...scheduled.refusals,
  ...repeats.refusals,
  ...onCall.refusals,
  ...search.refusals,
  ...logins.refusals,
  ...setup.refusals,
  ...waiting.refusals,
  ...usage.refusals,
  ...userGroups.refusals,
  wrong_password: 'Name and password do not match. Check both and try again.',
  user_exists: 'Somebody has that name. Choose another one, or log in if it is yours.',
  password_required: 'Choose a password.',
  invitation_required: 'You need an invitation to create an account here. Ask an administrator of the chat for one.',
  invitation_used: 'This invitation has expired, was used up or revoked, or was not copied whole. Ask an administrator of the chat for another one.',
  invalid_session: 'Your session has ended: it expired, the password was changed, you or an administrator ended it, or the account was deactivated. Log in again.',
  unavailable: 'The chat did not answer. Try again in a few seconds.',
  not_ordered: 'The chat has no majority of servers right now. Nothing was stored; try again in a while.',
  too_large: 'That is too long to be sent. Shorten it, or send it as a file.',
  bad_request: 'The chat does not accept that. Check what you wrote.',
  channel_exists: 'That name is not available for a channel. Choose another one.',
  no_such_channel: 'There is no such channel.',
  no_such_user: 'There is nobody with that name. Check the spelling.',
  no_such_message: 'There is no such message.',
  archived: 'This channel is archived. It can be read, but no longer changes.',
  too_many_names: 'This channel has had 20 names already. Choose one of them.',
  too_many_reactions: 'This message takes no more reactions.',
  not_a_member: 'Join the channel first.',
  not_closable: 'Only private conversations can be closed. Mute or leave a channel instead.',
  emoji_exists: 'There is an emoji with that name already. Choose another name.',
  no_such_emoji: 'This chat does not have that emoji.',
  too_many_emoji: 'The chat has 50,000 custom emoji already. Remove one first.',
  bad_emoji_picture: 'An animated emoji can have up to 1 MiB and 2048 pixels a side. Choose a smaller one.',
  too_many_saved: 'You have 1,000 saved messages already. Remove one first.',
  too_many_sections: 'You have 50 sections already. Remove one first.',
  no_such_section: 'That section was removed.',
  too_many_arranged: 'At most 1,000 conversations can be favourites, closed or in sections. Take one out first.',
  upgrade_unfinished: 'That works only once the upgrade of the chat is finished.',
  restored: 'The chat was restored from a backup. If you try again, the text goes to the conversation, not to the thread.',
  denied: 'You have no permission for that. The owner of the channel or an administrator can help.',
  removed: 'You were removed from this channel. Its owner can add you again.',
  expired: 'More than a day has passed. It may have arrived: check before you send it again.',
  last_admin: 'The chat needs an administrator. Appoint another one first.',
  last_in_channel: 'You are the last active member of this private channel, so you cannot leave it. Choose “Delete channel” in its settings, or add somebody first.',
  guest_out_of_reach: 'A guest can talk in private only with people who share a channel with them.',
  announcements_only: 'Only some people post in this channel. You can react, and reply in threads.',
  still_deleting: 'This person’s messages are still being deleted. Try again when they are gone.',
  end_in_the_past: 'That end date has passed. Choose a later one.',
  no_password: 'That name has no password, so it cannot be an administrator.',
  too_many_invitations: 'There are 100 open invitation links already. Revoke one first.',
  no_such_invitation: 'That invitation link was used up, has expired or was revoked.',
  too_many_tokens: 'An account or a channel can have at most 50 tokens or webhooks. Revoke one first.',
  no_such_token: 'That token or webhook was revoked already.',
  bad_endpoint: 'The chat cannot send notifications to this browser’s push service.',
  offline: 'I could not reach the chat. Check your connection and try again.',
  cookies_blocked: 'This browser does not keep the chat’s cookie, so you cannot stay logged in. Allow cookies for this site, and log in.',
  foreign_origin: 'A proxy in front of the chat changes the Host header. The chat’s operator must pass it on unchanged, with its port (docs/proxies.md).',
  unknown_host: 'The chat does not answer under this name without HTTPS. Put the server’s IP address in place of the name. '
    + 'Or ask its operator to allow this address with --page-url, or to set up HTTPS, with --behind-proxy if a proxy provides it.',
  https_required: 'This chat needs HTTPS. Open it with https://. If you did, its proxy must send X-Forwarded-Proto (docs/proxies.md).',
  websocket_required: 'The chat answers, but a proxy or firewall blocks its WebSocket. The chat’s operator can fix that (docs/proxies.md).',
  gateway_full: 'The chat has as many open pages as it can hold.',
  too_many_pages: 'Too many pages of this chat are open in your network. Closing one helps.',
  intercepted: 'Something other than the chat has answered, such as a proxy or the login page of a network. Reload the page.',
  bug: 'This request has met a bug in Papo. Tell the chat’s operator.',
  other: 'That did not work. Try again.',
};

/** @type {typeof import('./pt-BR.js').default} */
export default {
  locale: 'en',
  team,
  tokens,
  blocks,
  bots,
  handles,
  userGroups,
  teamFile,
  profiles,
  names,
  mail,
  polls,
  forms,
  previews,
  scheduled,
  repeats,
  onCall,
  everyday,
  files,
  notifications,
  attention,
  sso,
  search,
  retention,
  reading,
  forwarding,
  viewing,
  voice,
  calls,
  writing,
  content,
  activity,
  keys,
  arranging,
  accounts,
  logins,
  devices,
  recovery,
  audit,
  customEmoji,
  offline,
  setup,
  preferences,
  messages,
  waiting,
  health,
  frame,
  details,
  admin,
  usage,
  errorText: ({ reason = 'other', description, message, retry_after_ms, taken_by = '', name_error = '' }) => {
    if (reason === 'rate_limited') {
      return `Too many attempts. Wait ${retry_after_ms ? count(Math.ceil(retry_after_ms / 1000), 'second', 'seconds') : 'a moment'} and try again.`;
    }
    return names.takenBy[taken_by] ?? names.errors[name_error] ?? errors[reason] ?? (description || message || errors.other);
  },
  close: 'Close',
  cancel: 'Cancel',
  save: 'Save',
  retry: 'Try again',
  loading: 'Loading…',
  online: 'Online',
  linkNotFound: 'That message was deleted, or is in a conversation that you cannot see.',

  login: {
    tagline: 'Your team’s chat. Nothing you say gets lost.',
    name: 'Name',
    password: 'Password',
    newPassword: 'Choose a password',
    invitation: 'Invitation',
    enter: 'Log in',
    register: 'Create account',
    reset: 'Save the new password',
    welcomeBack: 'Good to see you',
    newHere: 'Create your account',
    invited: 'You are invited',
    forgotten: 'Forgot your password?',
    nameHint: 'You log in with it, and others see it. It may have spaces and accents.',
    invitationHint: 'The code that begins with “convite.”, or the whole link.',
    resetHint: 'Ask an administrator of the chat for a link to set a new password, and open it or paste it here. Your messages stay.',
    invitedHint: 'Your team is waiting. Choose a name and a password, and you are in.',
    named: 'Choose your password',
    namedHint: 'This invitation is for one name. If it has an account, the password is replaced and the messages stay.',
    expired: 'This invitation has expired',
    expiredHint: 'Ask an administrator of the chat for another one, and open it or paste it here.',
    withoutInvitation: 'Continue without an invitation',
    alreadyIn: 'You are in this chat already',
    alreadyInHint: (name) => `This browser is logged in as ${name}, who needs no invitation.`,
    continueAs: (name) => `Continue as ${name}`,
    anotherAccount: 'Use it for a new account',
    loggedOutOffline: 'You are logged out, and your data is gone from this browser. The chat could not be reached: the session ends as soon as this page reaches it.',
    broken: (error) => `The web app could not start. Reload it, or try another browser. (${error})`,
    toRegister: 'No account yet?',
    toLogin: 'Have an account?',
    missing: 'Fill in your name and your password.',
    unreachable: 'Looking for the chat…',
    unreachableHint: 'It has not answered yet. I keep trying.',
    showPassword: 'Show the password',
  },

  sidebar: {
    label: 'Conversations',
    channels: 'Channels',
    people: 'Private conversations',
    browse: 'Find or create channels',
    talk: 'Talk to somebody',
    noChannels: 'You are in no channel yet.',
    unread: (n) => count(n, 'new message', 'new messages'),
    mentions: (n) => `${n === 1 ? 'one mentions' : `${n} mention`} you`,
    more: (n) => `${n.toLocaleString('en')} more`,
  },

  status: {
    websocket_required: errors.websocket_required,
    foreign_origin: errors.foreign_origin,
    unknown_host: errors.unknown_host,
    https_required: errors.https_required,
    gateway_full: `${errors.gateway_full} ${keepsTrying}`,
    too_many_pages: `${errors.too_many_pages} ${keepsTrying}`,
    connecting: 'Connecting…',
    offline: 'No connection. What you write will be sent when it is back.',
    lost: 'The chat is recovering. What you write will be sent right after.',
  },

  missed: (n) => `${count(n, 'new message', 'new messages')} while you were away`,

  welcome: {
    title: 'Choose a conversation',
    text: 'Your channels and conversations are in the list.',
  },

  timeline: {
    removeFile: 'Remove file',
    removeFileTitle: 'Remove this file?',
    removeFileText: 'It is erased for everybody, and cannot be brought back. The message stays.',
    fileRemoved: 'File removed',
    label: 'Messages',
    newMessages: 'New',
    today: 'Today',
    yesterday: 'Yesterday',
    toNewest: 'Jump to the newest',
    deleted: 'Message deleted',
    textLost: 'The text was lost to a disk failure',
    edited: '(edited)',
    deleteTitle: 'Delete this message?',
    deleteText: 'Its text disappears for everybody. This cannot be undone.',
    pending: 'Sending…',
    stored: 'Stored by a majority of the servers',
    failed: 'Not sent.',
    editFailed: 'The edit was not saved.',
    gone: 'This channel does not exist, or you are not in it.',
    discard: 'Discard',
    beginChannel: (name) => `This is where ${name} begins`,
    channelHint: 'Say hello. People who join later will see it, too.',
    beginPrivate: (names) => list.format(['You', ...names]),
    privateHint: 'Only the two of you see this conversation.',
    outlivedHint: 'Only you see this conversation now.',
    selfHint: 'A place for your notes. Only you see it.',
    invited: (from, user) => `${from} added ${user}`,
    removed: (from, user) => `${from} removed ${user} from the channel`,
    subject: (from, subject) => (subject ? `${from} changed the subject to “${subject}”` : `${from} changed the subject`),
    renamed: (from, title) => `${from} renamed the channel${title ? ` to “${title}”` : ''}`,
    archived: (from) => `${from} archived the channel`,
    unarchived: (from) => `${from} unarchived the channel`,
    madePublic: 'An operator made this channel public. Everybody can now read its whole history.',
    transferred: (from, user) => `${from} handed the channel over to ${user}`,
  },

  actions: {
    label: 'Message actions',
    react: 'Add a reaction',
    reply: 'Reply in thread',
    edit: 'Edit',
    pin: 'Pin',
    unpin: 'Unpin',
    show: 'Show in the conversation',
    quote: 'Quote',
    link: 'Copy link',
    delete: 'Delete',
    address: 'Link to the message',
    copied: 'Link copied.',
  },

  editor: { label: 'Edit the message', hint: 'Enter saves, Esc cancels', empty: 'A message needs a text. To remove it, use Delete.' },

  reactions: {
    who: 'Who reacted',
    give: (emoji) => `React with ${emoji}`,
    given: (names, emoji) => `${list.format(names.length > 20 ? [...names.slice(0, 15), `${names.length - 15} others`] : names)} reacted with ${emoji}`,
  },

  emoji: {
    search: 'Find emoji',
    nothing: 'No emoji has that name.',
    tone: 'Skin tone',
    group: 'Groups',
    groups: {
      common: 'Frequently used', smileys: 'Smileys', people: 'People', nature: 'Nature', food: 'Food', travel: 'Travel',
      activities: 'Activities', objects: 'Objects', symbols: 'Symbols', flags: 'Flags', custom: 'Custom',
    },
  },

  threads: {
    title: 'Threads',
    one: 'Thread',
    replies: (n) => count(n, 'reply', 'replies'),
    unread: (n) => count(n, 'new', 'new'),
    noReplies: 'No replies yet',
    placeholder: 'Reply…',
    nothing: 'Threads that you write in, are mentioned in or follow appear here.',
  },

  pins: {
    title: 'Pinned messages',
    mark: 'Pinned',
    by: (name) => `Pinned by ${name}`,
  },

  manage: {
    announcements: 'Who can post',
    rename: 'Rename channel',
    renameText: 'Links and scripts with the old name keep working.',
    transfer: 'Hand over channel',
    transferText: 'That person replaces the present owner.',
    firstOwnerText: 'This channel has no owner. That person becomes its owner.',
    removedOwner: (name) => `${name} is deactivated, and cannot own a channel.`,
    newOwner: 'New owner',
    archive: 'Archive channel',
    archiveTitle: (name) => `Archive #${name}?`,
    archiveText: 'Its messages stay, but nobody can write until it is unarchived.',
    unarchive: 'Unarchive channel',
    delete_channel: 'Delete channel',
    deleteTitle: (name) => `Delete #${name}?`,
    deleteText: 'All its messages disappear for everybody. This cannot be undone.',
    typeName: (name) => `To confirm, type “${name}”`,
    deleted: (name) => `#${name} was deleted.`,
  },

  composer: {
    placeholder: (name) => `Message ${name}`,
    send: 'Send',
    emoji: 'Emoji',
    suggestions: 'Suggestions',
    tooLong: (n) => `The message is too long by ${count(n, 'character', 'characters')}. Shorten it, or send it in parts.`,
    control: (code, line) => `Line ${line} has an invisible control character (${code}), which cannot be sent.`,
    removeControls: 'Remove such characters',
    inBlock: (keys) => `In a block of code, Enter adds a line. Close it with \`\`\`, or send with ${keys}.`,
    everybody: { all: 'everybody in this conversation', here: 'the members who are online' },
    notHere: 'not in this conversation',
    callTitle: 'Notify the whole channel?',
    callText: (word, n) => `${word} mentions up to ${count(n - 1, 'person', 'people')}.`,
    draft: 'Draft',
    kept: 'Your text was not sent:',
    notJoined: 'You are looking at this channel from outside.',
    join: 'Join channel',
    archived: 'This channel is archived.',
    closed: 'The first message was deleted, so this thread takes no more replies.',
    readOnly: 'You cannot write here.',
    typing: (names) => (names.length > 3 ? 'Several people are typing…'
      : names.length ? `${list.format(names)} ${names.length > 1 ? 'are' : 'is'} typing…` : ''),
  },

  commands: {
    title: 'Send this as a message?',
    unknown: (word) => `${word} looks like a command, but the web app does not carry it out. /help lists those that it does.`,
    secret: (word) => `${word} looks like a command with a password. Papo never takes a password in a message: yours is changed in the settings.`,
    buried: (word) => `A line begins with ${word}. In the middle of a message, that is no command and not private.`,
    stacked: (word) => `Another line begins with ${word}. Nothing was sent: send one command at a time.`,
    correct: (word) => `${word} looks like a correction, but there is no last message of yours that it would change.`,
    seenIn: (place) => `The whole text would be visible in the conversation ${place}.`,
    asText: 'Send as text',
    needsName: (word) => `Write a name after ${word}.`,
    needsChannel: 'That works only in a channel.',
    onlyName: (word) => `Write only a name after ${word}. The person is added to this channel.`,
    nobody: (name) => `Nobody is named “${name}”. Nothing was sent.`,
    several: (word, names) => `That fits ${list.format(names)}. Nothing was sent. Put the name in quotes: ${word} "${names[0]}"`,
    leaveTitle: (name) => `Leave ${name}?`,
    leave: 'Leave',
    subjectTitle: (name) => `Change the subject of ${name}?`,
    correctTitle: 'Correct your last message?',
    correctAction: 'Correct',
  },

  uncalled: {
    outside: (name) => `${name} is not in this conversation, and was not notified.`,
    ambiguous: (text) => `${text} fits several people, so nobody was notified. Write the whole name.`,
    everybody: (text) => `${text} does not work here, so nobody was notified.`,
    nobody: (text) => `Nobody here is named ${text}, so nobody was notified.`,
    add: (name) => `Add ${name}`,
  },

  unsent: {
    failed: (n) => `${count(n, 'message was', 'messages were')} not sent.`,
    waiting: (n) => `${count(n, 'message is', 'messages are')} waiting to be sent.`,
    show: (name) => `Go to ${name}`,
  },

  about: {
    subject: 'Subject',
    noSubject: 'No subject yet',
    members: (n) => count(n, 'person', 'people'),
    private: 'Private channel. Only its members see it.',
    owner: (name) => `${name} owns it.`,
    isOwner: 'owner',
    you: 'you',
    invite: 'Add people',
    addButton: 'Add',
    inviteButton: 'Invite',
    leave: 'Leave channel',
    leaveTitle: 'Leave the channel?',
    leavePrivate: 'To come back, somebody will have to add you.',
    group: 'Only the people in this conversation see it.',
    leaveGroup: 'Leave conversation',
    leaveGroupText: 'You will no longer see its messages.',
    leavePublic: 'You can come back whenever you like.',
    more: (n) => `and ${n.toLocaleString('en')} more`,
  },

  browse: {
    title: 'Channels',
    search: 'Find channels',
    joined: 'Joined',
    archived: 'Archived',
    create: (name) => `Create the channel “${name}”`,
    createNew: 'Create a channel',
    name: 'Channel name',
    private: 'Private',
    privateHint: 'Only people who are added see the channel and what is said in it.',
    createButton: 'Create channel',
    nothing: 'No channel has that name.',
  },

  people: {
    title: 'Talk to somebody',
    search: 'Find people',
    nothing: 'Nobody has that name.',
    several: 'Talk to several people',
    add: 'Add people',
    start: 'Start',
    drop: (name) => `Leave ${name} out`,
    tooMany: (n) => `There is room for ${n} people besides you. For more, create a private channel.`,
  },

  switcher: { title: 'Search or jump', nothing: 'Nothing has that name.' },

  help: {
    title: 'Shortcuts and commands',
    keys: [
      ['Enter', 'Send'],
      ['Shift Enter', 'New line'],
      ['mod V', 'Attach a copied picture or file'],
      ['↑', 'In the empty field: edit your last message'],
      ['Shift ↑', 'From the empty field to the messages'],
      ['↑ / ↓', 'From message to message'],
      ['← / →', 'Through the buttons of the selected message'],
      ['R, T, E, L', 'React, open the thread, edit, copy the link'],
      ['Q, F, C', 'Quote, forward, copy the text'],
      ['U', 'Mark the selected message as unread'],
      ['Delete', 'Delete the selected message'],
      ['Esc', 'Cancel the edit, close the panel, or go back to the newest'],
      ['@  #  :', 'Complete a name, a channel or an emoji, with Tab'],
      ['mod /', 'Show these shortcuts'],
    ],
  },

  settings: {
    title: 'Settings',
    language: 'Language',
    currentPassword: 'Current password',
    needsPassword: 'Enter your current password to confirm.',
    wrongPassword: 'That is not your current password. Nothing was changed.',
    notLoggedOut: 'You are still logged in everywhere.',
    passwordHint: 'Your other devices will have to log in again.',
    newPassword: 'New password',
    passwordChanged: 'Password changed.',
    logout: 'Log out',
    unsent: (n) => `${count(n, 'message, draft or action was not sent yet and will be lost', 'messages, drafts or actions were not sent yet and will be lost')}.`,
    logoutTitle: 'Log out anyway?',
  },

  restored: 'The chat was restored from a backup. The latest messages may be gone.',

  upgrade: {
    title: 'The upgrade is not finished',
    rollBack: 'The chat works, but new features are off. You can still roll back to the release just before this one without losing a message. Only a backup leads back to an older one.',
    finish: 'To finish, run',
    chart: ', or on Kubernetes set the chart value',
    final: 'After that you cannot roll back.',
  },
};
