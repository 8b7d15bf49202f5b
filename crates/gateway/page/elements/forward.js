import { button, h, icon, isTouch } from '../dom.js';
import { forwardText, referencesOf } from '../logic/forwards.js';
import { flawOf } from '../logic/outgoing.js';
import { isRoom, labelOf } from '../logic/store.js';
import { holdsToken } from '../logic/tokens.js';
import { openDialog } from '../parts/dialog.js';
import { addressOfMessage } from '../route.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';
import { drawLinkedMessage } from './linked-message.js';
import { MessageField } from './message-field.js';
import { pickRecipient } from './pickers.js';
import { confirmCall, confirmToken } from './sending.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/entry.js').Entry} Entry */
/** @typedef {import('../logic/store.js').Conversation} Conversation */

/** Unsent comments, by user and link. Whoever closes the dialog, as to choose another recipient, gets theirs back. @type {Map<string, string>} */
const comments = new Map();

/** Asks where a message goes, and for a comment. @param {Client} client @param {Entry} entry */
export function forward(client, entry) {
  const { words, forwarded } = referencesOf(entry);
  // A forward that adds nothing stands for its original.
  const original = (forwarded && !words.length && !entry.files?.length && client.linked.get(forwarded)) || entry;
  pickRecipient(client, t.forwarding.choose, (id) => client.attempt(compose(client, original, client.store.get(id))));
}

/** @param {Client} client @param {Entry} entry @param {Conversation} conversation @returns {Promise<void>} */
async function compose(client, { id, link = '' }, conversation) {
  // Before the comment is written, so that none is written in vain.
  client.requireConnection();
  await Promise.all([client.store.fetch(conversation.id, { limit: 1 }), conversation.isChannel && client.loadAbout(conversation.id)]);
  if (!client.may(conversation, 'post')) throw complaint(t.forwarding.closed(labelOf(conversation)));

  const key = `${client.user} ${link}`;
  const submit = async (/** @type {string} */ comment) => {
    const text = forwardText(comment, addressOfMessage(link));
    const flaw = flawOf(text);
    if (flaw && 'excess' in flaw) throw complaint(t.composer.tooLong(flaw.excess));
    if (holdsToken(comment) && !(await confirmToken())) return;
    if (!(await confirmCall({ conversation }, comment))) return;
    client.say(conversation.id, text);
    field.setText('');
    dialog.close();
    client.notice((t) => t.forwarding.sent(labelOf(conversation)));
  };
  const field = new MessageField({ client, conversation, submit, press: () => false });
  Object.assign(field.textarea, { placeholder: t.forwarding.comment, ariaLabel: t.forwarding.comment });
  const warning = warningFor(client, client.store.get(id), conversation);
  const dialog = openDialog({ title: t.forwarding.to(labelOf(conversation)) }, h('div', { class: 'forward' },
    drawLinkedMessage(client, link, true),
    warning && h('p', { class: 'hint limited' }, icon('lock'), warning),
    field.element,
    h('div', { class: 'buttons' }, button(t.cancel, () => dialog.close()), button(t.forwarding.action, () => field.submit(), 'primary'))));
  field.setText(comments.get(key) ?? '');
  dialog.addEventListener('close', () => comments.set(key, field.textarea.value));
  if (!isTouch()) field.textarea.focus();
}

/** Other chats send a copy, so people expect the recipient to see it. @param {Client} client @param {Conversation} from @param {Conversation} to */
function warningFor({ people }, from, to) {
  if (from === to) return undefined;
  if (!isRoom(from)) return t.forwarding.onlyPartners;
  if (from.isPrivate) return t.forwarding.onlyMembers(labelOf(from));
  const readers = to.isChannel ? to.about?.users ?? [] : [to.name];
  return readers.some((user) => people.get(user)?.guest) ? t.forwarding.notGuests(labelOf(from)) : undefined;
}
