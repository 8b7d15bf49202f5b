/** The menus of a conversation and of a section in the sidebar. */
import { h } from '../dom.js';
import { isolate } from '../logic/names.js';
import { summarize } from '../logic/sections.js';
import { isRoom, isWithDeleted, labelOf } from '../logic/store.js';
import { leaveConversation } from '../navigation.js';
import { confirm, openDialog } from '../parts/dialog.js';
import { field, form } from '../parts/forms.js';
import { menuItem, openMenu } from '../parts/menu.js';
import { t } from '../settings.js';
import { complaint, explain } from './complaint.js';
import { TITLES } from './sidebar-section.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */
/** @typedef {[symbol: Parameters<typeof import('../dom.js').icon>[0], label: string, run: () => unknown]} Action */

/** The most characters in a section's name. */
const LONGEST = 64;

/** @param {Client} client @param {HTMLElement} anchor @param {string} title @param {(Action | false)[]} actions @returns {void} */
function offer(client, anchor, title, actions) {
  const items = actions.flatMap((action) => (action ? [action] : []))
    .map(([symbol, label, run]) => menuItem(symbol, symbol, label, () => client.attempt(Promise.resolve(run()))));
  openMenu(anchor, items, title);
}

/** @param {string} title @param {string} value @param {(name: string) => Promise<unknown>} save @returns {void} */
function askForName(title, value, save) {
  const input = h('input', { name: 'section', value, dir: 'auto', maxLength: LONGEST, autocomplete: 'off', autofocus: true });
  const submit = async () => {
    const name = input.value.trim();
    if (!name) throw complaint(t.arranging.needsName);
    if (Object.values(TITLES).some((one) => one.toLowerCase() === name.toLowerCase())) throw complaint(t.arranging.nameTaken);
    await save(name).catch(explain({ section_exists: t.arranging.nameTaken }));
    dialog.close();
  };
  const dialog = openDialog({ title, kind: 'small' },
    form(submit, field(t.arranging.name, h('span', { class: 'row' }, input, h('button', { class: 'primary' }, t.save)), t.arranging.hint)));
  input.select();
}

/** @param {Client} client @param {Conversation} [first] is put into the new section @returns {void} */
export function openNewSection(client, first) {
  const { arrangement } = client.preferences;
  askForName(t.arranging.newSection, '', async (name) => {
    const section = await arrangement.changeSection({ name });
    // If the form showed this failure, trying again would make a second section.
    if (first) client.attempt(arrangement.move(first, section));
  });
}

/** Takes a private conversation out of the sidebar. @param {Client} client @param {Conversation} conversation @returns {Promise<void>} */
export async function closeConversation(client, conversation) {
  // Anything unread would keep it in the list.
  if (conversation.unread + summarize(client, conversation).replies > 0) await client.markers.markConversation(conversation);
  await client.preferences.arrangement.arrange(conversation, { closed: true });
  if (client.store.shown === conversation.id) leaveConversation();
}

/** @param {Client} client @param {Conversation} conversation @param {HTMLElement} anchor @returns {void} */
export function openConversationMenu(client, conversation, anchor) {
  const { preferences, markers } = client;
  const { arrangement } = preferences;
  const texts = t.arranging;
  const { favourite, section } = arrangement.of(conversation);
  const { replies, isMuted } = summarize(client, conversation);
  const hasUnread = conversation.unread + replies > 0;
  const arranges = conversation.joined;
  /** @type {Action[]} */
  const moves = arrangement.sections.map(({ id, name }) => (id === section && !favourite
    ? ['back', texts.takeOut(isolate(name)), () => arrangement.move(conversation, 0)]
    : ['forward', texts.moveTo(isolate(name)), () => arrangement.move(conversation, id)]));
  offer(client, anchor, labelOf(conversation), [
    (hasUnread || !arranges) && ['check', texts.markRead, () => markers.markConversation(conversation)],
    arranges && ['star', favourite ? texts.unfavourite : texts.favourite, () => arrangement.arrange(conversation, { favourite: !favourite })],
    ...(arranges ? moves : []),
    arranges && ['plus', texts.moveToNew, () => openNewSection(client, conversation)],
    conversation.joined && !isWithDeleted(conversation) && (isMuted
      ? ['bell', texts.unmute, () => preferences.unmute(conversation)]
      : ['bellOff', texts.mute, () => preferences.setLevel(conversation, 'none')]),
    arranges && !isRoom(conversation) && (arrangement.isClosed(conversation) && !hasUnread
      ? ['pin', texts.reopen, () => arrangement.arrange(conversation, { closed: false })]
      : ['close', hasUnread ? texts.readAndClose : texts.close, () => closeConversation(client, conversation)]),
  ]);
}

/** @param {Client} client @param {number} section @param {HTMLElement} anchor @returns {void} */
export function openSectionMenu(client, section, anchor) {
  const { arrangement } = client.preferences;
  const texts = t.arranging;
  const position = arrangement.sections.findIndex(({ id }) => id === section);
  if (position < 0) return;
  const { name } = arrangement.sections[position];
  const change = (/** @type {object} */ keys) => arrangement.changeSection({ section, ...keys });
  const question = { title: texts.removeTitle(isolate(name)), text: texts.removeText, action: texts.remove };
  offer(client, anchor, name, [
    ['pencil', texts.rename, () => askForName(texts.rename, name, (name) => change({ name }))],
    position > 0 && ['up', texts.up, () => change({ position: position - 1 })],
    position < arrangement.sections.length - 1 && ['down', texts.down, () => change({ position: position + 1 })],
    ['plus', texts.newSection, () => openNewSection(client)],
    ['trash', texts.remove, async () => (await confirm(question)) && change({ remove: true })],
  ]);
}
