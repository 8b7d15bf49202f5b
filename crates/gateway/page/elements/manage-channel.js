/** Renaming, archiving, handing over and deleting a channel. */
import { button, h, icon } from '../dom.js';
import { titleOf } from '../logic/store.js';
import { go } from '../route.js';
import { t } from '../settings.js';
import { confirm, openDialog } from './dialog.js';
import { field, form, personInput } from './forms.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/store.js').Conversation} Conversation */

/** The buttons for what the user may do with a channel. @param {Client} client @param {Conversation} channel @returns {HTMLElement[]} */
export function managementButtons(client, channel) {
  const actions = /** @type {const} */ ([
    ['rename', 'pencil', rename], ['transfer', 'people', transfer], ['archive', 'archive', archive], ['unarchive', 'archive', unarchive],
    ['delete_channel', 'trash', remove],
  ]);
  return actions.filter(([service]) => client.may(channel, service)).map(([service, name, act]) =>
    button([icon(name), t.manage[service]], () => client.attempt(act(client, channel)), service === 'delete_channel' ? 'danger quiet' : 'quiet',
      { name: service }));
}

/**
 * Opens a dialog that asks for one text. With `isDangerous`, Cancel has the focus.
 * @param {{title: string, text: string, action: string, isDangerous?: boolean}} question @param {HTMLElement} input
 * @param {() => Promise<unknown>} submit @returns {HTMLButtonElement} the button that submits
 */
function ask({ title, text, action, isDangerous }, input, submit) {
  const accept = h('button', { class: isDangerous ? 'danger' : 'primary' }, action);
  const dialog = openDialog({ title, kind: 'small' }, form(() => submit().then(() => dialog.close()), h('p', null, text), input,
    h('div', { class: 'buttons' }, button(t.cancel, () => dialog.close(), '', { autofocus: isDangerous }), accept)));
  return accept;
}

/** People write a channel's name with or without its sign. @param {HTMLInputElement} input @returns {string} */
const nameIn = ({ value }) => value.trim().replace(/^#/, '').normalize();

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
async function rename(client, channel) {
  const input = h('input', { name: 'title', value: titleOf(channel), required: true, autofocus: true, autocomplete: 'off', maxLength: 100 });
  ask({ title: t.manage.rename, text: t.manage.renameText, action: t.save }, field(t.browse.name, input),
    async () => nameIn(input) === titleOf(channel) || client.change('rename', channel.name, { title: nameIn(input) }));
  input.select();
}

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
async function transfer(client, channel) {
  const [input, people] = personInput(client, 'owner');
  input.autofocus = true;
  ask({ title: t.manage.transfer, text: t.manage.transferText, action: t.manage.transfer }, field(t.manage.newOwner, h('span', null, input, people)),
    () => client.change('transfer', channel.name, { user: input.value.trim() }));
}

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
async function archive(client, channel) {
  const question = { title: t.manage.archiveTitle(titleOf(channel)), text: t.manage.archiveText, action: t.manage.archive };
  if (await confirm(question)) await client.change('archive', channel.name);
}

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
const unarchive = (client, channel) => client.change('unarchive', channel.name);

/** @param {Client} client @param {Conversation} channel @returns {Promise<void>} */
async function remove(client, channel) {
  const title = titleOf(channel);
  const input = h('input', { name: 'title', autocomplete: 'off', oninput: () => (accept.disabled = nameIn(input) !== title.replace(/^#/, '')) });
  const question = { title: t.manage.deleteTitle(title), text: t.manage.deleteText, action: t.manage.delete_channel, isDangerous: true };
  const accept = ask(question, field(t.manage.typeName(title), input), async () => {
    await client.connection.ask('delete_channel', { channel: channel.name });
    client.notice((t) => t.manage.deleted(title));
    go(null);
  });
  accept.disabled = true;
}
