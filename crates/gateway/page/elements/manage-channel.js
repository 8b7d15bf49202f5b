/** Renaming, archiving, handing over and deleting a channel. */
import { button, h, icon } from '../dom.js';
import { channelIn, isolate } from '../logic/names.js';
import { titleOf } from '../logic/store.js';
import { ask } from '../parts/ask.js';
import { confirm } from '../parts/dialog.js';
import { field } from '../parts/forms.js';
import { personInput } from '../parts/inputs.js';
import { go } from '../route.js';
import { t } from '../settings.js';
import { openAnnouncements } from './announcements.js';
import { complaint } from './complaint.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */

/** The buttons for what the user may do with a channel. @param {Client} client @param {Conversation} channel @returns {HTMLElement[]} */
export function managementButtons(client, channel) {
  const actions = /** @type {const} */ ([
    ['announcements', 'megaphone', openAnnouncements], ['rename', 'pencil', rename], ['transfer', 'people', transfer],
    ['archive', 'archive', archive], ['unarchive', 'archive', unarchive], ['delete_channel', 'trash', remove],
  ]);
  const may = (/** @type {string} */ service) =>
    service === 'announcements' ? client.features.offers(service) && client.may(channel, 'rename') : client.may(channel, service);
  return actions.filter(([service]) => may(service)).map(([service, name, act]) =>
    button([icon(name), t.manage[service]], () => client.attempt(act(client, channel)), service === 'delete_channel' ? 'danger quiet' : 'quiet',
      { name: service }));
}

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
async function rename(client, channel) {
  const input = h('input', { name: 'title', value: titleOf(channel), required: true, autofocus: true, autocomplete: 'off', maxLength: 100 });
  ask({ title: t.manage.rename, text: t.manage.renameText, action: t.save }, field(t.browse.name, input),
    async () => channelIn(input.value) === titleOf(channel) || client.change('rename', channel.name, { title: channelIn(input.value) }));
  input.select();
}

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
async function transfer(client, channel) {
  const [input, people] = personInput(client, 'owner', (user) => user !== channel.about?.owner && !client.people.get(user)?.guest);
  input.autofocus = true;
  const submit = () => {
    const user = client.people.resolve(input.value);
    return client.change('transfer', channel.name, { user }).catch(async (failure) => {
      if (failure.reason !== 'denied') throw failure;
      // The refusal does not say whether it concerns the user or the new owner.
      await client.people.fetch();
      if (client.people.get(user)?.guest) throw complaint(t.accounts.guest.noOwner(client.people.inSentence(user)));
      throw client.people.get(user)?.removed ? complaint(t.manage.removedOwner(client.people.inSentence(user))) : failure;
    });
  };
  ask({ title: t.manage.transfer, text: t.manage.transferText, action: t.manage.transfer }, field(t.manage.newOwner, h('span', null, input, people)), submit);
}

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
async function archive(client, channel) {
  const question = { title: t.manage.archiveTitle(isolate(titleOf(channel))), text: t.manage.archiveText, action: t.manage.archive };
  if (await confirm(question)) await client.change('archive', channel.name);
}

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
const unarchive = (client, channel) => client.change('unarchive', channel.name);

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
async function remove(client, channel) {
  const title = titleOf(channel);
  const input = h('input', { name: 'title', autocomplete: 'off', oninput: () => (accept.disabled = channelIn(input.value) !== channelIn(title)) });
  const question = { title: t.manage.deleteTitle(isolate(title)), text: t.manage.deleteText, action: t.manage.delete_channel, isDangerous: true };
  const { accept } = ask(question, field(t.manage.typeName(isolate(title)), input), async () => {
    await client.endings.end('delete_channel', channel);
    client.notice((t) => t.manage.deleted(isolate(title)));
    go(null);
  });
  accept.disabled = true;
}
