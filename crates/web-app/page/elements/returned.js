/** What the user can do with a text whose conversation or message has changed since they wrote it. */
import { button, h } from '../dom.js';
import { explain } from '../logic/actions.js';
import { isMisplaced, isOvertaken } from '../logic/expectations/expectation.js';
import { editable } from '../logic/forwards.js';
import { isolate } from '../logic/names.js';
import { isMessage } from '../logic/pending.js';
import { labelOf, titleOf } from '../logic/store.js';
import { mayRetry } from '../logic/unsent.js';
import { confirm } from '../parts/dialog.js';
import { t } from '../settings.js';
import { complaint } from './complaint.js';

/** @typedef {import('../logic/client.js').Client} Client */
/** @typedef {import('../logic/outbox.js').Write} Write */
/** @typedef {import('../logic/store.js').Conversation} Conversation */

const texts = t.waiting.changed;

/** @param {Conversation} conversation @param {string | undefined} reason @returns {Promise<boolean>} */
const confirmPlace = (conversation, reason) =>
  confirm({ title: texts.sendTitle(labelOf(conversation)), text: `${t.errorText({ reason })} ${texts.otherReaders}`, action: texts.send });

/**
 * Asks before a draft goes to other readers than it was begun for.
 * @param {Client} client @param {Conversation} conversation @param {string} draft its key @returns {Promise<boolean>} whether it may be sent
 */
export async function confirmDraft({ identities }, conversation, draft) {
  const { identity } = conversation;
  const change = identities.changeSince(conversation, draft);
  if (!change) return true;
  if (!(await confirmPlace(conversation, change))) return false;
  identities.setOrigin(draft, { ...identities.originOf(draft), ...identity });
  return true;
}

/** Sends a write to the conversation that has its name now, if the user confirms that. @param {Client} client @param {Write} write @returns {Promise<void>} */
export async function sendAnyway(client, write) {
  const conversation = client.actions.conversationOf(write);
  const present = client.expectations.present(conversation);
  // Of a channel that the user is not in, the page may still have the details of its namesake.
  present.private &&= conversation.joined;
  if (!(await confirmPlace(conversation, write.failure?.reason))) return;
  const { request_id, expect: { link, revision } } = write.request;
  client.connection.outbox.expect(write, { ...present, link, revision });
  client.retry(request_id);
}

/**
 * Returns the function with which a form replaces a channel's subject or title. If somebody else has changed that since the form opened, it
 * fails once, and names the new text.
 * @param {Client} client @param {Conversation} channel @param {'subject' | 'rename'} service @returns {(keys: object) => Promise<void>}
 */
export function replacerOf(client, channel, service) {
  const read = () => (service === 'rename' ? titleOf(channel) : channel.about?.subject || t.about.noSubject);
  let seen = read();
  let revision = client.expectations.indexOf(channel);
  return async (keys) => {
    try {
      if (read() === seen) return await client.change(service, channel.name, { ...keys, expect: { revision } });
    } catch (/** @type {any} */ failure) {
      if (failure.reason !== 'text_changed') throw failure;
      await client.loadAbout(channel.id);
    }
    seen = read();
    revision = client.expectations.indexOf(channel);
    throw complaint(texts.inForm(isolate(seen)));
  };
}

/** One version of a message's text, whole. @param {string | null | undefined} text @returns {HTMLElement} */
export const drawVersion = (text) => h('blockquote', { class: 'excerpt kept-text', dir: 'auto', tabIndex: 0 }, editable({ text }).own);

/**
 * Says below a message why its write has failed. `MessageActions` handles the buttons.
 * @param {Write} write @param {import('../logic/outbox.js').Failure} failure @param {Client} client
 * @returns {import('../dom.js').Child[]}
 */
export function drawFailure(write, failure, client) {
  const choice = (/** @type {string} */ action, /** @type {string} */ label) => button(label, null, 'link', { 'data-action': action });
  let again = mayRetry(client, write) && choice('retry', t.retry);
  if (isMisplaced(write)) again = choice('send_anyway', texts.sendAnyway);
  if (isOvertaken(write)) again = choice('overwrite', texts.useMine);
  const why = `${isMessage(write) ? t.timeline.failed : t.timeline.editFailed} ${explain(t, write, failure)} `;
  return [
    h('p', { class: 'failure' }, why, again, ' ', choice('discard', t.timeline.discard)),
    isOvertaken(write) && drawVersion(write.request.message),
  ];
}
