import { button, h, icon, isTouch } from '../dom.js';
import { fetchFile } from '../fetch-file.js';
import { addressOfFile } from '../files.js';
import { copyTexts, findOutsiders, limitOf, literalName } from '../logic/copies.js';
import { summaryOf } from '../logic/files/display.js';
import { draftOf } from '../logic/files/held.js';
import { MOST_FILES } from '../logic/files/uploads.js';
import { forwardText, gistOf, referencesOf } from '../logic/forwards.js';
import { withLabels } from '../logic/mention-names.js';
import { isolate } from '../logic/names.js';
import { flawOf } from '../logic/outgoing.js';
import { labelOf } from '../logic/store.js';
import { holdsToken } from '../logic/tokens.js';
import { within } from '../logic/waits.js';
import { openDialog } from '../parts/dialog.js';
import { checkbox } from '../parts/inputs.js';
import { addressOfMessage } from '../route.js';
import { t } from '../settings.js';
import { timeFormat } from '../time.js';
import { complaint } from './complaint.js';
import { drawLinkedMessage } from './linked-message.js';
import { MessageField } from './message-field.js';
import { pickRecipient } from './pickers.js';
import { confirmCall, confirmToken } from './confirmations.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/entry.js').Entry} Entry */
/** @typedef {import('../logic/files/display.js').FileInfo} FileInfo */
/** @typedef {import('../logic/store.js').Conversation} Conversation */

/** How long the dialog waits for the chat, in milliseconds. The connection may be dead without a sign. */
const PATIENCE = 3000;
/** Unsent comments, by user and link. Whoever closes the dialog, as to choose another recipient, gets theirs back. @type {Map<string, string>} */
const comments = new Map();
const day = timeFormat({ dateStyle: 'long' });

/** Asks where a message goes, and for a comment. @param {Client} client @param {Entry} entry */
export function forward(client, entry) {
  const { words, forwarded } = referencesOf(entry);
  // A forward that adds nothing stands for its original.
  const original = (forwarded && !words.length && !entry.files?.length && client.linked.get(forwarded)) || entry;
  pickRecipient(client, t.forwarding.choose, (id) => client.attempt(compose(client, original, client.store.get(id))));
}

/** @param {Client} client @param {Entry} entry @param {Conversation} conversation @returns {Promise<void>} */
async function compose(client, entry, conversation) {
  const { id, link = '' } = entry;
  const source = client.store.get(id);
  // Before the comment is written, so that none is written in vain.
  const outsiders = await refreshRights(client, source, conversation);
  if (conversation.may && !client.may(conversation, 'post')) throw complaint(t.forwarding.closed(labelOf(conversation)));

  const key = `${client.user} ${link}`;
  const submit = async (/** @type {string} */ comment) => {
    if (action.disabled) return;
    const copy = wantsCopy.checked ? copyOf(client, entry, comment) : undefined;
    const texts = copy?.texts ?? [forwardText(comment, addressOfMessage(link))];
    for (const flaw of texts.map(flawOf)) if (flaw && 'excess' in flaw) throw complaint(t.composer.tooLong(flaw.excess));
    if (texts.some(holdsToken) && !(await confirmToken())) return;
    if (!(await confirmCall({ client, conversation }, comment))) return;
    drawAction(true);
    const files = await Promise.all((copy?.files ?? []).map(download)).finally(() => drawAction(false));
    if (!dialog.open) return;
    const uploads = upload(client, conversation, files);
    for (const [n, text] of texts.entries()) client.say(conversation.id, text, undefined, n === 0 ? uploads : []);
    field.setText('');
    dialog.close();
    if (client.connection.state === 'online') client.notice((t) => (copy ? t.forwarding.copy : t.forwarding).sent(labelOf(conversation)));
  };
  const field = new MessageField({ client, conversation, submit, press: () => false });
  Object.assign(field.textarea, { placeholder: t.forwarding.comment, ariaLabel: t.forwarding.comment });
  const action = button(t.forwarding.action, () => field.submit(), 'primary');
  const drawAction = (/** @type {boolean} */ isBusy) => {
    action.disabled = isBusy;
    if (!wantsCopy.checked) action.textContent = t.forwarding.action;
    else action.textContent = isBusy ? t.forwarding.copy.copying : t.forwarding.copy.action;
  };
  const wantsCopy = h('input', { type: 'checkbox', name: 'copy', onchange: () => drawAction(action.disabled) });
  const warning = warningFor(client, source, conversation, outsiders);
  const dialog = openDialog({ title: t.forwarding.to(labelOf(conversation)) }, h('div', { class: 'forward' },
    client.connection.state === 'online' ? drawLinkedMessage(client, link, true) : drawExcerpt(client, entry),
    warning && h('div', { class: 'limited' }, h('p', null, icon('lock'), warning), checkbox(wantsCopy, t.forwarding.copy.offer, termsOfCopy(entry))),
    field.element,
    h('div', { class: 'buttons' }, button(t.cancel, () => dialog.close()), action)));
  field.setText(comments.get(key) ?? '');
  dialog.addEventListener('close', () => comments.set(key, field.textarea.value));
  if (!isTouch()) field.textarea.focus();
}

/** A message's card needs the chat. @param {Client} client @param {Entry} entry @returns {HTMLElement} */
const drawExcerpt = (client, entry) => h('blockquote', { class: 'excerpt' },
  h('strong', { dir: 'auto' }, client.people.markedAuthor(entry)),
  h('p', { dir: 'auto' }, summaryOf(gistOf(withLabels(entry, client), t.forwarding.mark), entry.files)));

/**
 * Without a connection, what the page knows must do.
 * @param {Client} client @param {Conversation} source @param {Conversation} target @returns {Promise<string[] | undefined>} as `findOutsiders`
 */
function refreshRights(client, source, target) {
  const refresh = async () => {
    await Promise.all([client.store.fetch(target.id, { limit: 1 }), ...[source, target].map((one) => one.isChannel && client.loadAbout(one.id))]);
    const outsiders = await findOutsiders(client, source, target).catch(() => undefined);
    // The warning depends on who of the readers is a guest.
    await client.people.learn(outsiders ?? (target.isChannel ? target.about?.users ?? [] : [target.name]));
    return outsiders;
  };
  return within(refresh(), client.connection.state === 'online' ? PATIENCE : 0);
}

/**
 * Other chats send a copy, so people expect the recipient to see it.
 * @param {Client} client @param {Conversation} from @param {Conversation} to @param {string[]} [outsiders]
 */
function warningFor(client, from, to, outsiders) {
  const limit = limitOf(client, from, to, outsiders);
  if (limit === 'partners') return t.forwarding.onlyPartners;
  if (limit === 'members') return t.forwarding.onlyMembers(labelOf(from));
  return limit && t.forwarding.notGuests(labelOf(from));
}

/** @param {Entry} entry @returns {string} */
const termsOfCopy = ({ files }) => (files?.length ? `${t.forwarding.copy.terms} ${t.forwarding.copy.files(files.length)}` : t.forwarding.copy.terms);

/**
 * Copies a message as the dialog shows it. It may have been edited or deleted since the dialog opened.
 * @param {Client} client @param {Entry} entry @param {string} comment @returns {{texts: string[], files: FileInfo[]}}
 */
function copyOf(client, entry, comment) {
  const shown = client.linked.get(entry.link ?? '');
  if (shown === null) throw complaint(t.forwarding.absent);
  const original = shown ?? entry;
  const author = literalName(client.people.markedAuthor(original));
  const heading = t.forwarding.copy.heading(author, day.format(new Date(original.timestamp)));
  return { texts: copyTexts(comment, heading, original), files: original.files ?? [] };
}

/** A file belongs to one message, and only its readers can fetch it. @param {FileInfo} file @returns {Promise<File>} */
async function download({ id, name, type }) {
  let isLost = false;
  try {
    const response = await fetchFile(addressOfFile(id));
    if (response.ok) return new File([await response.blob()], name, { type });
    isLost = response.status === 410;
  } catch {
    // A broken connection gets the same words as a refusal.
  }
  throw complaint(t.forwarding.copy[isLost ? 'lostFile' : 'noFile'](isolate(name)));
}

/**
 * Uploads files through the conversation's draft, to which they return if the user takes the message back.
 * @param {Client} client @param {Conversation} conversation @param {File[]} files @returns {import('../logic/files/uploads.js').Upload[]}
 */
function upload({ uploads }, conversation, files) {
  const draft = draftOf(conversation.id);
  const earlier = uploads.inDraft(draft).map(({ key }) => key);
  if (earlier.length + files.length > MOST_FILES) throw complaint(t.files.tooMany(MOST_FILES));
  uploads.add(draft, files);
  return uploads.inDraft(draft).filter(({ key }) => !earlier.includes(key));
}
