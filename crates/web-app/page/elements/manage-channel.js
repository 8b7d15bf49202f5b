/** The last tab of a conversation's details: its notifications, and what its owner or an administrator can change. */
import { button, h, keep } from '../dom.js';
import { channelIn, isolate } from '../logic/names.js';
import { labelOf, titleOf } from '../logic/store.js';
import { leaveConversation } from '../navigation.js';
import { ask } from '../parts/ask.js';
import { confirm } from '../parts/dialog.js';
import { field, section } from '../parts/forms.js';
import { row, rowList } from '../parts/row.js';
import { t } from '../settings.js';
import { openAnnouncements } from './announcements.js';
import { complaint } from './complaint.js';
import { hasLevel, mayManageAccount } from './conversation-header.js';
import { levelChoice } from './conversation-level.js';
import { handleSection } from './handles/setting.js';
import { hooksSection } from './hooks.js';
import { leaveAfterQuestion } from './leaving.js';
import { openManagement } from './manage-person.js';
import { PersonInput } from './person-input.js';
import { retentionSection } from './retention.js';
import { replacerOf } from './returned.js';
import { channelNote } from './team-file.js';
import { View } from './view.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */

const texts = t.details;

/** @param {Client} client @param {Conversation} conversation @returns {boolean} */
export const hasSettings = (client, conversation) => hasLevel(conversation) || client.may(conversation, 'delete_channel');

export class ConversationSettings extends View {
  #conversation;
  /** Whether newcomers are to join the channel, while that is being saved. @type {boolean | undefined} */
  #wantsDefault;

  /** @param {Conversation} conversation */
  constructor(conversation) {
    super();
    this.#conversation = conversation;
    this.className = 'sections divided';
  }

  render() {
    const { client } = this;
    const conversation = this.#conversation;
    const may = (/** @type {string} */ action) => conversation.isChannel && client.may(conversation, action);
    const offer = (/** @type {keyof typeof ACTIONS} */ service) => conversation.isChannel && actionSection(client, conversation, service);
    return [
      hasLevel(conversation) && keep('level', levelChoice(client, conversation)),
      conversation.isChannel ? leavingSection(client, conversation) : rowList(accountActions(client, conversation)),
      offer('rename'),
      handleSection(client, conversation),
      offer('announcements'),
      offer('transfer'),
      may('default_channel') && this.#drawDefault(),
      may('retention') && keep('retention', retentionSection(client, conversation)),
      offer('archive'),
      offer('unarchive'),
      offer('delete_channel'),
      may('hook') && keep('hooks', hooksSection(client, conversation.name)),
    ];
  }

  /** @returns {HTMLElement} */
  #drawDefault() {
    const checked = this.#wantsDefault ?? !!this.#conversation.about?.isDefault;
    const { default: title, defaultHint: hint } = t.team.channels;
    const onchange = () => this.client.attempt(this.#setDefault(!checked));
    const box = h('input', { type: 'checkbox', name: 'default', checked, 'aria-label': title, onchange });
    return section({ title, hint, action: h('label', { class: 'box' }, box), level: 'h3' }, channelNote(this.#conversation, 'default'));
  }

  /** @param {boolean} isDefault @returns {Promise<void>} */
  async #setDefault(isDefault) {
    this.#wantsDefault = isDefault;
    this.update();
    try {
      await this.client.change('default_channel', this.#conversation.name, { remove: !isDefault });
    } finally {
      this.#wantsDefault = undefined;
      this.update();
    }
  }
}

customElements.define('papo-conversation-settings', ConversationSettings);

/** What changes a channel, by its service. */
const ACTIONS = { rename, announcements: openAnnouncements, transfer, archive, unarchive, delete_channel: remove };

/** The setting for an action, if the user may take it. @param {Client} client @param {Conversation} channel @param {keyof typeof ACTIONS} service @returns {HTMLElement | false} */
function actionSection(client, channel, service) {
  const isAllowed = client.may(channel, service === 'announcements' ? 'rename' : service);
  if (!isAllowed) return false;
  const press = () => client.attempt(ACTIONS[service](client, channel));
  // A button's label must contain its visible word.
  const label = { ...t.manage, ...texts.labels }[service];
  const action = button(texts.actions[service], press, '', { name: service, 'aria-label': label });
  return section({ ...captionOf(client, channel, service), action, level: 'h3' }, service === 'transfer' && channelNote(channel, 'owner'));
}

/** A setting's name, and its present value or its effect. @param {Client} client @param {Conversation} channel @param {keyof typeof ACTIONS} service @returns {{title: string, hint?: string}} */
function captionOf({ people }, channel, service) {
  const { owner, posters } = channel.about ?? {};
  const title = t.manage[service];
  switch (service) {
    case 'rename':
      return { title: t.browse.name, hint: labelOf(channel) };
    case 'announcements':
      return { title, hint: posters ? t.team.announcements.only : texts.everybody };
    case 'transfer':
      return { title: texts.owner, hint: owner ? people.inSentence(owner) : texts.nobody };
    case 'archive':
      return { title, hint: texts.archiveHint };
    case 'unarchive':
      return { title };
    case 'delete_channel':
      return { title, hint: texts.deleteHint };
  }
}

/** @param {Client} client @param {Conversation} channel @returns {HTMLElement | false} */
function leavingSection(client, channel) {
  const title = channel.group ? t.about.leaveGroup : t.about.leave;
  const action = button(texts.actions.leave, () => client.attempt(leave(client, channel)), '', { name: 'leave', 'aria-label': title });
  return channel.joined && section({ title, action, level: 'h3' });
}

/** @param {Client} client @param {Conversation} conversation @returns {HTMLElement[]} */
function accountActions(client, conversation) {
  if (!mayManageAccount(client, conversation)) return [];
  const title = t.team.people.manage(isolate(titleOf(conversation)));
  return [row({ symbol: 'gear', title, press: () => openManagement(client, conversation.name) }, { name: 'manage' })];
}

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
async function leave(client, channel) {
  const { leave, leaveTitle, leaveGroup } = t.about;
  const question = channel.group ? { title: `${leaveGroup}?`, action: leaveGroup } : { title: leaveTitle, action: leave };
  await leaveAfterQuestion(client, channel, question);
}

/** @param {Client} client @param {Conversation} channel @param {string} [title] @returns {Promise<void>} */
export async function rename(client, channel, title = titleOf(channel)) {
  const replace = replacerOf(client, channel, 'rename');
  const input = h('input', { name: 'title', value: title, required: true, autofocus: true, autocomplete: 'off', maxLength: 100 });
  ask({ title: t.manage.rename, text: t.manage.renameText, action: t.save }, field(t.browse.name, input),
    async () => channelIn(input.value) === titleOf(channel) || replace({ title: channelIn(input.value) }));
  input.select();
}

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
async function transfer(client, channel) {
  const others = channel.about?.owner === client.user;
  const owner = new PersonInput(client, 'owner', t.manage.newOwner, { kinds: ['person', 'bot'], others });
  owner.input.autofocus = true;
  const submit = async () => {
    const user = await owner.resolve();
    return client.change('transfer', channel.name, { user }).catch(async (failure) => {
      if (failure.reason !== 'denied') throw failure;
      // The refusal does not say whether it concerns the user or the new owner.
      await client.people.fetch();
      if (client.people.get(user)?.guest) throw complaint(t.accounts.guest.noOwner(client.people.inSentence(user)));
      throw client.people.get(user)?.removed ? complaint(t.manage.removedOwner(client.people.inSentence(user))) : failure;
    });
  };
  const text = channel.about?.owner ? t.manage.transferText : t.manage.firstOwnerText;
  ask({ title: t.manage.transfer, text, action: t.manage.transfer }, [channelNote(channel, 'owner'), owner.element], submit);
}

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
export async function archive(client, channel) {
  const question = { title: t.manage.archiveTitle(isolate(titleOf(channel))), text: t.manage.archiveText, action: t.manage.archive };
  if (await confirm(question)) await client.change('archive', channel.name);
}

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
async function unarchive(client, channel) {
  await client.change('unarchive', channel.name);
}

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
async function remove(client, channel) {
  const title = titleOf(channel);
  const input = h('input', { name: 'title', autocomplete: 'off', oninput: () => (accept.disabled = channelIn(input.value) !== channelIn(title)) });
  const question = { title: t.manage.deleteTitle(isolate(title)), text: t.manage.deleteText, action: t.manage.delete_channel, isDangerous: true };
  const { accept } = ask(question, field(t.manage.typeName(isolate(title)), input), async () => {
    await client.endings.end('delete_channel', channel);
    client.notice((t) => t.manage.deleted(isolate(title)));
    if (client.store.shown === channel.id) leaveConversation();
  });
  accept.disabled = true;
}
