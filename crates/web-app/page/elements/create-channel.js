import { h } from '../dom.js';
import { channelIn } from '../logic/names.js';
import { go } from '../navigation.js';
import { openDialog } from '../parts/dialog.js';
import { field, form } from '../parts/forms.js';
import { checkbox } from '../parts/inputs.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';

/**
 * Opens a dialog that creates a channel, and goes there. The chat's first channel is proposed as the default one.
 * @param {import('../logic/client.js').Client} client @param {string} name
 */
export function openCreation(client, name) {
  const { people, directory, team } = client;
  const hasAdmin = people.isPartial ? team.hasAdmin : people.all().some(({ admin }) => admin);
  const mayChoose = client.admin || !hasAdmin;
  const input = h('input', { name: 'channel', value: name, required: true, autofocus: !name, autocomplete: 'off', maxLength: 100 });
  const isDefault = h('input', { type: 'checkbox', name: 'default', checked: mayChoose && directory.channels?.length === 0 });
  const isPrivate = h('input', { type: 'checkbox', name: 'private', onchange: () => Object.assign(isDefault, { checked: false, disabled: isPrivate.checked }) });
  const create = async () => {
    const channel = channelIn(input.value);
    if (!channel) throw complaint(t.team.channels.needsName);
    await client.create(channel, isPrivate.checked);
    if (!dialog.open) return;
    // The channel exists now, so a failure must not ask for the form again.
    if (isDefault.checked) client.attempt(client.change('default_channel', channel, { remove: false }));
    dialog.close();
    go(`#${channel}`);
  };
  const dialog = openDialog({ title: t.browse.createNew, kind: 'small' }, form(create,
    field(t.browse.name, input),
    checkbox(isPrivate, t.browse.private, t.browse.privateHint),
    mayChoose && checkbox(isDefault, t.team.channels.default, t.team.channels.defaultHint),
    h('div', { class: 'buttons' }, h('button', { class: 'primary', autofocus: !!name }, t.browse.createButton)),
  ));
}
