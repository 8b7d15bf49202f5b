/** What can be done to a message: each action's label, its condition, and its effect. `MessageActions` offers them to the user. */
import { h, isTouch } from '../dom.js';
import { later } from '../later.js';
import { hasContent } from '../logic/entry.js';
import { summaryOf } from '../logic/files/display.js';
import { gistOf } from '../logic/forwards.js';
import { withoutLostVotes } from '../logic/polls/poll.js';
import { groupsOf } from '../logic/reactions.js';
import { keyOf } from '../logic/rows.js';
import { goTo } from '../navigation.js';
import { confirm, openDialog } from '../parts/dialog.js';
import { menuItem, SEPARATOR } from '../parts/menu.js';
import { addressOfMessage, routeTo } from '../route.js';
import { t } from '../settings.js';
import { messageShortcuts } from './bot/shortcuts.js';
import { copyField, copyText } from './copy.js';
import { pickEmoji } from './emoji-picker.js';
import { openPersonCard } from './person-card.js';
import { confirmPollEdit } from './polls/writing.js';
import { quote } from './quoting.js';
import { showWhoReacted } from './reactions.js';
import { sendAnyway } from './returned.js';
import { savingItems } from './saved.js';
import { copySource } from './source.js';
import { editUnsent, unsentWriteOf } from './waiting.js';

/** @typedef {import('../logic/entry.js').Entry} Entry */
/** @typedef {import('./timeline.js').Timeline} Timeline */

/** The actions of a message's menu, each with its icon, in three groups. */
const ORGANISING = /** @type {const} */ ([['unread', 'inbox'], ['pin', 'pin'], ['unpin', 'pin'], ['who', 'people']]);
const SHARING = /** @type {const} */ ([['quote', 'quote'], ['forward', 'share'], ['copy', 'copy'], ['link', 'link']]);
const DELETING = /** @type {const} */ ([['delete', 'trash']]);
const MENU = [...ORGANISING, ...SHARING, ...DELETING];

export const LABELS = { ...t.actions, ...t.activity.actions, forward: t.forwarding.action, copy: t.content.copySource, who: t.reactions.who };

/** @param {Timeline} timeline @param {string} action @param {Entry} entry @returns {boolean} */
export function allows(timeline, action, entry) {
  const { client, feed } = timeline;
  const conversation = client.store.get(entry.id);
  switch (action) {
    case 'person':
    case 'retry':
    case 'send_anyway':
    case 'overwrite':
    case 'discard':
    case 'take_back':
    case 'withdraw':
      return true;
    case 'edit':
    case 'delete':
      return !!unsentWriteOf(entry) || client.may(conversation, action, entry);
    case 'more':
      return MENU.some(([item]) => allows(timeline, item, entry));
    case 'unread':
      return conversation.joined && !!entry.link && !entry.deleted;
    case 'copy':
      return !!entry.text;
    case 'who':
      return groupsOf(withoutLostVotes(entry)).length > 0;
    case 'quote':
      return hasContent(entry) && !!entry.link && !!timeline.nextElementSibling?.querySelector('textarea');
    case 'detach':
      return client.may(conversation, 'delete', entry);
    case 'forward':
      return !!entry.link && !entry.deleted;
    case 'link':
      return !!entry.link;
    case 'show':
      return !!feed.pinned || (entry.index === feed.thread && !!entry.link && !entry.deleted);
    case 'pin':
    case 'unpin':
      return !entry.pinned === (action === 'pin') && client.may(conversation, 'pin', entry);
    case 'thread':
      return (!feed.thread && !!entry.replies) || allows(timeline, 'reply', entry);
    case 'reply':
      return !feed.thread && client.may(conversation, 'reply', entry);
    default:
      return client.may(conversation, action === 'toggle' ? 'react' : action, entry);
  }
}

/**
 * Carries out an action that `allows` permits.
 * @param {Timeline} timeline @param {string} action @param {Entry} entry
 * @param {string} part the emoji, file, person or selected text that it is about
 * @param {Element} control what a popover opens beside @returns {unknown} that popover, if the action opens one
 */
export function perform(timeline, action, entry, part, control) {
  const { client } = timeline;
  const { id } = entry;
  const unsent = unsentWriteOf(entry);
  const openThread = () => goTo(routeTo(id, { thread: entry.reply_to ?? entry.index }, timeline.list));
  /** @type {Record<string, () => unknown>} */
  const actions = {
    person: () => openPersonCard(client, part, control),
    retry: () => client.retry(entry.write?.request.request_id ?? ''),
    send_anyway: () => entry.write && sendAnyway(client, entry.write),
    overwrite: async () => {
      const text = entry.write?.request.message;
      if (await confirmPollEdit(entry, text)) client.edit(id, entry, text);
    },
    discard: () => client.discard(entry.write?.request.request_id ?? ''),
    take_back: () => {
      if (entry.write?.isHeld) client.held.takeBack(entry.write);
      if (!isTouch()) timeline.focusField();
    },
    toggle: () => client.react(id, entry, part),
    react: () => pickEmoji(client, t.actions.react, (chosen) => client.react(id, timeline.entryOf(keyOf(entry)) ?? entry, chosen), control),
    reply: openThread,
    thread: openThread,
    edit: () => (unsent ? editUnsent(client, unsent) : timeline.edit(entry)),
    withdraw: () => {
      const write = entry.changes?.find(({ request }) => request.request_id === part);
      if (write) client.actions.withdraw(write);
    },
    unread: () => client.markers.markUnread(entry),
    pin: () => client.pin(id, entry),
    unpin: () => client.pin(id, entry),
    show: () => goTo(addressOfMessage(entry.link ?? '')),
    who: () => showWhoReacted(client, entry),
    quote: () => quote(timeline, entry, part),
    copy: () => copySource(client, entry),
    detach: async () => (await askToRemove(entry, part)) && client.detach(id, entry, part),
    forward: () => later.forward(client, entry),
    link: () => copyLink(client, addressOfMessage(entry.link ?? '')),
    delete: async () => {
      if (!(await askToDelete(client, entry))) return;
      if (unsent) client.actions.withdraw(unsent);
      else client.delete(id, entry);
      // The message that has the focus is about to go.
      if (!isTouch()) timeline.focusField();
    },
  };
  return actions[action]();
}

/**
 * The items of a message's menu. The sheet of a held message has them too.
 * @param {Timeline} timeline @param {Entry} entry @param {(action: string) => unknown} choose @returns {(HTMLElement | typeof SEPARATOR)[]}
 */
export function menuItemsOf(timeline, entry, choose) {
  const itemsOf = (/** @type {Readonly<typeof MENU>} */ group) => group.filter(([action]) => allows(timeline, action, entry))
    .map(([action, symbol]) => menuItem(action, symbol, LABELS[action], () => choose(action)));
  return [...savingItems(timeline.client, entry), ...itemsOf(ORGANISING), SEPARATOR, ...itemsOf(SHARING), SEPARATOR,
    ...messageShortcuts(timeline.client, entry), SEPARATOR, ...itemsOf(DELETING)];
}

/** @param {import('../logic/client.js').Client} client @param {Entry} entry @returns {Promise<boolean>} */
function askToDelete({ people }, entry) {
  const { from, bot, text, files } = entry;
  const excerpt = h('blockquote', { class: 'excerpt' }, h('strong', { dir: 'auto' }, people.markedAuthor({ from, bot })),
    h('p', { dir: 'auto' }, summaryOf(gistOf({ text }, t.forwarding.mark), files)));
  const consequence = files?.length ? t.files.deleteText : t.timeline.deleteText;
  return confirm({ title: t.timeline.deleteTitle, text: unsentWriteOf(entry) ? t.waiting.deleteText : consequence, action: t.actions.delete }, excerpt);
}

/** @param {import('../logic/client.js').Client} client @param {string} address @returns {Promise<void>} */
async function copyLink(client, address) {
  if (await copyText(address)) client.notice((t) => t.actions.copied);
  else openDialog({ title: t.actions.link, kind: 'small' }, copyField('link', t.actions.address, address)).querySelector('input')?.focus();
}

/** @param {Entry} entry @param {string} file its id @returns {Promise<boolean>} */
function askToRemove({ files }, file) {
  const name = h('p', { class: 'excerpt', dir: 'auto' }, files?.find(({ id }) => id === file)?.name);
  return confirm({ title: t.timeline.removeFileTitle, text: t.timeline.removeFileText, action: t.timeline.removeFile }, name);
}
