/** A channel's handle in its settings. */
import { button, h } from '../../dom.js';
import { isolate, personIn } from '../../logic/names.js';
import { ask } from '../../parts/ask.js';
import { field, section } from '../../parts/forms.js';
import { t } from '../../settings.js';
import { explain } from '../complaint.js';
import { warning } from '../page.js';
import { channelNote } from '../team-file.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../../logic/store.js').Conversation} Conversation */

const texts = t.handles;

/** @param {Client} client @param {Conversation} channel @returns {HTMLElement | false} */
export function handleSection(client, channel) {
  if (!client.may(channel, 'handle')) return false;
  const handle = client.handles.of(channel);
  const label = handle ? texts.change : texts.set;
  const action = button(label, () => editHandle(client, channel), '', { name: 'edit-handle', 'aria-label': `${label}: ${texts.title}` });
  return section({ title: texts.title, hint: handle ? texts.calls(isolate(`@${handle}`)) : texts.none, action, level: 'h3' }, channelNote(channel, 'handle'));
}

/** @param {Client} client @param {Conversation} channel */
function editHandle({ handles }, channel) {
  const present = handles.of(channel) ?? '';
  const input = h('input', {
    name: 'handle', value: present, required: !present, maxLength: 64, autofocus: true, autocomplete: 'off', autocapitalize: 'none', spellcheck: false,
  });
  const fields = [
    field(texts.title, input, present ? texts.removeHint : texts.hint), !!channel.isPrivate && warning(texts.visible), channelNote(channel, 'handle'),
  ];
  const refusals = { bad_request: texts.invalid, user_exists: t.errors.handle_taken };
  ask({ title: texts.title, text: texts.text, action: t.save }, fields, () => handles.set(channel.name, personIn(input.value)).catch(explain(refusals)));
}
