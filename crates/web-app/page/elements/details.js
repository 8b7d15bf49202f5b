/** A conversation's details: a sheet with a tab each for what it is, its members, its files and its settings. */
import { redraw } from '../dom.js';
import { labelOf } from '../logic/store.js';
import { openDialog } from '../parts/dialog.js';
import { tabs } from '../parts/tabs.js';
import { t } from '../settings.js';
import { About } from './about-channel.js';
import { isSearchable } from './conversation-header.js';
import { FileList } from './file-list.js';
import { ConversationSettings, hasSettings } from './manage-channel.js';
import { MemberList } from './member-list.js';

/** @typedef {import('../logic/store.js').Conversation} Conversation */

/**
 * @param {import('../logic/client.js').Client} client @param {Conversation} conversation
 * @param {'about' | 'members' | 'files' | 'settings'} [first] @returns {void}
 */
export function openDetails(client, conversation, first) {
  const tab = (/** @type {keyof typeof t.details.tabs} */ name, /** @type {new (conversation: Conversation) => HTMLElement} */ Content) =>
    ({ name, label: t.details.tabs[name], create: () => Object.assign(new Content(conversation), { client }) });
  const dialog = openDialog({ title: labelOf(conversation), kind: 'sheet' }, tabs(t.details.title, [
    tab('about', About),
    conversation.isChannel && conversation.feed.loaded !== 'failed' && tab('members', MemberList),
    isSearchable(conversation) && tab('files', FileList),
    hasSettings(client, conversation) && tab('settings', ConversationSettings),
  ], first));
  dialog.classList.add('details');
  const heading = /** @type {HTMLElement} */ (dialog.querySelector('h2'));
  const drawTitle = () => redraw(heading, labelOf(conversation));
  client.addEventListener('change', drawTitle);
  dialog.addEventListener('close', () => client.removeEventListener('change', drawTitle));
  if (conversation.isChannel) client.loadAbout(conversation.id);
}
